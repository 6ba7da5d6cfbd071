package phrases

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/cluster/media"
	"hivemesh/node/api"
	"hivemesh/node/notifiers/speaker"
)

const (
	// maxSeconds limits a recording: one slow sentence. Three of them are said at least twice, while other alarms wait.
	maxSeconds = 8
	// maxRecordings limits a county's recordings, to 256 MB at each post. A large county has 400 villages.
	maxRecordings = 2000
	// maxBytes is the size of the longest recording as stored: a header, and samples of two bytes.
	maxBytes = 44 + 2*maxSeconds*media.VoiceRate
)

// List returns the phrases worth recording, and then the recordings that are no longer used.
func (l *Library) List() api.PhraseList {
	waiting := map[alerts.PhraseID]bool{}
	for _, b := range l.pendingChanges() {
		waiting[b.Phrase] = true
	}
	d, t := l.cfg.Peer.Directory(), l.cfg.County.Territory()
	all, used := script(l.cfg.County.Rules(), t), map[alerts.PhraseID]bool{}
	for _, p := range all {
		used[p.id] = true
	}
	for _, r := range d.Recordings() {
		if !used[r.Phrase] {
			all = append(all, phrase{id: r.Phrase, name: r.Name})
		}
	}
	out := api.PhraseList{Seconds: maxSeconds, Older: l.cfg.County.OlderStations(alerts.FormatPhrases)}
	for _, p := range all {
		v := api.PhraseView{ID: p.id, Name: p.name, Within: townshipAround(t, p.area), State: api.PhraseRecorded}
		v.Part, _ = p.id.Split()
		r, recorded := d.Recording(p.id)
		if recorded {
			v.SHA256 = &r.SHA256
		}
		switch {
		case waiting[p.id]:
			v.State = api.PhraseWaiting
		case !recorded:
			v.State = api.PhraseMissing
		case !used[p.id]:
			v.State = api.PhraseUnused
		case r.Name != p.name:
			v.State = api.PhraseRenamed
		case !l.cfg.Peer.Phrases().Has(r.SHA256):
			v.State = api.PhraseNotHere
		}
		switch k := p.word.warningIndex(); {
		case k >= 0:
			v.Word, v.Needed = string(p.word), k < neededForWarnings
			out.Warnings = append(out.Warnings, v)
		case p.callsOnly:
			v.Word, v.Needed = string(p.word), slices.Contains(neededWords, p.word)
			out.Calls = append(out.Calls, v)
		default:
			out.Phrases = append(out.Phrases, v)
		}
	}
	return out
}

func townshipAround(t *alerts.Territory, a *alerts.Area) string {
	for _, up := range t.Enclosing(a) {
		if up != a && up.Kind == alerts.AreaTownship {
			return up.Name
		}
	}
	return ""
}

// Recording returns the WAV file of a phrase, or api.ErrNoRecording.
func (l *Library) Recording(id alerts.PhraseID) ([]byte, error) {
	if r, ok := l.cfg.Peer.Directory().Recording(id); ok {
		if wav, here := l.read(r); here {
			return wav, nil
		}
	}
	return nil, api.ErrNoRecording
}

// Sample returns the WAV file that a loudspeaker near the area plays for an alarm there.
func (l *Library) Sample(category, area string) []byte {
	return speaker.Announcement(l.For(category, alerts.Place{Grid: area})...)
}

// Record makes a WAV file the recording of a phrase. Errors: api.ErrUnknownPhrase, api.ErrSilentPhrase, api.ErrTooManyPhrases,
// api.ErrNoRoom, *api.VoiceError, *api.OlderStationsError, and those of a decision.
func (l *Library) Record(ctx context.Context, by alerts.Subject, id alerts.PhraseID, raw []byte) (api.Submitted, error) {
	all := script(l.cfg.County.Rules(), l.cfg.County.Territory())
	k := slices.IndexFunc(all, func(p phrase) bool { return p.id == id })
	if k < 0 {
		return api.Submitted{}, api.ErrUnknownPhrase
	}
	d := l.cfg.Peer.Directory()
	if _, replaces := d.Recording(id); !replaces && len(d.Recordings()) >= maxRecordings {
		return api.Submitted{}, api.ErrTooManyPhrases
	}
	wav, err := prepare(raw)
	if err != nil {
		return api.Submitted{}, err
	}
	return l.change(ctx, by, &alerts.PhraseSet{Phrase: id, SHA256: sha256.Sum256(wav), Name: all[k].name}, wav)
}

// Remove removes the recording of a phrase. Errors: api.ErrNoRecording, *api.OlderStationsError, and those of a decision.
func (l *Library) Remove(ctx context.Context, by alerts.Subject, id alerts.PhraseID) (api.Submitted, error) {
	waiting := l.pendingFor(id)
	r, recorded := l.cfg.Peer.Directory().Recording(id)
	if !recorded && len(waiting) == 0 {
		return api.Submitted{}, api.ErrNoRecording
	}
	return l.change(ctx, by, &alerts.PhraseSet{Phrase: id, Name: r.Name}, nil)
}

// change stores the file, if there is one, and submits the event.
func (l *Library) change(ctx context.Context, by alerts.Subject, b *alerts.PhraseSet, wav []byte) (api.Submitted, error) {
	if older := l.cfg.County.OlderStations(alerts.FormatPhrases); len(older) > 0 {
		return api.Submitted{}, &api.OlderStationsError{Stations: older}
	}
	l.changing.Lock()
	defer l.changing.Unlock()
	if wav != nil {
		if err := l.cfg.Peer.Phrases().Keep(wav); errors.Is(err, media.ErrNoRoom) {
			return api.Submitted{}, api.ErrNoRoom
		} else if err != nil {
			return api.Submitted{}, err
		}
	}
	// A post that is cut off may hold several takes of one phrase. The last must be recorded last.
	return l.cfg.Door.GovernAfter(ctx, by, uuid.NewString(), b, l.pendingFor(b.Phrase)...)
}

// pendingFor returns the events that change a phrase and are not on the record yet.
func (l *Library) pendingFor(id alerts.PhraseID) (out []alerts.Hash) {
	for event, b := range l.pendingChanges() {
		if b.Phrase == id {
			out = append(out, event)
		}
	}
	slices.SortFunc(out, func(a, b alerts.Hash) int { return slices.Compare(a[:], b[:]) })
	return out
}

// prepare re-encodes a recording like a voice message.
func prepare(raw []byte) ([]byte, error) {
	if !media.IsVoice(raw) {
		return nil, &api.VoiceError{Detail: "this is no WAV file"}
	}
	wav, err := media.Prepare(raw)
	switch {
	case errors.Is(err, media.ErrTooLong), len(wav) > maxBytes:
		return nil, &api.VoiceError{Detail: fmt.Sprintf("the recording is longer than %d seconds", maxSeconds)}
	case err != nil:
		return nil, &api.VoiceError{Detail: err.Error()}
	case !speaker.Audible(wav):
		return nil, api.ErrSilentPhrase
	}
	return wav, nil
}
