package alerts

// maker says who may make events of a kind.
type maker uint8

const (
	byPersons      maker = iota // people, according to Rules.Moves
	admins                      // admins, by a fixed rule: somebody who edits Rules.Moves could otherwise grant themselves access
	anyStation                  // people, and any station automatically
	trustedStation              // people, and police posts and centres automatically
	onlyStations
	onlyTrusted
	readers   // made by a station for a person who reads: the rules cannot switch that off
	fixedRule // people, as judgeWarning and mayTakeBack say
)

func (m maker) allowsStation(by StationKind) bool {
	return m == anyStation || m == onlyStations || (m == trustedStation || m == onlyTrusted) && by.Trusted()
}

// stationsOnly reports whether only stations make events of the kind.
func (m maker) stationsOnly() bool { return m == onlyStations || m == onlyTrusted }

// inMoveTable reports whether Rules.Moves must have a row for the kind.
func (m maker) inMoveTable() bool {
	return !m.stationsOnly() && m != admins && m != readers && m != fixedRule
}

// moment says when an event of a kind makes sense. At other times a decision is refused, while a fact is accepted but
// not offered on screens.
type moment uint8

const (
	anytime moment = iota
	whileOpen
	whileAlarmOpen
	afterClose
)

func (m moment) holds(i *Incident) bool {
	switch m {
	case whileOpen:
		return !i.Status.Closed()
	case whileAlarmOpen:
		return i.AlarmOpen()
	case afterClose:
		return i.Status.Closed()
	}
	return true
}

// traits are the properties of a kind besides its body.
type traits struct {
	field         Field // the field it decides; empty: a fact
	when          moment
	maker         maker
	countywide    bool // every station of the county holds it while the alarm is open
	calm          bool // countywide, but it neither starts nor ends an alarm, and waits for those that do
	informational bool // does not count as a reaction to the report

	format uint64 // it may be made once every station has this format; 0: at any time
}

// kindRow is one row of the table of kinds.
type kindRow struct {
	traits
	kind      Kind
	body      func() Body
	directory bool // belongs to the directory, not to an incident
}

func incidentKind(k Kind, body func() incidentBody, is traits) kindRow {
	return kindRow{traits: is, kind: k, body: func() Body { return body() }}
}

func directoryKind(k Kind, body func() directoryBody, is traits) kindRow {
	return kindRow{traits: is, kind: k, body: func() Body { return body() }, directory: true}
}

func responseKind(k Kind) kindRow {
	return incidentKind(k, func() incidentBody { return &Responded{Step: k} }, traits{when: whileOpen})
}

// teamKind is countywide, because those who accept an alarm may be connected to a station of any cell.
func teamKind(k Kind, body func() incidentBody, is traits) kindRow {
	is.when, is.countywide, is.calm, is.format = whileAlarmOpen, true, true, max(is.format, FormatTeam)
	return incidentKind(k, body, is)
}

