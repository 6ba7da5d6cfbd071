package api

import "hivemesh/alerts"

// RaiseRequest is the body of POST /v1/alerts.
type RaiseRequest struct {
	ID       string            `json:"id,omitempty" maxLength:"64" pattern:"^[A-Za-z0-9._:-]+$" doc:"client-generated id; a retry with the same id raises no second alert. Use a random UUID: whoever guesses the id of a sealed or silent report can find out who made it"`
	Category string            `json:"category" minLength:"1" maxLength:"40" doc:"a category of GET /v1/rules"`
	Place    *alerts.Place     `json:"place,omitempty" doc:"where help is needed; default at a kiosk and for residents: its station. A device's point more than 100 km from the county, or with a radius above 5 km, is replaced by the station's place"`
	Note     string            `json:"note,omitempty" maxLength:"2000"`
	Drill    bool              `json:"drill,omitempty"`
	Notify   bool              `json:"carry,omitempty" doc:"dispatchers only: send text messages for a drill as well; otherwise a drill only reaches connected devices"`
	Called   Called110         `json:"called_110,omitzero,omitempty"`
	Silent   bool              `json:"silent,omitempty" doc:"raised under coercion: no sound or light at this station"`
	Source   alerts.Source     `json:"source,omitempty" enum:"kiosk,patrol,phone,counter,resident"`
	Outside  string            `json:"outside_number,omitempty" maxLength:"40" doc:"dispatchers only: case number of another service"`
	Answers  map[string]string `json:"answers,omitempty" doc:"answers to the category's guided questions, by question; invalid ones are dropped"`
	Over     bool              `json:"over,omitempty" doc:"it is not happening now: a report that is sealed, by its category or its answers, then sounds at the desk only"`
	Grade    alerts.Grade      `json:"grade,omitempty" minimum:"1" maximum:"4" doc:"dispatchers only; default: the category's grade"`

	Of     alerts.IncidentID `json:"of,omitempty" maxLength:"64" doc:"the incident during which this one was found: a round, a visit"`
	Into   alerts.IncidentID `json:"into,omitempty" maxLength:"64" doc:"dispatchers only: the open alarm that this is another report of. The report is merged into it and calls nobody; if it cannot be merged, it is an alert of its own"`
	Wished *alerts.Wished    `json:"wished,omitempty" doc:"when the reporter would like to be served"`

	Station alerts.StationID `json:"station,omitempty" maxLength:"64" doc:"residents only: the station that the scanned code names. The report is that station's; an unknown one is ignored"`

	Caller *alerts.CallerGiven `json:"caller,omitempty" doc:"how to reach the reporter, with their consent; visible to those who work the incident, never recorded"`
}
