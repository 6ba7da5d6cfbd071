// Package backup writes a station's backups to a folder, and unpacks one into an empty directory. A backup is a tar file
// encrypted with age, which holds the station's files and its snapshot. Beside the backups lie two kinds of small files that
// are written within seconds of a change: one for each order to erase, and one with the station's latest keys, admissions,
// revocations and people. A restore applies them to whichever backup it is given.
//
// The package never holds a key that opens a finished file, never writes plain text to the folder, and deletes only
// files that bear this station's name.
//
// The one rule: a file gets its name only after it was read back in full, and only then may an older one go.
package backup
