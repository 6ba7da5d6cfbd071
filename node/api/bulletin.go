package api

import (
	"time"

	"hivemesh/alerts"
)

// Bulletin is what stands on a village's page. It says nothing of who wrote anything.
type Bulletin struct {
	Village      alerts.StationID `json:"village"`
	Notices      []BulletinItem   `json:"notices" doc:"the latest first"`
	Proposals    []BulletinItem   `json:"proposals" doc:"those that were answered in public, the latest first"`
	AnswerWithin float64          `json:"answer_within,omitempty" doc:"seconds within which a new proposal is to be answered; absent: nothing is promised"`

	Villages []BulletinVillage `json:"villages,omitempty" doc:"with manage: where the asker may post notices at this station"`
}

// BulletinItem is a notice, or a proposal with its answer.
type BulletinItem struct {
	Words  string       `json:"words"`
	Answer string       `json:"answer,omitempty"`
	Code   string       `json:"code,omitempty" doc:"the outcome of a proposal"`
	At     alerts.Stamp `json:"at" doc:"when it was posted or answered"`
	Until  alerts.Stamp `json:"until"`

	// The id of a proposal gives the number of its author's receipt.
	ID alerts.IncidentID `json:"id,omitempty" doc:"with manage, and only for those who may withdraw it"`
}

// BulletinVillage is a village that has a bulletin.
type BulletinVillage struct {
	ID   alerts.StationID `json:"id"`
	Name string           `json:"name"`
}

// NoticeRequest is the body of POST /v1/bulletins/{station}/notices.
type NoticeRequest struct {
	ID    string      `json:"id,omitempty" pattern:"^[A-Za-z0-9._:-]{1,64}$" doc:"client-generated id; a retry with the same id posts no second notice"`
	Kind  alerts.Kind `json:"kind,omitempty" enum:"published" doc:"may be left out"`
	Words string      `json:"words"`
	Until time.Time   `json:"until"`
}

// WithdrawalRequest is the body of POST /v1/bulletins/{station}/items/{id}/withdrawal.
type WithdrawalRequest struct {
	ID   string      `json:"id,omitempty" pattern:"^[A-Za-z0-9._:-]{1,64}$" doc:"client-generated id; a retry with the same id is no error"`
	Kind alerts.Kind `json:"kind,omitempty" enum:"published" doc:"may be left out"`
}
