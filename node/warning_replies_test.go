package node

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const dike = "河堤漏水了，快派人来"

// replies returns the first village that has replies, as a desk is shown it. With an unread one it must head the roll.
func (m *mesh) replies(at string, desk alerts.PersonID, warning string) (string, []api.WarningReply) {
	roll := must(m.nodes[at].warnings.Roll(m.subject(at, desk), warning))
	for k, row := range roll.Rows {
		if len(row.Replies) > 0 && (k == 0 || roll.Warning.Unread == 0) {
			return row.Village.Name, row.Replies
		}
	}
	return "", nil
}

func TestAVillagesWordsStandUnreadOnItsRowAndLieAtPostsOnly(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		t, ctx := m.t, m.t.Context()
		as := func(person string) string { return m.signIn(post, map[string]any{"person": person}) }
		keeps := func(at, way, text string) bool {
			return !m.nodes[at].warnings.KeepWords(ctx, "cadre-tian", way, text).IsZero()
		}
		m.change(post, alerts.StationID(xinzhuang), api.PersonChange{ID: "cadre-tian", Phone: new("13800000001")})
		other := m.hire(post, "曹主任", alerts.Grant{Role: alerts.TownshipCentre, Area: m.townshipID("曹家务乡")})
		if keeps(post, api.BySMS, dike) {
			t.Error("words are kept without a warning")
		}
		desk, drill := m.subject(post, "disp-li"), m.floodDraft(post, "disp-li", "red")
		drill.Terms.Drill = true
		must(m.nodes[post].warnings.Send(ctx, desk, drill))
		id := must(m.nodes[post].warnings.Send(ctx, desk, m.floodDraft(post, "disp-li", "orange"))).ID
		unread := func(token string) int {
			return warningAs[api.WarningRoll](m, 200, post, token, "/"+id+"/roll", nil).Warning.Unread
		}
		take := func(want int, token, reply, step string) api.WarningReply {
			return warningAs[api.WarningReply](m, want, post, token, "/"+id+"/replies", api.WarningReplyStep{Reply: reply, Step: step})
		}
		time.Sleep(5 * time.Second)

		screen, phone := m.screen("disp-li", post, nil), m.screen("officer-wang", post, nil)
		for _, way := range []string{api.BySMS, api.ByCall, api.ByCall} {
			if !keeps(xinzhuang, way, map[string]string{api.BySMS: dike}[way]) {
				t.Fatalf("the box does not keep his %s", way)
			}
			time.Sleep(time.Second)
		}
		time.Sleep(time.Minute)
		if screen.frame("warnings") == nil || phone.frame("warnings") != nil {
			t.Error("want the desk told, and no other page")
		}
		if found := m.holds(xinzhuang, dike); len(found) > 0 || len(m.holds(post, dike)) == 0 {
			t.Errorf("the words are not at the post alone; the box has them in %v", found)
		}
		must(m.nodes[post].warnings.Step(ctx, desk, id, api.WarningStep{Version: 1, Step: "call_again"}))
		m.powerCut(time.Minute)
		li, cao := as("disp-li"), as(other)
		village, got := m.replies(post, "disp-li", id)
		if village != "辛屯村" || len(got) != 2 || got[0].Text != dike || got[0].Phone != "13800000001" || got[1].Times != 2 || unread(li) != 3 || unread(cao) != 0 {
			t.Fatalf("after a restart the roll begins with %s: %+v", village, got)
		}
		take(404, cao, got[0].ID, "raise")
		take(403, as("officer-wang"), got[0].ID, "read")

		// He rings once more before the desk's touch arrives.
		keeps(post, api.ByCall, "")
		if take(200, li, got[1].ID, "read").Read || unread(li) != 2 {
			t.Errorf("%d are unread, want the text and the call that the desk has not seen", unread(li))
		}
		rang := 3
		for time.Sleep(time.Second); keeps(post, api.ByCall, "") && rang < 100; rang++ {
			time.Sleep(time.Second)
		}
		must(m.nodes[post].warnings.Step(ctx, desk, id, api.WarningStep{Version: 1, Step: "end"}))
		_, got = m.replies(post, "disp-li", id)
		if rang != 20 || len(got) != 2 || !take(200, li, got[1].ID, "read").Read {
			t.Errorf("%d calls are kept, as %+v", rang, got)
		}

		in := take(200, li, got[0].ID, "raise").Incident
		if again := take(200, as("township-qi"), got[0].ID, "raise").Incident; again != in || unread(li) != 0 {
			t.Errorf("two desks have made %s and %s, and %d are unread", in, again, unread(li))
		}
		time.Sleep(5 * time.Second)
		_, _, shown := m.fetch(post, http.MethodGet, "/v1/incidents/"+string(in), as("township-qi"), nil)
		for _, want := range []string{dike, "13800000001", `"grid":"xinzhuang"`, `"words":"辛屯村"`} {
			if !strings.Contains(string(shown), want) {
				t.Errorf("the incident lacks %s: %s", want, shown)
			}
		}
		if _, got = m.replies(post, "disp-li", id); len(got) != 2 || got[0].Text != dike || got[0].Incident != in {
			t.Errorf("once it is read, the row has %+v", got)
		}
	})
}

