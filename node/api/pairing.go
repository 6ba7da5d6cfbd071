package api

import "hivemesh/alerts"

// PairRequest is the body of POST /v1/pairings.
type PairRequest struct {
	Code    string           `json:"code" maxLength:"64" doc:"the nine digits on the box's screen; spaces, dashes and full-width digits are accepted"`
	Station alerts.StationID `json:"station" maxLength:"63" doc:"one of those that GET /v1/stations lists as planned, but no police post or centre"`
}

// Paired is the answer of POST /v1/pairings.
type Paired struct {
	Station alerts.StationID `json:"station" doc:"the id under which GET /v1/stations will list the box; after an earlier box of that village it has a suffix"`
	Name    string           `json:"name"`
}
