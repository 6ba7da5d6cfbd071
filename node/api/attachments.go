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
	ErrPhotoLost     = errors.New("the photo is lost: neither the station that took it nor any post or centre has it")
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

// PhotoResponse is the answer of POST /v1/media.
type PhotoResponse struct {
	SHA256 alerts.Hash `json:"sha256" doc:"names the photo or voice message in events"`
}

// ErasuresResponse is the answer of GET /v1/erasures.
type ErasuresResponse struct {
	Erasures []ErasureView `json:"erasures"`
}

// EraseRequest is the body of POST /v1/erasures.
type EraseRequest struct {
	ID       string            `json:"id,omitempty" maxLength:"64" doc:"yours, so that trying again makes no second order"`
	Incident alerts.IncidentID `json:"incident" maxLength:"64" doc:"its id, or the number on its receipt, also if you may not see it; or the id of a warning, for its recordings"`
	Raised   string            `json:"raised,omitempty" maxLength:"40" doc:"with a number: the day (2026-03-01) or time (2026-03-01 14:05) of the report, county time. If several incidents have the number, the problem number_shared lists theirs in known"`
	Reason   string            `json:"reason" minLength:"1" maxLength:"200" doc:"recorded for good: name nobody in it"`
}

// EraseResponse is the answer of POST /v1/erasures.
type EraseResponse struct {
	Submitted
	Signed int `json:"signed" doc:"texts that an earlier program wrote into signed events, and that cannot be erased; -1: not counted"`
}
