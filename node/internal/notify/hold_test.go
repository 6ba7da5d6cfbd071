package notify

import (
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/node/internal/harness/roomtest"
)

func TestAHeldAlarmTellsNoGroupAndNoDutyNumberUntilItGoesOn(t *testing.T) {
	var posted atomic.Int32
	group := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		posted.Add(1)
		_, _ = io.WriteString(w, `{"errcode":0,"errmsg":"ok"}`)
	}))
	defer group.Close()
	robot := filepath.Join(t.TempDir(), "robot")
	if err := os.WriteFile(robot, []byte(group.URL+"/cgi-bin/webhook/send?key=k"), 0o600); err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		p := newPost(t, roomtest.Box)
		p.Stations = slices.DeleteFunc(p.Stations, func(m gossip.Member) bool { return m.Station != roomtest.Box }) // no post is in reach
		p.settings.Robots, p.settings.DutyNumber = []string{robot}, "13900000110"
		in := p.Raise(alerts.Raised{Category: "fire"})
		i, _ := p.View.Shown(in)
		p.Record(roomtest.Post, "", in, i.HoldMarks(time.Now())[0].Body)
		p.restart()
		duty := p.network.Phone(p.settings.DutyNumber)
		p.wait(notifyWithin + time.Minute)
		if posted.Load() > 0 || len(duty.Inbox())+duty.Calls() > 0 {
			t.Fatalf("the group got %d messages, the duty number %v", posted.Load(), duty.Inbox())
		}
		p.Record(roomtest.Post, "disp-li", in, &alerts.Confirmed{})
		p.wait(2 * time.Minute)
		if posted.Load() != 1 || len(duty.Inbox()) != 1 {
			t.Errorf("after it went on, the group got %d messages, the duty number %v", posted.Load(), duty.Inbox())
		}
	})
}
