package health

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/operatortexts"
)

// Limits of a report. With them it fits maxReportBytes.
const (
	maxTroubles     = 8
	maxTroubleChars = 300
	maxVersionChars = 64
	maxSenderChars  = 20
	maxReportBytes  = 24 << 10
	// lastDate is the end of the year 9999 as Unix time; JSON has no later dates.
	lastDate = 253402214400
)

var wellFormedCode = regexp.MustCompile(`^[a-z][a-z0-9_]{0,39}$`)

// report is what a station says of itself, on the mesh and on disk. It has no time: the sender's clock may be wrong.
type report struct {
	Version          string        `cbor:"1,keyasint,omitempty"`
	DiskLevel        string        `cbor:"2,keyasint,omitempty"`
	DiskFree         uint64        `cbor:"3,keyasint,omitempty"`
	ClockSkew        int64         `cbor:"4,keyasint,omitempty"` // seconds
	CertificateUntil int64         `cbor:"5,keyasint,omitempty"` // Unix time
	Modem            string        `cbor:"6,keyasint,omitempty"`
	Loudspeaker      string        `cbor:"7,keyasint,omitempty"`
	Kiosk            string        `cbor:"8,keyasint,omitempty"`
	Screens          uint32        `cbor:"9,keyasint,omitempty"`
	Open             uint32        `cbor:"10,keyasint,omitempty"`
	Behind           uint64        `cbor:"11,keyasint,omitempty"`
	Pending          uint32        `cbor:"12,keyasint,omitempty"`
	Memory           uint64        `cbor:"13,keyasint,omitempty"`
	Troubles         []troubleForm `cbor:"14,keyasint,omitempty"`
	BacksUp          bool          `cbor:"15,keyasint,omitempty"`
	LastBackup       int64         `cbor:"16,keyasint,omitempty"` // Unix time
	ModemSpeaks      *bool         `cbor:"17,keyasint,omitempty"`
	Texts            []textForm    `cbor:"18,keyasint,omitempty"`
	Line             *lineForm     `cbor:"19,keyasint,omitempty"` // not saved
	Traffic          monthTotals   `cbor:"20,keyasint,omitempty"`
}

type lineForm struct {
	State     string `cbor:"1,keyasint"`
	Lines     uint32 `cbor:"2,keyasint"`
	LeftToday uint32 `cbor:"3,keyasint"`
}

// textForm is a text from the mobile operator.
type textForm struct {
	From string `cbor:"1,keyasint"`
	Text string `cbor:"2,keyasint"`
	At   int64  `cbor:"3,keyasint"` // Unix time
}

// troubleForm carries its words, so that a centre can show the troubles of a newer program.
type troubleForm struct {
	Code string `cbor:"1,keyasint"`
	Zh   string `cbor:"2,keyasint"`
	En   string `cbor:"3,keyasint"`
}

// decodeReport returns a bounded report. Errors wrap wire.ErrMalformed.
func decodeReport(b []byte) (r report, _ error) {
	if len(b) > maxReportBytes {
		return r, fmt.Errorf("%w: a report of %d bytes", wire.ErrMalformed, len(b))
	}
	if err := wire.Tolerant.Unmarshal(b, &r); err != nil {
		return report{}, fmt.Errorf("%w: report: %w", wire.ErrMalformed, err)
	}
	return r.bounded(), nil
}

