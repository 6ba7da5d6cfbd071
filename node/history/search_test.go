package history

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
)

func TestTextIsCutIntoBigrams(t *testing.T) {
	for text, want := range map[string]string{
		"走失老人":           "走失 失老 老人 人",
		"水":              "水",
		"冀R·12345 白色面包车": "冀 r 12345 白色 色面 面包 包车 车 r12345 12345 2345",
		"Wi-Fi 坏了":       "wi fi 坏了 了 wifi",
		"ＡＢＣ１２":          "abc12 bc12",
		"王 强":            "王 强 王强",
		"，。！":            "",
	} {
		if got := tokens(text); got != want {
			t.Errorf("%q is kept as %q, want %q", text, got, want)
		}
	}
	for query, want := range map[string]string{
		"走失": `"走失"`, "走失老": `"走失 失老"`, "水": `"水"*`, "冀R123": `"冀"* AND "r123"*`, `" OR 1 --`: `("or" AND "1") OR ("or1")`, "?!": "", "+86 138-0013-8000": `("86" AND "138" AND "0013"* AND "8000"*) OR ("13800138000"*)`,
	} {
		var alternatives []string
		for _, terms := range searchTerms(query) {
			alternatives = append(alternatives, strings.Join(terms, " AND "))
		}
		got := strings.Join(alternatives, ") OR (")
		if len(alternatives) > 1 {
			got = "(" + got + ")"
		}
		if got != want {
			t.Errorf("%q asks %s, want %s", query, got, want)
		}
	}
}

// Incidents are found by what people type: two characters, one, a plate, several words. Sealed ones are found only with the
// right to see them, and ratings only once they are counted.
func TestSearchFindsWhatWasSaid(t *testing.T) { synctest.Test(t, searchFinds) }

func searchFinds(t *testing.T) {
	c := newCounty(t, 1)
	k := c.keep(filepath.Join(t.TempDir(), "history.db"))
	defer shut(t, k)
	raise := func(category, note string) alerts.IncidentID {
		return c.raise(home, alerts.Raised{Category: category, Note: note, Source: alerts.FromKiosk, Place: alerts.Place{Grid: "xinzhuang", Words: "村西头"}})
	}
	leak := raise("dispute", "东邻家漏水，泡了西墙")
	old := raise("missing", "老人走失，穿蓝棉袄，回电（0000）661234")
	car := raise("traffic", "白色面包车 冀R12345 逃逸")
	tall := raise("other", "找王 强，电话 138-0013-8000；同行的是阿卜杜拉·买买提，开冀R·Z1234")
	home1 := raise("domestic_violence", "丈夫打人")
	find := func(text string, sealed bool) (out []alerts.IncidentID) {
		t.Helper()
		wait(t, k)
		list, _, err := k.Find(t.Context(), alerts.Search{Span: alerts.Span{Sealed: sealed}, Text: text, Limit: 50})
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range list {
			out = append(out, f.ID)
		}
		slices.Sort(out)
		return out
	}
	for text, want := range map[string][]alerts.IncidentID{
		"漏水": {leak}, "走失": {old}, "失老": nil, "老人走失": {old}, "蓝": {old}, "12345": {car}, "2345": {car}, "345": nil, "冀R·12345": {car}, "冀 R 12345": {car}, "冀r12345": {car}, "面包": {car}, "村西头 漏水": {leak}, "村西头": {leak, old, car, home1, tall}, "王强": {tall}, "13800138000": {tall}, "+86 138 0013 8000": {tall}, "138.0013.8000": {tall}, "8000": {tall}, "阿卜杜拉买买提": {tall}, "阿卜杜拉•买买提": {tall}, "冀RZ1234": {tall}, "冀R-Z1234": {tall}, "Z1234": {tall}, "冀RZ1235": nil,
		"0000661234": {old}, "0000-661234": {old}, "(0000) 661234": {old}, "661234": {old}, "0001661234": nil,
		"打人": {home1}, "水漏": nil, "，": nil,
	} {
		slices.Sort(want)
		if got := find(text, true); !slices.Equal(got, want) {
			t.Errorf("%q finds %v, want %v", text, got, want)
		}
	}
	if got := find("打人", false); got != nil {
		t.Errorf("without the right a sealed incident is found: %v", got)
	}
	if got := find("村西头", false); slices.Contains(got, home1) {
		t.Error("without the right a sealed incident is in the list")
	}

	for _, step := range []struct {
		by alerts.PersonID
		b  alerts.Body
	}{
		{"li", &alerts.Registered{}}, {"officer", &alerts.Stepped{Step: "hear"}}, {"li", &alerts.Resolved{Code: "withdrawn", Words: "撤回"}}, {"zhao", &alerts.Verified{Passed: true}},
		{"caller", &alerts.FollowedUp{Reached: true}}, {"caller", &alerts.Rated{Party: alerts.ReporterParty, Satisfaction: alerts.Partly, Words: "来得太慢"}},
	} {
		if v := c.record(home, leak, "post", step.by, step.b); !v.Accepted() {
			t.Fatalf("%s: %+v", step.b.Kind(), v)
		}
	}
	if got := find("太慢", true); got != nil {
		t.Errorf("a verdict is found before it is counted: %v", got)
	}
	steps := func(in alerts.IncidentID, sealed bool) (kinds []alerts.Kind) {
		t.Helper()
		wait(t, k)
		f, list, ok, err := k.Steps(t.Context(), in, sealed)
		if err != nil || ok && f.ID != in {
			t.Fatal(f.ID, err)
		}
		for _, h := range list {
			kinds = append(kinds, h.Kind)
		}
		return kinds
	}
	worked := []alerts.Kind{alerts.KindRaised, alerts.KindRegistered, alerts.KindStepped, alerts.KindResolved, alerts.KindVerified, alerts.KindFollowedUp}
	if got := steps(leak, false); !slices.Equal(got, worked) {
		t.Errorf("before the verdicts are counted its steps are %v", got)
	}
	if got := steps(home1, false); got != nil {
		t.Errorf("without the right to it a sealed incident's steps are %v", got)
	}
	if got := steps(home1, true); len(got) != 1 {
		t.Errorf("with the right: %v", got)
	}
	if v := c.record(home, leak, "post", "caller", &alerts.Judged{}); !v.Accepted() {
		t.Fatalf("%+v", v)
	}
	if got := steps(leak, false); !slices.Equal(got, append(worked, alerts.KindRated, alerts.KindJudged)) {
		t.Errorf("counted, they are %v", got)
	}
	if got := find("太慢", true); !slices.Equal(got, []alerts.IncidentID{leak}) {
		t.Errorf("a counted verdict: %v", got)
	}
}