// kindTable lists all event kinds. All other lists of kinds are derived from it.
var kindTable = []kindRow{
	incidentKind(KindRaised, func() incidentBody { return new(Raised) }, traits{countywide: true}),
	incidentKind(KindEmergencyCalled, func() incidentBody { return new(EmergencyCalled) }, traits{}),
	incidentKind(KindRegistered, func() incidentBody { return new(Registered) }, traits{field: FieldRegistration, when: whileOpen, countywide: true}), // a void registration ends the alarm
	incidentKind(KindGraded, func() incidentBody { return new(Graded) }, traits{field: FieldGrade, when: whileOpen}),
	incidentKind(KindWave, func() incidentBody { return new(WaveCalled) }, traits{maker: anyStation, countywide: true}),
	incidentKind(KindReceipts, func() incidentBody { return new(Receipts) }, traits{maker: onlyStations}),
	responseKind(KindAccepted),
	responseKind(KindDeclined),
	incidentKind(KindTravelChosen, func() incidentBody { return new(TravelChosen) }, traits{when: whileOpen, informational: true, format: FormatRunCard}),
	responseKind(KindEnRoute),
	responseKind(KindOnScene),
	responseKind(KindReleased),
	incidentKind(KindSupportRequested, func() incidentBody { return new(SupportRequested) }, traits{when: whileOpen, countywide: true}),
	incidentKind(KindSupportSettled, func() incidentBody { return new(SupportSettled) },
		traits{when: whileOpen, countywide: true, calm: true, informational: true, format: FormatRunCard}),
	incidentKind(KindClue, func() incidentBody { return new(Clue) }, traits{}),
	incidentKind(KindCardUpdated, func() incidentBody { return new(CardUpdated) }, traits{field: FieldCard, when: whileOpen}),
	incidentKind(KindCorrected, func() incidentBody { return new(Corrected) }, traits{field: FieldReport, when: whileOpen, countywide: true, format: FormatCorrection}),
	incidentKind(KindConcluded, func() incidentBody { return &Corrected{Upon: new(Hash)} },
		traits{field: FieldReport, when: whileOpen, maker: onlyTrusted, countywide: true, format: FormatFacts}),
	incidentKind(KindAssigned, func() incidentBody { return new(Assigned) }, traits{field: FieldAssignment, when: whileOpen}),
	incidentKind(KindNote, func() incidentBody { return new(Note) }, traits{}),
	incidentKind(KindCancelRequested, func() incidentBody { return new(CancelRequested) }, traits{when: whileOpen}),
	incidentKind(KindFoundReported, func() incidentBody { return new(FoundReported) }, traits{when: whileAlarmOpen, countywide: true, calm: true, format: FormatRunCard}),
	incidentKind(KindEndWithdrawn, func() incidentBody { return new(EndWithdrawn) }, traits{when: whileOpen, countywide: true, calm: true, informational: true, format: FormatRunCard}),
	incidentKind(KindEndDeclined, func() incidentBody { return new(EndDeclined) }, traits{when: whileOpen, countywide: true, calm: true, informational: true, format: FormatRunCard}),
	incidentKind(KindResolved, func() incidentBody { return new(Resolved) }, traits{field: FieldOutcome, when: whileOpen, countywide: true}),
	incidentKind(KindCancelled, func() incidentBody { return new(Cancelled) }, traits{field: FieldOutcome, when: whileOpen, countywide: true}),
	incidentKind(KindStoodDown, func() incidentBody { return new(StoodDown) }, traits{field: FieldAlarm, when: whileAlarmOpen, countywide: true}),
	incidentKind(KindEscalated, func() incidentBody { return new(Escalated) }, traits{maker: onlyTrusted}),
	incidentKind(KindAcknowledged, func() incidentBody { return new(Acknowledged) }, traits{when: whileAlarmOpen, countywide: true}), // otherwise other stations would go on calling
	incidentKind(KindTestHeard, func() incidentBody { return new(TestHeard) }, traits{maker: onlyStations}),

	incidentKind(KindAsked, func() incidentBody { return new(Asked) }, traits{when: whileOpen}),
	incidentKind(KindReturned, func() incidentBody { return new(Returned) }, traits{when: whileOpen}),
	incidentKind(KindRelieved, func() incidentBody { return new(Relieved) }, traits{maker: onlyTrusted}),
	incidentKind(KindLevelChanged, func() incidentBody { return new(LevelChanged) }, traits{field: FieldLevel, when: whileOpen}),
	incidentKind(KindFeedback, func() incidentBody { return new(Feedback) }, traits{when: whileOpen}),
	incidentKind(KindReferred, func() incidentBody { return new(Referred) }, traits{when: whileOpen}),
	incidentKind(KindReplied, func() incidentBody { return new(Replied) }, traits{when: whileOpen}),
	incidentKind(KindStepped, func() incidentBody { return new(Stepped) }, traits{}),
	incidentKind(KindWished, func() incidentBody { return new(Wished) }, traits{when: whileOpen}),
	incidentKind(KindAppointed, func() incidentBody { return new(Appointed) }, traits{field: FieldAppointment, when: whileOpen}),
	incidentKind(KindSupervised, func() incidentBody { return new(Supervised) }, traits{field: FieldSupervision, maker: trustedStation}),
	incidentKind(KindVerified, func() incidentBody { return new(Verified) }, traits{field: FieldVerification, when: afterClose}),
	incidentKind(KindFollowedUp, func() incidentBody { return new(FollowedUp) }, traits{field: FieldFollowUp, when: afterClose}),
	incidentKind(KindCallWaived, func() incidentBody { return new(CallWaived) }, traits{when: afterClose, informational: true, format: FormatGrids}),
	incidentKind(KindAffected, func() incidentBody { return new(Affected) }, traits{}),
	incidentKind(KindRated, func() incidentBody { return new(Rated) }, traits{when: afterClose}),
	incidentKind(KindJudged, func() incidentBody { return new(Judged) }, traits{field: FieldJudgement, when: afterClose}),
	incidentKind(KindReopened, func() incidentBody { return new(Reopened) }, traits{field: FieldOutcome, when: afterClose}),
	incidentKind(KindArchived, func() incidentBody { return new(Archived) }, traits{field: FieldArchive, when: afterClose, maker: trustedStation}),
	incidentKind(KindReopenAsked, func() incidentBody { return new(ReopenAsked) }, traits{when: afterClose, informational: true, format: FormatAffairs}),
	incidentKind(KindReopenDeclined, func() incidentBody { return new(ReopenDeclined) }, traits{when: afterClose, informational: true, format: FormatAffairs}),
	incidentKind(KindMerged, func() incidentBody { return new(Merged) }, traits{field: FieldDuplicate, when: whileOpen, countywide: true}),
	incidentKind(KindUnmerged, func() incidentBody { return new(Unmerged) }, traits{field: FieldDuplicate, when: afterClose}),
	incidentKind(KindTakenBack, func() incidentBody { return new(TakenBack) }, traits{maker: fixedRule, informational: true, format: FormatFacts}),

	incidentKind(KindConfirmed, func() incidentBody { return new(Confirmed) }, traits{when: whileOpen, countywide: true}),

	teamKind(KindLed, func() incidentBody { return new(Led) }, traits{field: FieldLead}),
	teamKind(KindMeetingSet, func() incidentBody { return new(MeetingSet) }, traits{}),
	teamKind(KindSectorsDrawn, func() incidentBody { return new(SectorsDrawn) }, traits{}),
	teamKind(KindSectorMarked, func() incidentBody { return new(SectorMarked) }, traits{}),
	teamKind(KindSectorGiven, func() incidentBody { return new(SectorGiven) }, traits{format: FormatRunCard}),
	teamKind(KindAnnounced, func() incidentBody { return new(Announced) }, traits{}),
	teamKind(KindReportedBack, func() incidentBody { return new(ReportedBack) }, traits{}),
	teamKind(KindLastSeen, func() incidentBody { return new(LastSeen) }, traits{informational: true}),
	teamKind(KindWayGiven, func() incidentBody { return new(WayGiven) }, traits{informational: true, format: FormatRunCard}),
	teamKind(KindStruckOut, func() incidentBody { return new(StruckOut) }, traits{format: FormatRunCard}),

	incidentKind(KindVillageFound, func() incidentBody { return new(VillageFound) }, traits{maker: onlyStations, informational: true, format: FormatGrids}),
	incidentKind(KindStreetFound, func() incidentBody { return new(StreetFound) }, traits{maker: onlyStations, informational: true, format: FormatAffairs}),
	incidentKind(KindMessaged, func() incidentBody { return new(Messaged) }, traits{informational: true, format: FormatAffairs}),
	incidentKind(KindMediatorAsked, func() incidentBody { return new(MediatorAsked) }, traits{when: whileOpen, format: FormatAffairs}),

	incidentKind(KindPublished, func() incidentBody { return new(Published) }, traits{format: FormatAffairs}),

	// Countywide, so that its person can see and end a timer at any station, and any station can make the call.
	incidentKind(KindCheckedIn, func() incidentBody { return new(CheckedIn) },
		traits{when: whileOpen, maker: trustedStation, countywide: true, calm: true, informational: true, format: FormatCheckIn}),

	incidentKind(KindTransferred, func() incidentBody { return new(Transferred) }, traits{field: FieldHome, when: whileOpen, maker: trustedStation, countywide: true}),
	incidentKind(KindMigrated, func() incidentBody { return new(Migrated) }, traits{maker: onlyTrusted}), // has the priority of the event it contains: Event.Countywide
	incidentKind(KindMigrationAcked, func() incidentBody { return new(MigrationAcked) }, traits{maker: onlyTrusted}),

	directoryKind(KindCellChanged, func() directoryBody { return new(CellChanged) }, traits{field: FieldCells}),
	directoryKind(KindStationPlaced, func() directoryBody { return new(StationPlaced) }, traits{field: FieldCells}),
	directoryKind(KindStationExpelled, func() directoryBody { return new(StationExpelled) }, traits{maker: onlyTrusted}),
	directoryKind(KindKeyChanged, func() directoryBody { return new(KeyChanged) }, traits{maker: onlyTrusted}),
	directoryKind(KindCardsSigned, func() directoryBody { return new(CardsSigned) }, traits{maker: onlyStations, format: FormatRights}),
	directoryKind(KindSealed, func() directoryBody { return new(Sealed) }, traits{maker: onlyTrusted}),
	directoryKind(KindConfigPart, func() directoryBody { return new(ConfigPart) }, traits{}),
	directoryKind(KindRulesSet, func() directoryBody { return &ConfigSet{Config: KindRulesSet} }, traits{field: FieldRules}),
	directoryKind(KindTerritorySet, func() directoryBody { return &ConfigSet{Config: KindTerritorySet} }, traits{field: FieldTerritory}),
	directoryKind(KindStationsSet, func() directoryBody { return &ConfigSet{Config: KindStationsSet} }, traits{field: FieldStations, maker: admins}),
	directoryKind(KindListWordsSet, func() directoryBody { return &ConfigSet{Config: KindListWordsSet} }, traits{field: FieldListWords, maker: admins}),

	directoryKind(KindRosterPlanned, func() directoryBody { return new(RosterPlanned) }, traits{field: FieldRoster}),
	directoryKind(KindDeskAsked, func() directoryBody { return new(DeskAsked) }, traits{field: FieldDesk}),
	directoryKind(KindDeskTaken, func() directoryBody { return new(DeskTaken) }, traits{field: FieldDesk}),
	incidentKind(KindBriefed, func() incidentBody { return new(Briefed) }, traits{informational: true}),
	incidentKind(KindTakenOn, func() incidentBody { return new(TakenOn) }, traits{informational: true}),

	directoryKind(KindRegisterSet, func() directoryBody { return new(RegisterSet) }, traits{field: FieldRegister, maker: admins}),
	directoryKind(KindAccessEnded, func() directoryBody { return new(AccessEnded) }, traits{maker: admins}),
	directoryKind(KindMapSet, func() directoryBody { return new(MapSet) }, traits{field: FieldMap, maker: admins}), // older rules have no row for it
	directoryKind(KindTextsErased, func() directoryBody { return new(TextsErased) }, traits{maker: admins}),
	directoryKind(KindPhraseSet, func() directoryBody { return new(PhraseSet) }, traits{maker: admins}),
	directoryKind(KindInputSet, func() directoryBody { return new(InputSet) }, traits{maker: admins}),
	directoryKind(KindReleaseSet, func() directoryBody { return new(ReleaseSet) }, traits{field: FieldRelease, maker: admins}),
	directoryKind(KindRolloutOrdered, func() directoryBody { return new(RolloutOrdered) }, traits{maker: admins}),
	directoryKind(KindRolloutStepped, func() directoryBody { return new(RolloutStepped) }, traits{maker: onlyTrusted}),
	directoryKind(KindMaintenanceAsked, func() directoryBody { return new(MaintenanceAsked) }, traits{maker: admins, format: FormatGrids}),
	directoryKind(KindSettingsSet, func() directoryBody { return new(SettingsSet) }, traits{field: FieldSettings, maker: admins, format: FormatSettings}),
	directoryKind(KindSettingsWritten, func() directoryBody { return new(SettingsWritten) }, traits{maker: onlyStations, format: FormatSettings}),

	directoryKind(KindWarningSet, func() directoryBody { return new(WarningSet) }, traits{maker: fixedRule, format: FormatWarnings}),
	directoryKind(KindWarningAnswered, func() directoryBody { return new(WarningAnswered) }, traits{maker: fixedRule, format: FormatWarnings}),
	directoryKind(KindWarningCounted, func() directoryBody { return new(WarningCounted) }, traits{maker: fixedRule, format: FormatWarnings}),
	directoryKind(KindWarningTried, func() directoryBody { return new(WarningTried) }, traits{maker: onlyStations, format: FormatWarnings}),
	directoryKind(KindWarningReplied, func() directoryBody { return new(WarningReplied) }, traits{maker: onlyStations, format: FormatReplies}),
	directoryKind(KindWarningRead, func() directoryBody { return new(WarningRead) }, traits{maker: fixedRule, format: FormatReplies}),

	// The description is needed wherever the alarm is heard; the caller's number only in the incident's own cell.
	incidentKind(KindDescribed, func() incidentBody { return &Attached{AttachedKind: KindDescribed} }, traits{when: whileAlarmOpen, countywide: true, informational: true}),
	incidentKind(KindCallerGiven, func() incidentBody { return &Attached{AttachedKind: KindCallerGiven} }, traits{informational: true}),

	incidentKind(KindIncidentRead, func() incidentBody { return new(IncidentRead) }, traits{maker: readers, informational: true}),
	directoryKind(KindEntryRead, func() directoryBody { return new(EntryRead) }, traits{maker: readers, informational: true}),
	directoryKind(KindListsRead, func() directoryBody { return new(ListsRead) }, traits{maker: onlyStations, informational: true}),
}

