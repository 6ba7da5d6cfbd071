package node

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/notify"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/internal/notify/sipline"
	"hivemesh/node/notifiers/modem/modemsim"
)

// The flooded county has three posts, and a box with a modem in each of its first villages. Its first hundred villages have two
// responsible people, the others one.
const (
	floodVillages = 400
	floodPeople   = 500
	floodBoxes    = 10
)

var floodPosts = []string{post, "post-b", "post-c"}

func floodVillage(k int) string { return fmt.Sprintf("v%03d", k) }
func floodNumber(k int) string  { return fmt.Sprintf("13800000%03d", k) }

// sleeps reports whether a person never picks up the line's calls. Those with a box pick up only its modem's.
func sleeps(person int) bool { return person < floodBoxes || person%20 == 15 }

func isAway(person int) bool { return person%50 == 11 }

func floodedCounty() []byte {
	var stations, grids strings.Builder
	for k, s := range floodPosts {
		fmt.Fprintf(&stations, "  - {id: %s, name: 派出所%d, kind: police_post, cell: yongqing, township: 乡0, place: {lon: 116.%d, lat: 39.1}}\n", s, k, k+1)
	}
	for k := range floodVillages {
		where := fmt.Sprintf("township: 乡%d, place: {lon: %.2f, lat: %.2f}", k/40, 116.2+float64(k%20)/50, 39.2+float64(k/20)/50)
		fmt.Fprintf(&grids, "  - {id: %s, name: 第%03d村, %s, radius: 400}\n", floodVillage(k), k, where)
		if k < floodBoxes {
			fmt.Fprintf(&stations, "  - {id: %s, name: 第%03d村站, kind: village, cell: yongqing, %s}\n", floodVillage(k), k, where)
		}
	}
	return fmt.Appendf(nil, "name: yongqing\ntitle: 永清县\ncells: [yongqing]\nstations:\n%sgrids:\n%speople:\n%s", &stations, &grids,
		"  - {id: admin-yu, name: 于工, roles: [admin], home: hancun-post}\n  - {id: centre, name: 白雪, roles: [county_centre], home: hancun-post}\n")
}

// floodLine stands for a gateway in virtual time. A call that is answered takes 25 seconds.
type floodLine struct {
	up    atomic.Bool
	mu    sync.Mutex
	calls map[string][]time.Time // by number
}

func (l *floodLine) Close() error                 { return nil }
func (l *floodLine) Condition() sipline.Condition { return sipline.Condition{Usable: l.up.Load()} }

func (l *floodLine) Call(ctx context.Context, to string, s sipline.Speech) (sipline.State, error) {
	l.mu.Lock()
	l.calls[to] = append(l.calls[to], time.Now())
	l.mu.Unlock()
	person, _ := strconv.Atoi(to[len(to)-3:])
	takes := 25 * time.Second
	if sleeps(person) {
		takes = 35 * time.Second
	}
	select {
	case <-ctx.Done():
	case <-time.After(takes):
		if !sleeps(person) {
			s.OnKey(!isAway(person))
			return sipline.KeyPressed, nil
		}
	}
	return sipline.NoAnswer, nil
}

type floodNight struct {
	*mesh
	phones *modemsim.Network
	lines  map[string]*floodLine
	boxes  []string
}

func newFloodNight(t *testing.T) *floodNight {
	f := &floodNight{mesh: newMesh(t), phones: modemsim.NewNetwork(), lines: map[string]*floodLine{}}
	f.foundOn(LinksMixed, Tables{County: floodedCounty(), Rules: configs.Rules})
	modules := map[string]*modemsim.Module{}
	f.modem = func(device string) (io.ReadWriteCloser, error) { return modules[device].Open() }
	f.line = func(c sipline.Config) notify.Dialler { return f.lines[c.Gateway] }
	for _, s := range floodPosts {
		f.lines[s] = &floodLine{calls: map[string][]time.Time{}}
		f.configure(s, func(c *Config) { c.Demo, c.Notifiers.SIP = false, &config.SIP{Gateway: s, Lines: 30} })
	}
	for k := range floodBoxes {
		s := floodVillage(k)
		f.boxes, modules[s] = append(f.boxes, s), f.phones.Module(fmt.Sprintf("139000000%02d", k), modemsim.Quectel)
		f.configure(s, func(c *Config) { c.Demo, c.Notifiers.SMS, c.Voter = false, s, VoterNever })
	}
	return f
}

