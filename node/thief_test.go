package node

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/host/config"
)

// protocols lists all protocols of the mesh port.
func protocols(t *testing.T) (out []string) {
	t.Helper()
	files, err := filepath.Glob("../cluster/trust/*.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		b, err := os.ReadFile(f)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range regexp.MustCompile(`Proto\w+\s*= "(hive-[\w-]+/\d+)"`).FindAllSubmatch(b, -1) {
			out = append(out, string(m[1]))
		}
	}
	if len(out) < 7 {
		t.Fatalf("found only %v", out)
	}
	return out
}

// An expelled station's certificate stays valid for years. No station may answer any of its requests.
func TestEveryProtocolRefusesAnExpelledStation(t *testing.T) {
	inCounty(t, LinksLAN, func(m *mesh) {
		thief, honest := caojiawu, zhangyong
		m.expel(thief)
		m.eventually(30*time.Second, "everybody knows", func() bool {
			for _, s := range []string{post, xinzhuang, zhangyong, works} {
				if _, gone := m.nodes[s].keyring.Revocation(alerts.StationID(thief)); !gone {
					return false
				}
			}
			return true
		})
		m.stop(thief)
		m.stop(honest)
		m.stop(post) // outside a demo it issues certificates for browsers
		own := m.configs[post]
		own.Demo = false
		m.configs[post] = own
		m.start(post)
		for _, proto := range protocols(t) {
			if proto == trust.ProtoJoin || proto == trust.ProtoBox {
				continue // for new stations: they need a token, or an admin who types their code, instead of a certificate
			}
			if proto == trust.ProtoRetired {
				const framing = 8 // bytes
				notice, _ := m.nodes[post].keyring.Revocation(alerts.StationID(thief))
				said, err := m.knock(thief, post, proto)
				if rest, told := strings.CutSuffix(string(said), string(notice.Signed())); !told || len(rest) > framing || !errors.Is(err, io.EOF) {
					t.Errorf("the thief is to hear its revocation and no more: %q, %v", said, err)
				}
				continue
			}
			for _, at := range []string{post, works} {
				if slices.Contains([]string{trust.ProtoWeb, trust.ProtoRelay, trust.ProtoRelayedJoin, trust.ProtoAuthority}, proto) && at != post {
					continue // only posts speak them
				}
				said, err := m.knock(thief, at, proto)
				if err == nil || !strings.Contains(err.Error(), "bad certificate") || len(said) > 0 {
					t.Errorf("%s at %s: the thief was let in (%v) and heard %q", proto, at, err, said)
				}
				if said, err = m.knock(honest, at, proto); err != nil && !errors.Is(err, os.ErrDeadlineExceeded) && !errors.Is(err, io.EOF) {
					t.Errorf("%s at %s: an honest station was turned away, so this shows nothing: %v (%q)", proto, at, err, said)
				}
			}
		}
	})
}

// knock connects with proto as a stopped station and returns what it receives within a second.
func (m *mesh) knock(who, at, proto string) (said []byte, err error) {
	id, err := trust.LoadIdentity(filepath.Join(m.configs[who].Dir, config.IdentityDir))
	if err != nil {
		m.t.Fatal(err)
	}
	ring, err := trust.NewKeyring(id.Root, "") // it does not know of its expulsion
	if err != nil {
		m.t.Fatal(err)
	}
	port, err := trust.OpenPort(m.net.Host(who), m.net.Host(who).Addr(7777), id, ring, zap.NewNop())
	if err != nil {
		m.t.Fatal(err)
	}
	defer port.Close()
	c, err := port.Dial(m.t.Context(), proto, m.configs[at].Mesh, alerts.StationID(at))
	if err != nil {
		return nil, err
	}
	defer c.Close()
	c.SetDeadline(time.Now().Add(time.Second))
	said, err = io.ReadAll(c)
	if err == nil {
		err = io.EOF
	}
	return said, err
}

// A station that was off during an expulsion meets the expelled station first, which hides it. Its new alerts sound
// there, since nobody can know. When an honest station comes, events since the expulsion are dropped and devices that
// sounded are told of the end; earlier events stay.
func TestAnExpelledStationThatHidesItsExpulsion(t *testing.T) {
	for name, off := range map[string]bool{"to one that was off": true, "to one that is cut off with it": false} {
		t.Run(name, func(t *testing.T) {
			inCounty(t, LinksMixed, func(m *mesh) { keepQuiet(m, off) })
		})
	}
}

// Alerts arrived from a station in the very second of its expulsion, and before: a notice has whole seconds.
func TestWhatCameInTheSecondOfAnExpulsion(t *testing.T) {
	inCounty(t, LinksLAN, func(m *mesh) {
		m.net.Split([]string{caojiawu, works}, []string{post, xinzhuang, zhangyong})
		time.Sleep(30 * time.Second)
		time.Sleep(time.Until(time.Now().Truncate(time.Second).Add(1100 * time.Millisecond)))
		id, _, _ := m.raise(caojiawu, scene("abduction", "zhangyong", "before"))
		m.known(works, id)
		m.expel(caojiawu)
		m.net.Heal()
		m.eventually(time.Minute, "it is recorded", func() bool {
			i, ok := m.nodes[post].Incident(incidentID(id))
			return ok && !i.Log[0].Provisional
		})
	})
}

func keepQuiet(m *mesh, off bool) {
	t, thief, late := m.t, caojiawu, works
	others := []string{post, xinzhuang, zhangyong}
	m.net.Split([]string{thief, late}, others)
	time.Sleep(30 * time.Second)
	early, _, _ := m.raise(thief, scene("abduction", "zhangyong", "before"))
	m.known(late, early)
	if off {
		m.stop(late)
	}
	time.Sleep(time.Minute)
	m.expel(thief)
	time.Sleep(time.Minute)
	if off {
		m.start(late)
	}
	m.eventually(time.Minute, "the two have met", func() bool { return slices.Contains(m.aliveAt(late), thief) && slices.Contains(m.aliveAt(thief), late) })
	device := m.screen("vol-xu", late, nil)
	id, _, _ := m.raise(thief, scene("abduction", "zhangyong", "since"))
	m.known(late, id)
	device.hears(id, 5*time.Second)

	m.net.Heal()
	m.eventually(time.Minute, "the news has come, and what the thief said since is gone", func() bool {
		_, told := m.nodes[late].keyring.Revocation(alerts.StationID(thief))
		_, known := m.nodes[late].Incident(incidentID(id))
		return told && !known
	})
	m.eventually(5*time.Second, "the device is told that it is over", func() bool {
		device.mu.Lock()
		defer device.mu.Unlock()
		return device.ended[id] > 0
	})
	m.eventually(time.Minute, "what it said before is recorded", func() bool {
		for _, s := range append(others, late) {
			if i, ok := m.nodes[s].Incident(incidentID(early)); !ok || i.Log[0].Provisional {
				return false
			}
		}
		return true
	})
	time.Sleep(time.Minute)
	for _, s := range append(others, late) {
		if _, known := m.nodes[s].Incident(incidentID(id)); known {
			t.Errorf("%s has what the thief said", s)
		}
	}
	if _, known := m.nodes[thief].Incident(incidentID(id)); !known {
		t.Error("the thief itself has it no more: this shows nothing")
	}
}
