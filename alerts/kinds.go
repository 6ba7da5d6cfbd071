package alerts

// Kind is the type of an event, usually a past participle. These strings are stored in records and used in the API:
// never change them.
type Kind string

// The kinds known to this version.
const (
	KindRaised           Kind = "raised"
	KindEmergencyCalled  Kind = "emergency_called"
	KindRegistered       Kind = "registered"
	KindGraded           Kind = "graded"
	KindWave             Kind = "wave"
	KindReceipts         Kind = "receipts"
	KindAccepted         Kind = "accepted"
	KindDeclined         Kind = "declined"
	KindTravelChosen     Kind = "travel_chosen"
	KindEnRoute          Kind = "en_route"
	KindOnScene          Kind = "on_scene"
	KindReleased         Kind = "released"
	KindSupportRequested Kind = "support_requested"
	KindSupportSettled   Kind = "support_settled"
	KindClue             Kind = "clue"
	KindCardUpdated      Kind = "card_updated"
	KindCorrected        Kind = "corrected"
	KindConcluded        Kind = "concluded"
	KindAssigned         Kind = "assigned"
	KindNote             Kind = "note"
	KindEscalated        Kind = "escalated"    // too few responders; made automatically
	KindAcknowledged     Kind = "acknowledged" // 知悉: a dispatcher takes care of the shortage
	KindCancelRequested  Kind = "cancel_requested"
	KindFoundReported    Kind = "found_reported"
	KindEndWithdrawn     Kind = "end_withdrawn"
	KindEndDeclined      Kind = "end_declined"
	KindResolved         Kind = "resolved"
	KindCancelled        Kind = "cancelled"
	KindStoodDown        Kind = "stood_down"
	KindTestHeard        Kind = "test_heard" // who received a communication test at one station; communication_tests.go

	// Handling an incident; course.go.
	KindAsked        Kind = "asked"         // answers to the guided questions
	KindReturned     Kind = "returned"      // 退回
	KindRelieved     Kind = "relieved"      // whoever had it has left; made automatically, relief.go
	KindLevelChanged Kind = "level_changed" // 上报上级 / 下派
	KindFeedback     Kind = "feedback"      // 反馈
	KindReferred     Kind = "referred"      // 转交部门
	KindReplied      Kind = "replied"       // a department's 接单, 答复 or 不属本部门
	KindStepped      Kind = "stepped"       // a step of the category's template was done
	KindAppointed    Kind = "appointed"     // an appointment was set or cancelled
	KindWished       Kind = "wished"        // a resident asked for a time
	KindSupervised   Kind = "supervised"    // 督办, or its end
	KindVerified     Kind = "verified"      // 核查
	KindFollowedUp   Kind = "followed_up"   // 回访
	KindCallWaived   Kind = "call_waived"   // 不用回访
	KindAffected     Kind = "affected"      // adds a party that may give a verdict
	KindRated        Kind = "rated"         // one party's verdict
	KindJudged       Kind = "judged"        // 群众评判: counts the verdicts
	KindReopened     Kind = "reopened"      // 重办
	KindArchived     Kind = "archived"      // 归档
	KindMerged       Kind = "merged"        // duplicate of another incident
	KindUnmerged     Kind = "unmerged"      // undoes merged
	KindTakenBack    Kind = "taken_back"    // 按错了; taken_back.go

	KindStreetFound  Kind = "street_found"  // made by the station that takes a report; street_turn.go
	KindVillageFound Kind = "village_found" // likewise; whose.go

	// The village's own work; conversation.go, mediator_asked.go.
	KindMessaged      Kind = "messaged"       // between the reporter and whoever has it in hand
	KindMediatorAsked Kind = "mediator_asked" // 请调解员

	// The review of resolved incidents; reopen_request.go.
	KindReopenAsked    Kind = "reopen_asked"    // 提请重办
	KindReopenDeclined Kind = "reopen_declined" // 不予重办

	KindPublished Kind = "published" // a notice, or the answer to a proposal; published.go

	// Leading an alarm; team_kinds.go, last_seen.go, way.go, struck_out.go.
	KindLed          Kind = "led"
	KindMeetingSet   Kind = "meeting_set"
	KindSectorsDrawn Kind = "sectors_drawn"
	KindSectorMarked Kind = "sector_marked"
	KindSectorGiven  Kind = "sector_given"
	KindAnnounced    Kind = "announced"
	KindReportedBack Kind = "reported_back"
	KindLastSeen     Kind = "last_seen"
	KindWayGiven     Kind = "way_given"
	KindStruckOut    Kind = "struck_out"

	KindCheckedIn Kind = "checked_in" // sets, renews or ends a check-in timer

	KindTransferred    Kind = "transferred" // the incident moves to another cell
	KindMigrated       Kind = "carried"     // in the new cell: one entry from the old cell's record
	KindMigrationAcked Kind = "handed_over" // in the old cell: how far the new one has the incident

	KindConfirmed Kind = "confirmed" // 属实: a resident's report is true; unconfirmed.go

	// The directory. Recorded in the home cell, except "sealed", which ends the record of its own cell.
	KindCellChanged     Kind = "cell_changed"
	KindStationPlaced   Kind = "station_placed"
	KindStationExpelled Kind = "station_expelled"
	KindKeyChanged      Kind = "gossip_key_changed"
	KindCardsSigned     Kind = "cards_signed"
	KindConfigPart      Kind = "paper_part"
	KindRulesSet        Kind = "rules_set"
	KindTerritorySet    Kind = "territory_set"
	KindStationsSet     Kind = "stations_set"   // the county's list of villages and stations
	KindListWordsSet    Kind = "list_words_set" // what the headers and job titles of the county's lists mean
	KindSealed          Kind = "sealed"

	// Shifts; roster.go, handover.go.
	KindRosterPlanned Kind = "roster_planned" // 排班; in the home cell
	KindDeskAsked     Kind = "desk_asked"     // starts or cancels a hand-over of a desk
	KindDeskTaken     Kind = "desk_taken"     // 交接班: completes the hand-over
	KindBriefed       Kind = "briefed"        // 交班说明, on one incident
	KindTakenOn       Kind = "taken_on"       // 接班确认, on one incident

	// People and their access; register.go. In the home cell.
	KindRegisterSet Kind = "register_set"
	KindAccessEnded Kind = "access_ended"

	// The base map; base_map.go. In the home cell.
	KindMapSet Kind = "map_set"

	// What loudspeakers say; phrases.go. In the home cell.
	KindPhraseSet Kind = "phrase_set"

	// Buttons, sensors and programs that raise alerts; inputs.go. In the home cell.
	KindInputSet Kind = "input_set"

	// Upgrades over the mesh; rollout.go. In the home cell.
	KindReleaseSet     Kind = "release_set"
	KindRolloutOrdered Kind = "rollout_ordered"
	KindRolloutStepped Kind = "rollout_stepped"

	// What an admin asked of a station over the mesh; maintenance.go. In the home cell.
	KindMaintenanceAsked Kind = "maintenance_asked"

	// What the county decides for a station, and what its own file overrules; settings.go. In the home cell.
	KindSettingsSet     Kind = "settings_set"
	KindSettingsWritten Kind = "settings_written"

	// Warnings to chosen villages; warning.go. In the home cell.
	KindWarningSet      Kind = "warning_set"
	KindWarningAnswered Kind = "warning_answered"
	KindWarningCounted  Kind = "warning_counted"
	KindWarningTried    Kind = "warning_tried"
	KindWarningReplied  Kind = "warning_replied"
	KindWarningRead     Kind = "warning_read"

	// What people wrote, erased on an order; erasure.go. In the home cell.
	KindTextsErased Kind = "texts_erased"

	// Attachments; attach.go.
	KindDescribed   Kind = "described"    // who or what is looked for
	KindCallerGiven Kind = "caller_given" // how to call the reporter back

	// Who read what; reads.go.
	KindIncidentRead Kind = "incident_read" // 查阅, of one sealed incident
	KindEntryRead    Kind = "entry_read"    // 查阅, in the home cell
	KindListsRead    Kind = "lists_read"    // 查阅, of lists and live screens, in the home cell
)

