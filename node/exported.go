package node

import (
	"go.uber.org/zap/zapcore"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/history"
	"hivemesh/node/internal/fleet/backup"
	"hivemesh/node/internal/host/certs"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/internal/incident/archive"
	"hivemesh/node/internal/incident/submit"
	"hivemesh/node/internal/notify"
	"hivemesh/node/internal/office/lists"
	"hivemesh/node/internal/office/territoryfile"
	"hivemesh/node/sheet"
)

// The rooms are internal. These are the names of theirs that the command line and other programs use.

type (
	// Config is station.yaml. configs/station.yaml explains each key.
	Config = config.Station
	// Certificate says where the station's certificate for browsers comes from.
	Certificate = config.Certificate
	// Notifiers says how people are notified whom no connected device reaches.
	Notifiers = config.Notifiers
	// Inputs says how devices reach a station, beside its own address.
	Inputs = config.Inputs
	// CountyFile is county.yaml: stations, grids, landmarks and, until enrolment, people.
	CountyFile = config.County
	// StationEntry is one station in county.yaml.
	StationEntry = config.StationEntry
	// CertificateStatus says when a certificate ends and who renews it.
	CertificateStatus = certs.Status
	// CertificateUse is what a certificate is for.
	CertificateUse = certs.Use
)

// OlderCounty plans and writes lists of people for a station whose program cannot.
type OlderCounty = lists.OlderCounty

// PeopleTemplate returns an empty list of people with an example to fill in.
func PeopleTemplate() sheet.Table { return lists.People{}.PeopleTemplate() }

// RoleNames returns the Chinese names of the shipped roles, the usual one first.
func RoleNames() map[alerts.Role][]string { return lists.RoleNames() }

// ConfigFile is the name of station.yaml in a station's directory.
const ConfigFile = config.StationFile

// Values and defaults of the keys of station.yaml.
const (
	LinksLAN     = config.LinksLAN
	LinksMixed   = config.LinksMixed
	PowerMains   = config.PowerMains
	PowerBattery = config.PowerBattery
	VoterAuto    = config.VoterAuto
	VoterPrefer  = config.VoterPrefer
	VoterNever   = config.VoterNever
	DefaultHTTP  = config.DefaultHTTP
	DefaultMesh  = config.DefaultMesh
	DefaultKiosk = config.DefaultKiosk
	NoKiosk      = config.NoKiosk
)

// The certificates on which a station depends.
const (
	CertificateWeb     = certs.UseWeb
	CertificateMesh    = certs.UseMesh
	CertificateWebRoot = certs.UseWebRoot
	CertificateOther   = certs.UseOther
)

// LoadConfig reads station.yaml strictly. Errors name the line of an unknown key, a wrong type or an impossible value.
func LoadConfig(path string) (Config, error) { return config.Load(path) }

// CheckNotifiers returns the mistakes in the files and programs that cfg names under carriers. A station starts all the same.
func CheckNotifiers(cfg Config) []string { return monitor.English(NotifierMistakes(cfg)) }

// NotifierMistakes is CheckNotifiers in both languages.
func NotifierMistakes(cfg Config) []alerts.Text { return notify.Check(cfg.Notifiers) }

// ParseLog reads the key log: the least level that is logged, and json for lines of JSON.
func ParseLog(text string) (level zapcore.Level, json bool, err error) { return config.ParseLog(text) }

// LoadCounty reads county.yaml strictly, or the shipped demo county if path is empty.
func LoadCounty(path string) (*CountyFile, error) { return config.LoadCounty(path) }

// ParseCounty is LoadCounty for text that is not in a file.
func ParseCounty(text []byte) (*CountyFile, error) { return config.ParseCounty(text) }

// LoadRules reads rules.yaml strictly, or the shipped rules if path is empty.
func LoadRules(path string) (*alerts.Rules, error) { return config.LoadRules(path) }

// ParseRules reads the text of rules that a station has in force, which may be of an earlier program.
func ParseRules(text string) (*alerts.Rules, error) { return config.ParseRules([]byte(text), true) }

// CheckRulesText refuses a text of valid rules that no station could put in force.
func CheckRulesText(text string) error { return config.CheckRulesText(text) }

type (
	// TerritoryCounty is what a file of areas is held against.
	TerritoryCounty = territoryfile.County
	// TerritoryStation is a station of that county.
	TerritoryStation = territoryfile.Station
)

// MaxTerritoryFile limits a file of areas, in bytes.
const MaxTerritoryFile = territoryfile.MaxFile

// PreviewTerritory says what a file of areas would make of a county's territory, as POST /v1/territory/preview does.
func PreviewTerritory(c TerritoryCounty, name string, file []byte, choices api.TerritoryChoices) (*api.TerritoryPreview, error) {
	return territoryfile.Preview(c, name, file, choices)
}

// HistoryTables returns the tables for the history index and its audit. Their version changes with their content.
func HistoryTables(c *CountyFile, r *alerts.Rules, territory *alerts.Territory) history.Tables {
	return archive.Tables(c, r, territory)
}

// IncidentIDFor derives the incident id of an alert from the person or device that raised it and the client id. A
// retry at any station yields the same id.
func IncidentIDFor(by alerts.PersonID, clientID string) alerts.IncidentID {
	return submit.IncidentIDFor(by, clientID)
}

type (
	// Backup says where a station's backups go, and who can open them.
	Backup = config.Backup
	// BackupSetup changes that.
	BackupSetup = backup.Setup
	// BackupFile is a backup in a folder.
	BackupFile = backup.File
	// BackupResult is a backup that was written and checked.
	BackupResult = backup.Result
	// BackupMissing is what a backup lacks.
	BackupMissing = backup.Missing
	// Restore says which backup to restore, and where.
	Restore = backup.Restore
	// Restored describes the backup that was restored.
	Restored = backup.Restored
	// HeldIncident was open in a backup or snapshot, and waits for a dispatcher.
	HeldIncident = backup.Held
)

// SetUpBackups prepares a backup folder, and writes the settings into the config of the station in dir.
func SetUpBackups(dir string, s BackupSetup) (Backup, error) { return backup.SetUp(dir, s) }

// ListBackups returns the backups in a folder, each station's newest last.
func ListBackups(folder string) ([]BackupFile, error) { return backup.List(folder) }
