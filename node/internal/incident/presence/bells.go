package presence

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
)

const (
	bellsTopic = "bells"
	// bellsInterval is how often a station repeats whom it can ring; bellsTTL is how long others keep that.
	bellsInterval = time.Minute
	bellsTTL      = 200 * time.Second
	// bellsPause is the least time between two announcements, for each person in them: phones come and go all the time.
	bellsPause = 10 * time.Millisecond
	// maxListening limits an announcement to what fits a frame. The others are rung all the same.
	maxListening = 8000
	// maxShortages is more than a station has ways and shares, and maxShortageWord longer than their names.
	maxShortages    = 32
	maxShortageWord = 20
)

// bells says how one station can ring telephones.
type bells struct {
	texts     bool
	calls     bool            // by a SIP line
	listening map[uint32]bool // marks of those whose push app is connected
	shortages []api.Shortage  // without their station
	warns     WarningWays
	at        time.Time
}

// WarningWays is what a station can do for a warning now. A budget is 0 while its way does not work.
type WarningWays struct {
	Lines      uint16 `cbor:"1,keyasint,omitempty"`
	LineCalls  uint32 `cbor:"2,keyasint,omitempty"`
	ModemCalls uint32 `cbor:"3,keyasint,omitempty"`
	Texts      uint32 `cbor:"4,keyasint,omitempty"`
	Platform   bool   `cbor:"5,keyasint,omitempty"` // the texts go by a webhook
	// Card is how many more texts the SIM card's limits allow now, and after each CardStep of an hour. CardDay is how many more they
	// allow today. Stations before format 16 say neither.
	Card    [time.Hour/CardStep + 1]uint32 `cbor:"6,keyasint,omitzero"`
	CardDay uint32                         `cbor:"7,keyasint,omitempty"`
}

// CardStep is the time between two figures of WarningWays.Card.
const CardStep = 5 * time.Minute

// markOf stands for a person in four bytes, so that thousands fit one frame. Two of 5,000 share one in a third of a percent of
// all counties; then one counts as reachable who may not be.
func markOf(id alerts.PersonID) uint32 { return crc32.ChecksumIEEE([]byte(id)) }

type bellsForm struct {
	Texts     bool        `cbor:"1,keyasint,omitempty"`
	Listening []byte      `cbor:"2,keyasint,omitempty"` // marks, big-endian
	Shortages [][2]string `cbor:"3,keyasint,omitempty"` // way and what
	Calls     bool        `cbor:"4,keyasint,omitempty"`
	Warns     WarningWays `cbor:"5,keyasint,omitzero"`
}

// bellTable has the bells of all stations that announce any. A station without any announces nothing.
type bellTable struct {
	mu     sync.Mutex
	own    bells
	others map[alerts.StationID]bells

	sent   []byte
	sentAt time.Time
	sentTo []string // station processes
}

