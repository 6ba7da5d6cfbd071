package rulesform

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	askedBlows = "问“有没有动手、受伤、扬言，或牵涉孩子、家暴”，"
	atHome     = askedBlows + "答“家里人打人”：改为“家庭暴力”，保密，马上呼叫民警"
	hurtInCar  = "问“有没有人受伤”，答“有”：升为 1 级"
)

func TestRaisesFollowWhatTheyName(t *testing.T) {
	const hurt = askedBlows + "答“有人受伤”："
	const gone, added = "：删除一条“按回答升级”（", "：新增一条“按回答升级”（"
	toDesk := []string{"矛盾纠纷" + gone + hurt + "改为“打架斗殴、持械”，马上呼叫民警）", "矛盾纠纷" + added + hurt + "在调度台响一次）"}
	for _, c := range []struct{ edits, want []string }{
		{in("dispute", "asks.blows.choices.up=home", "asks.remove=about", "wanted=2"), nil},
		{in("dispute", "asks.blows.choices.remove=home"), []string{"矛盾纠纷" + gone + atHome + "）"}},
		{in("traffic", "asks.remove=hurt"), []string{"交通事故" + gone + hurtInCar + "）"}},
		{[]string{"remove categories violence"}, toDesk},
		{in("violence", "rings=", "wakes="), toDesk},
		{[]string{"add categories tractor 农机事故 traffic"}, []string{"农机事故" + added + hurtInCar + "）"}},
	} {
		form, _ := edited(t, shipped, c.edits...)
		var got []string
		for _, line := range chinese(form.Differences) {
			if strings.Contains(line, "按回答升级") || strings.Contains(line, "表单之外") {
				got = append(got, line)
			}
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%q (-want +got)\n%s", c.edits, diff)
		}
	}
}

func TestTheOfferedRaisesFitTheCountysOwnRules(t *testing.T) {
	text := released(t, "ca5fc7b", "  violence:\n", "  brawl:\n", " violence, domestic", " brawl, domestic", "{id: child,", "{id: minor,", "hurt, child,", "hurt, minor,")
	form, r := edited(t, text, take("raises")...)
	want := []alerts.Raise{{Question: "blows", Answer: "home", Category: "domestic_violence"}, {Question: "blows", Answer: "hurt"}, {Question: "blows", Answer: "yes"}}
	if diff := cmp.Diff(want, r.Categories["dispute"].Raises); diff != "" {
		t.Error(diff)
	}
	offer := form.Offers[slices.IndexFunc(form.Offers, func(o api.RuleOffer) bool { return o.ID == "raises" })]
	if diff := cmp.Diff([]string{"“矛盾纠纷”" + atHome + "。", "“交通事故”" + hurtInCar + "。"}, chinese(offer.Does[1:])); diff != "" {
		t.Error(diff)
	}
	sheet := form.Rows[slices.IndexFunc(form.Rows, func(r api.RuleRow) bool { return r.ID == "dispute" })]
	if !slices.Contains(chinese(sheet.Notes), "按回答升级："+atHome+"。") {
		t.Errorf("the sheet says %q", chinese(sheet.Notes))
	}
}
