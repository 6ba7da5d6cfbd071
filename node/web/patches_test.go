package web

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/node/api"
	apiclient "hivemesh/node/client"
	"hivemesh/node/web/internal/live"
)

// follower is a device with the Go client's feed. It holds the latest state of each incident.
type follower struct {
	v      *town
	person string
	feed   *apiclient.Feed
	client *apiclient.Client
	stop   func()

	mu      sync.Mutex
	holds   map[alerts.IncidentID]json.RawMessage
	sent    []json.RawMessage // the frames about incidents, as the station sent them
	stalled chan struct{}     // not nil: it reads nothing until this is closed
}

func (v *town) follow(person string, o apiclient.FeedOptions) *follower {
	f := &follower{v: v, person: person, feed: apiclient.NewFeed(fmt.Sprint(person, o.Patched), o), stop: func() {}, holds: map[alerts.IncidentID]json.RawMessage{}}
	f.moveTo("hancun-post")
	return f
}

// moveTo connects anew, to any station.
func (f *follower) moveTo(at alerts.StationID) {
	f.stop()
	f.client = apiclient.New("http://127.0.0.1:8080", apiclient.Options{HTTP: f.v.ports[at].http}).WithToken(f.v.signIn(at, f.person))
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() {
		if err := f.feed.Listen(ctx, f.client, f.take); ctx.Err() == nil {
			f.v.t.Errorf("the feed of %s ended: %v", f.person, err)
		}
	})
	f.stop = func() { cancel(); running.Wait() }
	synctest.Wait()
}

func (f *follower) take(frame apiclient.Frame) error {
	f.mu.Lock()
	stalled := f.stalled
	f.mu.Unlock()
	if stalled != nil {
		<-stalled
	}
	var body struct{ Incident json.RawMessage }
	err := json.Unmarshal(frame.Raw, &body)
	f.mu.Lock()
	defer f.mu.Unlock()
	switch frame.Type {
	case "incident":
		f.holds[frame.Incident] = body.Incident
	case "withdrawn":
		var in alerts.IncidentID
		err = json.Unmarshal(body.Incident, &in)
		delete(f.holds, in)
	case "welcome":
	default:
		return err
	}
	f.sent = append(f.sent, frame.Sent)
	return err
}

// stall stops reading until the result is called.
func (f *follower) stall() (resume func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.stalled = make(chan struct{})
	return sync.OnceFunc(func() { close(f.stalled) })
}

// drain returns the frames since the last call.
func (f *follower) drain() (frames []json.RawMessage, bytes int) {
	synctest.Wait()
	f.mu.Lock()
	defer f.mu.Unlock()
	frames, f.sent = f.sent, nil
	for _, b := range frames {
		bytes += len(b)
	}
	return frames, bytes
}

func decoded[T any](t *testing.T, text []byte) (v T) {
	t.Helper()
	if err := json.Unmarshal(text, &v); err != nil {
		t.Fatal(err)
	}
	return v
}

func plain(t *testing.T, v any) any {
	t.Helper()
	text, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return decoded[any](t, text)
}

// pair is one person with a device of hive.v2 and one of hive.v3.
type pair struct{ old, now *follower }

func (v *town) pair(person string) pair {
	return pair{v.follow(person, apiclient.FeedOptions{Joined: true}), v.follow(person, apiclient.FeedOptions{Patched: true})}
}

func (p pair) stop() { p.old.stop(); p.now.stop() }

// agree fails unless both hold the same. With fetch the pages are read too, which needs that the station has nothing newer.
func (p pair) agree(t *testing.T, fetch bool) {
	t.Helper()
	synctest.Wait()
	if len(p.old.holds) != len(p.now.holds) {
		t.Fatalf("%s holds %d incidents with hive.v2, %d with hive.v3", p.old.person, len(p.old.holds), len(p.now.holds))
	}
	for in, text := range p.old.holds {
		whole := decoded[alerts.Shown](t, text)
		if diff := cmp.Diff(plain(t, alerts.InPages(whole, nil).Shown), decoded[any](t, p.now.holds[in])); diff != "" {
			t.Fatalf("%s, %s (-hive.v2 +hive.v3):\n%s", p.old.person, in, diff)
		}
		if !fetch {
			continue
		}
		got, err := p.now.client.Whole(t.Context(), decoded[alerts.Shown](t, p.now.holds[in]))
		if diff := cmp.Diff(decoded[any](t, text), plain(t, got)); err != nil || diff != "" {
			t.Fatalf("%s, %s with its pages: %v\n%s", p.old.person, in, err, diff)
		}
	}
}

