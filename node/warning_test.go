package node

import (
	"bytes"
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/notifiers/speaker"
)

// warningAs asks a route of warnings, checks the status, and returns the answer.
func warningAs[T any](m *mesh, want int, at, token, path string, body any) (out T) {
	m.t.Helper()
	method := http.MethodPost
	if body == nil {
		method = http.MethodGet
	}
	status, answer := m.call(at, method, "/v1/warnings"+path, token, body)
	if err := json.Unmarshal(must(json.Marshal(answer)), &out); status != want || err != nil {
		m.t.Fatalf("%s %s at %s: %d %v, want %d (%v)", method, path, at, status, answer, want, err)
	}
	return out
}

func TestWhoMayDoWhatWithAWarning(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		t := m.t
		as := func(at, person string) string { return m.signIn(at, map[string]any{"person": person}) }
		m.change(post, alerts.StationID(xinzhuang), api.PersonChange{ID: "cadre-tian", Phone: new("13800000001")},
			api.PersonChange{ID: "villager-ren", Phone: new("13800000002"), Lifeline: new("东街12号")})
		other := as(post, m.hire(post, "曹主任", alerts.Grant{Role: alerts.TownshipCentre, Area: m.townshipID("曹家务乡")}))
		desk, cadre, kiosk, volunteer := as(post, "disp-li"), as(xinzhuang, "cadre-tian"), m.signIn(xinzhuang, map[string]any{"kiosk": true}), as(xinzhuang, "vol-lin")
		screen := m.screen("vol-lin", xinzhuang, nil)
		draft := m.floodDraft(post, "disp-li", "red")
		draft.ID = "first"
		for _, token := range []string{other, as(post, "admin-yu"), as(post, "officer-wang")} {
			warningAs[any](m, 403, post, token, "", draft)
		}
		warningAs[any](m, 403, xinzhuang, as(xinzhuang, "disp-li"), "", draft)
		for _, blank := range []string{" ", "\u200B", "\u3164"} {
			noIssuer, noAdvice := draft, draft
			noIssuer.Terms.Issuer, noAdvice.Terms.Advice = blank, blank
			for want, wrong := range map[string]api.WarningDraft{"发布单位": noIssuer, "做什么": noAdvice} {
				if p := warningAs[map[string]any](m, 422, post, desk, "", wrong); !strings.Contains(string(must(json.Marshal(p))), want) {
					t.Errorf("the refusal of %q is %v", blank, p)
				}
			}
		}
		pasted := draft
		pasted.Terms.Advice = "\u202E" + draft.Terms.Advice + "\x1a\x1b"
		id := "/" + warningAs[api.WarningView](m, 201, post, desk, "", pasted).ID
		warningAs[any](m, 201, post, desk, "", draft)
		m.eventually(5*time.Second, "pages are told", func() bool { return screen.frame("warnings") != nil })

		mine := warningAs[api.WarningList](m, 200, xinzhuang, cadre, "", nil).Warnings[0].Mine.Villages[0]
		got, numbers := api.WarningAnswerRequest{Version: 1, Answer: "got_it"}, api.WarningNumbersRequest{Village: mine.ID, ToMove: 9, Moved: 3, NeedHelp: 1}
		byHand, doors := api.WarningAnswerRequest{Version: 1, Answer: "reached", Village: mine.ID}, id+"/doors?village="+mine.ID
		for _, token := range []string{kiosk, volunteer} {
			list := warningAs[api.WarningList](m, 200, xinzhuang, token, "", nil).Warnings
			if len(list) != 1 || list[0].Terms.Advice != draft.Terms.Advice || list[0].Mine != nil || list[0].Tally != nil {
				t.Errorf("the public is shown %+v", list)
			}
			for path, body := range map[string]any{id + "/answers": got, id + "/numbers": numbers, doors: nil, id + "/roll": nil, id + "/roll.xlsx": nil, "/villages": nil} {
				warningAs[any](m, 403, xinzhuang, token, path, body)
			}
		}
		warningAs[any](m, 403, xinzhuang, cadre, id+"/answers", byHand)
		for path, body := range map[string]any{id + "/answers": byHand, id + "/numbers": numbers, id + "/steps": api.WarningStep{Version: 1, Step: "end"}} {
			warningAs[any](m, 403, post, other, path, body)
		}
		warningAs[any](m, 403, post, desk, doors, nil)
		if own := warningAs[api.WarningRoll](m, 200, post, other, id+"/roll", nil); len(own.Rows) != 3 || own.Warning.Tally.Nobody != 3 {
			t.Errorf("a township sees %+v", own.Rows)
		}

		warningAs[any](m, 200, xinzhuang, cadre, id+"/answers", got)
		warningAs[any](m, 422, xinzhuang, cadre, id+"/numbers", api.WarningNumbersRequest{Village: mine.ID, ToMove: 1, Moved: 3})
		warningAs[any](m, 200, xinzhuang, cadre, id+"/numbers", numbers)
		late := api.WarningNumbersRequest{Village: mine.ID, ToMove: 9, Waited: 60} // older than his, and so not in the file
		warningAs[any](m, 200, xinzhuang, as(xinzhuang, "leader-zhang"), id+"/numbers", late)
		if list := warningAs[struct{ Doors []api.WarningDoor }](m, 200, xinzhuang, cadre, doors, nil).Doors; len(list) != 1 || list[0].Address != "东街12号" {
			t.Errorf("the doors are %+v", list)
		}
		m.eventually(10*time.Second, "the reading is on file", func() bool {
			for l, read := range m.nodes[post].peer.Directory().Reads {
				if l.Event.Actor == "cadre-tian" && *read == (alerts.EntryRead{Person: "villager-ren", Why: alerts.ReadWarning}) {
					return true
				}
			}
			return false
		})
		warningAs[any](m, 409, post, desk, id+"/steps", api.WarningStep{Version: 7, Step: "end"})
		warningAs[any](m, 200, post, desk, id+"/steps", api.WarningStep{Version: 1, Step: "end"})
		m.eventually(10*time.Second, "the stations agree", m.agreed)
		warningAs[any](m, 409, xinzhuang, cadre, doors, nil)

		_, _, file := m.fetch(post, "GET", "/v1/warnings"+id+"/roll.xlsx", desk, nil)
		rows := must(must(excelize.OpenReader(bytes.NewReader(file))).GetRows("叫应情况"))
		if !slices.ContainsFunc(rows, func(r []string) bool {
			return len(r) > 9 && strings.Join(slices.Concat(r[1:5], r[7:10]), " ") == "辛屯村 已叫应 田守业 页面 9 3 1"
		}) {
			t.Errorf("the file has %q", rows)
		}
		for _, want := range []string{"小计 曹家务乡：3 个村，已叫应 0 个。", "已叫应 1 个。1 个村报了数：应转移 9，已转移 3，要帮忙 1。"} {
			if !strings.Contains(strings.Join(slices.Concat(rows...), "\n"), want) {
				t.Errorf("the file lacks %q: %q", want, rows)
			}
		}
	})
}

