package warning

import (
	"context"

	"hivemesh/alerts"
)

// Recording returns the WAV file of a warning's voice, or nil if this station lacks it.
func (r *Room) Recording(ctx context.Context, v alerts.WarningVoice) []byte {
	wav, _ := r.cfg.Texts.Photo(ctx, v.SHA256)
	return wav
}