// prepare starts the county, enters its people and records the line's words.
func (f *floodNight) prepare() {
	for _, s := range slices.Concat(floodPosts, f.boxes) {
		f.start(s)
	}
	f.eventually(2*time.Minute, "every station follows a leader", f.settled)
	byHome := map[string][]api.PersonChange{}
	for k := range floodPeople {
		village, home, role := floodVillage(k%floodVillages), post, alerts.VillageCadre
		if k < floodBoxes {
			home = village
		} else if k >= floodVillages {
			village, role = floodVillage(k-floodVillages+floodBoxes), alerts.GridLeader
		}
		byHome[home] = append(byHome[home], api.PersonChange{
			ID: alerts.PersonID(fmt.Sprint("p", k)), Name: new(fmt.Sprint("干部", k)), Phone: new(floodNumber(k)), Grants: &[]alerts.Grant{{Role: role, Area: village}},
		})
	}
	for _, home := range slices.Sorted(maps.Keys(byHome)) {
		f.change(post, alerts.StationID(home), byHome[home]...)
	}
	for _, word := range []phrases.Word{phrases.WarningWord("red"), phrases.WarningKeys} {
		if _, err := f.nodes[post].phrases.Record(f.t.Context(), f.admin(), word.ID(), roomtest.Hum(440, time.Second)); err != nil {
			f.t.Fatal(err)
		}
	}
}

// subject returns a person who is signed in at a station.
func (m *mesh) subject(at string, id alerts.PersonID) alerts.Subject {
	n := m.nodes[at]
	p, _ := n.people.Person(id)
	return alerts.Subject{Person: id, Roles: p.Roles, Bounds: p.Bounds, Home: p.Home, Station: n.identity.Station, Kind: n.identity.Kind}
}

