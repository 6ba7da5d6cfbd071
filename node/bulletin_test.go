package node

import (
	"bytes"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/configs"
)

var villagePage = "/v1/bulletins/" + xinzhuang

// page returns what a session is served of 辛屯村's bulletin, as text.
func (m *mesh) page(at, token, query string) (string, map[string]any) {
	m.t.Helper()
	status, out := m.call(at, http.MethodGet, villagePage+query, token, nil)
	if status != http.StatusOK {
		m.t.Fatalf("the bulletin at %s: %d %v", at, status, out)
	}
	return fmt.Sprint(out), out
}

// pageShows waits until a resident's phone at a station is shown a text, or is not any more.
func (m *mesh) pageShows(at, text string, want bool) {
	m.t.Helper()
	resident := m.signIn(at, map[string]any{"resident": strings.Repeat("b", 32)})
	for end := time.Now().Add(2 * time.Minute); ; time.Sleep(time.Second) {
		page, _ := m.page(at, resident, "")
		if strings.Contains(page, text) == want {
			return
		}
		if time.Now().After(end) {
			m.t.Fatalf("%q at %s: want shown %v, got %s", text, at, want, page)
		}
	}
}

func noticeFor(d time.Duration, words string) map[string]any {
	return map[string]any{"id": fmt.Sprintf("%x", words), "words": words, "until": time.Now().Add(d)}
}

func TestANoticeReachesItsVillageAndNoDesk(t *testing.T) {
	withPublicPost(t, func(m *mesh, admin string) {
		t := m.t
		tian := m.add(admin, xinzhuang, "田守业", alerts.VillageCadre)
		atPost, atBox := m.phoneOf(admin, tian, post), m.phoneOf(admin, tian, xinzhuang)
		stranger := m.phoneOf(admin, m.add(admin, caojiawu, "别村干部", alerts.VillageCadre), post)
		desk := m.phoneOf(admin, m.add(admin, post, "李静", alerts.Dispatcher), post)

		water := noticeFor(time.Hour, "明天停水")
		m.must(http.StatusForbidden, post, villagePage+"/notices", stranger, water)
		m.must(http.StatusUnprocessableEntity, post, villagePage+"/notices", atPost, noticeFor(-time.Minute, "晚了"))
		m.must(http.StatusUnprocessableEntity, post, villagePage+"/notices", atPost, noticeFor(time.Hour, "\u3164"))
		m.must(http.StatusForbidden, xinzhuang, "/v1/bulletins/"+post+"/notices", atBox, water)
		id := m.must(http.StatusAccepted, post, villagePage+"/notices", atPost, water)["incident"].(string)
		m.must(http.StatusAccepted, post, villagePage+"/notices", atPost, water)
		m.pageShows(xinzhuang, "明天停水", true)
		if page, _ := m.page(post, desk, ""); strings.Count(page, "明天停水") != 1 {
			t.Errorf("sent twice: %s", page)
		}
		for _, path := range []string{"/v1/incidents", "/v1/incidents/" + id, "/v1/due?until=2100-01-01T00:00:00Z", "/v1/bulletins/" + post} {
			if _, out := m.call(post, http.MethodGet, path, desk, nil); strings.Contains(fmt.Sprint(out), "停水") || strings.Contains(fmt.Sprint(out), alerts.NoticeCategory) {
				t.Errorf("%s has the notice: %v", path, out)
			}
		}

		m.net.Isolate(xinzhuang)
		m.must(http.StatusAccepted, xinzhuang, villagePage+"/notices", atBox, noticeFor(5*time.Minute, "谨防诈骗"))
		m.pageShows(xinzhuang, "谨防诈骗", true)
		m.net.Heal()
		m.pageShows(post, "谨防诈骗", true)
		m.stop(post)
		m.start(post)
		m.pageShows(post, "明天停水", true)
		time.Sleep(5 * time.Minute)
		m.pageShows(xinzhuang, "谨防诈骗", false)

		withdrawal := villagePage + "/items/" + id + "/withdrawal"
		m.must(http.StatusForbidden, post, withdrawal, stranger, map[string]any{})
		m.must(http.StatusForbidden, post, "/v1/bulletins/"+caojiawu+"/items/"+id+"/withdrawal", stranger, map[string]any{})
		for range 2 {
			m.must(http.StatusAccepted, xinzhuang, withdrawal, atBox, map[string]any{"id": "once"})
		}
		m.pageShows(post, "明天停水", false)

		for k := range alerts.MaxNotices {
			m.must(http.StatusAccepted, post, villagePage+"/notices", desk, noticeFor(time.Hour, fmt.Sprint("乡镇通知", k)))
			time.Sleep(time.Second)
		}
		m.must(http.StatusConflict, post, villagePage+"/notices", desk, noticeFor(time.Hour, "多一条"))
	})
}

// No search, list or number leads an admin to a notice, so one that named somebody stayed on the disks for five years.
func TestTheWordsOfAnEndedNoticeLeaveTheDisks(t *testing.T) {
	const withdrawn, ended, standing = "任秀英欠费", "王二狗领钱", "月底修路"
	stations := []string{post, xinzhuang, caojiawu}
	inSmallCounty(t, threeVoters, func(m *mesh) {
		cadre := m.signIn(xinzhuang, map[string]any{"person": "cadre-tian"})
		posted := map[string]string{}
		for words, d := range map[string]time.Duration{withdrawn: 24 * time.Hour, ended: 20 * time.Minute, standing: 24 * time.Hour} {
			posted[words] = m.must(http.StatusAccepted, xinzhuang, villagePage+"/notices", cadre, noticeFor(d, words))["incident"].(string)
			m.keptBy(words, stations...)
		}
		m.stop(caojiawu)
		m.must(http.StatusAccepted, xinzhuang, villagePage+"/items/"+posted[withdrawn]+"/withdrawal", cadre, map[string]any{})
		m.keptBy(withdrawn, caojiawu)
		m.start(caojiawu)
		m.keptBy(withdrawn)
		m.keptBy(ended, stations...)
		time.Sleep(70 * time.Minute) // stations sweep every hour
		m.keptBy(ended)
		m.keptBy(standing, stations...)
		for _, at := range stations {
			if texts, _ := m.nodes[at].attachments.Missing(); texts > 0 {
				m.t.Errorf("%s misses %d texts", at, texts)
			}
		}
	})
}

