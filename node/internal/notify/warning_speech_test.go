package notify

import (
	"cmp"
	"context"
	"crypto/sha256"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/internal/notify/sipline"
	"hivemesh/node/internal/notify/warning"
)

// sendSpoken sends the warning, or its next version, with a recording.
func (n *night) sendSpoken() *night {
	n.id, n.draft.Version = cmp.Or(n.id, uuid.NewString()), n.draft.Version+1
	v := n.draft.Version
	n.Record(roomtest.Post, "disp-li", alerts.DirectoryID, &alerts.WarningSet{
		Warning: n.id, Version: v, Asked: v, Round: v, Terms: n.draft.Terms, Voice: alerts.WarningVoice{SHA256: sha256.Sum256(nil), Seconds: 20},
	})
	return n
}

// results checks how the calls and announcements that are over have gone.
func (n *night) results(want ...warning.Result) {
	n.t.Helper()
	var got []warning.Result
	for _, l := range n.Directory().Log {
		if b, ok := l.Event.Body.(*alerts.WarningTried); ok {
			for _, t := range b.Tries {
				if t.Result != "" && t.Result != "no_way" && t.Way != "page" {
					got = append(got, warning.Result(t.Result))
				}
			}
		}
	}
	if !slices.Equal(got, want) {
		n.t.Errorf("the tries went %q, want %q", got, want)
	}
}

func TestALineWithoutPhrasesCallsOnceItHasTheRecording(t *testing.T) {
	withALine(t, 30, "", func(p *post, g *gateway) {
		g.locked(func() { g.lacks = []phrases.Word{phrases.WarningKeys} })
		n := p.beforeWarning("red").sendSpoken()
		n.called(10*time.Second, "")
		g.locked(func() { g.order = "to the school" })
		n.called(3*time.Second, "1")
		p.wasSaid(cadre, "flood to the school.")
		p.acts(cadre, 'l')
		p.wait(40 * time.Second)
		n.results(warning.NoKey)

		n.called(70*time.Second, "11")
		p.acts(cadre, 'p')
		p.wait(40 * time.Second)
		n.results(warning.NoKey, warning.Heard)
		n.is("calling")

		// He rings back, and hears it out before he presses.
		back := g.cfg.OnCall(p.t.Context(), "13700000001")
		back.OnKey(true)
		p.wait(2 * time.Second)
		if n.shows("green"); back.Whole == 0 {
			p.t.Error("a key stops the order")
		}
	})
}

func TestAKeyIsGreenOnlyWhereTheRecordingIs(t *testing.T) {
	for order, want := range map[string]struct {
		colour string
		result warning.Result
	}{"to the school": {"green", warning.Heard}, "": {"amber", warning.Sent}} {
		withALine(t, 30, "", func(p *post, g *gateway) {
			g.locked(func() { g.order = order })
			n := p.beforeWarning("red").sendSpoken()
			n.called(5*time.Second, "1")
			p.acts(cadre, '1')
			p.wait(3 * time.Second)
			n.results(want.result)
			n.shows(want.colour)
			g.locked(func() { g.order = "to the school" })
			if want.colour == "amber" { // he is called again once the recording is here
				n.called(70*time.Second, "121")
				p.acts(cadre, 'p')
				p.wait(40 * time.Second)
				n.shows("green")
			}
		})
	}
}

func TestATextDoesNotCutOffTheCallThatBringsTheSameWords(t *testing.T) {
	withALine(t, 30, "modem", func(p *post, g *gateway) {
		g.locked(func() { g.order = "to the school" })
		n := p.alone("red").send()
		n.answers(p.bell.Listener(cadre).Subject, 1, "got_it")
		n.draft.Terms.Advice = "改去体育馆"
		p.Record(roomtest.Post, "disp-li", alerts.DirectoryID, &alerts.WarningSet{
			Warning: n.id, Version: 2, Asked: 1, Round: 2, Terms: n.draft.Terms, Voice: alerts.WarningVoice{SHA256: sha256.Sum256(nil), Seconds: 20},
		})
		p.gets(cadre, 20*time.Second, "洪水红色预警有更新")
		p.lineCalls(0, 1, 1)
	})
}

