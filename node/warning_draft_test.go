package node

import (
	"cmp"
	"crypto/sha256"
	"encoding/base32"
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// draftingDesk is a desk at the post, with a yellow warning for all its villages in the form.
type draftingDesk struct {
	*mesh
	token string
	draft api.WarningDraft
}

func (m *mesh) draftingDesk(person string) *draftingDesk {
	return &draftingDesk{m, m.signIn(post, map[string]any{"person": person}), m.floodDraft(post, alerts.PersonID(person), "yellow")}
}

// edited returns the draft with an edit, which does not stay.
func (d *draftingDesk) edited(edit func(*api.WarningDraft)) api.WarningDraft {
	draft := d.draft
	edit(&draft)
	return draft
}

func (d *draftingDesk) send(edit func(*api.WarningDraft)) api.WarningView {
	d.t.Helper()
	return warningAs[api.WarningView](d.mesh, 201, post, d.token, "", d.edited(edit))
}

func (d *draftingDesk) update(w api.WarningView, edit func(*api.WarningDraft)) api.WarningView {
	d.t.Helper()
	d.draft.Version = w.Version
	return warningAs[api.WarningView](d.mesh, 200, post, d.token, "/"+w.ID, d.edited(edit))
}

// refused checks the refusal of an update, or of a new warning if w is zero.
func (d *draftingDesk) refused(w api.WarningView, status int, says string, edit func(*api.WarningDraft)) {
	d.t.Helper()
	d.draft.Version = w.Version
	p := warningAs[map[string]any](d.mesh, status, post, d.token, strings.TrimSuffix("/"+w.ID, "/"), d.edited(edit))
	if !strings.Contains(string(must(json.Marshal(p))), says) {
		d.t.Errorf("the refusal does not say %s: %v", says, p)
	}
}

// recorded returns a version as the record has it.
func (d *draftingDesk) recorded(w api.WarningView) (set *alerts.WarningSet) {
	d.t.Helper()
	d.eventually(time.Minute, "the version is recorded", func() bool {
		for _, l := range cmp.Or(d.nodes[post].peer.Directory(), new(alerts.Directory)).Log {
			if s, ok := l.Event.Body.(*alerts.WarningSet); ok && s.Warning == w.ID && s.Version == w.Version && l.Verdict.Accepted() {
				set = s
			}
		}
		return set != nil
	})
	return set
}

func asDrafted(*api.WarningDraft) {}

func TestAnUpdateTakesVillagesOutAndPutsSomeFirst(t *testing.T) {
	inSmallCounty(t, postAlone, func(m *mesh) {
		d := m.draftingDesk("disp-li")
		all := d.draft.Terms.Villages
		a, b, c, unwarned := all[0], all[1], all[2], all[3]
		d.draft.Terms.Villages = []string{a, b, c}
		warns := func(w api.WarningView, want ...string) api.WarningView {
			m.t.Helper()
			if got := d.recorded(w).Terms.Villages; !slices.Equal(got, want) {
				m.t.Errorf("version %d warns %v, want %v", w.Version, got, want)
			}
			return w
		}
		d.refused(api.WarningView{}, 422, "body.remove", func(x *api.WarningDraft) { x.Remove = []string{a} })
		w := warns(d.send(func(x *api.WarningDraft) { x.First = []string{c, b} }), c, b, a)
		w = warns(d.update(w, func(x *api.WarningDraft) { x.Terms.Villages = []string{a} }), c, b, a)
		for _, id := range []string{unwarned, "nowhere"} {
			d.refused(w, 422, "body.remove", func(x *api.WarningDraft) { x.Remove = []string{id} })
			d.refused(w, 422, "body.first", func(x *api.WarningDraft) { x.First = []string{id} })
		}
		d.refused(w, 422, "解除这条预警", func(x *api.WarningDraft) { x.Remove = []string{a, b, c} })
		w = warns(d.update(w, func(x *api.WarningDraft) { x.Remove, x.First = []string{b, b}, []string{b, a} }), a, c)
		if set := d.recorded(w); set.Asked != 1 || set.Round != 1 {
			m.t.Errorf("the other villages are called anew: %+v", set)
		}
		w = warns(d.update(w, asDrafted), a, c, b)
		warns(d.update(w, func(x *api.WarningDraft) { x.Terms.Villages, x.Remove = []string{unwarned}, []string{a, b, c} }), unwarned)

		// A village had its box's id before it got a border.
		sum := sha256.Sum256([]byte("station:" + xinzhuang))
		former := strings.ToLower(base32.StdEncoding.EncodeToString(sum[:5]))
		if slices.Contains(all, former) {
			m.t.Fatal("the village has no border")
		}
		w = d.send(func(x *api.WarningDraft) { x.Terms.Villages = all })
		if set := d.recorded(d.update(w, func(x *api.WarningDraft) { x.Remove = []string{former} })); len(set.Terms.Villages) != len(all)-1 || len(set.Removed) != 1 || !slices.Contains(all, set.Removed[0]) {
			m.t.Errorf("by its former id, a village is taken out as %+v", set)
		}
	})
}

func TestADraftIsToldOfLikeWarnings(t *testing.T) {
	inSmallCounty(t, postAlone, func(m *mesh) {
		county := m.draftingDesk(m.hire(post, "县主任", alerts.Grant{Role: alerts.CountyCentre}))
		town := m.draftingDesk(m.hire(post, "曹主任", alerts.Grant{Role: alerts.TownshipCentre, Area: m.townshipID("曹家务乡")}))
		own := town.draft.Terms.Villages
		like := func(d *draftingDesk, edit func(*api.WarningDraft)) map[string][]string {
			return warningAs[api.WarningForecast](m, 200, post, d.token, "/forecast", d.edited(edit)).Like
		}
		left := county.draft.Terms.Villages[slices.IndexFunc(county.draft.Terms.Villages, func(id string) bool { return !slices.Contains(own, id) })]
		w := county.send(func(x *api.WarningDraft) {
			x.Terms.Villages = slices.DeleteFunc(slices.Clone(x.Terms.Villages), func(id string) bool { return id == left })
		})
		for name, edit := range map[string]func(*api.WarningDraft){
			"the same hazard": func(x *api.WarningDraft) { x.Terms.Move = false },
			"both to move":    func(x *api.WarningDraft) { x.Terms.Hazard = "rainstorm" },
		} {
			if got := like(town, edit); len(got) != 1 || !slices.Equal(got[w.ID], own) {
				m.t.Errorf("%s: the township is told of %+v, want its own villages %v", name, got, own)
			}
		}
		for name, edit := range map[string]func(*api.WarningDraft){
			"a drill":         func(x *api.WarningDraft) { x.Terms.Drill = true },
			"another matter":  func(x *api.WarningDraft) { x.Terms.Hazard, x.Terms.Move = "gale", false },
			"another village": func(x *api.WarningDraft) { x.Terms.Villages = []string{left} },
		} {
			if got := like(county, edit); len(got) > 0 {
				m.t.Errorf("%s is like %+v", name, got)
			}
		}
		warningAs[any](m, 200, post, county.token, "/"+w.ID+"/steps", api.WarningStep{Version: 1, Step: "end"})
		if got := like(town, asDrafted); len(got) > 0 {
			m.t.Errorf("one that has ended is pointed out: %+v", got)
		}
	})
}

func TestAWarningHasItsTimeOfIssueAndNoIdentityNumber(t *testing.T) {
	inSmallCounty(t, postAlone, func(m *mesh) {
		d, none := m.draftingDesk("disp-li"), api.WarningView{}
		issued := func(at int64) func(*api.WarningDraft) { return func(x *api.WarningDraft) { x.Terms.Issued = at } }
		now := time.Now().Unix()
		for _, at := range []int64{now + 600, now - 8*24*3600, -1, 1 << 62} {
			d.refused(none, 422, "body.terms.issued", issued(at))
		}
		w := d.update(d.send(issued(now-3600)), asDrafted)
		if later := d.update(w, issued(now+120)); w.Terms.Issued != now-3600 || later.Terms.Issued != now+120 || d.recorded(later).Round != 1 {
			m.t.Errorf("the updates are %+v and %+v", d.recorded(w), d.recorded(later))
		}

		for _, number := range []string{"990101194001010023", "990101 19400101 002x", "９９０１０１１９４００１０１００２Ｘ", "9901 0119 4001 0100 23", "990101-1940-0101-0023"} {
			d.refused(none, 422, "body.terms.advice", func(x *api.WarningDraft) { x.Terms.Advice = "先背赵桂兰，13900000002 身份证" + number + "。" })
			d.refused(none, 422, "body.terms.issuer", func(x *api.WarningDraft) { x.Terms.Issuer = number })
		}
		d.send(func(x *api.WarningDraft) { x.Terms.Advice = "值班 13900000002 6650002，或 13900000003 13900000004" })

		// A release that took such a number has left this warning.
		old := *d.recorded(w)
		old.Warning, old.Version, old.Terms.Advice = "0b9f6c1e-3a52-4c7d-9e10-5d2f8a7b6c43", 1, "身份证990101194001010023"
		must(m.nodes[post].door.GovernAfter(m.t.Context(), m.subject(post, "disp-li"), "", &old))
		if ended := warningAs[api.WarningView](m, 200, post, d.token, "/"+old.Warning+"/steps", api.WarningStep{Version: 1, Step: "end"}); ended.State != "ended" {
			m.t.Errorf("the old warning is %s", ended.State)
		}
	})
}

func TestAnOlderCountyGetsAWarningInTheFormThatItKnows(t *testing.T) {
	inOlderCounty(t, postAndBox, older{xinzhuang: alerts.FormatOrders - 1}, func(m *mesh) {
		d, none := m.draftingDesk("disp-li"), api.WarningView{}
		d.draft.Terms.Hazard, d.draft.Terms.Advice, d.draft.Terms.Issued = "road_ice", "慢行", time.Now().Unix()
		says := func(w api.WarningView, hazard, advice string, round uint64) api.WarningView {
			m.t.Helper()
			if set := d.recorded(w); set.Terms.Hazard != hazard || set.Terms.Advice != advice || set.Asked != round || set.Round != round {
				m.t.Errorf("version %d is %+v, want %s %s since version %d", w.Version, set, hazard, advice, round)
			}
			return w
		}
		advice := func(text string) func(*api.WarningDraft) { return func(x *api.WarningDraft) { x.Terms.Advice = text } }
		d.refused(none, 422, "请写明要村里做什么", advice(" "))
		d.refused(none, 422, "最多只能写 200 个", advice(strings.Repeat("慢", 195)))
		full := d.send(advice(strings.Repeat("慢", 194)))
		warningAs[any](m, 200, post, d.token, "/"+full.ID+"/steps", api.WarningStep{Version: 1, Step: "end"})

		w := says(d.send(asDrafted), "other", "（道路结冰）慢行", 1)
		if w.Terms.Issued != 0 {
			m.t.Error("the event has a field that stops an older station")
		}
		w = says(d.update(w, asDrafted), "other", "（道路结冰）慢行", 1)
		w = says(d.update(w, advice(w.Terms.Advice)), "other", "（道路结冰）慢行", 1)
		d.refused(w, 409, "older_stations", func(x *api.WarningDraft) { x.Remove = x.Terms.Villages[:1] })
		d.draft.Terms.Hazard = "fog"
		w = says(d.update(w, asDrafted), "other", "（大雾）慢行", 4)

		m.upgrade(xinzhuang)
		w = says(d.update(w, func(x *api.WarningDraft) { x.Remove = x.Terms.Villages[:1] }), "other", "（大雾）慢行", 4)
		if like := warningAs[api.WarningForecast](m, 200, post, d.token, "/forecast", d.edited(func(x *api.WarningDraft) { x.Terms.Move = false })).Like; len(like) != 1 {
			m.t.Errorf("a second warning of fog is like %+v", like)
		}
		for _, hazard := range alerts.LaterHazards() {
			w = d.update(w, func(x *api.WarningDraft) { x.Terms.Hazard = hazard })
			says(w, hazard, "慢行", w.Version)
		}
	})
}
