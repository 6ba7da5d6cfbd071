package main

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
)

// The audit finds no difference while the post runs and after it has stopped, although the record has only references to the
// words for a place, and one incident's are erased. Then an answer in the history file is changed from late to early, and both
// places are changed: the figures and the rows must show it.
func TestAnAuditorFindsATamperedRow(t *testing.T) {
	t.Parallel()
	port, dir := freePorts(t), t.TempDir()
	url := fmt.Sprintf("http://127.0.0.1:%d", port)
	ctx, stop := context.WithCancel(t.Context())
	var output buffer
	ended := make(chan error, 1)
	go func() {
		ended <- run(ctx, []string{"demo", "--port", fmt.Sprint(port), "--dir", dir}, console{&output, &output})
	}()
	running := true
	end := func() {
		if running {
			running = false
			stop()
			if err := <-ended; err != nil && !errors.Is(err, context.Canceled) {
				t.Errorf("demo: %v", err)
			}
		}
	}
	defer end()
	until(t, 30*time.Second, "the demo starts", func() bool { _, err := hive(t, "status", "--url", url); return err == nil })
	awaitLeader(t, url)
	station, err := newRemote(url, logins{})
	if err != nil {
		t.Fatal(err)
	}
	var kiosk struct{ Token string }
	if err := station.post(t.Context(), "/v1/session", map[string]any{"kiosk": true}, &kiosk); err != nil {
		t.Fatal(err)
	}
	station.token = kiosk.Token
	var raised struct{ Incident string }
	for _, note := range []string{"东邻漏水", "=1+1"} {
		alert := map[string]any{"category": "dispute", "place": map[string]any{"grid": "xinzhuang", "words": "村西头"}, "note": note}
		if err := station.post(t.Context(), "/v1/alerts", alert, &raised); err != nil {
			t.Fatal(err)
		}
	}
	post := filepath.Join(dir, "hancun-post")
	until(t, 30*time.Second, "history has both", func() bool {
		out, err := hive(t, "audit", "report", "--dir", post)
		return err == nil && strings.Contains(out, " 0 different; 2 incidents of 2")
	})
	out, err := hive(t, "audit", "report", "--dir", post, "--category", "dispute", "--from", "2000-01-01")
	if err != nil || !strings.Contains(out, "类别 矛盾纠纷 dispute 事项数 Matters") {
		t.Errorf("%v\n%s", err, out)
	}
	atPost := fmt.Sprintf("http://127.0.0.1:%d", port+2)
	if out, err := hive(t, "matters", "do", raised.Incident, "cancelled", "reason=误报", "--url", atPost, "--as", "disp-li"); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	if out, err := hive(t, "erase", displayNumber(alerts.IncidentID(raised.Incident)), "--reason", "本人申请", "--url", atPost, "--as", "admin-yu"); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	db, err := sql.Open("sqlite", "file:"+filepath.Join(post, "history.db")+"?_pragma=busy_timeout(5000)")
	if err != nil {
		t.Fatal(err)
	}
	until(t, 30*time.Second, "history has the words of one place only", func() bool {
		var n int
		return db.QueryRow("SELECT COUNT(*) FROM matter WHERE place = '村西头'").Scan(&n) == nil && n == 1
	})
	end()
	if out, err := hive(t, "audit", "report", "--dir", post); err != nil || !strings.Contains(out, "same") {
		t.Fatalf("stopped: %v\n%s", err, out)
	}

	if _, err := db.Exec("UPDATE matter SET answered = raised + 1000 WHERE entry = (SELECT MIN(entry) FROM matter)"); err != nil {
		t.Fatal(err)
	}
	if _, err := db.Exec("UPDATE matter SET place = IIF(place = '村西头', '村东头', '没有删掉')"); err != nil {
		t.Fatal(err)
	}
	if _, err := db.Exec("DELETE FROM event WHERE kind = 'cancelled'"); err != nil {
		t.Fatal(err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	sheet := filepath.Join(t.TempDir(), "audit.csv")
	out, err = hive(t, "audit", "report", "--dir", post, "--differences", "--out", sheet)
	if !errors.Is(err, errDiffers) {
		t.Fatalf("a tampered history: %v\n%s", err, out)
	}
	for _, want := range []string{"合计 全部 应答件数 Answered", "应答 Answered", "村东头", "没有删掉", "cancelled accepted", "DIFFERENT"} {
		if !strings.Contains(out, want) {
			t.Errorf("it does not say %q:\n%s", want, out)
		}
	}
	if b, err := os.ReadFile(sheet); err != nil || !strings.Contains(string(b), "DIFFERENT") {
		t.Errorf("the file: %v %.200s", err, b)
	}
}
