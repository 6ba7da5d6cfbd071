package node

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
)

// A box holds the contacts of its own people only. It used to answer that another village has no doors to knock on.
func TestABoxThatLacksTheDoorsSaysSo(t *testing.T) {
	inSmallCounty(t, postAndBoxes, func(m *mesh) {
		t := m.t
		m.change(post, alerts.StationID(xinzhuang), api.PersonChange{ID: "villager-ren", Phone: new("13800000002"), Lifeline: new("东街12号")})
		id := must(m.nodes[post].warnings.Send(t.Context(), m.subject(post, "disp-li"), m.floodDraft(post, "disp-li", "red"))).ID
		time.Sleep(15 * time.Second)
		for at, lacks := range map[string]bool{post: false, xinzhuang: false, zhangyong: true} {
			cadre := m.signIn(at, map[string]any{"person": "cadre-tian"})
			v := warningAs[api.WarningList](m, 200, at, cadre, "", nil).Warnings[0].Mine.Villages[0]
			status, answer := m.call(at, http.MethodGet, "/v1/warnings/"+id+"/doors?village="+v.ID, cadre, nil)
			if refused := status == http.StatusConflict && answer["code"] == "doors_elsewhere"; v.LacksDoors != lacks || refused != lacks || !lacks && v.Doors != 1 {
				t.Errorf("at %s his village is %+v, and its doors are %d %v", at, v, status, answer)
			}
		}
	})
}

// An order to move that was lifted after the backup came back open, and rang the villages.
func TestARestoredWarningWaitsForADispatcher(t *testing.T) {
	inPockets(t, LinksMixed, Notifiers{}, func(p *pockets) {
		t := p.t
		p.change(post, alerts.StationID(xinzhuang), api.PersonChange{ID: "vol-lin", Grants: &[]alerts.Grant{{Role: alerts.VillageCadre}}})
		time.Sleep(10 * time.Second)
		send := func(hazard string) api.WarningView {
			draft := p.floodDraft(post, "disp-li", "red")
			draft.Terms.Hazard = hazard
			return must(p.nodes[post].warnings.Send(t.Context(), p.subject(post, "disp-li"), draft))
		}
		step := func(w api.WarningView, step string) api.WarningView {
			return must(p.nodes[post].warnings.Step(t.Context(), p.subject(post, "disp-li"), w.ID, api.WarningStep{Version: w.Version, Step: step}))
		}
		step(send("snow"), "end")
		flood, gale := send("flood"), send("gale")
		backups := p.setUpBackups(post)
		for s := range p.nodes {
			p.stop(s)
		}
		time.Sleep(5 * time.Minute)
		backups.OthersGone = true
		if held := p.restore(post, backups).HeldWarnings; held != 2 {
			t.Errorf("the restore holds %d warnings", held)
		}
		before := p.lin.Calls() + len(p.lin.Inbox())
		asks := func(title string) bool {
			a := p.subscribe(post)
			time.Sleep(5 * time.Minute)
			a.stop()
			return slices.ContainsFunc(a.got, func(m pushed) bool { return m.Priority > 3 && strings.Contains(m.Title, title) })
		}
		for range 2 { // the hold outlasts a restart
			p.start(post)
			if pushed := asks("红色预警"); pushed || p.lin.Calls()+len(p.lin.Inbox()) != before {
				t.Fatalf("a held warning has rung: pushed %v, %d calls, texts %+v", pushed, p.lin.Calls(), p.lin.Inbox())
			}
			p.stop(post)
		}
		p.start(post)
		p.eventually(time.Minute, "the post leads", p.settled)
		if list := p.nodes[post].warnings.List(p.subject(post, "disp-li")).Warnings; !list[0].Held || !list[1].Held || list[2].Held {
			t.Errorf("the desk is shown %+v", list)
		}

		if send("typhoon").Held || !asks("台风") {
			t.Error("a new warning waits")
		}
		if step(flood, "call_again").Held || !asks("洪水") || asks("大风") {
			t.Error("the dispatcher has let the flood go on, and only that")
		}
		p.texted(p.lin, post, "洪水红色预警", time.Minute)
		draft := api.WarningDraft{Version: gale.Version, Terms: gale.Terms}
		draft.Terms.Advice = "不要出门"
		if must(p.nodes[post].warnings.Change(t.Context(), p.subject(post, "disp-li"), gale.ID, draft)).Held || !asks("大风") {
			t.Error("a changed warning waits")
		}
	})
}

// A browser keeps its key under one origin. A link to the home box led somebody who had enrolled at the post to 请登录.
func TestAnAlarmsLinkOpensWhereItsReaderIsSignedIn(t *testing.T) {
	inPockets(t, LinksMixed, Notifiers{}, func(p *pockets) {
		const page = "https://post.example"
		if err := p.nodes[post].access.Devices.MarkSeenFrom(page, "vol-gao", access.Card{Device: "phone"}, "", time.Now()); err != nil {
			p.t.Fatal(err)
		}
		p.kioskRaises("fire")
		p.texted(p.gao, post, page+"/patrol#", 3*time.Minute)
		p.texted(p.zhang, post, "我去", 3*time.Minute)
		if text := p.zhang.Inbox()[0].Text; strings.Contains(text, page) {
			p.t.Errorf("somebody else is texted %q", text)
		}
	})
}
