package maintenance

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	// maxReadings are kept at a time, for the askers to fetch their pieces.
	maxReadings = 4
	// logLines of at most logLineChars are the end of the log.
	logLines     = 200
	logLineChars = 500
)

// reading is a status, log or bundle as it was when its first piece was asked for.
type reading struct {
	made    chan struct{} // closed once content and err are set
	content bytes.Buffer
	err     error

	expiry  *time.Timer
	fetched bool // its last piece was sent, and may be asked for again; guarded by the Box's mu
}

// piece answers with a piece of a reading, or with none if that takes longer to make.
func (b *Box) piece(r request, write func(io.Writer) error) (answer, error) {
	one, err := b.reading(r, write)
	if err != nil {
		return answer{}, err
	}
	select {
	case <-one.made:
	case <-time.After(askAgain / 2):
		return answer{}, nil
	}
	rest := one.content.Bytes()[min(max(r.Offset, 0), one.content.Len()):]
	last := len(rest) <= pieceBytes
	b.mu.Lock()
	defer b.mu.Unlock()
	one.fetched = one.fetched || last
	return answer{Piece: rest[:min(len(rest), pieceBytes)], Last: last}, one.err
}

// reading finds a request's reading, or begins to make it.
func (b *Box) reading(r request, write func(io.Writer) error) (*reading, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if one := b.readings[r.Reading]; one != nil {
		return one, nil
	}
	for id, one := range b.readings {
		if len(b.readings) == maxReadings && one.fetched {
			one.expiry.Stop()
			delete(b.readings, id)
		}
	}
	if r.Offset != 0 || len(b.readings) == maxReadings {
		return nil, alerts.Mistakef("这台设备正忙，或者刚刚重启过。请过一分钟再试。", "that station is busy or has just restarted; try again in a minute")
	}
	one := &reading{made: make(chan struct{})}
	one.expiry = time.AfterFunc(readWithin, func() {
		b.mu.Lock()
		defer b.mu.Unlock()
		delete(b.readings, r.Reading)
	})
	b.readings[r.Reading] = one
	b.workers.Go(func() {
		defer close(one.made)
		one.err = write(&one.content)
		if one.content.Len() > maxReadingBytes {
			one.content, one.err = bytes.Buffer{}, errTooLarge
		}
	})
	return one, nil
}

func (b *Box) writeStatus(w io.Writer) error {
	open := b.cfg.Guard.At("")
	s := api.BoxStatus{Run: b.run, Uptime: int64(time.Since(b.born) / time.Second), Alarm: open.Alarm, Open: open.Words(), Warnings: []alerts.Text{}}
	s.Report, s.Troubles = b.cfg.Health()
	s.Modem, s.Loudspeaker = b.cfg.Machine.Settings(b.cfg.Station.Notifiers)
	s.Reboots = b.cfg.Reboot.possible()
	for _, t := range s.Troubles {
		s.Warnings = append(s.Warnings, t.Text)
	}
	return json.NewEncoder(w).Encode(s)
}

func (b *Box) writeBundle(w io.Writer) error {
	return b.cfg.Monitor.WriteBundle(b.ctx, w, b.cfg.Station, 0)
}

func (b *Box) writeLog(w io.Writer) error {
	var recent bytes.Buffer
	if err := b.cfg.Monitor.WriteLog(&recent); err != nil {
		return err
	}
	lines := slices.Collect(bytes.Lines(recent.Bytes()))
	log := api.BoxLog{Lines: []api.BoxLogLine{}}
	for _, line := range lines[max(0, len(lines)-logLines):] {
		log.Lines = append(log.Lines, logLine(line))
	}
	return json.NewEncoder(w).Encode(log)
}

// logLine turns one of zap's JSON lines into "logger message key=value".
func logLine(line []byte) api.BoxLogLine {
	var fields map[string]json.RawMessage
	_ = json.Unmarshal(line, &fields) // zap wrote it
	take := func(key string) (value string) {
		_ = json.Unmarshal(fields[key], &value) // it may be absent
		delete(fields, key)
		return value
	}
	at, _ := time.Parse(time.RFC3339Nano, take("ts"))
	level, words := take("level"), []string{take("logger"), take("msg")}
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		words = append(words, key+"="+string(fields[key]))
	}
	return api.BoxLogLine{At: alerts.Stamp(at), Level: level, Text: fmt.Sprintf("%.*s", logLineChars, strings.TrimSpace(strings.Join(words, " ")))}
}
