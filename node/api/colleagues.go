package api

import (
	"time"

	"hivemesh/alerts"
)

// ColleaguesLag is how long a station holds back a move before it tells another station's phones, at most.
const ColleaguesLag = 15 * time.Second

// Participant is what a station says of one of its people, so that others can decide whom he sees and who sees him. Roles are
// not part of it: each station takes them from its own copy of the register.
type Participant struct {
	Person alerts.PersonID
	OnDuty bool                // as a member of the police
	Alarms []alerts.IncidentID // the open alarms that he has accepted; a station of another cell may not know that
}

// Colleague is a position for the maps of phones.
type Colleague struct {
	Participant
	Name     string
	Position Position
}

// ColleagueOffer is what a station wants of other stations' positions, and what it gives of its own.
type ColleagueOffer struct {
	Viewers []Participant // who is connected here and may see somebody
	Wide    bool          // one of them is of the police or leads: he may see people at any station
	Holds   bool          // the station has positions of its own people
	To      map[alerts.StationID][]Colleague
}
