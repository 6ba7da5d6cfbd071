package readlog

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/submit"
)

// readGuard remembers what was recorded as read in this hour, so that a page that asks again makes no second event.
type readGuard struct {
	mu   sync.Mutex
	hour int64
	made map[string]bool
}

// first reports whether key is new in this hour.
func (g *readGuard) first(hour int64, key string) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.hour != hour || g.made == nil {
		g.hour, g.made = hour, map[string]bool{}
	}
	if g.made[key] {
		return false
	}
	g.made[key] = true
	return true
}

func (g *readGuard) forget(key string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	delete(g.made, key)
}

// RecordRead records that somebody opened a sealed incident or a person's entry. The client id names the hour, so that the
// record takes one event also of somebody who reads at two stations.
func (l *Log) RecordRead(ctx context.Context, by alerts.Subject, r alerts.EntryRead) error {
	if !l.county.Understands(alerts.FormatReads) {
		return nil // they could not judge the event
	}
	hour := l.peer.Now().Unix() / int64(time.Hour/time.Second)
	client := "read-" + submit.DerivedID(fmt.Sprintf("%s|%s|%d", r.Person, r.Incident, hour))
	key := string(by.Person) + "|" + client
	if !l.reads.first(hour, key) {
		return nil
	}
	var err error
	if _, archived := l.view.Archived(r.Incident); r.Incident != "" && !archived {
		_, err = l.door.Do(ctx, by, r.Incident, client, nil, &alerts.IncidentRead{Why: r.Why})
	} else {
		_, err = l.door.Govern(ctx, by, client, &r)
	}
	var refused *api.Refusal
	if errors.As(err, &refused) && (refused.Code == alerts.Same || refused.Code == alerts.Conflict) {
		return nil // recorded in this hour, perhaps for another reason
	}
	if err != nil {
		l.reads.forget(key)
	}
	return err
}

// ReadsOf returns a directory whose Reads include all those of a person's entry.
func (l *Log) ReadsOf(ctx context.Context, p alerts.PersonID) (*alerts.Directory, error) {
	return l.archive.DirectoryReads(ctx, string(p))
}
