package web

import (
	"context"
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"net"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	// perPacket is what TLS, TCP and IP add to a write and its acknowledgement; a long write takes several packets.
	perPacket, packetSize = 130, 1400
	// perRequest stands for the headers of a request and its answer.
	perRequest = 1200
	// pagesSendEvery is how often a page that moves sends its position, in seconds.
	pagesSendEvery = 5
)

// meter is a phone that counts what its mobile plan is charged.
type meter struct {
	net.Conn
	person string
	ws     *websocket.Conn

	mu     sync.Mutex
	bytes  map[string]int
	people map[alerts.PersonID]time.Time // on its map, with the times of their positions
	oldest time.Duration                 // the greatest age that any of them had
}

func (m *meter) add(what string, n int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.bytes[what] += n + perPacket*(1+n/packetSize)
}

func (m *meter) Write(b []byte) (int, error) {
	m.add("sent", len(b))
	return m.Conn.Write(b)
}

func (m *meter) listen() {
	answer := m.ws.PingHandler()
	m.ws.SetPingHandler(func(data string) error { m.add("ping", 2); return answer(data) })
	for {
		_, b, err := m.ws.ReadMessage()
		var f struct {
			Type      string
			Positions []api.PositionView
		}
		if err != nil || json.Unmarshal(b, &f) != nil {
			return
		}
		m.add(f.Type, len(b)+4)
		m.mu.Lock()
		for _, p := range f.Positions {
			if before, shown := m.people[p.Person]; shown {
				m.oldest = max(m.oldest, time.Since(before))
			}
			m.people[p.Person] = time.Time(p.At)
		}
		m.mu.Unlock()
	}
}

func (v *town) meter(person string) *meter {
	m := &meter{person: person, bytes: map[string]int{}, people: map[alerts.PersonID]time.Time{}}
	d := websocket.Dialer{Subprotocols: []string{"hive.v3"}, NetDialContext: func(context.Context, string, string) (_ net.Conn, err error) {
		m.Conn, err = v.ports["hancun-post"].ln.dial()
		return m, err
	}}
	var err error
	if m.ws, _, err = d.Dial("ws://127.0.0.1:8080/v1/live", nil); err != nil {
		v.t.Fatal(err)
	}
	go m.listen()
	m.say(fmt.Sprintf(`{"type":"hello","token":%q,"device":"d"}`, v.signIn("hancun-post", person)))
	return m
}

func (m *meter) say(frame string) { _ = m.ws.WriteMessage(websocket.TextMessage, []byte(frame)) }

// poll makes the requests that a page repeats during a search, at a second of the hour.
func (m *meter) poll(v *town, in alerts.IncidentID, second int) {
	get := func(path string) {
		a := v.ask("hancun-post", request{method: "GET", path: path, token: v.signIn("hancun-post", m.person), header: map[string]string{"Prefer": "return=minimal"}})
		m.add("http", perRequest+len(a.body))
	}
	if second%10 == 0 {
		m.say(`{"type":"ping"}`)
	}
	if second%30 == 0 {
		get("/v1/bell")
	}
	if second%60 == 0 { // the ring's forecast every two minutes and after a sighting, or the tasks that are due
		get("/v1/incidents/" + string(in) + "/chase?within=30")
	}
}

// searchPlan returns the events of an hour by their second.
func searchPlan(people []alerts.PersonID) map[int][]alerts.Event {
	plan, random := map[int][]alerts.Event{}, rand.New(rand.NewPCG(1, 2))
	at := func(second int, by alerts.PersonID, b alerts.Body) {
		plan[second] = append(plan[second], alerts.Event{Station: "hancun-post", Actor: by, Body: b})
	}
	leader, words := people[0], strings.Repeat("河边往东再找一遍", 3)
	for k, p := range people {
		at(1+2*k, p, &alerts.Responded{Step: alerts.KindAccepted})
		at(20+2*k, p, &alerts.Responded{Step: alerts.KindEnRoute, At: &alerts.Place{Point: new(xinzhuang), Radius: 10}})
	}
	at(5, leader, &alerts.Led{Person: leader})
	var outlines []alerts.Outline
	for k := range 48 {
		var corners []alerts.Point
		for c := range 24 {
			sin, cos := math.Sincos(float64(c) * math.Pi / 12)
			corners = append(corners, alerts.Point{Lon: 116.48 + float64(k%8)*0.005 + 0.002*cos, Lat: 39.31 + float64(k/8)*0.004 + 0.002*sin})
		}
		outlines = append(outlines, alerts.NewOutline(corners))
		at(500+5*k, people[2+k], &alerts.SectorMarked{Sector: outlines[k].ID(), Step: alerts.SectorTaken})
		at(1800+30*k, people[2+k], &alerts.SectorMarked{Sector: outlines[k].ID(), Step: alerts.SectorSearched})
	}
	at(450, leader, &alerts.SectorsDrawn{Outlines: outlines, First: 1})
	for range 30 {
		at(450+random.IntN(3100), leader, &alerts.Announced{Words: words})
	}
	for k := range 150 {
		at(450+random.IntN(3100), people[2+k], &alerts.ReportedBack{Words: words})
	}
	for k := range 50 {
		second := 450 + random.IntN(3100)
		at(second, people[2+k], &alerts.Clue{Seen: k%5 == 0, Place: alerts.Place{Point: new(school)}, SeenAt: time.Now().Add(time.Duration(second) * time.Second), Words: words})
	}
	return plan
}