// bounded returns r within its limits, with printable texts and with states that this program knows.
func (r report) bounded() report {
	r.Version = plain(r.Version, maxVersionChars)
	r.DiskLevel = string(oneOf(disk.Level(r.DiskLevel), disk.Levels...))
	r.Modem = oneOf(r.Modem, api.DeviceNone, api.DeviceStarting, api.DeviceWorks, api.DeviceFails)
	r.Loudspeaker = oneOf(r.Loudspeaker, api.DeviceNone, api.DeviceStarting, api.DeviceWorks, api.DeviceFails)
	r.Kiosk = oneOf(r.Kiosk, api.KioskNone, api.KioskOff, api.KioskAudible, api.KioskMute, api.KioskDown)
	if l := r.Line; l != nil {
		r.Line = &lineForm{oneOf(l.State, api.DeviceFails, api.DeviceStarting, api.DeviceWorks), l.Lines, l.LeftToday}
	}
	r.CertificateUntil = min(max(r.CertificateUntil, 0), lastDate)
	r.LastBackup = min(max(r.LastBackup, 0), lastDate)
	var kept []troubleForm
	for _, t := range r.Troubles[:min(len(r.Troubles), maxTroubles)] {
		if !wellFormedCode.MatchString(t.Code) {
			t.Code = "other"
		}
		zh, en := plain(t.Zh, maxTroubleChars), plain(t.En, maxTroubleChars)
		kept = append(kept, troubleForm{t.Code, cmp.Or(zh, en, t.Code), cmp.Or(en, zh, t.Code)})
	}
	r.Troubles = kept
	var texts []textForm
	for _, t := range r.Texts[:min(len(r.Texts), operatortexts.MaxTexts)] {
		texts = append(texts, textForm{plain(t.From, maxSenderChars), plain(t.Text, operatortexts.MaxChars), min(max(t.At, 0), lastDate)})
	}
	r.Texts = texts
	r.Traffic = r.Traffic.bounded()
	return r
}

// oneOf returns v if it is known, else the first that is.
func oneOf[T comparable](v T, known ...T) T { return known[max(0, slices.Index(known, v))] }

// plain returns s as one printable line of at most so many characters.
func plain(s string, most int) string {
	runes := []rune(strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) {
			return r
		}
		return ' '
	}, s))
	if len(runes) > most {
		runes = append(runes[:most-1], '…')
	}
	return string(runes)
}

// gist is equal for two reports unless they differ in something that cannot wait for the next repeat. Figures and words are
// left out: they may change all the time.
func (r report) gist() string {
	parts := []string{r.Version, r.DiskLevel, r.Modem, r.Loudspeaker, r.Kiosk, fmt.Sprint(r.CertificateUntil, r.Behind > 0, r.Pending > 0, r.BacksUp, r.LastBackup)}
	for _, t := range r.Troubles {
		parts = append(parts, t.Code)
		if t.Code == codeModemFails || t.Code == codeLineFails || t.Code == codeLineMute { // its words name the cause, and mending one may show the next
			parts = append(parts, t.En)
		}
	}
	if r.Line != nil { // few stations have one, and its budget changes only during alarms
		parts = append(parts, fmt.Sprint(*r.Line))
	}
	if r.ModemSpeaks != nil {
		parts = append(parts, fmt.Sprint(*r.ModemSpeaks))
	}
	for _, t := range r.Texts {
		parts = append(parts, t.Text)
	}
	return strings.Join(parts, "\n")
}

// figures counts the months from now: the report may be from an earlier one.
func (r report) figures(now time.Time) api.StationReport {
	return api.StationReport{
		Version: r.Version, DiskLevel: r.DiskLevel, DiskFree: r.DiskFree, ClockSkew: r.ClockSkew, CertificateUntil: stamp(r.CertificateUntil),
		Modem: r.Modem, Loudspeaker: r.Loudspeaker, Kiosk: r.Kiosk, BacksUp: r.BacksUp, LastBackup: stamp(r.LastBackup),
		Screens: r.Screens, Open: r.Open, Behind: r.Behind, Pending: r.Pending, Memory: r.Memory, ModemSpeaks: r.ModemSpeaks,
		Line: (*api.LineReport)(r.Line), TrafficThisMonth: r.Traffic.of(monthOf(now)), TrafficLastMonth: r.Traffic.of(monthOf(now) - 1),
	}
}

func (r report) troubles() []api.Trouble {
	out := []api.Trouble{}
	for _, t := range r.Troubles {
		out = append(out, api.Trouble{Code: t.Code, Text: alerts.Text{Zh: t.Zh, En: t.En}})
	}
	return out
}

func (r report) operatorTexts() (out []api.OperatorText) {
	for _, t := range r.Texts {
		out = append(out, api.OperatorText{From: t.From, Text: t.Text, At: alerts.Stamp(time.Unix(t.At, 0))})
	}
	return out
}

// stamp returns nil for 0.
func stamp(unix int64) *alerts.Stamp {
	if unix == 0 {
		return nil
	}
	at := alerts.Stamp(time.Unix(unix, 0))
	return &at
}
