package month

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"hivemesh/node/client"
)

// ObservedIncident is one incident as the county shows it to its auditor.
type ObservedIncident struct {
	ID       string `json:"id"`
	Category string `json:"category"`
	Status   string `json:"status"`
	Station  string `json:"station"`
	Round    int    `json:"round"`
	Place    struct {
		Grid string `json:"grid"`
	} `json:"place"`
	Timeline []struct {
		Kind    string         `json:"kind"`
		By      string         `json:"by"`
		At      time.Time      `json:"at"`
		Verdict string         `json:"verdict"`
		Body    map[string]any `json:"body"`
	} `json:"timeline"`

	all map[string]any // all fields of the answer
}

// Observed is what the county shows of the month.
type Observed struct{ Incidents []ObservedIncident }

const pageSize = 500 // incidents per request

// Observe reads all incidents from a station, as the auditor of the script's cast.
func Observe(ctx context.Context, s *Script, c Environment) (*Observed, error) {
	if len(s.Cast["auditor"]) == 0 {
		return nil, fmt.Errorf("the cast has no auditor")
	}
	by := s.Cast["auditor"][0]
	auditor, err := signIn(ctx, c, by)
	if err != nil {
		return nil, err
	}
	out := &Observed{}
	for page, err := range client.Pages[json.RawMessage](ctx, auditor, client.IncidentQuery{Limit: pageSize}) {
		if err != nil {
			return nil, fmt.Errorf("list the incidents at %s: %w", by.Station, err)
		}
		for _, text := range page {
			var m ObservedIncident
			if err := json.Unmarshal(text, &m); err != nil {
				return nil, err
			}
			if err := json.Unmarshal(text, &m.all); err != nil {
				return nil, err
			}
			out.Incidents = append(out.Incidents, m)
		}
	}
	slices.SortFunc(out.Incidents, func(a, b ObservedIncident) int { return strings.Compare(a.ID, b.ID) })
	return out, nil
}

// Only leaves the incidents of this replay: a county may have others.
func (t *Observed) Only(p *Result) *Observed {
	return &Observed{slices.DeleteFunc(slices.Clone(t.Incidents), func(m ObservedIncident) bool { return !slices.Contains(p.Incidents, m.ID) })}
}

// Count adds up what the county shows.
func (t *Observed) Count() *Count {
	out := newCount()
	for _, m := range t.Incidents {
		out.Incidents++
		out.Category[m.Category]++
		out.Ends[m.Status]++
		out.Grid[m.Place.Grid]++
		out.Station[m.Station]++
		out.Rounds += m.Round
		out.Supervised += m.supervised()
		closed := false
		for _, l := range m.Timeline {
			if l.Verdict == "accepted" && l.Kind == "resolved" && !closed {
				closed = true
				out.Closing[m.Category] = append(out.Closing[m.Category], l.At.Sub(m.Timeline[0].At))
			}
			switch {
			case l.Verdict != "accepted":
			case l.By == "": // an event that the station made by its own rule
			default:
				out.Actions[l.Kind]++
				if l.Kind == "rated" {
					out.Verdicts[fmt.Sprint(l.Body["satisfaction"])]++
				}
			}
		}
	}
	return out
}

// Check lists where the county differs from the script: incidents that are missing, duplicated or unknown, that ended
// otherwise than their course says, and, with exact, that were put under supervision more or less often.
func (s *Script) Check(p *Result, t *Observed, exact bool) (out []string) {
	known := map[string]*ObservedIncident{}
	for k := range t.Incidents {
		m := &t.Incidents[k]
		if known[m.ID] != nil {
			out = append(out, "incident "+m.ID+" is there twice")
		}
		known[m.ID] = m
	}
	for k, m := range s.Incidents {
		c := s.Courses[m.Course]
		observed := known[p.Incidents[k]]
		delete(known, p.Incidents[k])
		switch {
		case observed == nil:
			out = append(out, fmt.Sprintf("line %d (%s, %s) is not there", m.Line(), m.Course, m.Words))
		case observed.Status != c.Ends:
			out = append(out, fmt.Sprintf("line %d (%s, %s): the script ends %s, the county shows %s", m.Line(), m.Course, m.Words, c.Ends, observed.Status))
		case exact && observed.supervised() != c.Overdue:
			out = append(out, fmt.Sprintf("line %d (%s, %s): overdue %d times in the script, %d in the county", m.Line(), m.Course, m.Words, c.Overdue, observed.supervised()))
		}
	}
	for id, m := range known {
		out = append(out, fmt.Sprintf("incident %s (%s) is in no script", id, m.Category))
	}
	return out
}

