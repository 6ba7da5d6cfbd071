package alerts

// Format versions. Every station announces the latest one that its program knows. What a version introduced is used only when
// every station of the county announces at least that version. A box that may still go back to its previous program
// announces the format of that one.
//
// The same holds for a station's own files: a program may add files, and keys that the one before ignores, at any time. Any
// other change of what is on disk needs a new version here, and waits until no station is below it, this one included.
const (
	// FormatPeople introduced registers.
	FormatPeople = 2
	// FormatAttachments introduced attachments. Stations that announce a lower version relay these events without reading
	// them, and refuse rules with public questions.
	FormatAttachments = 3
	// FormatMap introduced the base map.
	FormatMap = 4
	// FormatTexts moved all that people write into attachments.
	FormatTexts = 5
	// FormatReads introduced the events that record who read a sealed incident or a person's entry.
	FormatReads = 6
	// FormatVillage introduced incidents that a village settles by itself.
	FormatVillage = 7
	// FormatShiftTexts moved the words of DeskTaken into an attachment, and introduced ListsRead.
	FormatShiftTexts = 8
	// FormatRoles introduced rows for roles in the rules.
	FormatRoles = 10
	// FormatUnconfirmed introduced residents' alarms that wait for confirmation.
	FormatUnconfirmed = 11
	// FormatVoice introduced voice messages. Stations that announce a lower version refuse the whole event.
	FormatVoice = 12
	// FormatTallies introduced Rules.Tallies.
	FormatTallies = 13
	// FormatHome introduced reports that belong to a resident's village wherever they are made, and invitations that are used
	// at another station than the one that issued them.
	FormatHome = 14
	// FormatRelief introduced Relieved.
	FormatRelief = 14
	// FormatCorrection introduced Corrected.
	FormatCorrection = 14
	// FormatFixes added accuracy and age to the positions that stations exchange. Older stations drop such a message.
	FormatFixes = 14
	// FormatBell introduced Contact.Bell. An older post that changes a register leaves it out.
	FormatBell = 14
	// FormatPhrases introduced PhraseSet.
	FormatPhrases = 14
	// FormatOffice introduced KindStationsSet and KindListWordsSet.
	FormatOffice = 14
	// FormatJoined introduced the question which people have a device that a station has let in.
	FormatJoined = 14
	// FormatSilence introduced incidents about silent stations. An older leader refuses them.
	FormatSilence = 14
	// FormatHealth introduced the reports that stations send of their own health.
	FormatHealth = 14
	// FormatRollout introduced upgrades over the mesh.
	FormatRollout = 14
	// FormatTeam introduced the leader, meeting point, sectors and channel of an alarm, and LastSeen.
	FormatTeam = 14
	// FormatNearby introduced Category.Nearby.
	FormatNearby = 14
	// FormatCheckIn introduced CheckedIn.
	FormatCheckIn = 14
	// FormatAffairs introduced the village's own affairs: the conversation with a reporter, MediatorAsked and Template.Refers.
	FormatAffairs = 14
	// FormatInputs introduced InputSet.
	FormatInputs = 14
	// FormatRunCard introduced the calls that a post makes for an alarm's run card, and the events that end a call for support,
	// give out a sector, report a person as found and take back a mistake.
	FormatRunCard = 15
	// FormatRights introduced the reporter's four digits, reports that hide their reporter, the sources of push addresses, and a
	// county's own sign-in rules.
	FormatRights = 15
	// FormatGrids introduced the turn of a grid's own workers, rounds of a whole township, the court's liaisons, the shorter
	// ends of small matters, and incidents about troubles of stations.
	FormatGrids = 15
	// FormatWarnings introduced warnings to chosen villages.
	FormatWarnings = 15
	// FormatFacts introduced Template.Raises, and KindConcluded.
	FormatFacts = 16
	// FormatKeptDescriptions has posts and centres keep descriptions after the end of their alarm.
	FormatKeptDescriptions = 16
	// FormatReplies introduced WarningReplied and WarningRead.
	FormatReplies = 16
	// FormatOrders introduced a warning's recording and time of issue, eight hazards, taking villages out of a warning, calls that say
	// its end, and tries that begin anew within a round.
	FormatOrders = 16
	// FormatUnchecked lets rounds and deliveries be archived without a check or call.
	FormatUnchecked = 16
	// FormatNames introduced villages, grids and streets without a border: in the territory, in places, in roles and in rounds.
	FormatNames = 16
	// FormatSettings introduced SettingsSet and SettingsWritten.
	FormatSettings = 16

	// FormatCurrent is the version that this program announces. Versions up to 15 are released, and nothing is added to them.
	// What is new gets a constant of its own above, with this value. It never waits for FormatCurrent, which moves on.
	FormatCurrent = 16
)
