package warning

import (
	"cmp"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/sheet"
)

// maxIssuedAhead allows for an authority whose clock is ahead of the station's.
const maxIssuedAhead = 5 * time.Minute

// wholeIdentityNumber finds one whose spaces were taken out. It wants a date of birth, or two telephone numbers would be one.
var wholeIdentityNumber = regexp.MustCompile(`(^|\D)\d{6}(19|20)\d\d(0[1-9]|1[0-2])[0-3]\d{4}([Xx]|\d\D|\d$)`)

// draft returns the version that follows old, which is nil for a new warning.
func (r *Room) draft(who alerts.Subject, old *book, d api.WarningDraft) (*alerts.WarningSet, error) {
	if !atDesk(who) {
		return nil, notADesk()
	}
	var before alerts.WarningTerms
	if old != nil {
		before = old.Terms
	}
	var err error
	if d.Terms, err = r.termsAfter(before, d.Terms); err != nil {
		return nil, err
	}
	set := &alerts.WarningSet{Version: 1, Asked: 1, Round: 1, Terms: d.Terms}
	if old != nil {
		set.Warning, set.Version, set.Asked, set.Round = old.Warning, old.Version+1, old.Asked, old.Round
		set.Terms.Drill = old.Terms.Drill
		graver := rankOf(d.Terms.Level) > rankOf(old.Terms.Level) || d.Terms.Move && !old.Terms.Move
		if d.AskAgain || graver || hazardOf(d.Terms) != hazardOf(old.Terms) {
			set.Asked, set.Round = set.Version, set.Version
		} else if !sameWords(set.Terms, old.Terms) { // the last text of a silent village may name a shelter that is flooded now
			set.Round = set.Version
		}
	}
	set.Terms.Villages, err = r.villagesAfter(who, slices.Clone(before.Villages), d)
	return set, cmp.Or(err, r.giveVoice(set, old, d.Voice))
}

// termsAfter checks what only a new version must satisfy, and returns the terms in a form that every station knows.
func (r *Room) termsAfter(before, t alerts.WarningTerms) (alerts.WarningTerms, error) {
	for field, text := range map[string]string{"issuer": t.Issuer, "advice": t.Advice} {
		if sheet.IsIdentityNumber(text) || wholeIdentityNumber.MatchString(strings.Join(strings.Fields(sheet.Narrow(text)), "")) {
			return t, invalid("terms."+field, "a warning is public and is never erased: take the identity number out", "预警人人能看到，也删不掉。请去掉里面的身份证号")
		}
	}
	t.Issued = cmp.Or(t.Issued, before.Issued)
	if age := r.bell.Now().Sub(time.Unix(t.Issued, 0)); t.Issued != before.Issued && (age < -maxIssuedAhead || age > maxDuration) {
		return t, invalid("terms.issued", "issued must be within the last 7 days", "发布时间不能晚于现在，也不能早于 7 天前")
	}
	if r.plain() {
		t.Issued = 0
	}
	// A warning that went out as other stays so after the upgrade, or its next update would count as new words.
	asOther := r.plain() || before.Hazard == "other" && hazardOf(before) == t.Hazard
	if asOther && slices.Contains(alerts.LaterHazards(), t.Hazard) && strings.TrimSpace(t.Advice) != "" {
		t.Hazard, t.Advice = "other", labelOf(t.Hazard)+strings.TrimPrefix(t.Advice, labelOf(t.Hazard))
	}
	return t, nil
}

// labelOf returns what begins the advice of a hazard that goes out as other. The desk's form reads it too.
func labelOf(hazard string) string { return "（" + phrases.WarningWord(hazard).Name().Zh + "）" }

// hazardOf returns the hazard that the desk chose.
func hazardOf(t alerts.WarningTerms) string {
	labels := func(h string) bool { return t.Hazard == "other" && strings.HasPrefix(t.Advice, labelOf(h)) }
	if k := slices.IndexFunc(alerts.LaterHazards(), labels); k >= 0 {
		return alerts.LaterHazards()[k]
	}
	return t.Hazard
}

// like returns the open warnings that a new one may double, each with its villages in the desk's area.
func (r *Room) like(who alerts.Subject, set *alerts.WarningSet) map[string][]string {
	out, t := map[string][]string{}, set.Terms
	for _, b := range r.current() {
		sameMatter := b.Terms.Drill == t.Drill && (hazardOf(b.Terms) == hazardOf(t) || b.Terms.Move && t.Move)
		own := inAreaOf(who, r.rollOf(b).entries)
		shares := slices.ContainsFunc(own, func(e entry) bool { return slices.Contains(t.Villages, e.ID) })
		if set.Version == 1 && sameMatter && shares && b.open(r.bell.Now()) {
			for _, e := range own {
				out[b.Warning] = append(out[b.Warning], e.ID)
			}
		}
	}
	return out
}

// villagesAfter returns the villages that are warned after a draft, in the order in which they are called. A village keeps the id
// under which it was warned, and a draft may name it by any id that it has had.
func (r *Room) villagesAfter(who alerts.Subject, warned []string, d api.WarningDraft) ([]string, error) {
	p, chosen, removed, place := r.county(0), map[string]bool{}, map[string]bool{}, map[string]int{}
	for _, id := range warned {
		chosen[p.village(id).ID] = true
	}
	for _, id := range d.Remove {
		switch id = p.village(id).ID; {
		case r.plain():
			return nil, problem(http.StatusConflict, "older_stations", "no village can be taken out until every station is upgraded",
				"end the warning, and send a new one", "有的站点程序太旧，还不能撤下单个村。请解除这条预警，再给其余的村发一条")
		case !chosen[id]:
			return nil, invalid("remove", "a village to take out is not warned", "要撤下的村不在这条预警里。请刷新页面，重新选村")
		}
		removed[id] = true
	}
	for _, id := range d.Terms.Villages {
		switch v := p.village(id); {
		case chosen[v.ID]:
		case p.byID[id] == nil:
			return nil, invalid("terms.villages", "a village is not in the county's list", "有的村已不在名单里。请刷新页面，重新选村")
		case !v.inAreaOf(who):
			return nil, notYours(v.Name + "不在您的辖区。请去掉它，或请县中心来发")
		default:
			chosen[v.ID], warned = true, append(warned, v.ID)
		}
	}
	warned = slices.DeleteFunc(warned, func(id string) bool { return removed[p.village(id).ID] })
	if len(warned) == 0 && len(removed) > 0 {
		return nil, invalid("remove", "no village would be left: end the warning instead", "一个村也不剩了。请改为解除这条预警")
	}
	for k, id := range d.First {
		if !chosen[p.village(id).ID] {
			return nil, invalid("first", "a village to call first is not warned", "要先叫的村不在这条预警里。请重新选村")
		}
		place[p.village(id).ID] = k - len(d.First)
	}
	slices.SortStableFunc(warned, func(a, b string) int { return place[p.village(a).ID] - place[p.village(b).ID] })
	return warned, nil
}
