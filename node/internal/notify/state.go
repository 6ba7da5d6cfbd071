package notify

import (
	"bytes"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"go.uber.org/zap"

	"hivemesh/cluster/disk"
	"hivemesh/node/internal/notify/quota"
)

// stateFile has the allowances and the ladders. Without it, some people are rung twice and some are not told of the end.
const stateFile = "bell.json"

type stateForm struct {
	Budget  quota.Budget `json:"budget"`
	Card    card         `json:"card,omitempty"`
	Ladders []*ladder    `json:"ladders"`
}

// loadLocked reads what the last run left, and starts saving.
func (n *Notifier) loadLocked() {
	path := filepath.Join(n.cfg.Dir, stateFile)
	var f stateForm
	b, err := os.ReadFile(path)
	if err == nil {
		err = json.Unmarshal(b, &f)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		n.log.Warn("list of who was rung is unreadable; starting with an empty one", zap.Error(err))
		f = stateForm{}
	}
	slices.Sort(f.Card)
	n.budget, n.card = f.Budget, f.Card
	for _, l := range f.Ladders {
		if l == nil {
			continue
		}
		for way, st := range l.Steps {
			if st == nil {
				delete(l.Steps, way)
			} else if !st.Sent {
				st.Summons = "" // it was being sent
			} else if st.Places == nil && st.ByLine { // an older program has kept none
				st.keepPlace(byLine, st.Summons)
			} else if st.Places == nil {
				st.keepPlace(way, st.Summons)
			}
		}
		n.ladders[l.ladderKey] = l
	}
	n.saver = &saver{latest: make(chan []byte, 1), done: make(chan struct{})}
	go n.saver.run(path, n.log)
}

// saveLocked has the state written if it has changed. It does not wait for the disk, which may hang.
func (n *Notifier) saveLocked() {
	f := stateForm{Budget: n.budget, Card: n.card}
	for _, l := range n.sortedLaddersLocked() {
		if l.heldFor == "" {
			f.Ladders = append(f.Ladders, l)
		}
	}
	if b, err := json.Marshal(f); err == nil && !bytes.Equal(b, n.saver.last) {
		n.saver.last = b
		select {
		case <-n.saver.latest:
		default:
		}
		n.saver.latest <- b
	}
}

// saver writes the latest state that it was given.
type saver struct {
	last   []byte
	latest chan []byte
	done   chan struct{}
}

func (s *saver) run(path string, log *zap.Logger) {
	defer close(s.done)
	failed := false
	for b := range s.latest {
		err := disk.WriteFile(path, b, 0o600)
		if err != nil && !failed {
			log.Warn("list of who was rung not saved; after a restart they may be rung again", zap.Error(err))
		}
		failed = err != nil
	}
}

func (s *saver) close() {
	close(s.latest)
	<-s.done
}
