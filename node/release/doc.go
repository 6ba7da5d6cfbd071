// Package release describes a signed release of the county's packages, and the files by which a station and its box's root
// installer talk to each other.
//
// A release is a manifest, its minisign signature, and the packages that the manifest lists with their hashes. The admin uploads
// them as one tar file (Write, Read). A station puts those for its box into its Spool, and the installer answers with a State.
//
// The package installs nothing and opens no socket. Trust a Manifest only if Key.Verify or Read returned it, and a package's
// bytes only after Package.Copy has succeeded.
package release
