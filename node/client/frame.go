package client

import (
	"bytes"
	"encoding/json"
	"time"

	"hivemesh/alerts"
)

// Frame is one frame of the live feed, with the fields that every device needs. Decode Raw for the others, into the
// frame's type in package api. Of a frame that cannot be decoded only Raw, Sent and At are set.
type Frame struct {
	Raw  []byte    // as the station sent it; for a patch, the incident frame that it stands for
	Sent []byte    // as the station sent it, also a patch
	At   time.Time // when it was read
	Type string

	Incident    alerts.IncidentID // of alarm, stood_down and incident frames
	Wave        int               // of alarm and stood_down frames
	Support     *alerts.Hash      // of an alarm that is a call for support
	Provisional bool              // the alarm, its end or the incident is not recorded yet

	cell   alerts.CellID // of an incident frame
	cursor string
	spread time.Duration // of a welcome frame
}

func parseFrame(raw []byte, at time.Time) Frame {
	f := Frame{Raw: raw, At: at, Type: frameType(raw)}
	var err error
	switch f.Type {
	case "welcome":
		var v struct {
			Spread int `json:"spread_ms"`
		}
		err = json.Unmarshal(raw, &v)
		f.spread = time.Duration(v.Spread) * time.Millisecond
	case "alarm", "stood_down":
		var v struct {
			Incident    alerts.IncidentID `json:"incident"`
			Wave        int               `json:"wave"`
			Support     *alerts.Hash      `json:"support"`
			Provisional bool              `json:"provisional"`
		}
		err = json.Unmarshal(raw, &v)
		f.Incident, f.Wave, f.Support, f.Provisional = v.Incident, v.Wave, v.Support, v.Provisional
	case "incident":
		var v struct {
			Cell     alerts.CellID `json:"cell"`
			Cursor   string        `json:"cursor"`
			Incident struct {
				ID          alerts.IncidentID `json:"id"`
				Provisional bool              `json:"provisional"`
			} `json:"incident"`
		}
		err = json.Unmarshal(raw, &v)
		f.Incident, f.Provisional, f.cell, f.cursor = v.Incident.ID, v.Incident.Provisional, v.Cell, v.Cursor
	}
	if err != nil {
		return Frame{Raw: raw, At: at}
	}
	return f
}

// frameType returns the type of a frame. Stations write it first, which saves a pass over the whole frame.
func frameType(raw []byte) string {
	if rest, first := bytes.CutPrefix(raw, []byte(`{"type":"`)); first {
		name, _, _ := bytes.Cut(rest, []byte(`"`))
		return string(name)
	}
	var v struct{ Type string }
	_ = json.Unmarshal(raw, &v) // a frame that is not JSON has no type
	return v.Type
}

// unjoin returns a message as it is or, if it is an alarm that ends with the frame of its incident, both.
func unjoin(message []byte) [][]byte {
	at := bytes.Index(message, []byte(`,"state":{"type":"incident"`)) // within a text the quotes would be escaped
	if at < 0 {
		return [][]byte{message}
	}
	return [][]byte{append(message[:at:at], '}'), message[at+len(`,"state":`) : len(message)-1]}
}
