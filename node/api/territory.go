package api

import "hivemesh/alerts"

// TerritoryMode says what becomes of the areas that a file does not have.
type TerritoryMode string

// The modes. Without one, a whole territory in the station's own format replaces, and any other file adds.
const (
	TerritoryAdd     TerritoryMode = "add"
	TerritoryReplace TerritoryMode = "replace"
)

// NoField, as the choice of a field, says that the file has none.
const NoField = "-"

// AnyNearby, as TerritoryChoices.Nearby, says that the file tells its hydrants, ponds and defibrillators apart.
const AnyNearby = "any"

// TerritoryChoices say how a file of areas is read. What is left empty is guessed.
type TerritoryChoices struct {
	Name   string          `json:"name,omitempty" doc:"the field with each area's name"`
	Code   string          `json:"code,omitempty" doc:"the field with its code; -: none"`
	Level  string          `json:"level,omitempty" doc:"the field with its level; -: none, so codes and names tell"`
	Parent string          `json:"parent,omitempty" doc:"the field with the name or code of the area around it; -: none"`
	Kind   alerts.AreaKind `json:"kind,omitempty" enum:"county,township,village,grid,street" doc:"the level of all areas"`
	Datum  alerts.Datum    `json:"datum,omitempty" enum:"wgs84,gcj02,bd09"`
	Mode   TerritoryMode   `json:"mode,omitempty" enum:"add,replace"`
	Nearby string          `json:"nearby,omitempty" enum:"-,any,hydrant,pond,aed" doc:"the file is read for hydrants, ponds and defibrillators, and replace removes only the kinds that it has; -: it is read for areas"`
}

// TerritoryPreview is what a file of areas would make of the territory in force.
type TerritoryPreview struct {
	Choices TerritoryChoices `json:"choices" doc:"as used, with what was guessed"`
	Fields  []TerritoryField `json:"fields"`
	Fits    alerts.Datum     `json:"fits,omitempty" enum:"wgs84,gcj02,bd09" doc:"another datum in which more stations lie in their villages"`

	Mistakes []TerritoryFinding `json:"mistakes" doc:"with any, nothing can be saved"`
	Warnings []TerritoryFinding `json:"warnings" doc:"somebody has to accept them"`
	Notes    []alerts.Text      `json:"notes" doc:"what was left out, joined or simplified"`
	Changes  []alerts.Text      `json:"changes" doc:"against the territory in force"`

	Outlines []TerritoryOutline  `json:"outlines" doc:"the file's areas"`
	Stations []TerritoryStation  `json:"stations" doc:"all that have a place, with or without a box"`
	Nearby   []TerritoryLandmark `json:"nearby,omitempty" doc:"the file's hydrants, ponds and defibrillators"`

	Text string `json:"text,omitempty" doc:"the new territory, for POST /v1/territory/check and POST /v1/territory, which refuse it once another is in force"`
}

// TerritoryField is a property of the file's areas, with its first values.
type TerritoryField struct {
	Name    string   `json:"name"`
	Samples []string `json:"samples"`
}

// TerritoryFinding is something that is wrong with a file of areas, or may be.
type TerritoryFinding struct {
	Kind string      `json:"kind" enum:"fields,garbled,shape,invalid,elsewhere,datum,outside,beyond,vanishing,older"`
	Text alerts.Text `json:"text"`
}

// TerritoryOutline is an area of the file, for drawing.
type TerritoryOutline struct {
	Name  string           `json:"name"`
	Rings [][]alerts.Point `json:"rings"`
}

// TerritoryLandmark is a hydrant, pond or defibrillator of the file, for drawing.
type TerritoryLandmark struct {
	Kind  alerts.NearbyKind `json:"kind" enum:"hydrant,pond,aed"`
	Place alerts.Point      `json:"place"`
}

// TerritoryStation is a station on the map of a preview.
type TerritoryStation struct {
	Name    string       `json:"name"`
	Place   alerts.Point `json:"place"`
	Outside bool         `json:"outside,omitempty" doc:"it would lie outside its own village"`
}
