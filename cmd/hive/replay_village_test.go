package main

import (
	"context"
	"fmt"
	"testing"
)

// Each of these scenarios expects that a station resolves its matter, without anybody at a desk.
func TestReplayWhatAVillageSettles(t *testing.T) {
	port, dir := freePorts(t), t.TempDir()
	url := fmt.Sprintf("http://127.0.0.1:%d", port)
	ctx, stop := context.WithCancel(t.Context())
	var said buffer
	ended := make(chan error, 1)
	go func() {
		ended <- run(ctx, []string{"demo", "--port", fmt.Sprint(port), "--dir", dir}, console{&said, &said})
	}()
	awaitLeader(t, url)
	for _, name := range []string{"leak", "mediation", "lamp"} {
		if out, err := hive(t, "replay", name, "--url", url, "--speed", "1500"); err != nil {
			t.Errorf("%s: %v\n%s", name, err, out)
		}
	}
	stop()
	if err := <-ended; err != nil {
		t.Errorf("demo: %v", err)
	}
}
