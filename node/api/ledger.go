package api

import "hivemesh/alerts"

// Ledger is what one person has worked on in a month.
type Ledger struct {
	Month string      `json:"month" doc:"such as 2026-03"`
	Rows  []LedgerRow `json:"rows" doc:"the earliest first"`
}

// LedgerRow is an incident in a ledger.
type LedgerRow struct {
	Date    string      `json:"date" format:"date" doc:"when you first worked on it in this month"`
	Kind    alerts.Text `json:"kind"`
	Village string      `json:"village" doc:"empty: unknown"`
	Outcome alerts.Text `json:"outcome" doc:"as it stands today"`
}