func TestTheLineTellsOfTheEndUntilItIsHeardOut(t *testing.T) {
	withALine(t, 30, "", func(p *post, g *gateway) {
		g.locked(func() { g.order = "to the school" })
		n := p.beforeWarning("red")
		p.change(api.PersonChange{ID: leader, Remove: true})
		n.sendSpoken().called(5*time.Second, "1")
		p.acts(cadre, '1')
		p.wait(3 * time.Second)
		n.step("end")
		n.called(10*time.Second, "1") // the order's recording cannot say it
		g.locked(func() { g.saysEnds = true })
		n.called(3*time.Second, "11")
		p.acts(cadre, 'l')
		for len(p.callsTo(cadre)) < 3 && time.Until(time.Unix(n.draft.Terms.Until, 0)) > 23*time.Hour {
			p.wait(time.Second)
		}
		p.acts(cadre, 'p')
		n.called(10*time.Minute, "111")
		p.wasSaid(cadre, "flood to the school..", "over.", "over.")
		n.results(warning.Heard, warning.NoKey, warning.Sent)
	})
}

func TestNobodyIsAskedWhoOwesNoAnswer(t *testing.T) {
	for _, try := range []warning.Try{{Ended: true}, {Answered: true}, {Answered: true, ForTownship: true}} {
		try.Text = "【演练】洪水红色预警。"
		for _, way := range []string{api.ByCall, api.BySMS, api.ByWebhook} {
			if got := tryText(way, try); strings.Contains(got, "请") || strings.Contains(got, "【") == (way == api.ByCall) {
				t.Errorf("%s says %q to %+v", way, got, try)
			}
		}
	}
}

// A recording of 30 seconds is said twice, which takes over a minute.
func TestAnAlarmAndNewWordsInterruptAWarningOnTheLoudspeaker(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPost(t, roomtest.Box)
		p.gateway = &gateway{}
		p.restart()
		var played []string
		p.notifier.addWay(&way{name: byLoudspeaker, send: func(ctx context.Context, s *sending) (sipline.State, error) {
			what := map[bool]string{true: "warning", false: "alarm"}[s.Incident == ""]
			select {
			case <-ctx.Done():
				what = "cut " + what
			case <-time.After(70 * time.Second):
			}
			p.notifier.mu.Lock()
			defer p.notifier.mu.Unlock()
			played = append(played, what)
			return sipline.NoAnswer, ctx.Err()
		}})
		hasPlayed := func(after time.Duration, want ...string) {
			p.t.Helper()
			p.wait(after)
			p.notifier.mu.Lock()
			defer p.notifier.mu.Unlock()
			if !slices.Equal(played, want) {
				p.t.Fatalf("the loudspeaker has played %q, want %q", played, want)
			}
			played = nil
		}
		n := &night{post: p, desk: p.bell.Listener("disp-li").Subject}
		n.desk.Kind = alerts.PolicePost
		n.draft.Terms = alerts.WarningTerms{Hazard: "flood", Level: "red", Issuer: "县防指", Advice: "去学校", Until: time.Now().Add(time.Hour).Unix()}
		n.add("辛屯村")
		n.sendSpoken()
		hasPlayed(10 * time.Second)
		n.draft.Terms.Advice = "学校进水，改去村委会"
		n.sendSpoken()
		hasPlayed(10*time.Second, "cut warning")

		p.report(smoke, "fire")
		hasPlayed(textAfter+2*time.Second, "cut warning")
		p.report("disp-li", "abduction", func(b *alerts.Raised) { b.Source = alerts.FromPhone }) // no alarm interrupts another
		hasPlayed(220*time.Second, "alarm", "alarm", "warning")
	})
}
