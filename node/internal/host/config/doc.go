// Package config reads and checks the files in a station's directory: station.yaml, county.yaml, rules.yaml and cell.json.
// It keeps no state and never asks another station. What the county has put in force since is in package county.
//
// The rule not to break: a mistake is reported with its file and key, and a file that an earlier release wrote still loads.
package config