// chronicle makes random histories of three incidents.
type chronicle struct {
	*town
	dice   *rand.Rand
	erased map[alerts.Hash]bool
}

var chronicled = []alerts.IncidentID{"11111111-1111-5111-8111-000000000001", "11111111-1111-5111-8111-000000000002", "11111111-1111-5111-8111-000000000003"}

func newChronicle(v *town, seed uint64) *chronicle {
	c := &chronicle{v, rand.New(rand.NewPCG(seed, 38)), map[alerts.Hash]bool{}}
	moves := v.rules.Moves
	moves[alerts.KindNote], moves[alerts.KindFeedback] = moves[alerts.KindClue], moves[alerts.KindClue]
	moves[alerts.KindMerged], moves[alerts.KindUnmerged], moves[alerts.KindReopened] = moves[alerts.KindAssigned], moves[alerts.KindAssigned], moves[alerts.KindAssigned]
	for k, in := range chronicled {
		r := &alerts.Raised{Category: "dispute", Grade: 4, Place: alerts.Place{Point: new(xinzhuang)}, Source: alerts.FromKiosk, Wanted: 1, Note: "地界"}
		if k == 0 {
			r.Category, r.Grade, r.Ring = "abduction", 1, 1000
		}
		c.add(in, "villager", r)
		c.add(in, "dispatcher", &alerts.Assigned{Person: "worker"})
	}
	v.record()
	return c
}

func (c *chronicle) add(in alerts.IncidentID, by alerts.PersonID, b alerts.Body) {
	c.put(alerts.Event{Station: "hancun-post", Incident: in, Actor: by, Body: b})
}

func anyOf[T any](dice *rand.Rand, list ...T) T { return list[dice.IntN(len(list))] }

func (c *chronicle) clue() *alerts.Clue {
	at := alerts.Point{Lon: xinzhuang.Lon + float64(c.dice.IntN(30))/1e4, Lat: xinzhuang.Lat + float64(c.dice.IntN(30))/1e4}
	return &alerts.Clue{Seen: c.dice.IntN(3) > 0, Place: alerts.Place{Point: &at}, SeenAt: time.Now().UTC().Add(-time.Duration(c.dice.IntN(3)) * time.Second), Words: "往东去了"}
}

// step makes one thing happen, and shows it as a station does: with merged incidents, and without the texts that it lacks.
func (c *chronicle) step() {
	in, by := anyOf(c.dice, chronicled...), anyOf[alerts.PersonID](c.dice, "villager", "worker", "volunteer", "officer", "dispatcher")
	switch n := c.dice.IntN(100); {
	case n < 45:
		c.add(in, by, &alerts.Note{Words: fmt.Sprint("明天再说 ~/<", c.dice.IntN(1000))})
	case n < 60:
		c.add(in, by, c.clue())
	case n < 63:
		c.add(in, "worker", &alerts.Feedback{Words: "去看过了"})
	case n < 70:
		c.add(in, by, &alerts.Responded{Step: anyOf(c.dice, alerts.KindAccepted, alerts.KindEnRoute, alerts.KindOnScene, alerts.KindReleased)})
	case n < 72:
		c.add(in, by, &alerts.Cancelled{Reason: "x"}) // mostly refused
	case n < 73:
		c.add(chronicled[2], "dispatcher", &alerts.Merged{Into: chronicled[1]})
	case n < 74:
		c.add(chronicled[2], "dispatcher", &alerts.Unmerged{})
	case n < 78:
		e := anyOf(c.dice, c.entries...).Event.ID
		c.erased[e] = !c.erased[e]
	default:
		c.dice.Shuffle(len(c.pending), func(a, b int) { c.pending[a], c.pending[b] = c.pending[b], c.pending[a] })
		c.pending = inCausalOrder(c.pending)
		c.record()
	}
	c.publish()
}

