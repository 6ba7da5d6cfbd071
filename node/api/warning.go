package api

import (
	"time"

	"hivemesh/alerts"
)

// WarningList is the answer of GET /v1/warnings.
type WarningList struct {
	Warnings []WarningView      `json:"warnings" doc:"open ones first: real before drill, then those to move, then by level. A desk or auditor gets all that are kept and touch its area; others get those for their villages, until an hour after the end"`
	MaySend  bool               `json:"may_send,omitempty" doc:"the asker is at a desk that may pass warnings on"`
	Older    []alerts.StationID `json:"older,omitempty" doc:"for desks and admins: stations whose release is too old. No new warning can be sent while there are any"`
	Plain    bool               `json:"plain,omitempty" doc:"for desks: a station is below format 16. Until then a warning has no recording, no village can be taken out, and only a desk that may change a warning can call again"`
	Recorded map[string]string  `json:"recorded,omitempty" doc:"for admins: when each warning that has a recording was sent, and what it says, by the id that POST /v1/erasures takes"`
}

// WarningView is a warning as one person sees it.
type WarningView struct {
	ID          string              `json:"id"`
	Version     uint64              `json:"version"`
	Asked       uint64              `json:"asked" doc:"the version since which answers count; a page rings again when it grows"`
	Terms       alerts.WarningTerms `json:"terms" doc:"without villages; the roll has them"`
	State       string              `json:"state" enum:"open,ended,expired" doc:"ended also for somebody whose village was taken out"`
	Voice       alerts.WarningVoice `json:"voice,omitzero" doc:"for desks: the recording that calls and loudspeakers play"`
	IssuedAt    time.Time           `json:"issued_at"`
	ChangedAt   time.Time           `json:"changed_at" doc:"when it was last updated, or ended"`
	Held        bool                `json:"held,omitempty" doc:"it was open in a restored backup, and calls nobody until a desk changes it, or takes the step call_again"`
	Provisional bool                `json:"provisional,omitempty" doc:"this version is not on the record yet"`
	Tally       *WarningTally       `json:"tally,omitempty" doc:"for desks and auditors: the villages of their area"`
	MayChange   bool                `json:"may_change,omitempty" doc:"it is open, and all its villages are in this desk's area"`
	Mine        *WarningDuty        `json:"mine,omitempty" doc:"for somebody who is called by name"`
	Conflict    *WarningConflict    `json:"conflict,omitempty" doc:"for desks, until the words change"`
	Unread      int                 `json:"unread,omitempty" doc:"for desks: texts and calls from their villages that no desk has read, also after the end"`
	NeedHelp    int                 `json:"need_help,omitempty" doc:"for desks: people who need help, by the latest numbers of their villages"`
}

// WarningConflict is a change that did not take effect, because another desk made one without knowing of it.
// The villages that it added are warned all the same, unless the warning has ended.
type WarningConflict struct {
	By    string              `json:"by" doc:"the name of who made it"`
	Terms alerts.WarningTerms `json:"terms" doc:"without villages"`
	Ended bool                `json:"ended,omitempty" doc:"it was the end"`
	WonBy string              `json:"won_by" doc:"the name of who made the version that stood"`
	WonAt time.Time           `json:"won_at"`
	Added []string            `json:"added,omitempty" doc:"the names of the villages that it added: they stay warned, unless the warning was ended"`
	Heard []string            `json:"heard,omitempty" doc:"the names of this desk's villages that have answered only its words"`
}

// WarningTally counts villages. Each is in one of the four states.
type WarningTally struct {
	Townships  int `json:"townships"`
	Villages   int `json:"villages"`
	Silent     int `json:"silent"`
	Nobody     int `json:"nobody"`
	Calling    int `json:"calling"`
	Answered   int `json:"answered"`
	LacksWords int `json:"lacks_words,omitempty" doc:"those of answered that have not had the present words"`
}

