// Package live is a station's websockets: it sends each connected device its alarms and the changes that it may see, and takes
// positions, duty and receipts from it. It never adds an event, and never waits for a client: one that is too slow is closed,
// and resumes from its cursor.
//
// The rule to keep: only incidentFrameLocked, editionLocked and alarmFrameLocked take an incident's content, and all redact it.
package live