// Field is what a decision changes. Of two concurrent decisions on one field, only the first recorded counts.
type Field string

// The fields that events decide.
const (
	FieldRegistration Field = "registration"
	FieldGrade        Field = "grade"
	FieldAssignment   Field = "assignment"
	FieldReport       Field = "report" // category and place
	FieldCard         Field = "card"
	FieldOutcome      Field = "outcome" // resolved or cancelled
	FieldAlarm        Field = "alarm"   // stood down
	FieldHome         Field = "home"    // the cell that holds the incident
	FieldLead         Field = "lead"    // who leads the alarm

	FieldLevel        Field = "level" // village, township or county
	FieldAppointment  Field = "appointment"
	FieldSupervision  Field = "supervision"
	FieldVerification Field = "verification" // result of the check
	FieldFollowUp     Field = "follow_up"    // result of the follow-up call
	FieldJudgement    Field = "judgement"    // count of the public's verdicts
	FieldArchive      Field = "archive"
	FieldDuplicate    Field = "duplicate" // the incident of which it is a duplicate

	FieldCells     Field = "cells"      // directory: the cells' townships and stations
	FieldRules     Field = "rules"      // directory: active version of the rules
	FieldTerritory Field = "territory"  // directory: active version of the territory
	FieldStations  Field = "stations"   // directory: active version of the list of stations
	FieldListWords Field = "list_words" // directory: active version of the words of lists
	FieldRoster    Field = "roster"     // one for each post; see FieldIn
	FieldDesk      Field = "desk"       // one for each post
	FieldRegister  Field = "register"   // one for each station; see FieldIn
	FieldSettings  Field = "settings"   // one for each place
	FieldMap       Field = "map"        // directory: active base map
	FieldRelease   Field = "release"    // directory: the release that is offered
)