var rowsByKind = func() map[Kind]*kindRow {
	m := make(map[Kind]*kindRow, len(kindTable))
	for k := range kindTable {
		m[kindTable[k].kind] = &kindTable[k]
	}
	return m
}()

// rowOf returns the row of a kind, or false if this version does not know it.
func rowOf(k Kind) (kindRow, bool) {
	if row, ok := rowsByKind[k]; ok {
		return *row, true
	}
	return kindRow{}, false
}

func kindsWhere(is func(kindRow) bool) (out []Kind) {
	for _, row := range kindTable {
		if is(row) {
			out = append(out, row.kind)
		}
	}
	return out
}

// attaches reports whether events of the kind keep their content in an attachment.
func (row kindRow) attaches() bool { _, ok := row.body().(*Attached); return ok }

// Kinds returns all kinds that this version knows.
func Kinds() []Kind { return kindsWhere(func(kindRow) bool { return true }) }

// AddableKinds returns the kinds that a person may add to an existing incident.
func AddableKinds() []Kind {
	return kindsWhere(func(row kindRow) bool {
		return !row.directory && !row.maker.stationsOnly() && row.maker != readers && row.kind != KindRaised
	})
}

// NewBody returns an empty body for decoding an event of kind k, or false if the kind is unknown.
func NewBody(k Kind) (Body, bool) {
	row, ok := rowOf(k)
	if !ok {
		return nil, false
	}
	return row.body(), true
}

