package node

import (
	"errors"
	"net/http"
	"syscall"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/wire"
	"hivemesh/node/internal/incident/view"
)

const callersNumber = "13900001234"

// closedWithTexts returns a cancelled fire with a note and a caller, which both posts have on disk.
func (m *mesh) closedWithTexts() string {
	m.t.Helper()
	alert := scene("fire", "xinzhuang", "closed")
	alert["note"], alert["caller"] = secretNote, map[string]any{"name": "李大爷", "number": callersNumber}
	id, _, _ := m.raise(xinzhuang, alert)
	m.keptBy(callersNumber, post, xinzhuang, caojiawu)
	m.decide(id, map[string]any{"kind": "cancelled", "reason": "误报"})
	return id
}

// decide has a dispatcher act, and waits for the record.
func (m *mesh) decide(id string, action map[string]any) {
	m.t.Helper()
	if status, out := m.do(post, "disp-li", id, action); status != http.StatusAccepted {
		m.t.Fatalf("%v: %d %v", action, status, out)
	}
	m.eventually(20*time.Second, "recorded", m.agreed)
}

// evicted waits until no station has anything of a closed incident's attachments in memory.
func (m *mesh) evicted(id string) {
	m.t.Helper()
	m.eventually(time.Minute, "its attachments have left memory", func() bool {
		gone := true
		for _, n := range m.nodes {
			n.attachments.Spare(0)
			gone = gone && n.attachments.Empty() && len(n.attachments.Names(incidentID(id), nil)) == 0
		}
		return gone
	})
}

// noteAt returns the note of an alert as a station shows it.
func (m *mesh) noteAt(at, id string) string {
	if i, ok := m.nodes[at].Incident(incidentID(id)); ok {
		return i.Raised.Note
	}
	return ""
}

// What was written of a closed incident is on disk alone. It is shown, served to a post that lacks it, and deleted as
// if it were in memory.
func TestTextsOfClosedIncidentsLeaveMemory(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		id := m.closedWithTexts()
		m.evicted(id)
		if note := m.noteAt(post, id); note != secretNote {
			t.Errorf("the post shows %q", note)
		}

		if err := m.nodes[caojiawu].peer.Attachments().Delete(id); err != nil {
			t.Fatal(err)
		}
		m.keptBy(secretPair, post, xinzhuang)
		m.evicted(id)
		m.nodes[caojiawu].attachments.SweepEvicted()
		m.keptBy(secretPair, post, xinzhuang, caojiawu)

		m.evicted(id)
		m.decide(id, map[string]any{"kind": "archived"})
		m.keptBy(callersNumber)
		m.evicted(id)
		m.keptBy(secretPair, post, xinzhuang, caojiawu)
	})
}

func TestTextsOnDiskAloneAreErased(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		id := m.closedWithTexts()
		m.evicted(id)
		if status, out := m.erase(id); status != http.StatusAccepted {
			t.Fatalf("erase: %d %v", status, out)
		}
		m.keptBy(secretPair)
		if note := m.noteAt(post, id); note != alerts.TextErased {
			t.Errorf("the post shows %q", note)
		}
	})
}

// A post's disk does not give the texts of a closed incident while that is archived. Alarms go on, and the caller's number
// is deleted when the disk is back.
func TestTextsThatTheDiskDoesNotGive(t *testing.T) {
	read := func(op disk.Op) bool { return op.Store == "attachments" && op.Kind == disk.OpRead }
	for name, breakDisk := range map[string]func(*disk.FaultInjector){
		"fails": func(f *disk.FaultInjector) { f.Fail(syscall.EIO, read) },
		"hangs": func(f *disk.FaultInjector) { f.Hang(read) },
	} {
		t.Run(name, func(t *testing.T) {
			inSmallCounty(t, threeVoters, func(m *mesh) {
				id := m.closedWithTexts()
				m.evicted(id)
				breakDisk(m.bad[caojiawu])
				defer m.bad[caojiawu].Heal()
				if note := m.noteAt(caojiawu, id); note != alerts.TextAwaited {
					t.Errorf("the post shows %q", note)
				}
				desk := m.screen("disp-zhao", caojiawu, nil)
				m.decide(id, map[string]any{"kind": "archived"})
				alarm, _, _ := m.raise(xinzhuang, scene("fire", "xinzhuang", "next"))
				desk.hears(alarm, 100*time.Millisecond)
				m.keptBy(callersNumber, caojiawu)
				m.bad[caojiawu].Heal()
				m.keptBy(callersNumber)
			})
		})
	}
}

// A start reads no attachment of an incident that it does not build.
func TestAStartLeavesTextsOfClosedIncidentsOnDisk(t *testing.T) {
	cfg := postWithClosed(t, view.HeadersBehind+300)
	n := openPost(t, cfg)
	in := n.view.Headers()[0].ID
	doc, err := wire.Canonical.Marshal(&alerts.Attachment{Incident: in, Category: "service", Texts: []string{"补记"}})
	if err != nil {
		t.Fatal(err)
	}
	h, err := n.peer.Attachments().Put(string(in), doc)
	if err = errors.Join(err, n.Close()); err != nil {
		t.Fatal(err)
	}
	n = openPost(t, cfg)
	if n.attachments.Find(h) != nil {
		t.Error("it is in memory after the start")
	}
	if _, ok := n.Incident(in); !ok || n.attachments.Find(h) == nil {
		t.Error("it is not there for whoever opens the incident")
	}
}