// walking is where the k-th searcher is at a second: each walks a circle of his own.
func walking(k, second int) alerts.Point {
	sin, cos := math.Sincos(float64(k) + float64(second)/400)
	return alerts.Point{Lon: 116.48 + float64(k%20)*0.002 + 0.005*cos, Lat: 39.31 + float64(k/20)*0.002 + 0.004*sin}
}

// otherStations stands for the stations at which most searchers are connected.
type otherStations struct {
	mu   sync.Mutex
	told []api.Colleague
}

// at returns them as a station has them: only the post is sent anything.
func (o *otherStations) at(id alerts.StationID) *otherStations {
	if id != "hancun-post" {
		return &otherStations{}
	}
	return o
}

func (o *otherStations) Offer(api.ColleagueOffer) {}

func (o *otherStations) Others() (map[alerts.StationID][]api.Participant, []api.Colleague) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return nil, o.told
}

// walk moves those who have no meter. A desk's station has their positions at once, phones as other stations pass them on.
func (v *town) walk(people []alerts.PersonID, second int) {
	var told []api.Colleague
	for k, p := range people {
		at := api.Position{Person: p, Point: walking(k, second), At: time.Now(), Step: alerts.KindEnRoute, Accuracy: 12}
		v.at("hancun-post").SharePosition(p, &at)
		told = append(told, api.Colleague{Participant: api.Participant{Person: p}, Name: "王小明", Position: at})
	}
	if second%int(api.ColleaguesLag/time.Second) == 0 {
		v.others.mu.Lock()
		defer v.others.mu.Unlock()
		v.others.told = told
	}
}

// 200 people search for an hour, and all of them keep moving.
func TestAPhoneInALargeSearchUsesLittleData(t *testing.T) {
	if testing.Short() {
		t.Skip("plays 200 phones")
	}
	inTown(t, func(t *testing.T, v *town) {
		v.staffed("")
		var people []alerts.PersonID
		for k := range 200 {
			role := []alerts.Role{alerts.GridLeader, alerts.Officer, alerts.Volunteer}[min(k, 2)]
			people = append(people, alerts.PersonID(fmt.Sprintf("p%025d", k)))
			v.county.mu.Lock()
			v.people = append(v.people, alerts.Person{ID: people[k], Name: "王小明", Roles: []alerts.Role{role}, Home: "xinzhuang"})
			v.county.mu.Unlock()
		}
		phones := []*meter{v.meter(string(people[0])), v.meter(string(people[1])), v.meter(string(people[2]))}
		in := v.raise("xinzhuang", v.signIn("xinzhuang", "kiosk"), abduction).Incident
		plan := searchPlan(people)
		for second := range 3600 {
			for _, e := range plan[second] {
				e.Incident = in
				v.put(e)
				synctest.Wait() // phones are sent it as provisional, and again as recorded
				v.record()
				synctest.Wait()
			}
			for k, m := range phones {
				if m.poll(v, in, second); second%pagesSendEvery == 0 {
					at := walking(k, second)
					m.say(fmt.Sprintf(`{"type":"position","place":{"lon":%v,"lat":%v},"accuracy":12,"age":0,"by_hand":false}`, at.Lon, at.Lat))
				}
			}
			if second%pagesSendEvery == 0 {
				v.walk(people[len(phones):], second)
			}
			time.Sleep(time.Second)
		}
		synctest.Wait()
		i, _ := v.at("hancun-post").Incident(in)
		if team := v.rules.TeamOf(i); i.Coming() != 200 || len(team.Sectors) != 48 || !team.Sectors[47].Searched || len(team.Channel) != 190 {
			t.Fatalf("the search was not played: %d came, %d sectors, %d messages", i.Coming(), len(team.Sectors), len(team.Channel))
		}
		// The leader and the police also load covered ground.
		phones[0].check(t, "the leader", 8.5, 199)
		phones[1].check(t, "an officer", 8.5, 199)
		phones[2].check(t, "a searcher", 8.5, 1)
	})
}

func (m *meter) check(t *testing.T, who string, megabytes float64, people int) {
	t.Helper()
	m.mu.Lock()
	defer m.mu.Unlock()
	sum := 0.0
	for _, n := range m.bytes {
		sum += float64(n) / 1e6
	}
	t.Logf("%s: %.2f MB, the oldest position %v: %v", who, sum, m.oldest, m.bytes)
	if sum > megabytes || len(m.people) != people || m.oldest == 0 || m.oldest > alerts.PositionFreshFor/2 {
		t.Errorf("%s sees %d people; want %d, at most %.1f MB, and positions no older than a minute", who, len(m.people), people, megabytes)
	}
}