// inCausalOrder keeps the order of events as far as none comes before one that it names.
func inCausalOrder(events []alerts.Event) (out []alerts.Event) {
	for len(events) > 0 {
		k := slices.IndexFunc(events, func(e alerts.Event) bool {
			return !slices.ContainsFunc(events, func(o alerts.Event) bool { return slices.Contains(e.Prev, o.ID) })
		})
		out, events = append(out, events[k]), slices.Delete(events, k, k+1)
	}
	return out
}

func (c *chronicle) publish() {
	c.mu.Lock()
	defer c.mu.Unlock()
	views := map[alerts.IncidentID]*alerts.Incident{}
	for _, in := range chronicled {
		i := *c.rules.View(c.state, in, c.pending, c.actorContext, time.Now())
		i.Log = slices.Clone(i.Log)
		for k := range i.Log {
			if e := &i.Log[k].Event; c.erased[e.ID] && e.Kind == alerts.KindNote {
				e.Body = &alerts.Note{}
			}
		}
		views[in] = &i
	}
	if m := views[chronicled[2]]; m.MergedInto != "" {
		views[m.MergedInto] = views[m.MergedInto].WithMerged([]*alerts.Incident{m})
	}
	for _, in := range chronicled {
		c.views[in] = views[in]
		c.tell(api.Change{Incident: views[in], Cursor: c.head()})
	}
}

// changeAccess lets people see less or more: by a role, or by a category's seal.
func (c *chronicle) changeAccess() {
	synctest.Wait()
	if c.dice.IntN(2) == 0 {
		k := slices.IndexFunc(c.people, func(p alerts.Person) bool { return p.ID == "officer" })
		c.mu.Lock()
		c.people[k].Roles = []alerts.Role{anyOf(c.dice, alerts.Officer, alerts.Volunteer, alerts.GridWorker)}
		c.mu.Unlock()
		time.Sleep(live.Tick)
	} else {
		rules, name := *c.rules, anyOf(c.dice, "dispute", "abduction")
		category := rules.Categories[name]
		category.Sealed = !category.Sealed
		rules.Categories = maps.Clone(rules.Categories)
		rules.Categories[name] = category
		c.changeRules(&rules)
	}
	synctest.Wait()
	c.publish()
}

func TestPatchesAndPagesGiveWhatWholeIncidentsGive(t *testing.T) {
	for seed := range uint64(2) {
		inTown(t, func(t *testing.T, v *town) {
			c := newChronicle(v, seed)
			var pairs []pair
			for _, person := range []string{"dispatcher", "officer", "worker", "villager", "neighbour"} {
				pairs = append(pairs, v.pair(person))
				defer pairs[len(pairs)-1].stop()
			}
			for n := range 100 {
				for range 1 + c.dice.IntN(5) {
					c.step()
				}
				time.Sleep(200 * time.Millisecond)
				switch p := anyOf(c.dice, pairs...); c.dice.IntN(12) {
				case 0:
					c.changeAccess()
				case 1:
					at := anyOf[alerts.StationID](c.dice, "hancun-post", "caojiawu-post")
					p.old.moveTo(at)
					p.now.moveTo(at)
				}
				for _, p := range pairs {
					p.agree(t, n%20 == 19)
				}
			}
			if i := decoded[alerts.Shown](t, pairs[0].now.holds[chronicled[0]]); i.Earlier == nil {
				t.Errorf("seed %d: no timeline grew beyond its first pages", seed)
			}
		})
	}
}