// Paging returns every incident once, newest first, for any page size.
func TestPagesLeaveNothingOut(t *testing.T) {
	c := newCounty(t, 4)
	k := c.keep(filepath.Join(t.TempDir(), "history.db"))
	defer shut(t, k)
	c.live(400)
	wait(t, k)
	whole, more, err := k.Find(t.Context(), alerts.Search{Span: alerts.Span{Sealed: true}, Limit: 1000})
	if err != nil || more || len(whole) < 20 {
		t.Fatal(len(whole), more, err)
	}
	for _, limit := range []int{1, 7} {
		var got []alerts.FoundIncident
		for s := (alerts.Search{Span: alerts.Span{Sealed: true}, Limit: limit}); ; s.After = got[len(got)-1].Cursor() {
			page, more, err := k.Find(t.Context(), s)
			if err != nil {
				t.Fatal(err)
			}
			got = append(got, page...)
			if !more {
				break
			}
		}
		if !slices.EqualFunc(whole, got, func(a, b alerts.FoundIncident) bool { return a.Cursor() == b.Cursor() }) {
			t.Errorf("in pages of %d: %d of %d", limit, len(got), len(whole))
		}
	}
	if !slices.IsSortedFunc(whole, func(a, b alerts.FoundIncident) int { return b.Raised.Compare(a.Raised) }) {
		t.Error("not newest first")
	}
}

// A merge is recorded in the merged incident only. Its seal passes to the one that remains, through others, and stays
// when the merge is undone.
func TestASealPassesThroughMerges(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCounty(t, 1)
		k := c.keep(filepath.Join(t.TempDir(), "history.db"))
		defer shut(t, k)
		raise := func(category string) alerts.IncidentID {
			return c.raise(home, alerts.Raised{Category: category, Note: "吵架", Source: alerts.FromKiosk, Place: alerts.Place{Grid: "xinzhuang"}})
		}
		beaten, second, third, other := raise("domestic_violence"), raise("dispute"), raise("dispute"), raise("dispute")
		for _, step := range []struct {
			in   alerts.IncidentID
			body alerts.Body
		}{{beaten, &alerts.Merged{Into: second}}, {second, &alerts.Merged{Into: third}}, {second, &alerts.Unmerged{Reason: "不是一回事"}}} {
			c.force(step.in, step.body)
		}
		wait(t, k)
		if found, _, err := k.Find(t.Context(), alerts.Search{Limit: 10}); err != nil || len(found) != 1 || found[0].ID != other {
			t.Errorf("an admin finds %+v (%v)", found, err)
		}
		if f, _, ok, err := k.Steps(t.Context(), third, true); err != nil || !ok || !f.Sealed {
			t.Errorf("a dispatcher is shown %+v (%v)", f, err)
		}
		c.agree(k, "after merges")
	})
}

// force records a dispatcher's event as accepted, whatever today's judge would say: an old record may have it.
func (c *county) force(in alerts.IncidentID, b alerts.Body) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.n++
	s := c.states[home]
	e := alerts.Event{ID: alerts.Hash{1, byte(c.n)}, Station: "post", Cell: home, Incident: in, Actor: "li", Kind: b.Kind(), At: c.clock, Body: b}
	entry := alerts.Entry{Epoch: 1, Index: s.Index + 1, Event: e, Verdict: alerts.Verdict{Code: alerts.Accepted}, At: c.clock, Chain: e.ID}
	c.entries[home] = append(c.entries[home], entry)
	c.tell(home, s.Apply(entry))
}

func TestStepsTellNotHereFromASighting(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCounty(t, 1)
		k := c.keep(filepath.Join(t.TempDir(), "history.db"))
		defer shut(t, k)
		place := alerts.Place{Grid: "xinzhuang"}
		in := c.raise(home, alerts.Raised{Category: "missing", Source: alerts.FromKiosk, Place: place})
		for _, seen := range []bool{true, false} {
			c.record(home, in, "post", "officer", &alerts.Clue{Seen: seen, Place: place, SeenAt: time.Now()})
		}
		wait(t, k)
		_, list, _, err := k.Steps(t.Context(), in, false)
		if err != nil || len(list) != 3 || list[0].NotSeen || list[1].NotSeen || !list[2].NotSeen {
			t.Errorf("steps %+v, %v", list, err)
		}
	})
}