// An older station would take the deleted words for lost ones. What was archived meanwhile goes after the upgrade.
func TestANoticeThatAnOlderProgramKeptIsDeletedLater(t *testing.T) {
	const words = "任秀英欠费"
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.foundOn(LinksMixed, Tables{County: configs.County, Rules: bytes.Replace(configs.Rules, []byte("\narchive: 720h"), []byte("\narchive: 1h"), 1)})
		defer m.end()
		m.makeOlder(older{post: 15})
		m.startCounty(postAlone)
		desk := m.signIn(post, map[string]any{"person": "disp-li"})
		id := m.must(http.StatusAccepted, post, villagePage+"/notices", desk, noticeFor(time.Hour, words))["incident"].(string)
		time.Sleep(time.Minute)
		m.must(http.StatusAccepted, post, villagePage+"/items/"+id+"/withdrawal", desk, map[string]any{})
		time.Sleep(time.Minute)
		m.keptBy(words, post)
		left := must(m.nodes[post].peer.Attachments().Of(id))
		time.Sleep(70 * time.Minute)
		m.keptBy(words)

		for _, d := range left { // as an older program left it
			must(m.nodes[post].peer.Attachments().Put(id, d.Document))
		}
		m.stop(post)
		m.start(post)
		time.Sleep(70 * time.Minute)
		m.keptBy(words)
	})
}

func TestAProposalIsPublicOnlyAsItWasReleased(t *testing.T) {
	withPublicPost(t, func(m *mesh, admin string) {
		t := m.t
		du := m.phoneOf(admin, m.add(admin, xinzhuang, "杜长顺", "proposal_group"), post)
		desk := m.phoneOf(admin, m.add(admin, post, "李静", alerts.Dispatcher), post)
		author, second := m.signIn(post, map[string]any{"resident": strings.Repeat("a", 32)}), m.signIn(post, map[string]any{"resident": strings.Repeat("c", 32)})
		propose := func(by string, more map[string]any) string {
			more["category"], more["note"] = "proposal", "我是任秀英，想要减速带"
			id := m.must(http.StatusAccepted, post, "/v1/alerts", by, more)["incident"].(string)
			time.Sleep(5 * time.Second)
			return id
		}
		do := func(status int, by, id string, body map[string]any) {
			t.Helper()
			m.must(status, post, "/v1/incidents/"+id+"/events", by, body)
			time.Sleep(10 * time.Second)
		}
		seen := func(by, id string) string {
			_, out := m.call(post, http.MethodGet, "/v1/incidents/"+id, by, nil)
			return fmt.Sprint(out)
		}
		answer := func(words, answer string) map[string]any {
			return map[string]any{"kind": "published", "code": "adopted", "words": words, "answer": answer}
		}

		id, alike := propose(author, map[string]any{"station": xinzhuang}), propose(second, map[string]any{"station": xinzhuang})
		do(http.StatusAccepted, desk, alike, map[string]any{"kind": "merged", "into": id})
		do(http.StatusForbidden, author, id, answer("自己公开", "好"))
		do(http.StatusAccepted, du, id, map[string]any{"kind": "accepted"})
		do(http.StatusConflict, du, id, map[string]any{"kind": "feedback", "words": "议过了", "done": "adopted"})
		do(http.StatusConflict, desk, id, map[string]any{"kind": "resolved", "code": "adopted"})
		m.pageShows(post, "减速带", false)
		do(http.StatusAccepted, du, id, answer("建议装减速带", "月底前装好"))
		m.pageShows(xinzhuang, "建议装减速带", true)
		if page, _ := m.page(post, second, "?manage=true"); strings.Contains(page, "任秀英") || strings.Contains(page, id) {
			t.Errorf("the page tells who wrote it: %s", page)
		}
		for by, own := range map[string]string{author: id, second: alike} {
			if receipt := seen(by, own); !strings.Contains(receipt, "月底前装好") || !strings.Contains(receipt, "status:resolved") {
				t.Errorf("an author's receipt: %s", receipt)
			}
		}
		m.must(http.StatusAccepted, post, villagePage+"/items/"+id+"/withdrawal", du, map[string]any{})
		m.pageShows(xinzhuang, "减速带", false)

		// Without the village's code, its place says whose it is. The desk answers, and an erasure takes it down.
		placed := propose(author, map[string]any{"place": map[string]any{"grid": xinzhuang}})
		do(http.StatusAccepted, desk, placed, answer("建议修排水沟", "开春就修"))
		m.pageShows(xinzhuang, "开春就修", true)
		m.must(http.StatusAccepted, post, "/v1/erasures", admin, map[string]any{"incident": placed, "reason": "本人要求"})
		m.pageShows(post, "adopted", false)
		m.pageShows(xinzhuang, "adopted", false)

		private := propose(author, map[string]any{"station": xinzhuang})
		do(http.StatusAccepted, desk, private, answer("", "请到村委会面谈"))
		if receipt := seen(author, private); !strings.Contains(receipt, "面谈") || !strings.Contains(receipt, "status:resolved") {
			t.Errorf("answered in private: %s", receipt)
		}
		m.pageShows(post, "面谈", false)
	})
}