// More patches wait for the socket than its queue takes: they are replaced by the whole incident.
func TestASlowClientOfPatchesCatchesUp(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		c := newChronicle(v, 1)
		p := v.pair("dispatcher")
		defer p.stop()
		resume := p.now.stall()
		defer resume()
		p.now.drain()
		for n := range live.MaxQueue / 2 {
			if n%8 == 0 {
				c.step()
			}
			c.publish()
			synctest.Wait()
		}
		resume()
		if frames, _ := p.now.drain(); len(frames) >= live.MaxQueue {
			t.Errorf("%d frames came: none was dropped", len(frames))
		}
		p.agree(t, true)
	})
}

func TestALateEventCostsAPhoneWhatAnEarlyOneDid(t *testing.T) {
	const events = 200
	inTown(t, func(t *testing.T, v *town) {
		c := newChronicle(v, 1)
		phones := []*follower{v.follow("officer", apiclient.FeedOptions{Patched: true}), v.follow("worker", apiclient.FeedOptions{Patched: true})}
		early, late := make([]int, len(phones)), make([]int, len(phones))
		for n := range events {
			time.Sleep(5 * time.Second)
			c.add(chronicled[0], "volunteer", c.clue())
			c.add(chronicled[1], "villager", &alerts.Note{Words: "明天上午九点到村委会再说"})
			synctest.Wait()
			v.record()
			for k, p := range phones {
				switch _, bytes := p.drain(); {
				case n >= 5 && n < 5+alerts.PageLines:
					early[k] += bytes
				case n >= events-alerts.PageLines:
					late[k] += bytes
				}
			}
		}
		for k, p := range phones {
			p.stop()
			t.Logf("%s: %d bytes for each early clue and message, %d for each late one", p.person, early[k]/alerts.PageLines, late[k]/alerts.PageLines)
			if late[k] > early[k]*3/2 {
				t.Errorf("late events cost %s too much", p.person)
			}
		}
		again := v.follow("worker", apiclient.FeedOptions{Patched: true})
		defer again.stop()
		if _, bytes := again.drain(); bytes > 16<<10 {
			t.Errorf("a new connection was sent %d bytes", bytes)
		}
	})
}

func TestIncidentsComeInPagesOnlyOnRequest(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		c := newChronicle(v, 1)
		for range 63 {
			c.add(chronicled[0], "volunteer", c.clue())
			v.record()
		}
		token, path := v.signIn("hancun-post", "dispatcher"), "/v1/incidents/"+string(chronicled[0])
		timelineClue := regexp.MustCompile(`"kind":"clue","by":"[^"]*","station"`) // the team's channel has the latest sightings too
		get := func(path, prefer string) answer {
			return v.ask("hancun-post", request{method: "GET", path: path, token: token, header: map[string]string{"Prefer": prefer}})
		}
		for _, path := range []string{path, "/v1/incidents"} {
			for prefer, lines := range map[string]int{"": 65, "return=representation": 65, "return=minimal": 25, `wait=1, Return="minimal"`: 25} {
				if got := len(timelineClue.FindAllString(get(path, prefer).body, -1)); got != min(lines, 63) {
					t.Errorf("%s with %q has %d clues", path, prefer, got)
				}
			}
		}
		if !strings.Contains(get(path+"/chase", "").body, `"marks"`) || strings.Contains(get(path+"/chase", "return=minimal").body, `"marks"`) {
			t.Error("a forecast has its marks unless it is asked for without")
		}
		if got := decoded[api.PagesResponse](t, []byte(get(path+"/earlier?from=9", "").body)); got.Pages == nil || len(got.Pages) > 0 {
			t.Errorf("beyond the end: %v", got)
		}
		if got := decoded[api.PagesResponse](t, []byte(get(path+"/earlier?pages=50", "").body)); len(got.Pages) != 2 {
			t.Errorf("%d pages, but only 40 lines are not in the incident", len(got.Pages))
		}
		for _, query := range []string{"from=-1", "pages=0", "pages=51", "list=marks"} {
			if a := get(path+"/earlier?"+query, ""); a.status != http.StatusUnprocessableEntity {
				t.Errorf("%s: %d %s", query, a.status, a.body)
			}
		}
	})
}