// WarningDuty is what a warning asks of one person.
type WarningDuty struct {
	Answer     string         `json:"answer,omitempty" enum:"got_it,away" doc:"absent: he has yet to answer"`
	LacksWords bool           `json:"lacks_words,omitempty" doc:"he has said got_it, but not to the present words: a page asks for it again"`
	Villages   []DutyVillage  `json:"villages,omitempty" doc:"those for which he is responsible"`
	Silent     []string       `json:"silent,omitempty" doc:"for a township's person: the names of its villages that have not answered"`
	Township   *WarningPerson `json:"township,omitempty" doc:"whom to ring at the township; at a box, its duty number; absent if there is none"`
}

// DutyVillage is a village of a responsible person.
type DutyVillage struct {
	ID         string          `json:"id"`
	Name       string          `json:"name"`
	Numbers    *WarningNumbers `json:"numbers,omitempty"`
	Doors      int             `json:"doors,omitempty" doc:"how many households GET /v1/warnings/{id}/doors lists"`
	LacksDoors bool            `json:"lacks_doors,omitempty" doc:"this station does not know all of them; a post does"`
}

// WarningNumbers is a village's latest three numbers.
type WarningNumbers struct {
	ToMove      int       `json:"to_move"`
	Moved       int       `json:"moved"`
	NeedHelp    int       `json:"need_help"`
	At          time.Time `json:"at"`
	By          string    `json:"by,omitempty" doc:"the name of who gave them"`
	Provisional bool      `json:"provisional,omitempty" doc:"not on the record yet, as at a box that is cut off"`
}

// WarningRoll is the answer of GET /v1/warnings/{id}/roll: the villages of the asker's area.
type WarningRoll struct {
	Warning WarningView   `json:"warning"`
	Rows    []WarningRow  `json:"rows" doc:"those with unread replies first; then silent, nobody, calling, answered; within a state by township, never by speed"`
	Total   *WarningTotal `json:"total,omitempty" doc:"absent: no village has given numbers"`
	Changes []alerts.Text `json:"changes,omitempty" doc:"who sent, changed and ended it and when, the oldest first"`
}

// WarningTotal adds up the villages that have given numbers.
type WarningTotal struct {
	Villages int       `json:"villages"`
	ToMove   int       `json:"to_move"`
	Moved    int       `json:"moved"`
	NeedHelp int       `json:"need_help"`
	Oldest   time.Time `json:"oldest"`
	Newest   time.Time `json:"newest"`
}

// WarningVillage is a village that can be warned.
type WarningVillage struct {
	ID       string        `json:"id"`
	Name     string        `json:"name"`
	Township string        `json:"township,omitempty"`
	Place    *alerts.Point `json:"place,omitempty"`
}

// WarningRow is one village on the roll.
type WarningRow struct {
	Village     WarningVillage  `json:"village"`
	State       string          `json:"state" enum:"silent,nobody,calling,answered" doc:"silent: after all tries. nobody: there is nobody to call"`
	LacksWords  bool            `json:"lacks_words,omitempty" doc:"it has answered, but has not had the present words by page, push, text, recording or a desk"`
	Box         string          `json:"box" enum:"none,up,cut_off"`
	Answer      *WarningAnswer  `json:"answer,omitempty"`
	SentToDoor  time.Time       `json:"sent_to_door,omitzero" doc:"when a desk noted that somebody was sent"`
	Loudspeaker bool            `json:"loudspeaker,omitempty" doc:"its loudspeaker has said the warning"`
	People      []WarningPerson `json:"people,omitempty" doc:"in the order in which they are called"`
	Ring        *WarningPerson  `json:"ring,omitempty" doc:"whom to ring by hand: who answered, else the most promising of the village, else somebody of the township"`
	Numbers     *WarningNumbers `json:"numbers,omitempty"`
	Replies     []WarningReply  `json:"replies,omitempty" doc:"in the order in which they first came"`
}

