// Package territoryfile turns a file of areas, as a land bureau or a map service gives it, into the county's next territory,
// and says what is wrong with it and what would change. It does the same with a map or a spreadsheet of hydrants, ponds and
// defibrillators.
//
// It only computes: it reads no disk and records nothing, so the station and the command line find the same.
//
// The rule not to break: the text that it makes passes alerts.ParseTerritory as the first release has it. Stations of that
// release judge the same record, and would disagree about a territory that they cannot read.
package territoryfile
