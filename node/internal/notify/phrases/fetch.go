package phrases

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/media"
	"hivemesh/cluster/retry"
	"hivemesh/node/internal/host/monitor"
)

const (
	// maxFailures ends an attempt. A box that is cut off, or whose county has lost the files, would otherwise pay for a
	// hundred searches each time.
	maxFailures = 3
	// fetchTimeout limits the search for one recording: the longest takes 10 s at 100 kbit/s.
	fetchTimeout = time.Minute
	// checkInterval is how often the files are verified against their hashes: memory cards decay.
	checkInterval = 24 * time.Hour
)

// refetch is the wait before recordings that no reachable station has are requested again.
var refetch = retry.Backoff{First: 2 * time.Second, Longest: 30 * time.Minute}

// attempts is what run remembers of failed fetches.
type attempts struct {
	failures map[alerts.Hash]int // has every recording that was missing at the last attempt
	wait     time.Duration
	next     time.Time
}

func (l *Library) run(ctx context.Context) {
	var tried attempts
	var nextCheck time.Time
	for {
		l.loadWords() // fetching may take minutes
		l.deleteFormer()
		verify := !time.Now().Before(nextCheck)
		if verify {
			nextCheck = time.Now().Add(checkInterval)
		}
		wait := time.Until(nextCheck)
		if l.fetch(ctx, l.missing(verify), &tried); len(tried.failures) > 0 {
			wait = min(wait, time.Until(tried.next))
		}
		l.loadWords()
		l.lacking.Store(int64(len(tried.failures)))
		select {
		case <-ctx.Done():
			return
		case <-l.wake:
		case <-time.After(wait):
		}
	}
}

// needed returns the recordings that this station keeps, the latest first.
func (l *Library) needed() []alerts.Recording {
	d, c := l.cfg.Peer.Directory(), l.cfg.County
	if !l.cfg.Trusted && !l.cfg.Loudspeaker {
		return nil
	}
	all := d.Recordings()
	if l.cfg.Trusted || len(all) == 0 {
		return all
	}
	said := map[alerts.PhraseID]bool{}
	for _, p := range scriptAt(c.Rules(), c.Territory(), c.PlaceOf(l.cfg.Self)) {
		_, said[p.id] = p.recording(d)
	}
	return slices.DeleteFunc(all, func(r alerts.Recording) bool { return !said[r.Phrase] })
}

// missing returns the needed recordings that are not on disk. With verify it reads the files, and so finds damaged ones.
func (l *Library) missing(verify bool) []alerts.Recording {
	store := l.cfg.Peer.Phrases()
	return slices.DeleteFunc(l.needed(), func(r alerts.Recording) bool {
		if !verify {
			return store.Has(r.SHA256)
		}
		_, whole := store.Photo(r.SHA256)
		return whole
	})
}

// fetch makes an attempt, if one is due or a recording is newly missing. Those that failed least often come first, so that
// lost ones do not keep the others away.
func (l *Library) fetch(ctx context.Context, missing []alerts.Recording, tried *attempts) {
	failures := map[alerts.Hash]int{}
	for _, r := range missing {
		n, known := tried.failures[r.SHA256]
		if failures[r.SHA256] = n; !known {
			tried.wait, tried.next = 0, time.Time{}
		}
	}
	if tried.failures = failures; time.Now().Before(tried.next) {
		return
	}
	slices.SortStableFunc(missing, func(a, b alerts.Recording) int { return cmp.Compare(failures[a.SHA256], failures[b.SHA256]) })
	failed := 0
	for _, r := range missing {
		if failed == maxFailures || ctx.Err() != nil {
			break
		}
		if l.fetchOne(ctx, r) {
			delete(failures, r.SHA256)
			tried.wait = 0
		} else {
			failures[r.SHA256]++
			failed++
		}
	}
	tried.wait = refetch.Next(tried.wait)
	tried.next = time.Now().Add(tried.wait)
}

func (l *Library) fetchOne(ctx context.Context, r alerts.Recording) bool {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	wav, err := l.cfg.Peer.FetchPhrase(ctx, r)
	if err == nil {
		err = l.cfg.Peer.Phrases().Keep(wav)
	}
	if err != nil && !errors.Is(err, media.ErrNotHere) {
		l.log.Warn("loudspeaker phrase not stored", zap.String("phrase", string(r.Phrase)), zap.Error(err))
	}
	return err == nil
}

// deleteFormer deletes the files that the record says were replaced or removed. A file that the record does not name stays:
// this station's copy of the record may be behind, and the file may be the only one.
func (l *Library) deleteFormer() {
	l.changing.Lock()
	defer l.changing.Unlock()
	store := l.cfg.Peer.Phrases()
	files := store.Referenced()
	if len(files) == 0 {
		return
	}
	pending := l.pendingChanges() // before the directory: an event that is recorded in between is in both
	former := l.cfg.Peer.Directory().FormerRecordings()
	for _, b := range pending {
		delete(former, b.SHA256)
	}
	for _, h := range files {
		if !former[h] {
			continue
		}
		if err := store.Delete(h); err != nil {
			l.log.Warn("former loudspeaker phrase not deleted", zap.Error(err))
		}
	}
}

func (l *Library) troubles() []monitor.Trouble {
	if n := l.lacking.Load(); n > 0 {
		return []monitor.Trouble{monitor.Troublef("phrases_missing", "大喇叭缺少录音，广播时会略过它们。有 %d 段还没有取到或存不下来。请确认派出所或中心在线、本站的存储没有满；还不行就重录一遍。",
			"The loudspeaker lacks recorded phrases, and announcements leave them out. %d could not be fetched or stored yet. Check that a post or centre is online and this disk is not full, or record them again.", n)}
	}
	return nil
}
