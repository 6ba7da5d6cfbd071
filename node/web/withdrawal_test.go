package web

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"hivemesh/alerts"
)

// seal puts rules in force under which a category is sealed.
func (v *town) seal(category string) {
	synctest.Wait()
	next := testRules()
	c := next.Categories[category]
	c.Sealed, c.Wakes = true, next.Categories["domestic_violence"].Wakes
	next.Categories[category] = c
	v.changeRules(next)
}

func TestAHiddenIncidentIsWithdrawnFromThePagesThatShowIt(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		left := v.connect("xinzhuang", "volunteer", "d0")
		stranger := v.connect("xinzhuang", "villager", "d4")
		called, kiosk := v.connect("xinzhuang", "volunteer", "d1"), v.connect("xinzhuang", "kiosk", "k1")
		officer := v.connect("xinzhuang", "officer", "d2")
		far := v.connect("xinzhuang", "far", "d3")
		in := v.raise("xinzhuang", v.signIn("xinzhuang", "worker"), abduction).Incident
		v.record()
		far.count(t, "alarm", 0)
		far.last(t, "incident")
		left.hangUp() // the last socket takes its slot
		synctest.Wait()
		late := v.connect("xinzhuang", "dispatcher", "d5")
		v.seal("abduction")
		for _, p := range []*phone{called, kiosk} {
			if f := p.count(t, "stood_down", 1)[0]; f["police"] != true || f["kind"] != nil {
				t.Errorf("the stand-down is %v", f)
			}
			p.count(t, "withdrawn", 1)
		}
		far.count(t, "withdrawn", 1)
		far.count(t, "stood_down", 0) // he was not called
		for _, p := range []*phone{officer, late} {
			p.count(t, "withdrawn", 0)
		}

		v.act("hancun-post", v.signIn("hancun-post", "officer"), in, `{"kind":"note","words":"到了"}`)
		v.record()
		called.count(t, "withdrawn", 1)
		called.count(t, "stood_down", 1)
		if kinds := stranger.kinds(); slices.Contains(kinds, "withdrawn") != slices.Contains(kinds, "incident") {
			t.Errorf("only a page that shows it is told: %v", kinds)
		}
		if all := v.connect("xinzhuang", "neighbour", "d6").everything(); strings.Contains(all, string(in)) {
			t.Errorf("a page that never showed it learns of it: %s", all)
		}
	})
}

func TestWhatWasHiddenMeanwhileIsWithdrawnAtHello(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		in := v.raise("xinzhuang", v.signIn("xinzhuang", "worker"), abduction).Incident
		v.record()
		shows := fmt.Sprintf(`"shows":[%q]`, in)
		v.connect("zhangyong", "far", "d0", shows).count(t, "withdrawn", 0)
		v.seal("abduction")
		rang := v.connect("zhangyong", "volunteer", "d1", shows, fmt.Sprintf(`"heard":[{"incident":%q,"wave":1}]`, in))
		rang.count(t, "stood_down", 1)
		rang.count(t, "withdrawn", 1)
		listed := v.connect("zhangyong", "far", "d2", shows)
		listed.count(t, "stood_down", 0)
		listed.count(t, "withdrawn", 1)
	})
}

// The wave that called the person may not have reached this station yet.
func TestAStationThatLacksTheWaveWithdrawsNothing(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		in := v.raise("xinzhuang", v.signIn("xinzhuang", "kiosk"), `{"category":"panic"}`).Incident
		v.record()
		p := v.connect("xinzhuang", "volunteer", "d1", fmt.Sprintf(`"heard":[{"incident":%q,"wave":2}]`, in))
		p.count(t, "stood_down", 0)
		p.count(t, "withdrawn", 0)
	})
}

func TestAnOrderIsShownUntilItIsAnswered(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		p := v.connect("caojiawu-post", "far", "d1")
		in := v.raise("xinzhuang", v.signIn("xinzhuang", "kiosk"), abduction).Incident
		after := func(by alerts.PersonID, action string) (order any) {
			t.Helper()
			if a := v.act("hancun-post", v.signIn("hancun-post", string(by)), in, action); a.status != 202 {
				t.Fatalf("%s: %d %s", action, a.status, a.body)
			}
			v.record()
			return p.last(t, "incident")["incident"].(map[string]any)["mine"].(map[string]any)["order"]
		}
		const send = `{"kind":"assigned","person":"far"}`
		v.record()
		first := after("dispatcher", send)
		if declined := after("far", `{"kind":"declined"}`); first == nil || declined != nil {
			t.Errorf("the order is %v, and after declining %v", first, declined)
		}
		after("dispatcher", `{"kind":"stood_down"}`)
		if again := after("dispatcher", send); again == nil || again == first {
			t.Errorf("sent again, the order is %v, after %v", again, first)
		}
		p.count(t, "stood_down", 0) // that end was before he was sent
		if accepted := after("far", `{"kind":"accepted"}`); accepted != nil {
			t.Errorf("after accepting the order is %v", accepted)
		}
	})
}
