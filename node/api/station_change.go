package api

import "hivemesh/alerts"

// ChangeStationRequest is the body of POST /v1/stations. A field that is absent changes nothing.
type ChangeStationRequest struct {
	ID      string           `json:"id,omitempty" maxLength:"64" doc:"client-generated id; a retry with the same id makes no second change"`
	Do      string           `json:"do" enum:"add,correct,remove"`
	Station alerts.StationID `json:"station,omitempty" maxLength:"64" doc:"a new one gets an id if this is absent"`

	Name     string             `json:"name,omitempty" maxLength:"200"`
	Kind     alerts.StationKind `json:"kind,omitempty" maxLength:"20" doc:"for a new one, by default what its name suggests"`
	Township *string            `json:"township,omitempty" maxLength:"200"`
	Place    string             `json:"place,omitempty" maxLength:"200" doc:"longitude and latitude, in degrees or in degrees, minutes and seconds"`
	Datum    alerts.Datum       `json:"datum,omitempty" maxLength:"20" doc:"where place came from: wgs84, gcj02 (Amap, Tencent) or bd09 (Baidu); required with place"`

	Was     *alerts.ListedStation `json:"was,omitempty" doc:"the station as the form showed it; the change is refused if that no longer holds"`
	Confirm string                `json:"confirm,omitempty" maxLength:"64" doc:"accepts what the change takes away: confirm of the answer that listed it"`
}

// What a ChangeStationRequest does.
const (
	AddStation     = "add"
	CorrectStation = "correct"
	RemoveStation  = "remove"
)

// ErrStationChanged refuses a change that was made on an outdated form.
var ErrStationChanged = alerts.Mistakef("没有保存：刚才有别人改动了村庄站点。请核对现在的内容，再保存一次。",
	"nothing was changed: somebody else has just changed the list of stations; check what it says now, and try again")

// StationChanged is the answer of POST /v1/stations.
type StationChanged struct {
	Station  alerts.ListedStation `json:"station"`
	Recorded bool                 `json:"recorded" doc:"false: too few stations are in reach, and the change takes effect once the record has it"`
	Warnings []alerts.Text        `json:"warnings,omitempty" doc:"what looks like a mistake, although it was saved"`
}

// UnconfirmedError refuses a change until its losses are confirmed.
type UnconfirmedError struct{ ConfigLosses }

func (*UnconfirmedError) Error() string { return "the change takes something away" }
