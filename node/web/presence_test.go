package web

import (
	"fmt"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/web/internal/live"
)

// Dispatchers see the positions of units on duty, and of everybody who is working on an incident, but not of volunteers
// at home.
func TestWhosePositionsDispatchersGet(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		dispatcher := v.connect("hancun-post", "dispatcher", "x1")
		officer := v.connect("xinzhuang", "officer", "d1")
		volunteer := v.connect("xinzhuang", "volunteer", "d2")
		taken := v.raise("xinzhuang", v.signIn("xinzhuang", "kiosk"), abduction)
		if !v.at("hancun-post").looking || v.at("xinzhuang").looking {
			t.Error("positions travel to where a dispatcher looks, and only there")
		}
		for n := range 10 {
			officer.say(fmt.Sprintf(`{"type":"position","place":{"lon":116.50%d,"lat":39.32}}`, n))
			volunteer.say(`{"type":"position","place":{"lon":116.5,"lat":39.33}}`)
		}
		time.Sleep(2 * live.Tick)
		all := dispatcher.got("positions")
		if len(all) < 1 || len(all) > 3 {
			t.Errorf("%d frames for ten moves within a second", len(all))
		}
		of := func(person string) (last map[string]any) {
			for _, f := range dispatcher.got("positions") {
				for _, p := range f["positions"].([]any) {
					if p := p.(map[string]any); p["person"] == person {
						last = p
					}
				}
			}
			return last
		}
		if of("officer") == nil || of("volunteer") != nil {
			t.Errorf("the officer on duty is shown at %v, the volunteer at home at %v", of("officer"), of("volunteer"))
		}
		if len(volunteer.got("positions")) != 0 {
			t.Error("a volunteer was shown positions")
		}
		token := v.signIn("xinzhuang", "volunteer")
		for _, c := range []struct {
			step string
			gone any
		}{{"accepted", nil}, {"released", true}, {"en_route", nil}} {
			v.act("xinzhuang", token, taken.Incident, fmt.Sprintf(`{"kind":%q}`, c.step))
			time.Sleep(2 * live.Tick)
			if p := of("volunteer"); p == nil || p["gone"] != c.gone {
				t.Errorf("%s: the volunteer is shown as %v", c.step, p)
			}
		}
		seen := of("volunteer")["at"]
		time.Sleep(5 * time.Minute)
		v.act("xinzhuang", token, taken.Incident, `{"kind":"on_scene"}`)
		time.Sleep(2 * live.Tick)
		if p := of("volunteer"); seen == nil || p["at"] != seen || p["step"] != "on_scene" {
			t.Errorf("his telephone has said nothing for 5 minutes, and he is shown as %v, before %v", p, seen)
		}
		officer.say(`{"type":"duty","duty":false}`)
		v.act("hancun-post", v.signIn("hancun-post", "dispatcher"), taken.Incident, `{"kind":"cancelled","reason":"误报"}`)
		time.Sleep(2 * live.Tick)
		if o, w := of("officer"), of("volunteer"); o["gone"] != true || w["gone"] != true {
			t.Errorf("off duty, and when it is over: %v, %v", o, w)
		}
		dispatcher.hangUp()
		if v.at("hancun-post").looking {
			t.Error("nobody looks any more")
		}
	})
}

