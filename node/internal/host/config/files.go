package config

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"hivemesh/alerts"
)

// Files in a station's directory, beside the data of its cells.
const (
	StationFile  = "station.yaml"
	CountyFile   = "county.yaml"
	RulesFile    = "rules.yaml"
	CellFile     = "cell.json"
	IdentityDir  = "identity"
	KeyringDir   = "ring"
	AuthorityDir = "authority" // only at the station where `hive init` ran
)

// Paths of the cluster's data in a station's directory.
const (
	CellsDir    = "cells"
	PendingFile = "pending.db"
)

// FirstCell is the content of cell.json: the county's first cell, whose record every station follows, and its
// founders.
type FirstCell struct {
	Home     alerts.CellID      `json:"home,omitempty"` // "" for the station's own cell
	Founders []alerts.StationID `json:"founders"`
}

// HomeOr returns the first cell, or own if the file names none.
func (c FirstCell) HomeOr(own alerts.CellID) alerts.CellID { return cmp.Or(c.Home, own) }

// LoadFirstCell reads cell.json in a station's directory.
func LoadFirstCell(dir string) (FirstCell, error) {
	var c FirstCell
	b, err := os.ReadFile(filepath.Join(dir, CellFile))
	if err != nil {
		return c, err
	}
	if err := json.Unmarshal(b, &c); err != nil {
		return c, fmt.Errorf("%s: %w", CellFile, err)
	}
	return c, nil
}
