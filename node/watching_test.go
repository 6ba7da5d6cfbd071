package node

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/goccy/go-yaml"
)

// expressions returns the queries of the shipped alert rules and dashboard.
func expressions(t *testing.T) (all []string) {
	t.Helper()
	read := func(name string, decode func([]byte, any) error, into any) {
		b, err := os.ReadFile(filepath.Join("../configs/package", name))
		if err == nil {
			err = decode(b, into)
		}
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
	}
	var rules struct {
		Groups []struct {
			Rules []struct{ Alert, Expr string }
		}
	}
	read("alerts.yaml", func(b []byte, v any) error { return yaml.Unmarshal(b, v) }, &rules)
	for _, g := range rules.Groups {
		for _, r := range g.Rules {
			all = append(all, r.Expr)
		}
	}
	var board struct {
		Panels []struct {
			Targets []struct{ Expr string }
		}
	}
	read("dashboard.json", json.Unmarshal, &board)
	for _, p := range board.Panels {
		for _, q := range p.Targets {
			all = append(all, q.Expr)
		}
	}
	return all
}

var (
	metricName = regexp.MustCompile(`\bhive_\w+`)
	routeLabel = regexp.MustCompile(`route="[^"]*"`)
)

// A query for a metric that nobody serves shows an empty panel, or an alert that never comes.
func TestShippedRulesAndDashboardAskForMetricsThatAStationServes(t *testing.T) {
	queries := expressions(t)
	if len(queries) < 20 {
		t.Fatalf("only %d queries found", len(queries))
	}
	inSmallCounty(t, []string{post, xinzhuang, caojiawu, works}, func(m *mesh) {
		m.stop(post)
		cfg := m.configs[post]
		cfg.Notifiers = Notifiers{Loudspeaker: []string{"true"}}
		m.configs[post] = cfg
		m.start(post)
		m.eventually(time.Minute, "every station follows a leader", m.settled)
		m.raise(post, scene("dispute", xinzhuang, "eaves"))
		m.stop(works)
		m.showsTroubles(post, 3*time.Minute, works+" silent")
		_, _, body := m.fetch(post, "GET", "/metrics", "", nil)
		served := string(body)
		for _, q := range queries {
			for _, name := range metricName.FindAllString(q, -1) {
				if !strings.Contains(served, "\n"+name+"{") && !strings.Contains(served, "\n"+name+" ") {
					t.Errorf("%s: a station serves no %s", q, name)
				}
			}
			for _, label := range routeLabel.FindAllString(q, -1) {
				if !strings.Contains(served, label) {
					t.Errorf("%s: there is no %s", q, label)
				}
			}
		}
	})
}

func TestPrometheusTakesTheAlertRules(t *testing.T) {
	longTier(t)
	promtool, err := exec.LookPath("promtool")
	if err != nil {
		t.Skip("promtool is not installed: apt-get install prometheus")
	}
	for _, args := range [][]string{{"check", "rules", "../configs/package/alerts.yaml"}, {"test", "rules", "testdata/alert_rules.yaml"}} {
		if said, err := exec.Command(promtool, args...).CombinedOutput(); err != nil {
			t.Errorf("%v\n%s", err, said)
		}
	}
}