// An officer whose phone put him 29 km away, give or take 35, once heard nothing of an alarm beside his post.
func TestAVaguePositionExcludesNobody(t *testing.T) {
	for name, c := range map[string]struct {
		lon, lat     float64
		accuracy     int
		hears, shown bool
	}{
		"outside the ring":    {116.525, 39.365, 10, false, true},
		"perhaps inside":      {116.525, 39.365, 4500, true, true},
		"certainly outside":   {116.68, 39.52, 5000, false, true},
		"too vague to say":    {116.68, 39.52, 5001, true, false},
		"at 0, 0":             {0, 0, 10, true, false},
		"far from the county": {121.47, 31.23, 10, true, false},
	} {
		inTown(t, func(t *testing.T, v *town) {
			dispatcher := v.connect("hancun-post", "dispatcher", "x1")
			officer := v.connect("xinzhuang", "officer", "d1", `"position":{"lon":116.7,"lat":39.5}`)
			time.Sleep(2 * live.Tick)
			officer.say(fmt.Sprintf(`{"type":"position","place":{"lon":%v,"lat":%v},"accuracy":%d}`, c.lon, c.lat, c.accuracy))
			time.Sleep(2 * live.Tick)
			taken := v.raise("hancun-post", v.signIn("hancun-post", "dispatcher"), `{"category":"abduction","place":{"lon":116.525,"lat":39.325}}`)
			if hears := len(officer.got("alarm")) > 0; hears != c.hears {
				t.Errorf("%s: he hears it: %v", name, hears)
			}
			if p := dispatcher.last(t, "positions")["positions"].([]any)[0].(map[string]any); (p["gone"] == nil) != c.shown {
				t.Errorf("%s: the desk is shown %v", name, p)
			}
			call := fmt.Sprintf(`{"kind":"support_requested","place":{"lon":%v,"lat":%v,"radius":%d}}`, c.lon, c.lat, c.accuracy)
			v.act("xinzhuang", v.signIn("xinzhuang", "officer"), taken.Incident, call)
			time.Sleep(2 * live.Tick)
			if s := dispatcher.last(t, "incident")["incident"].(map[string]any)["support"].([]any)[0].(map[string]any); (s["place"] != nil) != c.shown {
				t.Errorf("%s: his call for support is %v", name, s)
			}
		})
	}
}

// Accepting an alarm once made an old position look new.
func TestAPositionKeepsItsAgeAndAccuracy(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		dispatcher := v.connect("hancun-post", "dispatcher", "x1")
		volunteer := v.connect("xinzhuang", "volunteer", "d2")
		taken := v.raise("xinzhuang", v.signIn("xinzhuang", "kiosk"), abduction)
		there := time.Now().Add(-5 * time.Minute)
		volunteer.say(`{"type":"position","place":{"lon":116.5,"lat":39.33},"accuracy":-1}`)
		if e := volunteer.last(t, "error"); e["code"] != "out_of_range" {
			t.Errorf("a negative accuracy: %v", e)
		}
		volunteer.say(`{"type":"position","place":{"lon":116.5,"lat":39.33},"accuracy":800,"age":300,"by_hand":true}`)
		v.act("xinzhuang", v.signIn("xinzhuang", "volunteer"), taken.Incident, `{"kind":"accepted"}`)
		time.Sleep(2 * live.Tick)
		p := dispatcher.last(t, "positions")["positions"].([]any)[0].(map[string]any)
		if at, _ := time.Parse(time.RFC3339, p["at"].(string)); at.Sub(there).Abs() > time.Second || p["accuracy"] != 800.0 || p["by_hand"] != true {
			t.Errorf("she was there at %v, and is shown as %v", there, p)
		}
	})
}

// No event says that a first position has come, or that it has gone stale.
func TestMinutesComeAndGoWithThePosition(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		dispatcher := v.connect("hancun-post", "dispatcher", "x1")
		volunteer := v.connect("xinzhuang", "volunteer", "d2")
		taken := v.raise("xinzhuang", v.signIn("xinzhuang", "kiosk"), abduction)
		dueAfter := func(wait time.Duration) any {
			time.Sleep(wait + (live.ArrivalsEvery+1)*live.Tick)
			return dispatcher.last(t, "incident")["incident"].(map[string]any)["responders"].([]any)[0].(map[string]any)["due"]
		}
		v.act("xinzhuang", v.signIn("xinzhuang", "volunteer"), taken.Incident, `{"kind":"en_route"}`)
		if due := dueAfter(0); due != nil {
			t.Errorf("without a position she is due at %v", due)
		}
		volunteer.say(`{"type":"position","place":{"lon":116.5,"lat":39.36},"accuracy":10}`)
		if dueAfter(0) == nil {
			t.Error("with a position she has no time of arrival")
		}
		sent := len(dispatcher.got("incident"))
		if dueAfter(time.Minute); len(dispatcher.got("incident")) != sent {
			t.Error("the incident was sent again although nothing changed")
		}
		if due := dueAfter(alerts.PositionFreshFor); due != nil {
			t.Errorf("with a stale position she is due at %v", due)
		}
	})
}
