package main

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"hivemesh/node/api"
	"hivemesh/node/client"
)

// testDemosModem tests the modem of a demo with a phone whose owner hears nothing.
func testDemosModem(t *testing.T, url string) {
	const number = "19900000077"
	var all api.StationsResponse
	if err := client.New(url, client.Options{}).Get(t.Context(), "/v1/stations", &all); err != nil {
		t.Fatal(err)
	}
	for _, s := range all.Stations {
		if s.ID == "hancun-post" {
			url = s.URL
		}
	}
	speaks := func(want string) {
		until(t, 20*time.Second, "hive status says "+want+" of the modem's speech", func() bool {
			status, _ := hive(t, "status", "--url", url)
			return regexp.MustCompile(`modem speaks\n.*works +- +` + want).MatchString(status)
		})
	}
	speaks("yes")
	var out buffer
	ended := make(chan error, 1)
	go func() {
		ended <- run(t.Context(), []string{"stations", "test-modem", "hancun-post", "--phone", number, "--url", url, "--as", "admin-yu"}, console{&out, &out})
	}()
	use := func(do, text string) (screen api.DemoPhone) {
		_ = client.New(url, client.Options{}).Post(t.Context(), "/v1/demo/phones/"+number, api.DemoPhoneAction{Do: do, Text: text}, &screen)
		return screen
	}
	until(t, 20*time.Second, "the test speaks", func() bool { return use("pick_up", "").Words != "" })
	use("press", "1")
	until(t, 20*time.Second, "the command asks for a ring", func() bool { return strings.Contains(out.String(), "ring the modem's number") })
	use("dial", "")
	want := regexp.MustCompile(`(?s)SIM card: passed.*Speech: failed. .*firmware.*Key: passed.*Incoming ring: passed`)
	if err := <-ended; err == nil || !want.MatchString(out.String()) {
		t.Errorf("%v\n%s", err, out.String())
	}
	speaks("no")
}