// FieldOf returns the field that events of kind k decide; empty for facts.
func FieldOf(k Kind) Field {
	row, _ := rowOf(k)
	return row.field
}

// FormatOf returns the format that every station must have before events of kind k are offered and made; 0 if none is needed.
func FormatOf(k Kind) uint64 {
	row, _ := rowOf(k)
	return row.format
}

// FieldIn returns the field that a directory event decides. Fields that exist once per station include its id.
func FieldIn(body Body) Field {
	field := FieldOf(kindOf(body))
	if b, ok := body.(directoryBody); ok && b.owner() != "" && field != "" {
		field += "/" + Field(b.owner())
	}
	return field
}

// Countywide reports whether every station of the county holds events of kind k.
func Countywide(k Kind) bool {
	row, _ := rowOf(k)
	return row.countywide
}

// Countywide reports whether every station of the county holds e while its alarm is open. A migrated event counts as
// the event it contains.
func (e Event) Countywide() bool {
	return Countywide(unwrapMigrated(e).Kind)
}

// InDirectory reports whether events of kind k belong to the directory, not to an incident.
func InDirectory(k Kind) bool {
	row, _ := rowOf(k)
	return row.directory
}

// informational reports whether events of kind k do not count as a reaction to the report.
func informational(k Kind) bool {
	row, _ := rowOf(k)
	return row.informational
}
