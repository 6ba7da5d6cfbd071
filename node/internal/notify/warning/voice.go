package warning

import (
	"context"
	"maps"
	"slices"

	"hivemesh/alerts"
	"hivemesh/cluster/media"
	"hivemesh/node/internal/incident/attachments"
	"hivemesh/node/notifiers/speaker"
)

// Recording returns the WAV file of a warning's voice, or nil if this station lacks it. It asks no other station.
func (r *Room) Recording(_ context.Context, v alerts.WarningVoice) []byte {
	return r.cfg.Texts.Recording(v.SHA256)
}

// giveVoice gives set the recording that the desk names, or that of the same words in old. A recording that this station lacks, or
// that was made for other words, is left out: no order waits for it.
func (r *Room) giveVoice(set *alerts.WarningSet, old *book, h alerts.Hash) error {
	if old != nil && sameWords(set.Terms, old.Terms) && !r.plain() {
		set.Voice = old.Voice
	}
	saidOther := func(s *alerts.WarningSet) bool { return s.Voice.SHA256 == h && !sameWords(set.Terms, s.Terms) }
	if h.IsZero() || h == set.Voice.SHA256 || r.plain() || old != nil && old.anyVersion(saidOther) {
		return nil
	}
	wav := r.cfg.Texts.Recording(h)
	seconds := ((len(wav)-44)/2 + media.VoiceRate - 1) / media.VoiceRate // after the header, two bytes a sample
	switch {
	case wav == nil || r.cfg.Texts.OfIncident(h):
		return nil
	case !media.IsVoice(wav) || !speaker.Audible(wav):
		return invalid("voice", "nothing can be heard in the recording: check the microphone, and record it again", "录音里没有声音。请检查话筒，再录一遍")
	case seconds > alerts.MaxWarningVoice:
		return invalid("voice", "the recording is longer than 30 seconds: say it more briefly", "录音超过了 30 秒。请说短一些，再录一遍")
	case old != nil && old.Voice.Seconds > 0:
		set.Round = set.Version
	}
	set.Voice = alerts.WarningVoice{SHA256: h, Seconds: seconds}
	return nil
}

func (v *versions) anyVersion(is func(*alerts.WarningSet) bool) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(v.stood)), is)
}

func (r *Room) erased(b *book, v alerts.WarningVoice) bool {
	return r.cfg.Peer.Directory().IsErased(alerts.IncidentID(b.Warning), v.SHA256)
}

// voices lists the recordings of all versions. Any post or centre may have a line.
func (r *Room) voices() map[alerts.Hash]attachments.VoiceUse {
	out, self := map[alerts.Hash]attachments.VoiceUse{}, r.bell.Self
	here := func(e entry) bool { return slices.Contains(e.stations, self.Station) }
	for _, b := range r.all() {
		for _, set := range b.stood {
			use := attachments.VoiceKept
			switch {
			case set.Voice.Seconds == 0:
				continue
			case r.erased(b, set.Voice):
				use = attachments.VoiceErased
			case set.Voice != b.Voice || !b.open(r.bell.Now()):
			case self.Kind.Trusted(), r.cfg.Loudspeaker && slices.ContainsFunc(r.rollOf(b).entries, here):
				use = attachments.VoicePlayed
			}
			out[set.Voice.SHA256] = max(out[set.Voice.SHA256], use)
		}
	}
	return out
}

// recorded lists the warnings that have a recording to erase, as api.WarningList has them.
func (r *Room) recorded() map[string]string {
	out := map[string]string{}
	for _, b := range r.all() {
		if b.anyVersion(func(set *alerts.WarningSet) bool { return set.Voice.Seconds > 0 && !r.erased(b, set.Voice) }) {
			out[b.Warning] = b.issuedAt.In(alerts.ChinaTime).Format("01-02 15:04 ") + b.Terms.Advice
		}
	}
	return out
}
