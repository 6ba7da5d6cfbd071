package node

import (
	"context"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/gorilla/websocket"
)

// screen is one device. It remembers over its connections what it sounded for, as a real one does.
type screen struct {
	m      *mesh
	person string
	token  string // empty: it signs in as in the demo
	device string
	at     string
	hello  map[string]any
	conn   *websocket.Conn

	mu      sync.Mutex
	alarms  map[string][]int // waves sounded for, by incident
	shown   map[string]map[string]any
	ended   map[string]int // stood_down frames, by incident
	frames  []map[string]any
	reading sync.WaitGroup
}

// screen connects a person's device at a station; where is [lon, lat], or nil for his home.
func (m *mesh) screen(person, at string, where []float64) *screen {
	m.t.Helper()
	return m.screenWith("", person, at, where)
}

// screenWith is screen for a session that exists.
func (m *mesh) screenWith(token, person, at string, where []float64) *screen {
	m.t.Helper()
	s := &screen{
		m: m, token: token, person: person, device: "device-of-" + person,
		alarms: map[string][]int{}, shown: map[string]map[string]any{}, ended: map[string]int{},
		hello: map[string]any{"type": "hello"},
	}
	if where != nil {
		s.hello["position"] = map[string]any{"lon": where[0], "lat": where[1]}
	}
	m.screens = append(m.screens, s)
	s.connect(at)
	return s
}

func (s *screen) connect(at string) {
	s.m.t.Helper()
	s.at = at
	token := s.token
	if token == "" {
		token = s.m.signIn(at, map[string]any{"person": s.person})
	}
	host := s.m.net.Host(at)
	dialer := websocket.Dialer{
		Subprotocols:   []string{"hive.v1"},
		NetDialContext: func(ctx context.Context, _, addr string) (net.Conn, error) { return host.Dial(ctx, addr) },
	}
	conn, _, err := dialer.DialContext(s.m.t.Context(), "ws://"+s.m.configs[at].HTTP+"/v1/live", nil)
	if err != nil {
		s.m.t.Fatalf("open a screen at %s: %v", at, err)
	}
	s.mu.Lock()
	hello := map[string]any{"token": token, "device": s.device}
	for k, v := range s.hello {
		hello[k] = v
	}
	var heard []map[string]any
	for incident, waves := range s.alarms {
		for _, w := range waves {
			heard = append(heard, map[string]any{"incident": incident, "wave": w})
		}
	}
	hello["heard"] = heard
	s.mu.Unlock()
	if err := conn.WriteJSON(hello); err != nil {
		s.m.t.Fatal(err)
	}
	s.conn = conn
	s.reading.Add(1)
	go s.read(conn)
}

func (s *screen) read(conn *websocket.Conn) {
	defer s.reading.Done()
	for {
		var f map[string]any
		if err := conn.ReadJSON(&f); err != nil {
			return
		}
		s.mu.Lock()
		s.frames = append(s.frames, f)
		id, _ := f["incident"].(string)
		switch f["type"] {
		case "alarm":
			wave, _ := f["wave"].(float64)
			s.alarms[id] = append(s.alarms[id], int(wave))
		case "stood_down":
			s.ended[id]++
		case "incident":
			if shown, ok := f["incident"].(map[string]any); ok {
				s.shown[shown["id"].(string)] = shown
			}
		}
		s.mu.Unlock()
	}
}

func (s *screen) leave() {
	if s.conn != nil {
		s.conn.Close()
		s.reading.Wait()
		s.conn = nil
	}
}

// move takes the device to another station.
func (s *screen) move(to string) {
	s.leave()
	s.connect(to)
}

func (s *screen) heard(incident string) []int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return append([]int(nil), s.alarms[incident]...)
}

func (s *screen) provisional(incident string) (shown, provisional bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	i, ok := s.shown[incident]
	p, _ := i["provisional"].(bool)
	return ok, p
}

// hears waits until the device has sounded for the incident.
func (s *screen) hears(incident string, within time.Duration) {
	s.m.t.Helper()
	s.m.eventually(within, s.person+" hears "+incident, func() bool { return len(s.heard(incident)) > 0 })
}

// once checks that the device sounded exactly once.
func (s *screen) once(incident string) {
	s.m.t.Helper()
	if heard := s.heard(incident); len(heard) != 1 {
		s.m.t.Errorf("%s's device sounded %d times for %s: waves %v", s.person, len(heard), incident, heard)
	}
}

// onceAWave checks that the device sounded, at most once per wave.
func (s *screen) onceAWave(incident string) {
	s.m.t.Helper()
	heard := slices.Sorted(slices.Values(s.heard(incident)))
	if len(heard) == 0 || len(slices.Compact(slices.Clone(heard))) != len(heard) {
		s.m.t.Errorf("%s's device sounded for %s: waves %v", s.person, incident, heard)
	}
}

// silent checks that the device did not sound.
func (s *screen) silent(incident string) {
	s.m.t.Helper()
	if heard := s.heard(incident); len(heard) != 0 {
		s.m.t.Errorf("%s's device sounded for %s: waves %v", s.person, incident, heard)
	}
}

// frame is the first frame of a type that the screen got, or nil.
func (s *screen) frame(kind string) map[string]any {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, f := range s.frames {
		if f["type"] == kind {
			return f
		}
	}
	return nil
}

func (s *screen) send(frame map[string]any) {
	s.m.t.Helper()
	if err := s.conn.WriteJSON(frame); err != nil {
		s.m.t.Fatal(err)
	}
}