// floodDraft returns a warning for all villages of a desk.
func (m *mesh) floodDraft(at string, desk alerts.PersonID, level string) api.WarningDraft {
	m.t.Helper()
	d := api.WarningDraft{Terms: alerts.WarningTerms{
		Hazard: "flood", Level: level, Issuer: "县防指", Advice: "6点前全村转移", Until: time.Now().Add(6 * time.Hour).Unix(), Move: true,
	}}
	for _, v := range must(m.nodes[at].warnings.Villages(m.subject(at, desk))) {
		d.Terms.Villages = append(d.Terms.Villages, v.ID)
	}
	return d
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func TestTheFloodNight(t *testing.T) {
	longTier(t)
	inVirtualTime(t, func(t *testing.T) {
		f := newFloodNight(t)
		defer f.end()
		f.prepare()
		leader := f.leader()
		desks := slices.DeleteFunc(slices.Clone(floodPosts), func(s string) bool { return s == leader })
		desk, line := desks[0], f.lines[desks[1]]
		line.up.Store(true)
		time.Sleep(20 * time.Second)

		centre, draft := f.subject(desk, "centre"), f.floodDraft(desk, "centre", "red")
		forecast := must(f.nodes[desk].warnings.Forecast(centre, "", draft))
		if forecast.Villages != floodVillages || forecast.People != floodPeople || forecast.Lines != 30 || len(forecast.Unreached) > 0 {
			t.Errorf("the forecast is %+v", forecast)
		}
		id, sent := must(f.nodes[desk].warnings.Send(t.Context(), centre, draft)).ID, time.Now()
		time.Sleep(2 * time.Second)
		for _, s := range f.boxes {
			f.net.Isolate(s)
		}
		f.boxesGoOnAlone(id)
		time.Sleep(time.Until(sent.Add(4 * time.Minute)))
		f.net.PowerOff(leader)
		f.stop(leader)
		time.Sleep(time.Until(sent.Add(8 * time.Minute)))
		f.everybodyWasCalled(line, sent, time.Duration(forecast.Seconds)*time.Second)

		time.Sleep(5 * time.Minute)
		before := must(f.nodes[desk].warnings.Roll(centre, id))
		if row := before.Rows[0]; row.State != "silent" || row.Box != "cut_off" || before.Total != nil {
			t.Errorf("before the heal, the roll begins with %+v and has the total %+v", row, before.Total)
		}
		f.net.Heal()
		f.net.PowerOn(leader)
		f.start(leader)
		f.eventually(3*time.Minute, "the stations agree", func() bool { return f.settled() && f.agreed() })
		f.desksAgree(id)
		f.noTryWasRepeated(line)
	})
}

// boxesGoOnAlone has each cut-off box call its village's cadre, who answers and gives numbers there.
func (f *floodNight) boxesGoOnAlone(id string) {
	waiting := slices.Clone(f.boxes)
	f.eventually(3*time.Minute, "every box has called its own people", func() bool {
		waiting = slices.DeleteFunc(waiting, func(s string) bool {
			k := slices.Index(f.boxes, s)
			phone, cadre := f.phones.Phone(floodNumber(k)), f.subject(s, alerts.PersonID(fmt.Sprint("p", k)))
			if _, rings := phone.Ringing(); rings {
				phone.PickUp()
			} else if strings.Contains(strings.Join(phone.Heard(), ""), "洪水红色预警") {
				phone.Press('1')
			}
			mine := f.nodes[s].warnings.List(cadre).Warnings[0].Mine
			if mine.Answer == "" {
				return false
			}
			for _, moved := range []int{10, 30} {
				must(f.nodes[s].warnings.Count(f.t.Context(), cadre, id, api.WarningNumbersRequest{Village: mine.Villages[0].ID, ToMove: 100, Moved: moved, NeedHelp: 1}))
			}
			return true
		})
		return len(waiting) == 0
	})
}

func (f *floodNight) everybodyWasCalled(line *floodLine, sent time.Time, forecast time.Duration) {
	line.mu.Lock()
	defer line.mu.Unlock()
	var last time.Duration
	for _, calls := range line.calls {
		last = max(last, calls[0].Sub(sent))
	}
	f.t.Logf("the last first call began after %v; the forecast said %v", last, forecast)
	if len(line.calls) != floodPeople || (last-forecast).Abs() > time.Minute {
		f.t.Errorf("%d people have had a first call, the last after %v; the forecast said %v", len(line.calls), last, forecast)
	}
}

func (f *floodNight) desksAgree(id string) {
	want := api.WarningTally{Townships: 10, Villages: floodVillages}
	for k := range floodVillages {
		second := k + floodVillages - floodBoxes
		answers := func(person int) bool { return !sleeps(person) && !isAway(person) }
		if k < floodBoxes || answers(k) || second < floodPeople && answers(second) {
			want.Answered++
		} else {
			want.Silent++
		}
	}
	want.LacksWords = want.Answered - floodBoxes // only the boxes can text
	first := must(f.nodes[post].warnings.Roll(f.subject(post, "centre"), id))
	if diff := cmp.Diff(want, *first.Warning.Tally); diff != "" || len(first.Rows) != floodVillages {
		f.t.Errorf("%d rows; the tally (-want +got): %s", len(first.Rows), diff)
	}
	if n := first.Total; n == nil || n.Villages != floodBoxes || n.Moved != 30*floodBoxes {
		f.t.Errorf("the total is %+v, want the latest numbers of each box", n)
	}
	for _, s := range floodPosts {
		if diff := cmp.Diff(first, must(f.nodes[s].warnings.Roll(f.subject(s, "centre"), id))); diff != "" {
			f.t.Errorf("the roll at %s differs: %s", s, diff)
		}
	}
}

// noTryWasRepeated allows the same try at two stations only across the cut.
func (f *floodNight) noTryWasRepeated(line *floodLine) {
	by, onLine := map[alerts.WarningTry][]alerts.StationID{}, map[string]int{}
	for _, l := range f.nodes[post].peer.Directory().Log {
		b, ok := l.Event.Body.(*alerts.WarningTried)
		for k := 0; ok && k < len(b.Tries); k++ {
			try := b.Tries[k]
			if try.Result != "" {
				continue
			}
			if try.Way == "line" {
				person, _ := strconv.Atoi(string(try.Person[1:]))
				try.Way = api.ByCall
				onLine[floodNumber(person)]++
			}
			by[try] = append(by[try], l.Event.Station)
		}
	}
	acrossCut := 0
	for try, stations := range by {
		if len(stations) == 2 && slices.Contains(f.boxes, string(stations[0])) != slices.Contains(f.boxes, string(stations[1])) {
			acrossCut++
		} else if len(stations) > 1 {
			f.t.Errorf("%v was made by %v", try, stations)
		}
	}
	if acrossCut == 0 {
		f.t.Error("no try was made on both sides of the cut")
	}
	line.mu.Lock()
	defer line.mu.Unlock()
	for number, calls := range line.calls {
		if len(calls) > min(onLine[number], 3) {
			f.t.Errorf("%s was called %d times, for %d tries on the record", number, len(calls), onLine[number])
		}
	}
}
