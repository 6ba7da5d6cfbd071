package node

import (
	"bytes"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
)

// startAlertmanager starts the real program with one webhook and otherwise its defaults, but faster. It returns its address.
func startAlertmanager(t *testing.T, program, webhook string) string {
	free, err := net.Listen("tcp", "127.0.84.1:0")
	if err != nil {
		t.Fatal(err)
	}
	addr, dir := free.Addr().String(), t.TempDir()
	_ = free.Close()
	config := filepath.Join(dir, "alertmanager.yml")
	put(t, config, fmt.Appendf(nil, "route: {receiver: hive, group_by: [alertname], group_wait: 0s, group_interval: 200ms}\n"+
		"receivers: [{name: hive, webhook_configs: [{url: %q}]}]\n", webhook))
	var output bytes.Buffer
	cmd := exec.Command(program, "--config.file", config, "--storage.path", dir, "--web.listen-address", addr, "--cluster.listen-address=")
	cmd.Stdout, cmd.Stderr = &output, &output
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		if _ = cmd.Wait(); t.Failed() {
			t.Logf("Alertmanager:\n%s", &output)
		}
	})
	return addr
}

// allClears returns how many all-clears a station has counted.
func allClears(t *testing.T, n *Node) float64 {
	families, err := n.monitor.Metrics().Gather()
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range families {
		for _, m := range f.GetMetric() {
			if f.GetName() == "hive_dropped_total" && strings.Contains(m.String(), "all_clear") {
				return m.GetCounter().GetValue()
			}
		}
	}
	return 0
}

func TestARealAlertmanagersAlertsReachTheDeskAndTheirEndsRaiseNothing(t *testing.T) {
	longTier(t)
	program, err := exec.LookPath("prometheus-alertmanager")
	if err != nil && os.Getenv("HIVE_TEST_NEEDS_ALERTMANAGER") != "" {
		t.Fatal(err)
	} else if err != nil {
		t.Skip("prometheus-alertmanager is not on the PATH; .ci/run shows how to get it")
	}
	t.Parallel()
	n := realStation(t, func(cfg *Config) { cfg.Inputs.Listen = "127.0.0.1:0" })
	awaitMQTT(t, "the post leads", func() bool { return n.county.Leader("yongqing") != "" })
	in, err := n.inputs.Add(t.Context(), zigbeeAdmin, alerts.InputSettings{Name: "厂区监控", Station: alerts.StationID(post), Category: "fire"})
	if err != nil {
		t.Fatal(err)
	}
	addr := startAlertmanager(t, program, in.LANURL)
	client := &http.Client{Timeout: mqttWait, Transport: &http.Transport{DisableKeepAlives: true}}
	began := time.Now()
	send := func(room, summary string, ends time.Time) {
		body := fmt.Sprintf(`[{"labels":{"alertname":"Smoke","room":%q},"annotations":{"summary":%q},"startsAt":%q,"endsAt":%q}]`,
			room, summary, began.Format(time.RFC3339Nano), ends.Format(time.RFC3339Nano))
		awaitMQTT(t, "Alertmanager takes the alert", func() bool {
			resp, err := client.Post("http://"+addr+"/api/v2/alerts", "application/json", strings.NewReader(body))
			return err == nil && resp.Body.Close() == nil && resp.StatusCode == http.StatusOK
		})
	}
	rooms := [][2]string{{"store", "一号库房烟感报警"}, {"dorm", "三号宿舍楼有人被困"}}
	for _, room := range rooms {
		send(room[0], room[1], began.Add(time.Hour))
		awaitWords(t, n, in.ID, room[1])
	}
	desk := alerts.Subject{Person: "disp-li", Roles: []alerts.Role{alerts.Dispatcher}}
	if _, err := n.Do(t.Context(), desk, alarmsOfInput(n, in.ID)[0].ID, uuid.NewString(), nil, &alerts.Cancelled{Reason: "误报"}); err != nil {
		t.Fatal(err)
	}
	for k, room := range rooms {
		send(room[0], room[1], time.Now())
		awaitMQTT(t, "the all-clear arrives", func() bool { return allClears(t, n) > float64(k) })
	}
	if all := alarmsOfInput(n, in.ID); len(all) != 1 {
		t.Errorf("%d alarms", len(all))
	}
}
