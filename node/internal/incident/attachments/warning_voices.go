package attachments

import (
	"context"
	"slices"

	"hivemesh/alerts"
)

// VoiceUse is what the warnings that are kept say of a recording; the highest counts. A recording stays an upload that no incident
// names, which SweepPhotos spares meanwhile. Loudspeakers play it, so every station may have it.
type VoiceUse int

const (
	VoiceKept   VoiceUse = iota + 1 // a warning names it
	VoicePlayed                     // this station may have to play it now
	VoiceErased                     // an admin has erased it
)

// CheckVoices fetches the recordings that this station newly needs, and deletes those that were erased. It never blocks.
func (a *Store) CheckVoices() {
	a.voiceTasks.schedule(alerts.Hash{}, 0, func(context.Context) error {
		uses := a.ListVoices()
		had := *a.voices.Swap(&uses)
		for h, use := range uses {
			if use != had[h] {
				a.voiceTasks.schedule(h, 0, func(ctx context.Context) error { return a.settleVoice(ctx, h) })
			}
		}
		return nil
	})
}

func (a *Store) settleVoice(ctx context.Context, h alerts.Hash) error {
	switch a.voiceUse(h) {
	case VoiceErased:
		return a.media.DropPhoto(h)
	case VoicePlayed:
		return a.media.CachePhoto(ctx, h)
	}
	return nil
}

func (a *Store) voiceUse(h alerts.Hash) VoiceUse { return (*a.voices.Load())[h] }
func (a *Store) keepsVoice(h alerts.Hash) bool {
	return a.voiceUse(h) == VoiceKept || a.voiceUse(h) == VoicePlayed
}

// Recording returns a file from this station's disk, or nil. It asks no other station.
func (a *Store) Recording(h alerts.Hash) (wav []byte) {
	if a.voiceUse(h) != VoiceErased && a.media.HasPhoto(h) {
		over, cancel := context.WithCancel(context.Background())
		cancel() // a damaged file is not fetched either
		wav, _ = a.media.Photo(over, h)
	}
	return wav
}

// OfIncident reports whether a file belongs to an incident, also an archived one. No warning may make that public.
func (a *Store) OfIncident(h alerts.Hash) bool {
	return len(a.IncidentsWithPhoto(h)) > 0 || slices.Contains(a.media.ReferencedPhotos(), h)
}
