package node

import (
	"bytes"
	"database/sql"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/incident/archive"
)

// audit compares the history in dir with the record of a running station.
func (m *mesh) audit(at, dir string) (shown, counted Counted) {
	m.t.Helper()
	shown, counted, _, err := Audit(m.t.Context(), dir, alerts.Span{Sealed: true}, func() (io.ReadCloser, error) {
		var snapshot bytes.Buffer
		return io.NopCloser(&snapshot), m.nodes[at].Snapshot(&snapshot)
	})
	if err != nil {
		m.t.Fatal(err)
	}
	return shown, counted
}

// auditFindsNothing fails if an audit suspects an honest history.
func (m *mesh) auditFindsNothing(stations ...string) {
	m.t.Helper()
	time.Sleep(3 * time.Second) // the history follows within a second
	for _, at := range stations {
		shown, counted := m.audit(at, m.configs[at].Dir)
		if len(shown.Differences) > 0 || shown.Unchecked > 0 || len(shown.Incidents) != len(counted.Incidents) {
			m.t.Errorf("the audit of %s: %d rows of %d, %d unchecked, %q", at, len(shown.Incidents), len(counted.Incidents), shown.Unchecked, shown.Differences)
		}
	}
}

// The audit once compared the columns of an export only, so whoever deleted his reading from the file left the auditor's list unnoticed.
func TestTheAuditCoversAllThatTheHistoryShows(t *testing.T) {
	longTier(t)
	withHistory(t, threeVoters, nil, func(m *mesh) {
		t := m.t
		alert := scene("domestic_violence", "xinzhuang", "sealed")
		alert["note"] = secretNote
		id, _, _ := m.raise(post, alert)
		quarrel, _, _ := m.raise(post, scene("dispute", "xinzhuang", "quarrel"))
		m.ask(post, "township-qi", "/v1/incidents/"+id+"?why=check")
		m.decide(quarrel, map[string]any{"kind": "merged", "into": id})
		for _, person := range []string{"disp-li", "admin-yu"} {
			if _, file := m.ask(post, person, "/v1/history.csv"); !strings.Contains(file, quarrel) || strings.Contains(file, "村西头") {
				t.Errorf("the export of %s has the address, in the sealed row or the merged one: %s", person, file)
			}
		}
		m.auditFindsNothing(post)
		edit := func(dir, statement string, args ...any) {
			db, err := sql.Open("sqlite", filepath.Join(dir, archive.File))
			if err != nil {
				t.Fatal(err)
			}
			defer db.Close()
			if _, err := db.Exec(statement, args...); err != nil {
				t.Fatal(statement, err)
			}
		}
		for _, c := range [][2]string{
			{"DELETE FROM event WHERE kind = 'incident_read'", "incident_read"},
			{"UPDATE event SET at = 0 WHERE kind = 'incident_read'", "incident_read"},
			{"UPDATE event SET verdict = 'stale' WHERE kind = 'merged'", "merged stale"},
			{"INSERT INTO event VALUES (1, 1, 999, 'on_scene', 'accepted', 'x', 0, 0)", "on_scene"},
			{"UPDATE matter SET moved_to = 'x'", "moved_to"},
			{"UPDATE matter SET said = '没事'", "said"},
			{"UPDATE matter SET place = ''", "place"},
			{"UPDATE matter SET sealed = 0", "sealed"},
			{"UPDATE matter SET area = 'x'", "area"},
			{"DELETE FROM joined", "Merged into"},
			{"INSERT INTO joined VALUES ('a', 'b')", "Merged into"},
			{"DELETE FROM words WHERE rowid = 1", "Search words"},
			{"UPDATE words SET text = '没事' WHERE rowid = 1", "Search words"},
			{"INSERT INTO words (rowid, text) VALUES (1 << 32 | 7, '没事')", "Search words"},
			{"INSERT INTO words (rowid, text) VALUES (99, '没事')", "of no incident"},
			{"DELETE FROM words; UPDATE matter SET place = '', said = '" + alerts.TextErased + "'", "said"}, // without an order
		} {
			dir := t.TempDir()
			edit(m.configs[post].Dir, "VACUUM INTO ?", filepath.Join(dir, archive.File))
			edit(dir, c[0])
			shown, counted := m.audit(post, dir)
			if !strings.Contains(fmt.Sprint(shown.Differences), c[1]) {
				t.Errorf("after %s it finds %q", c[0], shown.Differences)
			}
			if all := fmt.Sprint(shown, counted); strings.Contains(all, secretPair) || strings.Contains(all, "村西头") {
				t.Errorf("after %s it tells what is sealed: %s", c[0], all)
			}
		}
	})
}