// WarningReply is a text or call from a village that says more than an answer. Repetitions are one reply.
type WarningReply struct {
	ID       string            `json:"id" doc:"of the reply as it is shown here; it changes with each repetition"`
	Name     string            `json:"name" doc:"whose number it came from, which proves nothing"`
	Phone    string            `json:"phone,omitempty"`
	Way      string            `json:"way" enum:"sms,call"`
	Text     string            `json:"text,omitempty"`
	Awaited  bool              `json:"awaited,omitempty" doc:"its text has not reached this station. It is unread again when it does"`
	Times    int               `json:"times"`
	FirstAt  time.Time         `json:"first_at"`
	At       time.Time         `json:"at" doc:"of the latest repetition"`
	Read     bool              `json:"read"`
	Incident alerts.IncidentID `json:"incident,omitempty" doc:"that a desk has made of it"`
}

// ReplyKey begins the key of the alerts.MissedCaller of an incident that was made of a reply, and is its client id.
const ReplyKey = "reply:"

// WarningReplyStep is the body of POST /v1/warnings/{id}/replies.
type WarningReplyStep struct {
	Reply string `json:"reply" maxLength:"80" doc:"an id of the roll"`
	Step  string `json:"step" enum:"read,raise" doc:"raise also makes an incident in the village, unless the reply has one"`
}

// WarningAnswer is the answer that counts for a village.
type WarningAnswer struct {
	By  string    `json:"by" doc:"the name of the person; with desk, of who was at the desk"`
	Way string    `json:"way" enum:"page,push,sms,call,desk" doc:"desk: noted by hand"`
	At  time.Time `json:"at"`
}

// WarningPerson is somebody who is called for a warning.
type WarningPerson struct {
	Name   string      `json:"name"`
	Phone  string      `json:"phone,omitempty"`
	Role   alerts.Role `json:"role" doc:"village_cadre or grid_leader; of a township, township_centre or dispatcher"`
	Answer string      `json:"answer,omitempty" enum:"got_it,away"`
	Tries  int         `json:"tries,omitempty" doc:"by the warning's strongest way, since his latest answer, or since the desk had everybody called again"`
	Last   string      `json:"last,omitempty" enum:"begun,sent,no_answer,busy,no_key,wrong_number,failed,put_off,no_way,resting,texted,heard" doc:"how the latest try went. heard: the recording played to its end, and he pressed nothing. no_key: picked up, pressed nothing. put_off: for an alarm. no_way: no station could make it. texted: he has had a text, and no call"`
	LastAt time.Time   `json:"last_at,omitzero"`
}

// WarningDraft is the body of POST /v1/warnings, of POST /v1/warnings/{id} and of the forecast.
type WarningDraft struct {
	ID       string              `json:"id,omitempty" pattern:"^[A-Za-z0-9._:-]{1,64}$" doc:"client-generated id; a retry with the same id sends no second warning"`
	Version  uint64              `json:"version,omitempty" doc:"of a change: the version that the desk saw"`
	Terms    alerts.WarningTerms `json:"terms" doc:"a change keeps whether it is a drill, and issued if that is absent; its villages are added to those that are warned, unless remove names them. While the list says plain, issued is dropped, and a hazard that is listed after other goes out as other, with its name before the advice"`
	Remove   []string            `json:"remove,omitempty" doc:"of a change: villages to take out. They are told so, and what still holds"`
	First    []string            `json:"first,omitempty" doc:"villages that are called and texted before the others"`
	Voice    alerts.Hash         `json:"voice,omitzero" doc:"the recording of these words: a WAV of at most 30 seconds, sent to POST /v1/media at this station. One that is not here, or was made for other words, is left out: see voice in the answer. Absent in a change: the warning keeps its own, unless the words are new"`
	AskAgain bool                `json:"ask_again,omitempty" doc:"of a change: every village answers anew. Another hazard, a higher level and a new order to move always ask that"`
}