func (m *mesh) townshipID(name string) string {
	areas := m.nodes[post].county.Territory().Areas
	return areas[slices.IndexFunc(areas, func(a alerts.Area) bool { return a.Name == name })].ID
}

func TestAWarningIsPushedAndAPostTextsForABoxThatHasDied(t *testing.T) {
	inPockets(t, LinksMixed, Notifiers{}, func(p *pockets) {
		t, rooms := p.t, p.nodes[post].warnings
		p.change(post, alerts.StationID(xinzhuang), api.PersonChange{ID: "vol-lin", Grants: &[]alerts.Grant{{Role: alerts.VillageCadre}}})
		a, desk, draft := p.subscribe(post), p.subject(post, "disp-li"), p.floodDraft(post, "disp-li", "orange")
		defer a.stop()
		time.Sleep(10 * time.Second)
		id := must(rooms.Send(t.Context(), desk, draft)).ID
		p.texted(p.zhang, xinzhuang, "洪水橙色预警", 20*time.Second)
		time.Sleep(5 * time.Second)
		button := a.shows("6点前全村转移").Actions[0]
		a.press(button.URL, button.Body, http.StatusNoContent)
		if rows := must(rooms.Roll(desk, id)).Rows; rows[len(rows)-1].Answer.Way != api.ByPush {
			t.Errorf("the roll ends with %+v", rows[len(rows)-1])
		}
		time.Sleep(2 * time.Minute)
		if texts := len(p.zhang.Inbox()); texts != 1 {
			t.Errorf("he has %d texts from three stations with a modem, want 1", texts)
		}

		p.net.PowerOff(xinzhuang)
		p.stop(xinzhuang)
		draft.Version, draft.Terms.Level = 1, "red"
		must(rooms.Change(t.Context(), desk, id, draft))
		a.press(button.URL, button.Body, http.StatusConflict) // it answers orange
		p.picksUp(p.lin, "洪水红色预警")
		p.lin.Press('1')
		p.picksUp(p.zhang, "收到请按1")
		if inbox := p.zhang.Inbox(); len(inbox) != 2 || !strings.Contains(inbox[1].Text, "洪水红色预警") {
			t.Errorf("his texts are %v", inbox)
		}
	})
}