// supervised returns how often a station put the incident under supervision by its own rule.
func (m *ObservedIncident) supervised() (n int) {
	for _, l := range m.Timeline {
		if l.Kind == "supervised" && l.By == "" && l.Verdict == "accepted" {
			n++
		}
	}
	return n
}

// OffSchedule lists the first action of each incident whose time in the record is more than timeTolerance from the script's.
func (s *Script) OffSchedule(p *Result, t *Observed, begin time.Time) (out []string) {
	for k, m := range s.Incidents {
		actions, err := s.Actions(k)
		if err != nil {
			return []string{err.Error()}
		}
		at := slices.IndexFunc(t.Incidents, func(m ObservedIncident) bool { return m.ID == p.Incidents[k] })
		if at < 0 {
			continue
		}
		actions = slices.DeleteFunc(actions, func(d Action) bool { return d.Refused != "" })
		for _, l := range t.Incidents[at].Timeline {
			if l.By == "" || l.Verdict != "accepted" || l.Kind == "emergency_called" || len(actions) == 0 {
				continue
			}
			if off := l.At.Sub(begin.Add(actions[0].At)); l.Kind != actions[0].Do || off.Abs() > timeTolerance {
				out = append(out, fmt.Sprintf("line %d (%s): the script has %s, the record %s, %v from its time", m.Line(), m.Course, actions[0].Do, l.Kind, off))
				break
			}
			actions = actions[1:]
		}
	}
	return out
}

// Diff lists the incidents, with the fields, in which two observations differ.
func (t *Observed) Diff(o *Observed) (out []string) {
	for k, m := range t.Incidents {
		if k >= len(o.Incidents) || o.Incidents[k].ID != m.ID {
			return append(out, fmt.Sprintf("%s is in one only", m.ID))
		}
		one, other := m.comparable(), o.Incidents[k].comparable()
		for key := range one {
			a, _ := json.Marshal(one[key])
			b, _ := json.Marshal(other[key])
			if string(a) != string(b) {
				out = append(out, fmt.Sprintf("%s %s %s: %s and %s", m.ID, m.Category, key, a, b))
			}
		}
	}
	return out
}

// Hash covers everything that the county shows of the month except what differs between any two runs: ids of events, which
// are hashes over signatures, their index in the record, seconds, and when and in which order stations acted by themselves.
func (t *Observed) Hash() string {
	h := sha256.New()
	for _, m := range t.Incidents {
		b, err := json.Marshal(m.comparable())
		if err != nil {
			panic("month: what was JSON is JSON: " + err.Error())
		}
		h.Write(b)
	}
	return hex.EncodeToString(h.Sum(nil))
}

// comparable returns what Hash covers.
func (m *ObservedIncident) comparable() map[string]any {
	var own []string
	lines, _ := m.all["timeline"].([]any)
	var people []any
	for _, l := range lines {
		line, _ := l.(map[string]any)
		if line["by"] != nil {
			people = append(people, line)
		} else if line["kind"] == "supervised" && line["verdict"] == "accepted" {
			own = append(own, fmt.Sprint(line["kind"], line["body"]))
		}
	}
	slices.Sort(own)
	shown := map[string]any{"timeline": people, "own": own}
	for key, v := range m.all {
		// Waves depend on the second in which somebody answered; supervision is covered by own, without who and when.
		if key != "timeline" && key != "waves" && key != "supervision" {
			shown[key] = v
		}
	}
	return normalized(shown).(map[string]any)
}

// clockTolerance is how much too early a leader may stamp an action that is done at a full minute, since it goes by its
// peers' clocks.
const clockTolerance = 5 * time.Second

// normalized returns v without what differs between any two runs.
func normalized(v any) any {
	switch v := v.(type) {
	case map[string]any:
		out := map[string]any{}
		for key, field := range v {
			switch key {
			case "event", "index", "latest", "lost", "saw":
			case "limit": // of a clock, in seconds: depends on the second in which somebody set the deadline
				seconds, _ := field.(float64)
				out[key] = math.Round(seconds / time.Minute.Seconds())
			default:
				out[key] = normalized(field)
			}
		}
		return out
	case []any:
		out := make([]any, len(v))
		for k := range v {
			out[k] = normalized(v[k])
		}
		return out
	case string:
		if at, err := time.Parse(time.RFC3339, v); err == nil {
			return at.Add(clockTolerance).Truncate(time.Minute).Format(time.RFC3339)
		}
	}
	return v
}