func TestRepliesOnBothSidesOfACutAreReadOnceAndMakeOneIncident(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		t, ctx := m.t, m.t.Context()
		take := func(at, id, reply, step string) api.WarningReply {
			return must(m.nodes[at].warnings.TakeReply(ctx, m.subject(at, "disp-li"), id, api.WarningReplyStep{Reply: reply, Step: step}))
		}
		id := must(m.nodes[post].warnings.Send(ctx, m.subject(post, "disp-li"), m.floodDraft(post, "disp-li", "red"))).ID
		m.nodes[post].warnings.KeepWords(ctx, "cadre-tian", api.BySMS, dike)
		time.Sleep(10 * time.Second)
		_, got := m.replies(caojiawu, "disp-li", id)
		m.net.Split([]string{post, xinzhuang}, []string{caojiawu})
		time.Sleep(time.Minute)
		here, there := take(post, id, got[0].ID, "raise"), take(caojiawu, id, got[0].ID, "raise")
		if m.nodes[caojiawu].warnings.KeepWords(ctx, "vol-lin", api.BySMS, "桥断了").IsZero() {
			t.Fatal("a post that is cut off does not keep a villager's words")
		}
		m.stop(caojiawu)
		m.start(caojiawu)
		time.Sleep(time.Hour)
		if _, got = m.replies(caojiawu, "disp-li", id); len(got) != 2 || got[1].Text != "桥断了" {
			t.Errorf("the post that is cut off shows %+v", got)
		}
		m.net.Heal()
		m.eventually(2*time.Minute, "the other post has the words", func() bool {
			_, got = m.replies(post, "disp-li", id)
			return len(got) == 2 && got[1].Text == "桥断了" && !got[1].Read
		})
		open := slices.DeleteFunc(slices.Clone(m.nodes[post].view.Open()), func(i *alerts.Incident) bool { return !i.RaisedBy.Resident() })
		if here.Incident != there.Incident || got[0].Incident != here.Incident || len(open) != 1 {
			t.Errorf("the desks have made %s and %s of %+v, and %d are open", here.Incident, there.Incident, got[0], len(open))
		}

		// A desk that was shown a reply before its words has not read them.
		unread := func() int { return m.nodes[caojiawu].warnings.List(m.subject(caojiawu, "disp-li")).Warnings[0].Unread }
		take(post, id, got[1].ID+"-awaited", "read")
		time.Sleep(10 * time.Second)
		before := unread()
		take(post, id, got[1].ID, "read")
		time.Sleep(10 * time.Second)
		if before != 1 || unread() != 0 {
			t.Errorf("the other post counts %d unread, and then %d", before, unread())
		}
	})
}

func TestATownshipsWordsGoToTheVillageThatTheyNameAndGoWithTheRoll(t *testing.T) {
	inSmallCounty(t, postAlone, func(m *mesh) {
		t, ctx, rooms := m.t, m.t.Context(), m.nodes[post].warnings
		other := alerts.PersonID(m.hire(post, "曹主任", alerts.Grant{Role: alerts.TownshipCentre, Area: m.townshipID("曹家务乡")}))
		id := must(rooms.Send(ctx, m.subject(post, "disp-li"), m.floodDraft(post, "disp-li", "red"))).ID
		rows := must(rooms.Roll(m.subject(post, other), id)).Rows
		named := rows[len(rows)-1].Village.Name
		rooms.KeepWords(ctx, other, api.BySMS, named+dike)
		if village, got := m.replies(post, other, id); village != named || len(got) != 1 {
			t.Errorf("his words about %s stand at %s: %+v", named, village, got)
		}
		for _, kept := range []bool{true, false} {
			m.powerCut(alerts.WarningKeptFor/2 + 3*time.Hour)
			time.Sleep(62 * time.Minute)
			if found := m.holds(post, dike); len(found) > 0 != kept {
				t.Errorf("the roll is kept: %v; the words are in %v", kept, found)
			}
		}
	})
}

func TestAnOlderStationLeavesRepliesToMissedCalls(t *testing.T) {
	inOlderCounty(t, postAndBox, older{xinzhuang: alerts.FormatReplies - 1}, func(m *mesh) {
		rooms := m.nodes[post].warnings
		must(rooms.Send(m.t.Context(), m.subject(post, "disp-li"), m.floodDraft(post, "disp-li", "red")))
		if !rooms.KeepWords(m.t.Context(), "cadre-tian", api.BySMS, dike).IsZero() {
			m.t.Error("the words are kept in an event that the box does not know")
		}
	})
}
