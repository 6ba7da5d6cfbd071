package api

import (
	"errors"

	"hivemesh/alerts"
)

// PhraseState says whether loudspeakers can say a phrase.
type PhraseState string

// The states of a phrase.
const (
	PhraseMissing  PhraseState = "missing"
	PhraseWaiting  PhraseState = "waiting" // a change is not on the record yet
	PhraseRecorded PhraseState = "recorded"
	PhraseNotHere  PhraseState = "not_here" // this station has not fetched the file, or it is lost
	PhraseRenamed  PhraseState = "renamed"  // recorded under another name, and so not said
	PhraseUnused   PhraseState = "unused"   // its category or area is gone, or is no longer said
)

// PhraseView is a phrase that loudspeakers or calls say once it is recorded.
type PhraseView struct {
	ID     alerts.PhraseID `json:"id"`
	Part   string          `json:"part" enum:"category,place,closing"`
	Name   string          `json:"name" doc:"of the category or area, in Chinese; empty for the closing phrase"`
	Within string          `json:"within,omitempty" doc:"name of the township in which a village lies"`
	State  PhraseState     `json:"state" enum:"missing,waiting,recorded,not_here,renamed,unused" doc:"waiting: a change is not on the record yet; not_here: this station lacks the file; renamed and unused recordings are not said"`
	SHA256 *alerts.Hash    `json:"sha256,omitempty" doc:"of its recording"`
	Word   string          `json:"word,omitempty" enum:"police,keys,end,drill,support,said_fine,noted,help_heard,warning_keys,warning_move,warning_silent,warning_changed,warning_over,warning_holds,warning_noted,warning_red,warning_orange,warning_yellow,warning_blue,warning_flood,warning_flash_flood,warning_rainstorm,warning_landslide,warning_typhoon,warning_gale,warning_snow,warning_cold,warning_heat,warning_forest_fire,warning_sandstorm,warning_drought,warning_lightning,warning_hail,warning_frost,warning_fog,warning_haze,warning_road_ice,warning_other" doc:"which of the calls' own phrases this is; it then names no category, although its part says so"`
	Needed bool            `json:"needed,omitempty" doc:"no telephone line is used without it; for a word of warnings, not for those that need it"`
}

// PhraseList is the response of GET /v1/phrases.
type PhraseList struct {
	Phrases  []PhraseView       `json:"phrases"`
	Seconds  int                `json:"seconds" doc:"maximum length of a recording"`
	Older    []alerts.StationID `json:"older,omitempty" doc:"stations that must be upgraded before anything can be recorded"`
	Calls    []PhraseView       `json:"calls,omitempty" doc:"further phrases that only a telephone line says"`
	Warnings []PhraseView       `json:"warnings,omitempty" doc:"the words of warnings, for lines and loudspeakers"`
}

// Errors about phrases.
var (
	ErrUnknownPhrase  = errors.New("loudspeakers say no such phrase")
	ErrNoRecording    = errors.New("this station has no recording of that phrase")
	ErrSilentPhrase   = errors.New("nothing can be heard in the recording")
	ErrTooManyPhrases = errors.New("the county has as many recordings as it may have")
)
