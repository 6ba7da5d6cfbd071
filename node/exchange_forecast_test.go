package node

import (
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/notifiers/modem/modemsim"
)

// A forecast may be too short by a tenth and too long by a quarter, or off by a minute: it allows for calls that ring out, and here
// everybody picks up the line's. Where a SIM card's limit decides, things may go faster by earlyBy.
const forecastOffBy, earlyBy = time.Minute, 6 * time.Minute

// forecastCounty warns some villages of the flooded county, and compares the forecast with what their telephones then get.
type forecastCounty struct {
	*exchangeCounty
	early time.Duration
}

// draftFor returns a warning whose text has two parts, for some villages that have one person each.
func (c forecastCounty) draftFor(level string, from, count int) api.WarningDraft {
	d := c.floodDraft(post, "centre", level)
	d.Terms.Advice, d.Terms.Villages = "6点前全村转移到乡中学，走北堤路，不要过小石桥", nil
	for _, v := range must(c.post.warnings.Villages(c.desk)) {
		if k := lastDigits(villageOf(api.WarningRow{Village: v})); k >= from && k < from+count {
			d.Terms.Villages = append(d.Terms.Villages, v.ID)
		}
	}
	return d
}

func (c forecastCounty) send(d api.WarningDraft) string {
	return must(c.post.warnings.Send(c.t.Context(), c.desk, d)).ID
}

// comesTrue sends a draft, or with an id changes that warning, and waits until the villages from one on have been called and have
// the words.
func (c forecastCounty) comesTrue(id string, d api.WarningDraft, from int) api.WarningForecast {
	c.t.Helper()
	f, sent := must(c.post.warnings.Forecast(c.desk, id, d)), time.Now()
	if id == "" {
		c.send(d)
	} else {
		must(c.post.warnings.Change(c.t.Context(), c.desk, id, d))
	}
	called, told := map[string]time.Duration{}, map[string]time.Duration{}
	note := func(times map[string]time.Duration, number string, happened bool) {
		if _, known := times[number]; happened && !known {
			times[number] = time.Since(sent)
		}
	}
	var lastCalled, lastTold time.Duration
	for villages := len(d.Terms.Villages); len(called) < villages || len(told) < villages; time.Sleep(5 * time.Second) {
		if time.Since(sent) > time.Duration(max(f.Called, f.Words))*time.Second+10*time.Minute {
			c.t.Fatalf("ten minutes late, %d of %d villages were called, and %d have the words: %+v", len(called), villages, len(told), f)
		}
		for _, call := range c.readLine() {
			if k := lastDigits(call.to); k >= from && k < from+villages && call.asked.After(sent) && !call.ended.IsZero() {
				note(called, call.to, true)
				note(told, call.to, call.heardOrder())
			}
		}
		for k := range villages {
			number := floodNumber(from + k)
			phone := c.phones.Phone(number)
			texted := slices.ContainsFunc(phone.Inbox(), func(m modemsim.Message) bool { return strings.Contains(m.Text, d.Terms.Advice) })
			note(told, number, texted)
			note(called, number, phone.Calls() > 0 && phone.Status().State == modemsim.Idle || texted && (f.Way == api.BySMS || id != ""))
			lastCalled, lastTold = max(lastCalled, called[number]), max(lastTold, told[number])
		}
	}
	c.near("called", f.Called, lastCalled)
	c.near("has the words", f.Words, lastTold)
	return f
}

func (c forecastCounty) near(what string, seconds int, took time.Duration) {
	c.t.Helper()
	forecast, off := time.Duration(seconds)*time.Second, max(took/10, forecastOffBy)
	c.t.Logf("the last village %s after %v; the forecast was %v", what, took, forecast)
	if forecast < took-off || forecast > took+max(off, took/4, c.early) {
		c.t.Fail()
	}
}

func TestAWarningsForecastComesTrue(t *testing.T) {
	const first = 200
	cases := map[string]struct {
		lines int
		play  func(forecastCounty)
	}{
		"by a modem only": {0, func(c forecastCounty) { c.comesTrue("", c.draftFor("red", first, 25), first) }},
		"by a line, with more villages than the card may text in an hour": {12, func(c forecastCounty) {
			d := c.draftFor("red", first, 60)
			with := d
			with.Voice = c.record(20 * time.Second)
			spoken := must(c.post.warnings.Forecast(c.desk, "", with))
			if f := c.comesTrue("", d, first); f.WithVoice != spoken.Words || spoken.WithVoice != 0 {
				c.t.Errorf("the forecast offers %d s with a recording, and that with one is %+v", f.WithVoice, spoken)
			}
		}},
		"by a line with a recording, behind a graver warning": {12, func(c forecastCounty) {
			c.send(c.draftFor("red", first+100, 100))
			time.Sleep(10 * time.Second)
			d := c.draftFor("red", first, 100)
			d.Terms.Move, d.Voice = false, c.record(30*time.Second)
			c.comesTrue("", d, first)
		}},
		"by a card that is half spent": {0, func(c forecastCounty) {
			c.send(c.draftFor("orange", first+100, 7)) // three texts each
			time.Sleep(20 * time.Minute)
			c.early = earlyBy
			c.comesTrue("", c.draftFor("orange", first, 30), first)
		}},
		"by a line in place of late texts": {12, func(c forecastCounty) {
			c.comesTrue("", c.draftFor("orange", first, 46), first)
		}},
		"of a correction, for villages that have answered": {12, func(c forecastCounty) {
			d := c.draftFor("red", first, 15)
			id := c.send(d)
			time.Sleep(5 * time.Minute)
			d.Version, d.Terms.Advice = 1, "乡中学进水了，掉头改去粮库，还走北堤路，不要过桥"
			if f := c.comesTrue(id, d, first); f.Villages != 15 || f.People != 15 || f.AsksAgain {
				c.t.Errorf("the forecast is %+v", f)
			}
		}},
		"that names who is left": {12, func(c forecastCounty) {
			c.change(post, alerts.StationID(post), api.PersonChange{ID: "p200", Phone: new("03166600200")})
			time.Sleep(10 * time.Second)
			d := c.draftFor("red", first, 83)
			var left []string
			for _, v := range must(c.post.warnings.Forecast(c.desk, "", d)).Wordless {
				left = append(left, v.Name)
			}
			if want := []string{"第200村", "第281村", "第282村"}; !slices.Equal(left, want) {
				c.t.Errorf("%v lack the words; want the landline and two beyond the card's day: %v", left, want)
			}
			d.Voice = c.record(20 * time.Second)
			if f := must(c.post.warnings.Forecast(c.desk, "", d)); len(f.Wordless) > 0 {
				c.t.Errorf("with a recording %v lack the words", f.Wordless)
			}
		}},
	}
	longTier(t)
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T) {
				ways := sipLines(max(tc.lines, 1))
				ways.SMS, ways.CardPerHour, ways.CardPerDay = post, new(50), new(100) // warnings get 40 and 80
				if tc.lines == 0 {
					ways.SIP.CallsPerDay = new(0)
				}
				c := openExchangeCounty(t, ways, floodCadres()[first:floodVillages], func(lineCall) reaction { return pressesOne })
				defer c.end()
				c.card.SetDelay(6 * time.Second)
				tc.play(forecastCounty{exchangeCounty: c})
			})
		})
	}
}