// WarningStep is the body of POST /v1/warnings/{id}/steps.
type WarningStep struct {
	Version uint64 `json:"version" doc:"the version that the desk saw"`
	Step    string `json:"step" enum:"call_again,end" doc:"call_again starts the tries anew for the villages of the desk's area that have not answered, or lack the words"`
}

// WarningForecast says what a draft would do.
type WarningForecast struct {
	Like      map[string][]string `json:"like,omitempty" doc:"of a new warning, by id: the open ones that share a village with it and have its hazard, or also an order to move. A drill is never like a real one. Each has all its villages in the desk's area"`
	Villages  int                 `json:"villages" doc:"that would be asked to answer"`
	People    int                 `json:"people" doc:"who would be called by name"`
	Way       string              `json:"way" enum:"page,sms,call" doc:"the strongest way: page is page and push, sms adds a text, call adds both"`
	AsksAgain bool                `json:"asks_again,omitempty" doc:"of a change: every village answers anew"`
	Lines     int                 `json:"lines" doc:"SIP lines that work now"`
	Modems    int                 `json:"modems" doc:"stations that would text, or call by a modem"`
	Seconds   int                 `json:"seconds" doc:"until everybody within the budget has had a first text or call"`
	Called    int                 `json:"called_seconds,omitempty" doc:"until the last village's first call has ended, or the text that it gets in place of one"`
	Words     int                 `json:"words_seconds,omitempty" doc:"until the last village that can get the words by text or recording has them, if the first person picks up"`
	WithVoice int                 `json:"voice_seconds,omitempty" doc:"words_seconds with a recording of 20 seconds; only where one would halve that time, or reach more villages"`
	Wordless  []WarningVillage    `json:"wordless,omitempty" doc:"villages with somebody to call that neither a text nor a recording will reach: they have only landlines, or lie beyond an allowance"`
	Nobody    []WarningVillage    `json:"nobody,omitempty" doc:"villages with nobody to call"`
	Unreached []WarningMiss       `json:"unreached,omitempty" doc:"people whom the strongest way will not reach"`
	Lacks     *alerts.Text        `json:"lacks,omitempty" doc:"why the lines cannot call for this warning, and what to do"`
}

// WarningMiss is somebody whom a warning's strongest way does not reach.
type WarningMiss struct {
	Name    string `json:"name"`
	Village string `json:"village" doc:"its name"`
	Why     string `json:"why" enum:"no_number,no_way,budget,resting"`
}

// WarningAnswerRequest is the body of POST /v1/warnings/{id}/answers.
type WarningAnswerRequest struct {
	Version uint64 `json:"version" doc:"the version that the person saw"`
	Answer  string `json:"answer" enum:"got_it,away,reached,sent_to_door" doc:"the first two are a person's own, for all his villages; the others a desk's, for one"`
	Village string `json:"village,omitempty" doc:"with a desk's answer"`
}

// WarningNumbersRequest is the body of POST /v1/warnings/{id}/numbers.
type WarningNumbersRequest struct {
	Village  string `json:"village"`
	ToMove   int    `json:"to_move"`
	Moved    int    `json:"moved"`
	NeedHelp int    `json:"need_help"`
	Waited   int    `json:"waited,omitempty" minimum:"0" maximum:"604800" doc:"seconds for which a phone without a link has kept them; numbers that were given since still count"`
}

// WarningDoor is a lifeline household to knock at.
type WarningDoor struct {
	ID      alerts.PersonID `json:"id"`
	Name    string          `json:"name"`
	Address string          `json:"address"`
	Phone   string          `json:"phone"`
}

// WarningsFrame says that a warning was sent, changed or ended; to a desk, also that a reply came or was read. A page then
// asks GET /v1/warnings.
type WarningsFrame struct {
	Type string `json:"type" enum:"warnings"`
}