func TestTheLoudspeakerSaysARedWarningButNoDrill(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		t := m.t
		played := filepath.Join(t.TempDir(), "played.wav")
		m.stop(xinzhuang)
		m.configure(xinzhuang, func(c *Config) {
			c.Notifiers.Loudspeaker = []string{"sh", "-c", `cat > "$0.new" && mv "$0.new" "$0"`, played}
		})
		m.start(xinzhuang)
		m.eventually(time.Minute, "every station follows a leader", m.settled)
		admin, desk := m.signIn(post, map[string]any{"person": "admin-yu"}), m.subject(post, "disp-li")
		var said [][]byte
		for k, word := range []phrases.Word{phrases.WarningWord("flood"), phrases.WarningWord("red"), phrases.WarningMove} {
			said = append(said, m.recordPhrase(admin, string(word.ID()), 200+100*float64(k)))
		}
		drill := m.floodDraft(post, "disp-li", "red")
		drill.Terms.Drill = true
		for _, d := range []api.WarningDraft{drill, m.floodDraft(post, "disp-li", "orange")} {
			must(m.nodes[post].warnings.Send(t.Context(), desk, d))
		}
		time.Sleep(time.Minute)
		if _, err := os.Stat(played); err == nil {
			t.Fatal("the loudspeaker has sounded for a drill or for orange")
		}
		id := must(m.nodes[post].warnings.Send(t.Context(), desk, m.floodDraft(post, "disp-li", "red"))).ID
		m.eventually(time.Minute, "the desk reads that it has played", func() bool {
			return slices.ContainsFunc(must(m.nodes[post].warnings.Roll(desk, id)).Rows, func(r api.WarningRow) bool { return r.Loudspeaker })
		})
		if got := must(os.ReadFile(played)); !bytes.Equal(got, speaker.Announcement(said...)) {
			t.Errorf("it has played %d bytes, not hazard, level and the order to move", len(got))
		}
	})
}

func TestAnOlderStationHoldsWarningsUpAndIsNamed(t *testing.T) {
	inOlderCounty(t, []string{post, works}, older{works: alerts.FormatWarnings - 1}, func(m *mesh) {
		rooms := m.nodes[post].warnings
		if named := rooms.List(m.subject(post, "admin-yu")).Older; !slices.Equal(named, []alerts.StationID{alerts.StationID(works)}) {
			m.t.Errorf("the stations page is told of %v", named)
		}
		_, err := rooms.Send(m.t.Context(), m.subject(post, "disp-li"), m.floodDraft(post, "disp-li", "red"))
		if err == nil || !strings.Contains(err.Error(), "曹家务家具厂站") {
			m.t.Errorf("the desk is told: %v", err)
		}
	})
}

func TestACutOffCellWarnsItsVillagesAndAllDesksAgreeLater(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		t, westside := m.t, []string{"w-post", "w1", "w2"}
		rooms, desk, centre := m.nodes["w-post"].warnings, m.subject("w-post", "disp-w-post"), m.subject("centre", "disp-centre")
		m.net.Split(westside, slices.DeleteFunc(slices.Clone(bigCounty), func(s string) bool { return slices.Contains(westside, s) }))
		draft, ids := m.floodDraft("w-post", desk.Person, "yellow"), map[string]string{}
		for _, v := range must(rooms.Villages(desk)) {
			ids[v.Name] = v.ID
		}
		draft.Terms.Villages, draft.Terms.Until = []string{ids["w1"]}, time.Now().Add(3*time.Minute).Unix()
		id := must(rooms.Send(t.Context(), desk, draft)).ID
		must(rooms.Answer(t.Context(), desk, id, api.WarningAnswerRequest{Version: 1, Answer: "reached", Village: ids["w1"]}, ""))
		shown := func(at string) []api.WarningView {
			time.Sleep(3 * time.Second)
			return m.nodes[at].warnings.List(m.subject(at, alerts.PersonID("vol-"+at))).Warnings
		}
		if w1, w2 := shown("w1"), shown("w2"); len(w1) != 1 || !w1[0].Provisional || len(w2) > 0 {
			t.Fatalf("the warned village is shown %+v, and the other %+v", w1, w2)
		}
		draft.Version, draft.Terms.Villages = 1, []string{ids["w2"]}
		must(rooms.Change(t.Context(), desk, id, draft))
		if w2 := shown("w2"); len(w2) != 1 {
			t.Fatalf("the village that was added is shown %+v", w2)
		}

		m.net.Heal()
		m.eventually(2*time.Minute, "the centre has the recorded roll", func() bool {
			list := m.nodes["centre"].warnings.List(centre).Warnings
			return len(list) == 1 && list[0].Version == 2 && !list[0].Provisional && *list[0].Tally == api.WarningTally{Townships: 1, Villages: 2, Answered: 1, Nobody: 1}
		})
		time.Sleep(time.Until(time.Unix(draft.Terms.Until, 0)))
		if w1 := shown("w1"); w1[0].State != "expired" {
			t.Errorf("after its time it is %s", w1[0].State)
		}
	})
}

