package api

import (
	"errors"

	"hivemesh/alerts"
)

// Errors of Station's photo methods.
var (
	ErrNotAPhoto     = errors.New("this is not a supported picture")
	ErrPhotoTooLarge = errors.New("this picture is too large")
	ErrNoRoom        = errors.New("this station has no space for photos now; alerts still work")
	ErrPhotoNotHere  = errors.New("the photo is not here yet, and no reachable station has it")
	ErrPhotoAtPost   = errors.New("this station may not hold this photo or voice message")
)

// VoiceError says why a recording is not accepted.
type VoiceError struct{ Detail string }

func (e *VoiceError) Error() string { return e.Detail }

// ErrIncidentOpen and ErrNoTexts say why texts are not erased.
var (
	ErrIncidentOpen = errors.New("the work on the incident goes on, and those who do it need what was written")
	ErrNoTexts      = errors.New("nothing that can be erased is kept of the incident")
)

// ErasureView is an order to erase, as recorded.
type ErasureView struct {
	Incident alerts.IncidentID `json:"incident"`
	Number   string            `json:"number" doc:"what people call the incident by"`
	Reason   string            `json:"reason"`
	By       alerts.PersonID   `json:"by"`
	At       alerts.Stamp      `json:"at"`
}
