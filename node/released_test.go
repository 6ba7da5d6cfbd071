package node

import (
	"archive/tar"
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/api"
)

// releases names the release of each format. Its folder in testdata has a county that it stored (the demo, with some
// incidents and changed rules), and what it showed of that county.
var releases = map[int]string{1: "63f5deb", 13: "ca5fc7b", 14: "4c14abdd", 15: "580d9631"}

// shownByRelease is what a release showed a dispatcher and an admin.
type shownByRelease struct {
	Incidents []struct {
		incidentFacts
		Lines int
	}
	Words  []struct{ ID, Incident, Words string } // ID names the event
	Photos []struct{ ID, Incident, SHA256 string }
	People []struct {
		ID, Name, Home string
		Roles          []string
	}
	History []struct{ ID, Category, Status, Outcome, Said string }

	// From format 15 on.
	PINs     []struct{ Incident, PIN string } // of reports at the kiosk of xinzhuang
	Warnings []rollFacts
}

type rollFacts struct {
	Warning struct {
		ID, State string
		Terms     alerts.WarningTerms
		Tally     struct{ Answered int }
	}
	Total struct {
		ToMove   int `json:"to_move"`
		Moved    int
		NeedHelp int `json:"need_help"`
	}
}

type incidentFacts struct {
	ID, Category, Status, Cell, Note string
	Grade                            int
	RaisedAt                         time.Time `json:"raised_at"`
}

type timelineLine struct {
	Event string
	Body  struct{ Words, Photo any }
}

func TestACountyOfAReleaseOpensWhole(t *testing.T) {
	for format, release := range releases {
		t.Run(fmt.Sprint("format ", format), func(t *testing.T) {
			var want shownByRelease
			b, err := os.ReadFile(filepath.Join("testdata", release, "expected.json"))
			if err == nil {
				err = json.Unmarshal(b, &want)
			}
			if err != nil || len(want.Incidents) == 0 {
				t.Fatalf("%d incidents, %v", len(want.Incidents), err)
			}
			inVirtualTime(t, func(t *testing.T) {
				m := newMesh(t)
				defer m.end()
				dir := t.TempDir()
				unpack(t, filepath.Join("testdata", release, "county.tar.gz"), dir)
				time.Sleep(time.Until(want.Incidents[0].RaisedAt.Add(time.Hour))) // after it was stored, before anything is archived
				m.history = true
				m.foundIn(filepath.Join(dir, "county"), LinksMixed, Tables{County: configs.County, Rules: configs.Rules})
				for _, s := range allStations {
					m.start(s)
				}
				m.eventually(time.Minute, "every station follows a leader", m.settled)
				time.Sleep(20 * time.Second) // for the history, which may have to be rebuilt

				m.showsIncidents(want)
				m.showsPeopleAndHistory(want)
				m.showsWarnings(want)
				m.takesPINs(want)
				if r := m.nodes[works].Rules(); r.Calls != 4 {
					t.Errorf("the tables that the county set are not in force: %d calls", r.Calls)
				}
				m.change(post, "xinzhuang", api.PersonChange{ID: "vol-lin", Grants: roles(alerts.Informant)})
				m.everywhere("its people can be changed", "vol-lin", func(p alerts.Person, _ bool) bool { return p.Has(alerts.Informant) && !p.Has(alerts.Volunteer) })
			})
		})
	}
}

// showsIncidents checks that the post shows the incidents, with their words and photos. Open alarms may have gained lines.
func (m *mesh) showsIncidents(want shownByRelease) {
	m.t.Helper()
	lines := map[string]timelineLine{}
	for _, was := range want.Incidents {
		var now struct {
			incidentFacts
			Timeline []timelineLine
		}
		m.readAtPost("disp-li", "/v1/incidents/"+was.ID, &now)
		if now.incidentFacts != was.incidentFacts || len(now.Timeline) < was.Lines {
			m.t.Errorf("%+v with %d lines was %+v", now.incidentFacts, len(now.Timeline), was)
		}
		for _, l := range now.Timeline {
			lines[l.Event] = l
		}
	}
	for _, was := range want.Words {
		if now := lines[was.ID].Body.Words; now != was.Words {
			m.t.Errorf("the words %q were %+v", now, was)
		}
	}
	for _, was := range want.Photos {
		status, photo := m.ask(post, "disp-li", fmt.Sprint("/v1/media/", lines[was.ID].Body.Photo))
		if now := fmt.Sprintf("%x", sha256.Sum256([]byte(photo))); now != was.SHA256 {
			m.t.Errorf("the photo %s (status %d) was %+v", now, status, was)
		}
	}
}

func (m *mesh) showsPeopleAndHistory(want shownByRelease) {
	m.t.Helper()
	var people, history shownByRelease
	m.readAtPost("admin-yu", "/v1/people", &people)
	for _, was := range want.People {
		if !containsEqual(people.People, was) {
			m.t.Errorf("%+v is not among %+v", was, people.People)
		}
	}
	m.readAtPost("disp-li", "/v1/history?limit=200", &struct{ Matters any }{&history.History})
	for _, was := range want.History {
		if !slices.Contains(history.History, was) {
			m.t.Errorf("%+v is not in the history %+v", was, history.History)
		}
	}
}

func (m *mesh) showsWarnings(want shownByRelease) {
	m.t.Helper()
	for _, was := range want.Warnings {
		var now rollFacts
		m.readAtPost("disp-li", "/v1/warnings/"+was.Warning.ID+"/roll", &now)
		if !reflect.DeepEqual(now, was) {
			m.t.Errorf("the warning %+v was %+v", now, was)
		}
	}
}

// takesPINs checks that the receipts which the release gave out still open their reports.
func (m *mesh) takesPINs(want shownByRelease) {
	m.t.Helper()
	for _, was := range want.PINs {
		visitor := m.signIn(xinzhuang, map[string]any{"kiosk": true, "visit": strings.Repeat("v", 32)})
		if status, out := m.call(xinzhuang, "POST", "/v1/incidents/"+was.Incident+"/unlock", visitor, map[string]any{"pin": was.PIN}); status != http.StatusOK {
			m.t.Errorf("%+v is refused: %d %v", was, status, out)
		}
	}
}

func containsEqual[T any](list []T, x T) bool {
	return slices.ContainsFunc(list, func(y T) bool { return reflect.DeepEqual(x, y) })
}

func (m *mesh) readAtPost(person, path string, into any) {
	m.t.Helper()
	status, text := m.ask(post, person, path)
	if err := json.Unmarshal([]byte(text), into); err != nil || status != http.StatusOK {
		m.t.Fatalf("%s asks %s: %d %v %s", person, path, status, err, text)
	}
}

// unpack writes an archive of files below dir.
func unpack(t *testing.T, archive, dir string) {
	t.Helper()
	f, err := os.Open(archive)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	z, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	for r := tar.NewReader(z); ; {
		h, err := r.Next()
		if errors.Is(err, io.EOF) {
			return
		}
		if err != nil {
			t.Fatal(err)
		}
		path := filepath.Join(dir, filepath.FromSlash(h.Name))
		if h.Typeflag == tar.TypeDir {
			err = os.MkdirAll(path, 0o700)
		} else if b, e := io.ReadAll(r); e != nil {
			err = e
		} else {
			err = os.WriteFile(path, b, 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}