// A post that was cut off once replaced the centre's red warning by its own yellow one, because it had made more versions.
// What its villages had answered to yellow counted for red.
func TestOfTwoChangesOfAWarningAcrossACutOneStandsAndDesksAreTold(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		t, ctx, westside := m.t, m.t.Context(), []string{"w-post", "w1", "w2"}
		west, centre := m.nodes["w-post"].warnings, m.nodes["centre"].warnings
		atWest, atCentre := m.subject("w-post", "disp-w-post"), m.subject("centre", "disp-centre")
		draft := m.floodDraft("w-post", atWest.Person, "blue")
		villages := draft.Terms.Villages
		to := func(version uint64, level, advice string, added ...string) api.WarningDraft {
			draft.Version, draft.Terms.Level, draft.Terms.Advice, draft.Terms.Villages = version, level, advice, added
			return draft
		}
		id := must(centre.Send(ctx, atCentre, to(0, "blue", "注意水情", villages[0]))).ID
		apart := func(act func()) (v api.WarningView) {
			time.Sleep(10 * time.Second)
			m.net.Split(westside, slices.DeleteFunc(slices.Clone(bigCounty), func(s string) bool { return slices.Contains(westside, s) }))
			act()
			time.Sleep(30 * time.Second)
			m.net.Heal()
			m.eventually(2*time.Minute, "both desks show the same", func() bool {
				v = west.List(atWest).Warnings[0]
				waiting := m.nodes["w-post"].peer.Pending(m.nodes["w-post"].peer.HomeCell(), alerts.DirectoryID)
				return len(waiting) == 0 && reflect.DeepEqual(v.Tally, centre.List(atCentre).Warnings[0].Tally)
			})
			return v
		}

		var page *screen
		v := apart(func() {
			must(west.Change(ctx, atWest, id, to(1, "yellow", "看好河堤", villages...)))
			must(west.Change(ctx, atWest, id, to(2, "yellow", "看好河堤")))
			must(west.Answer(ctx, atWest, id, api.WarningAnswerRequest{Version: 3, Answer: "reached", Village: villages[0]}, ""))
			must(centre.Change(ctx, atCentre, id, to(1, "red", "马上转移")))
			time.Sleep(5 * time.Second)
			page = m.screen("vol-n1", "n1", nil)
		})
		m.eventually(10*time.Second, "a village that the other side added is told", func() bool { return page.frame("warnings") != nil })
		if v.Terms.Level != "red" || v.Tally.Answered != 0 {
			t.Fatalf("the warning is %s, and %d villages have answered; want red and none", v.Terms.Level, v.Tally.Answered)
		}
		if c := v.Conflict; c == nil || c.Terms.Advice != "看好河堤" || !c.WonAt.Equal(v.ChangedAt) || v.Tally.Villages != len(villages) {
			t.Fatalf("the desk is told %+v, and the roll has %d of %d villages", c, v.Tally.Villages, len(villages))
		}
		if c := v.Conflict; len(c.Added) != len(villages)-1 || len(c.Heard) != 1 || slices.Contains(c.Added, c.Heard[0]) {
			t.Errorf("%q were added and %q heard the words that lost; want all but the first, and the first", c.Added, c.Heard)
		}

		v = apart(func() {
			must(west.Step(ctx, atWest, id, api.WarningStep{Version: 2, Step: "call_again"}))
			must(west.Answer(ctx, atWest, id, api.WarningAnswerRequest{Version: 2, Answer: "reached", Village: villages[0]}, ""))
			must(centre.Change(ctx, atCentre, id, to(2, "red", "马上转移到中学")))
		})
		if v.Tally.Answered != 1 || v.Conflict != nil {
			t.Errorf("after a call again that has lost, the desk is shown %+v and %+v; want the answer, and no notice", v, v.Tally)
		}

		v = apart(func() {
			must(west.Change(ctx, atWest, id, to(3, "red", "转移到小学")))
			must(west.Answer(ctx, atWest, id, api.WarningAnswerRequest{Version: 4, Answer: "reached", Village: villages[1]}, ""))
			must(centre.Change(ctx, atCentre, id, to(3, "red", "小学进水，转移到体育馆")))
		})
		if v.Tally.Answered != 1 {
			t.Errorf("%d villages have answered, although the second was sent to the wrong place", v.Tally.Answered)
		}

		v = apart(func() {
			must(west.Change(ctx, atWest, id, to(4, "orange", "水在退")))
			must(west.Step(ctx, atWest, id, api.WarningStep{Version: 5, Step: "end"}))
		})
		if v.State != "ended" || v.Conflict != nil {
			t.Errorf("after changes on one side only, the desk is shown %+v", v)
		}
	})
}
