package main

import (
	"context"
	"fmt"
	"strings"
	"testing"
)

func TestReplayAProposalToItsPublicAnswer(t *testing.T) {
	port := freePorts(t)
	url := fmt.Sprintf("http://127.0.0.1:%d", port)
	ctx, stop := context.WithCancel(t.Context())
	var quiet buffer
	ended := make(chan error, 1)
	go func() {
		ended <- run(ctx, []string{"demo", "--port", fmt.Sprint(port), "--dir", t.TempDir()}, console{&quiet, &quiet})
	}()
	awaitLeader(t, url)
	if out, err := hive(t, "replay", "proposal", "--url", url, "--speed", "5000"); err != nil || !strings.Contains(out, "in public") {
		t.Errorf("replay: %v\n%s", err, out)
	}
	stop()
	if err := <-ended; err != nil {
		t.Errorf("demo: %v", err)
	}
}
