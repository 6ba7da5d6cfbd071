package main

import (
	"encoding/json"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

func TestPeopleBellCommands(t *testing.T) {
	url, _ := ownCounty(t)
	says := func(args string, want ...string) string {
		t.Helper()
		out, err := hive(t, strings.Fields(args)...)
		if err != nil {
			out += err.Error()
		}
		for _, w := range want {
			if !regexp.MustCompile(w).MatchString(out) {
				t.Fatalf("hive %s: no %q in\n%s", args, w, out)
			}
		}
		return out
	}
	says("people add 王奶奶 --home lianhe-post --role reporter --lifeline 辛屯村西街12号", "needs a telephone number")
	says("people add 王奶奶 --home lianhe-post --role reporter --lifeline 辛屯村西街12号 --phone 13800138001", "is added", "nobody will take the call")
	says("people change 王奶奶 --skill first_aid", "is changed")
	says("people show 王奶奶", `lifeline +辛屯村西街12号`, `push addresses +-`)
	says("people change 王奶奶 --lifeline 东街 --no-lifeline", "together")
	says("people change 王奶奶 --no-lifeline", "is changed")
	says("people show 王奶奶", `lifeline +-`)
	says("people show kiosk:lianhe-post", "devices that")

	says("people add 林晓 --home lianhe-post --role volunteer", "is added")
	out := says("people invite 林晓 --ntfy", `(?m)^`+url+`/bell-\w{26}$`, `(?m)^ntfy://127\.0\.0\.1:\d+/bell-\w{26}\?`)
	first := regexp.MustCompile(`ntfy:\w+`).FindString(out)
	var wg sync.WaitGroup
	for range alerts.MaxPushAddresses - 1 { // at once: none may overwrite another
		wg.Go(func() {
			var made api.NewPushAddressResponse
			if out, err := hive(t, "people", "invite", "林晓", "--ntfy", "--json"); err != nil || json.Unmarshal([]byte(out), &made) != nil || len(made.Addresses) != 1 {
				t.Errorf("%v\n%s", err, out)
			}
		})
	}
	wg.Wait()
	says("people invite 林晓 --ntfy", "at most 4 push addresses")
	says("people show 林晓", `push addresses +`+first+`(, ntfy:\w+){3}`, `(?m)^\s*`+first+` +ntfy`)
	says("people end 林晓 --device "+first, `(?s)林晓 \(.*loses a push address, and keeps 3.*is ended`)
	says("people invite 林晓 --ntfy", "ntfy://")
	if out := says("people show 林晓 --json", `"bell": \{`, `"devices": \[`); strings.Contains(out, first) {
		t.Errorf("the ended device is listed:\n%s", out)
	}
	says("people end 林晓", "is ended")
	says("people change 林晓 --role volunteer", "is changed")
	says("people show 林晓", `roles +volunteer`, `push addresses +-`)
}

func TestHowRestIsShown(t *testing.T) {
	away := alerts.Stamp(time.Date(2027, 2, 10, 16, 0, 0, 0, time.UTC))
	rows := bellRows(&api.BellView{Rest: api.RestView{QuietFrom: "22:00", QuietUntil: "06:00", DaysOff: []time.Weekday{0, 6}, AwayUntil: &away}})
	if rows[0][1] != "22:00 to 06:00" || rows[1][1] != "Sunday, Saturday, away until 2027-02-11 00:00:00" {
		t.Errorf("%q", rows)
	}
}
