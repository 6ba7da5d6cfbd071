package replay

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"strconv"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/textfile"
)

// What a step can do besides an event of the kind that it names.
const (
	doAlert    = "alert"    // raises the incident of the following steps
	doPosition = "position" // the person moves to place
	doDivide   = "divide"   // asks for a division, with body as the query and around place, and draws it
	doTell     = "tell"     // text only: nothing is sent
	byKiosk    = "kiosk"    // the station's own kiosk
)

// seenAtFields names the field that a step's ago fills. A story is played faster than people move, so that sightings which are all
// made "now" would be too far apart to be plausible.
var seenAtFields = map[string]string{string(alerts.KindClue): "seen_at", string(alerts.KindLastSeen): "at"}

// scenario is a story in configs/scenarios.
type scenario struct {
	Title  string                  `yaml:"title"`
	Note   string                  `yaml:"note"`  // what is invented
	Clock  offset                  `yaml:"clock"` // the time of day at offset zero
	Places map[string]alerts.Place `yaml:"-"`
	Named  map[string]placeEntry   `yaml:"places"`
	Steps  []step                  `yaml:"steps"`
}

type placeEntry struct {
	Lon   *float64 `yaml:"lon"`
	Lat   *float64 `yaml:"lat"`
	Grid  string   `yaml:"grid"`
	Words string   `yaml:"words"`
}

// step is one action of somebody.
type step struct {
	At      offset         `yaml:"at"`
	Say     string         `yaml:"say"` // text that is printed
	By      string         `yaml:"by"`  // a person's id, or kiosk
	Station string         `yaml:"station"`
	Do      string         `yaml:"do"`    // alert, position, divide, tell, the kind of an event, or a step of a warning
	Place   string         `yaml:"place"` // one of places; for position, and for a body that takes a place
	Ago     duration       `yaml:"ago"`   // how long before now, in real time, a clue or last_seen says that the person was seen
	Body    map[string]any `yaml:"body"`
	Expect  expectation    `yaml:"expect"`
}

// expectation is what a step must bring about. Devices are ids of people, or kiosk:STATION.
type expectation struct {
	HeardBy   []string          `yaml:"heard_by"`   // have sounded for the incident by then
	Silent    []string          `yaml:"silent"`     // must not sound for it until the next step
	Support   []string          `yaml:"support"`    // have sounded for this call for support
	StoodDown []string          `yaml:"stood_down"` // were told that the alarm has ended
	Status    string            `yaml:"status"`     // what the person sees as the incident's status; in a step of a warning, its state
	Refused   string            `yaml:"refused"`    // the code of the problem that the step must get
	Shown     []teamView        `yaml:"shown"`      // what people are shown of the search
	Bulletin  *bulletinView     `yaml:"bulletin"`   // what the step's station shows in public
	Roll      map[string]string `yaml:"roll"`       // by village: its row on the warning's roll, as describeRow says it
	Within    duration          `yaml:"within"`     // real time for all of the above; 3s if left out
}

func (e expectation) limit() time.Duration { return cmp.Or(time.Duration(e.Within), expectTimeout) }

func (e expectation) people() [][]string {
	out := [][]string{e.HeardBy, e.Silent, e.Support, e.StoodDown}
	for _, v := range e.Shown {
		out = append(out, v.To)
	}
	return out
}

// offset is a time since the start, written 00:03:20.
type offset time.Duration

var offsetForm = regexp.MustCompile(`^(\d{2}):(\d{2}):(\d{2})$`)

func (o *offset) UnmarshalYAML(unmarshal func(any) error) error {
	var s string
	if err := unmarshal(&s); err != nil {
		return err
	}
	m := offsetForm.FindStringSubmatch(s)
	if m == nil {
		return fmt.Errorf("%q is not a time like 00:03:20", s)
	}
	var n [3]int
	for k := range n {
		n[k], _ = strconv.Atoi(m[k+1]) // the pattern allows digits only
	}
	*o = offset(time.Duration(n[0])*time.Hour + time.Duration(n[1])*time.Minute + time.Duration(n[2])*time.Second)
	return nil
}

func (o offset) String() string {
	d := time.Duration(o)
	return fmt.Sprintf("%02d:%02d:%02d", int(d.Hours()), int(d.Minutes())%60, int(d.Seconds())%60)
}

