package alerts

import "slices"

// MaxBudget limits each budget of texts or calls that an admin sets: a modem cannot send more in a day.
const MaxBudget = 20_000

// StationSettings is what the county has decided for a place, whichever machine stands there. The JSON names are keys of
// station.yaml, and a key in that file wins. What is left out has its usual value.
type StationSettings struct {
	DutyNumber  string `cbor:"1,keyasint,omitempty" json:"duty_number,omitempty" doc:"of a post or centre; every station gets it"`
	SMSPerDay   *int   `cbor:"2,keyasint,omitempty" json:"sms_per_day,omitempty"`
	CallsPerDay *int   `cbor:"3,keyasint,omitempty" json:"calls_per_day,omitempty"`
	PerWarning  *int   `cbor:"4,keyasint,omitempty" json:"per_warning,omitempty"`
	CardPerHour *int   `cbor:"5,keyasint,omitempty" json:"card_per_hour,omitempty"`
	CardPerDay  *int   `cbor:"6,keyasint,omitempty" json:"card_per_day,omitempty"`
	Listen      string `cbor:"7,keyasint,omitempty" json:"listen,omitempty" doc:"for inputs, such as 0.0.0.0:8071"`
	Broker      string `cbor:"8,keyasint,omitempty" json:"broker,omitempty" doc:"mqtt://HOST:PORT, without user and password"`
	Voter       *bool  `cbor:"9,keyasint,omitempty" json:"voter,omitempty" doc:"of a box. True: it is named, and votes when its cell needs it; false: it gives up its vote; absent: it keeps a vote that it has"`
}

// SettingsSet replaces all settings of a place.
type SettingsSet struct {
	Place    StationID       `cbor:"1,keyasint" json:"place"` // the first station that stood there
	Settings StationSettings `cbor:"2,keyasint" json:"settings"`
}

// Kind names the body's kind.
func (*SettingsSet) Kind() Kind { return KindSettingsSet }

func (*SettingsSet) contents() contents { return contents{} }

func (b *SettingsSet) owner() StationID { return b.Place }

func (b *SettingsSet) check(p *problems) {
	s := b.Settings
	p.stations("place", []StationID{b.Place})
	p.text("duty_number", s.DutyNumber, maxID)
	p.text("listen", s.Listen, maxLine)
	p.text("broker", s.Broker, maxLine)
	for _, n := range []*int{s.SMSPerDay, s.CallsPerDay, s.PerWarning, s.CardPerHour, s.CardPerDay} {
		p.bad(n != nil && (*n < 0 || *n > MaxBudget), "a budget is not within 0 to %d", MaxBudget)
	}
}

func (b *SettingsSet) change(d *Directory, _ Line, _ Ref) {
	d.Settings = cloned(d.Settings)
	d.Settings[b.Place] = b.Settings
}

// SettingsWritten is a station's word on which settings its own file has. A post or centre also gives the duty number that
// stands there, which becomes that of its place.
type SettingsWritten struct {
	Keys       []string  `cbor:"1,keyasint,omitempty" json:"keys,omitempty"`
	Place      StationID `cbor:"2,keyasint,omitempty" json:"place,omitempty"`
	DutyNumber string    `cbor:"3,keyasint,omitempty" json:"duty_number,omitempty"`
}

// maxWrittenKeys leaves room for more settings than there are.
const maxWrittenKeys = 32

// Kind names the body's kind.
func (*SettingsWritten) Kind() Kind { return KindSettingsWritten }

func (*SettingsWritten) contents() contents { return contents{} }

func (*SettingsWritten) owner() StationID { return "" }

func (b *SettingsWritten) check(p *problems) {
	p.bad(len(b.Keys) > maxWrittenKeys, "keys: %d are named, at most %d are taken", len(b.Keys), maxWrittenKeys)
	for _, key := range b.Keys {
		p.required("keys", key, maxID)
	}
	if b.Place != "" || b.DutyNumber != "" {
		p.stations("place", []StationID{b.Place})
		p.required("duty_number", b.DutyNumber, maxID)
	}
}

func (b *SettingsWritten) change(d *Directory, l Line, _ Ref) {
	d.Written = cloned(d.Written)
	d.Written[l.Event.Station] = b.Keys
	if b.DutyNumber != "" {
		s := d.Settings[b.Place]
		s.DutyNumber = b.DutyNumber
		d.Settings = cloned(d.Settings)
		d.Settings[b.Place] = s
	}
}

// divertsDuty reports whether a box gives a duty number. A stolen one could otherwise have every village's alarms sent to it.
func divertsDuty(body Body, by ActorContext) bool {
	b, is := body.(*SettingsWritten)
	return is && b.DutyNumber != "" && !by.Kind.Trusted()
}

// SettingsOf returns the settings of a place, which is named by the first station that stood there.
func (d *Directory) SettingsOf(place StationID) StationSettings {
	if d == nil {
		return StationSettings{}
	}
	return d.Settings[place]
}

// WrittenAt returns the settings that a station has in its own file.
func (d *Directory) WrittenAt(s StationID) []string {
	if d == nil {
		return nil
	}
	return slices.Clone(d.Written[s])
}
