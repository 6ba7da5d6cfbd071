package secondfactor

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"time"

	"github.com/google/uuid"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/people"
)

const (
	stateFile = "factors.json"
	// recordEvery is how often waiting factors are offered to the register again.
	recordEvery = 10 * time.Second
)

// state is what survives a restart.
type state struct {
	Waiting map[alerts.PersonID]waiting `json:"waiting"`
	Used    map[string]time.Time        `json:"used"`
}

// waiting is a change of a factor that the register does not have yet.
type waiting struct {
	Factor   string `json:"factor"`   // empty: it was lifted
	Replaces string `json:"replaces"` // the register's factor at that time
	Password string `json:"password"` // the register's hash at that time
}

// appliesTo reports whether the change is still to be made. A password or factor that was set elsewhere meanwhile wins.
func (w waiting) appliesTo(s alerts.Secret) bool {
	overtaken := s.Password != w.Password || s.Factor != "" && s.Factor != w.Replaces
	return !overtaken && s.Factor != w.Factor
}

func (f *Factors) set(s alerts.Secret, factor string) {
	f.mu.Lock()
	f.state.Waiting[s.ID] = waiting{Factor: factor, Replaces: s.Factor, Password: s.Password}
	f.mu.Unlock()
	f.save()
	select {
	case f.wake <- struct{}{}:
	default:
	}
}

// Start begins to write waiting factors into the registers.
func (f *Factors) Start() {
	ctx, stop := context.WithCancel(context.Background())
	f.stop = stop
	f.running.Go(func() {
		for {
			var again <-chan time.Time
			if f.record(ctx) {
				again = time.After(recordEvery)
			}
			select {
			case <-ctx.Done():
				return
			case <-f.wake:
			case <-again:
			}
		}
	})
}

// Close ends what Start began.
func (f *Factors) Close() error {
	f.stop()
	f.running.Wait()
	return nil
}

// record offers the waiting factors to their registers, and reports whether there were any. A change that fails, or loses to
// another, is offered again the next time.
func (f *Factors) record(ctx context.Context) bool {
	f.mu.Lock()
	all := maps.Clone(f.state.Waiting)
	f.mu.Unlock()
	if len(all) == 0 {
		return false
	}
	f.cfg.People.UsePeople()
	byHome := map[alerts.StationID][]api.PersonChange{}
	for who, w := range all {
		home, listed := f.cfg.People.ListedHome(who)
		secret, here := f.cfg.People.CredentialsOf(who)
		switch {
		case listed && !here: // a new version of the secrets is on its way
		case w.appliesTo(secret):
			byHome[home] = append(byHome[home], api.PersonChange{ID: who, Factor: &w.Factor})
		default:
			f.forget(who, w)
		}
	}
	station := alerts.Subject{Station: f.cfg.Self.Station, Kind: f.cfg.Self.Kind}
	for home, changes := range byHome {
		batch := []people.HomeChange{{Home: home, Changes: changes, ClientID: uuid.NewString()}}
		f.cfg.People.ChangeHomes(ctx, f.cfg.Door, station, batch)
		if err := batch[0].Err; err != nil && !errors.Is(err, api.ErrEarlierPending) {
			f.cfg.Log.Warn("second factors not recorded yet; they count at this station only", zap.Error(err))
		}
	}
	return true
}

func (f *Factors) forget(who alerts.PersonID, w waiting) {
	f.mu.Lock()
	if f.state.Waiting[who] == w {
		delete(f.state.Waiting, who)
	}
	f.mu.Unlock()
	f.save()
}

func (f *Factors) load() {
	var stored state
	b, err := os.ReadFile(filepath.Join(f.cfg.Dir, stateFile))
	if err == nil {
		err = json.Unmarshal(b, &stored)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		f.cfg.Log.Warn("file of second factors is unreadable; those not recorded yet must be set up again", zap.Error(err))
	}
	f.state = state{Waiting: map[alerts.PersonID]waiting{}, Used: map[string]time.Time{}}
	maps.Copy(f.state.Waiting, stored.Waiting)
	maps.Copy(f.state.Used, stored.Used)
}

// save writes the state. A failing disk refuses no sign-in.
func (f *Factors) save() {
	f.saving.Lock()
	defer f.saving.Unlock()
	f.mu.Lock()
	b, err := json.Marshal(f.state)
	f.mu.Unlock()
	if err == nil {
		err = f.cfg.Write(filepath.Join(f.cfg.Dir, stateFile), b)
	}
	if err != nil {
		f.cfg.Log.Warn("second factors not written to disk; those not recorded yet are lost at a restart", zap.Error(err))
	}
}