// merge stores another station's announcement. Errors wrap wire.ErrMalformed.
func (t *bellTable) merge(from alerts.StationID, b []byte) error {
	var f bellsForm
	if err := wire.Tolerant.Unmarshal(b, &f); err != nil || len(f.Listening)%4 != 0 {
		return fmt.Errorf("%w: bells", wire.ErrMalformed)
	}
	of := bells{texts: f.Texts, calls: f.Calls, warns: f.Warns, listening: make(map[uint32]bool, len(f.Listening)/4), at: time.Now()}
	for mark := range slices.Chunk(f.Listening, 4) {
		of.listening[binary.BigEndian.Uint32(mark)] = true
	}
	for _, s := range f.Shortages[:min(len(f.Shortages), maxShortages)] {
		if max(len(s[0]), len(s[1])) <= maxShortageWord {
			of.shortages = append(of.shortages, api.Shortage{Way: s[0], What: s[1]})
		}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.others == nil {
		t.others = map[alerts.StationID]bells{}
	}
	t.others[from] = of
	return nil
}

// due returns the announcement to send to these processes now, or nil.
func (t *bellTable) due(to []string) []byte {
	t.mu.Lock()
	defer t.mu.Unlock()
	sends := t.own.texts || t.own.calls || t.own.warns != WarningWays{}
	idle, since := !sends && len(t.own.listening)+len(t.own.shortages) == 0, time.Since(t.sentAt)
	if idle && t.sent == nil || since < time.Duration(len(t.own.listening))*bellsPause {
		return nil
	}
	f := bellsForm{Texts: t.own.texts, Calls: t.own.calls, Warns: t.own.warns}
	for _, s := range t.own.shortages {
		f.Shortages = append(f.Shortages, [2]string{s.Way, s.What})
	}
	for _, mark := range slices.Sorted(maps.Keys(t.own.listening))[:min(len(t.own.listening), maxListening)] {
		f.Listening = binary.BigEndian.AppendUint32(f.Listening, mark)
	}
	b, err := wire.Canonical.Marshal(f)
	if err != nil || bytes.Equal(b, t.sent) && slices.Equal(to, t.sentTo) && since < bellsInterval {
		return nil
	}
	if t.sent, t.sentAt, t.sentTo = b, time.Now(), to; idle {
		t.sent = nil
	}
	return b
}

// current returns the bells of this station and of the others that are alive. Their maps are never changed.
func (t *bellTable) current(self alerts.StationID, alive func(alerts.StationID) bool) map[alerts.StationID]bells {
	t.mu.Lock()
	maps.DeleteFunc(t.others, func(_ alerts.StationID, b bells) bool { return time.Since(b.at) > bellsTTL })
	all := map[alerts.StationID]bells{self: t.own}
	maps.Copy(all, t.others)
	t.mu.Unlock()
	maps.DeleteFunc(all, func(s alerts.StationID, _ bells) bool { return s != self && !alive(s) })
	return all
}

// SetTexting says whether this station can send texts now, by modem or webhook.
func (t *Tracker) SetTexting(yes bool) {
	t.bells.mu.Lock()
	defer t.bells.mu.Unlock()
	t.bells.own.texts = yes
}

// SetCalling says whether this station can call by a SIP line now.
func (t *Tracker) SetCalling(yes bool) {
	t.bells.mu.Lock()
	defer t.bells.mu.Unlock()
	t.bells.own.calls = yes
}

// SetWarningWays says what this station can do for a warning now.
func (t *Tracker) SetWarningWays(w WarningWays) {
	t.bells.mu.Lock()
	defer t.bells.mu.Unlock()
	t.bells.own.warns = w
}

// WarningWays returns those of this station and, if it is told of Senders, of the others that are alive.
func (t *Tracker) WarningWays() map[alerts.StationID]WarningWays {
	out := map[alerts.StationID]WarningWays{}
	for station, b := range t.bells.current(t.self.Station, t.county.Alive) {
		out[station] = b.warns
	}
	return out
}

// SetShortages says which of this station's budgets and shares run low or are used up.
func (t *Tracker) SetShortages(all []api.Shortage) {
	t.bells.mu.Lock()
	defer t.bells.mu.Unlock()
	t.bells.own.shortages = all
}

// Shortages returns those of this station, and of the others that are alive and have announced any, by station.
func (t *Tracker) Shortages() (out []api.Shortage) {
	all := t.bells.current(t.self.Station, t.county.Alive)
	for _, station := range slices.Sorted(maps.Keys(all)) {
		for _, s := range all[station].shortages {
			s.Station = station
			out = append(out, s)
		}
	}
	return out
}

// SetListening says whose push app is connected to this station.
func (t *Tracker) SetListening(people []alerts.PersonID) {
	marks := make(map[uint32]bool, len(people))
	for _, id := range people {
		marks[markOf(id)] = true
	}
	t.bells.mu.Lock()
	defer t.bells.mu.Unlock()
	t.bells.own.listening = marks
}

// Senders returns the other stations that can text or call. Only a station where a dispatcher watches, or that notifies people
// itself, is told of them.
func (t *Tracker) Senders() (out []alerts.StationID) {
	for station, b := range t.bells.current(t.self.Station, func(alerts.StationID) bool { return true }) {
		if (b.texts || b.calls) && station != t.self.Station {
			out = append(out, station)
		}
	}
	slices.Sort(out)
	return out
}

// countyBells is how telephones can be rung at one moment.
type countyBells struct {
	t         *Tracker
	all       map[alerts.StationID]bells
	atPosts   []map[uint32]bool // who listens at each post where anybody does
	postTexts bool
	postCalls bool
}

func (t *Tracker) bellsNow(alive map[alerts.StationID]bool) countyBells {
	c := countyBells{t: t, all: t.bells.current(t.self.Station, func(s alerts.StationID) bool { return alive[s] })}
	for _, m := range t.peer.Members() {
		if b, ok := c.all[m.Station]; ok && m.Kind.Trusted() {
			c.postTexts, c.atPosts = c.postTexts || b.texts, append(c.atPosts, b.listening)
			c.postCalls = c.postCalls || b.calls
		}
	}
	c.atPosts = slices.DeleteFunc(c.atPosts, func(marks map[uint32]bool) bool { return len(marks) == 0 })
	return c
}

// of reports whether some station can text a person, and whether he has any bell. A line alone is one only for an urgent alarm.
func (c *countyBells) of(home alerts.StationID, id alerts.PersonID, urgent bool) (text, bell bool) {
	t, own := c.t, c.all[home]
	text = (c.postTexts || own.texts) && t.people.Number(id) != "" || c.all[t.self.Station].texts && t.notifier.Lists(id)
	bell = text || urgent && c.postCalls && t.people.Number(id) != ""
	if !bell && len(c.atPosts)+len(own.listening) > 0 {
		mark := markOf(id)
		bell = own.listening[mark] || slices.ContainsFunc(c.atPosts, func(marks map[uint32]bool) bool { return marks[mark] })
	}
	return text, bell
}

// anywhere is false if of finds no bell for anybody.
func (c *countyBells) anywhere() bool {
	for _, b := range c.all {
		if b.texts || b.calls || len(b.listening) > 0 {
			return true
		}
	}
	return false
}

// anyAt is false if of finds no bell for anybody of a home.
func (c *countyBells) anyAt(home alerts.StationID) bool {
	own := c.all[home]
	return c.postTexts || c.postCalls || own.texts || c.all[c.t.self.Station].texts || len(c.atPosts)+len(own.listening) > 0
}

// shareBells announces this station's bells to the posts and centres that watch.
func (t *Tracker) shareBells() {
	var to []alerts.StationID
	var processes []string
	for _, m := range t.peer.Members() {
		if m.WantsPositions && m.Alive && m.Kind.Trusted() && m.Station != t.self.Station {
			to, processes = append(to, m.Station), append(processes, fmt.Sprint(m.Station, " ", m.PID))
		}
	}
	if b := t.bells.due(processes); b != nil {
		t.peer.Cast(alerts.PriorityPosition, bellsTopic, b, to...)
	}
}
