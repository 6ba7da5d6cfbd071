package history

// schemaVersion changes with the tables below and with what is written into them. Files of other versions are rebuilt.
const schemaVersion = 11

// Times are Unix milliseconds by the leader's clock; NULL: not reached. No column names a person.
const schema = `
CREATE TABLE matter (
	id INTEGER PRIMARY KEY,
	cell TEXT NOT NULL, incident TEXT NOT NULL, entry INTEGER NOT NULL, last INTEGER NOT NULL,
	category TEXT NOT NULL, grade INTEGER NOT NULL, level TEXT NOT NULL, status TEXT NOT NULL, outcome TEXT NOT NULL,
	station TEXT NOT NULL, grid TEXT NOT NULL, village TEXT NOT NULL, township TEXT NOT NULL, place TEXT NOT NULL,
	said TEXT NOT NULL, drill INTEGER NOT NULL, moved_to TEXT NOT NULL, merged_into TEXT NOT NULL, rounds INTEGER NOT NULL,
	raised INTEGER NOT NULL, answered INTEGER, registered INTEGER, graded INTEGER, dispatched INTEGER, arrived INTEGER,
	resolved INTEGER, verified INTEGER, followed_up INTEGER, judged INTEGER, closed INTEGER, void INTEGER NOT NULL, code TEXT NOT NULL,
	satisfied INTEGER NOT NULL, partly INTEGER NOT NULL, unsatisfied INTEGER NOT NULL, no_opinion INTEGER NOT NULL,
	first_satisfied INTEGER NOT NULL, first_partly INTEGER NOT NULL, first_unsatisfied INTEGER NOT NULL, first_no_opinion INTEGER NOT NULL,
	last_satisfied INTEGER NOT NULL, last_partly INTEGER NOT NULL, last_unsatisfied INTEGER NOT NULL, last_no_opinion INTEGER NOT NULL,
	area TEXT NOT NULL, source TEXT NOT NULL, sealed INTEGER NOT NULL, parts TEXT NOT NULL,
	untimed INTEGER NOT NULL, unvisited INTEGER NOT NULL, in_village INTEGER NOT NULL, referred INTEGER NOT NULL,
	UNIQUE (incident, cell)
);
CREATE INDEX matter_raised ON matter (raised DESC, incident DESC, cell DESC);
CREATE INDEX matter_sealed ON matter (incident) WHERE sealed = 1;
CREATE INDEX matter_referred ON matter (merged_into) WHERE referred = 1;
CREATE TABLE joined (
	incident TEXT NOT NULL, target TEXT NOT NULL,
	PRIMARY KEY (incident, target)
) WITHOUT ROWID;
CREATE TABLE event (
	matter INTEGER NOT NULL, epoch INTEGER NOT NULL, number INTEGER NOT NULL, kind TEXT NOT NULL, verdict TEXT NOT NULL,
	station TEXT NOT NULL, at INTEGER NOT NULL, not_seen INTEGER NOT NULL,
	PRIMARY KEY (matter, number)
) WITHOUT ROWID;
CREATE INDEX event_read ON event (at) WHERE kind = 'incident_read';
CREATE TABLE reached (
	matter INTEGER NOT NULL, station TEXT NOT NULL,
	PRIMARY KEY (matter, station)
) WITHOUT ROWID;
CREATE VIRTUAL TABLE words USING fts5 (text, content='', contentless_delete=1, tokenize='ascii');
CREATE TABLE cell (
	cell TEXT PRIMARY KEY, epoch INTEGER NOT NULL, number INTEGER NOT NULL, chain TEXT NOT NULL
) WITHOUT ROWID;
CREATE TABLE made (tables TEXT NOT NULL);
`