// duration is a length of time such as 500ms.
type duration time.Duration

func (w *duration) UnmarshalYAML(unmarshal func(any) error) error {
	var s string
	if err := unmarshal(&s); err != nil {
		return err
	}
	d, err := textfile.Duration(s, false)
	*w = duration(d)
	return err
}

// Read reads a file, or the shipped scenario of that name, as UTF-8.
func Read(name string) ([]byte, error) {
	text, err := textfile.ReadStrict(name)
	b := []byte(text)
	if errors.Is(err, fs.ErrNotExist) && !strings.ContainsAny(name, `/\`) {
		shipped := path.Join("scenarios", strings.TrimSuffix(name, ".yaml")+".yaml")
		if b, err = configs.Scenarios.ReadFile(shipped); err != nil {
			return nil, fmt.Errorf("scenario %q was not found; give the path of a file, or one of the built-in scenarios: %s", name, strings.Join(shippedScenarios(), ", "))
		}
	}
	return b, err
}

func shippedScenarios() []string {
	var names []string
	entries, _ := configs.Scenarios.ReadDir("scenarios")
	for _, e := range entries {
		names = append(names, strings.TrimSuffix(e.Name(), ".yaml"))
	}
	return names
}

// parseScenario is strict: it refuses unknown keys, wrong types and steps that cannot be played.
func parseScenario(b []byte) (*scenario, error) {
	var s scenario
	if err := textfile.YAML(b, &s); err != nil {
		return nil, err
	}
	var errs []error
	bad := func(format string, a ...any) { errs = append(errs, fmt.Errorf(format, a...)) }
	if s.Title == "" || len(s.Steps) == 0 {
		bad("a scenario needs a title and steps")
	}
	s.Places = map[string]alerts.Place{}
	for name, p := range s.Named {
		at := alerts.Place{Grid: p.Grid, Words: p.Words}
		switch {
		case (p.Lon == nil) != (p.Lat == nil):
			bad("places.%s: give both lon and lat", name)
		case p.Lon == nil && p.Grid == "":
			bad("places.%s: give lon and lat, or grid", name)
		case p.Lon != nil:
			at.Point = &alerts.Point{Lon: *p.Lon, Lat: *p.Lat}
		}
		s.Places[name] = at
	}
	raised, warned := false, false
	for k, st := range s.Steps {
		where := fmt.Sprintf("step %d (%s)", k+1, st.At)
		if k > 0 && st.At < s.Steps[k-1].At {
			bad("%s is earlier than the step before it", where)
		}
		if err := s.checkStep(st, raised, warned); err != nil {
			bad("%s: %w", where, err)
		}
		for _, v := range st.Expect.Shown {
			if err := v.check(s.Places); err != nil {
				bad("%s: %w", where, err)
			}
		}
		raised, warned = raised || st.Do == doAlert, warned || st.Do == doWarn
	}
	return &s, errors.Join(errs...)
}

func (s *scenario) checkStep(st step, raised, warned bool) error {
	place, known := s.Places[st.Place]
	switch _, kind := alerts.NewBody(alerts.Kind(st.Do)); {
	case st.Place != "" && !known:
		return fmt.Errorf("place %q is not defined; add it under places", st.Place)
	case st.Ago != 0 && seenAtFields[st.Do] == "":
		return errors.New(`"ago" is allowed only in clue and last_seen steps`)
	case st.Do == doTell:
		if st.Say == "" {
			return errors.New(`a tell step needs a text in "say"`)
		}
		return nil
	case st.By == "" || st.Station == "":
		return errors.New(`the step needs "by" and "station"`)
	case st.Do == doPosition:
		if place.Point == nil {
			return errors.New("a position step needs a place with lon and lat")
		}
		return nil
	case st.Do == doAlert, st.Do == doPhone, st.Do == doWarn:
		return nil
	case st.isOfWarning():
		if !warned {
			return errors.New("the step needs a warning; put a warn step before it")
		}
		return nil
	case !kind && st.Do != doDivide || st.Do == string(alerts.KindRaised) || st.Do == string(alerts.KindReceipts):
		return fmt.Errorf(`"do" cannot be %q; use alert, position, divide, tell, phone, warn, answer, numbers, end, or a kind of event that people send, such as accepted`, st.Do)
	case !raised:
		return errors.New("the step needs an incident; put an alert step before it")
	}
	return nil
}
