package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
)

const loggedPassword = "四个互不相干的词语放在一起"

// loggedOffice is a county whose admin reads the log of access after each step.
type loggedOffice struct {
	*mesh
	admin string
	read  int // lines that earlier steps have caused
}

// search returns the lines as words, the oldest first and without those of searches, and the state of each station.
func (o *loggedOffice) search(token, query string) (lines []string, states map[any]any) {
	o.t.Helper()
	states = map[any]any{}
	for next, more := "", true; more; {
		time.Sleep(time.Second)
		status, page := o.call(post, http.MethodGet, "/v1/access-log?limit=17&next="+url.QueryEscape(next)+"&"+query, token, nil)
		if status != http.StatusOK {
			o.t.Fatalf("%s: %d %v", query, status, page)
		}
		for _, l := range page["lines"].([]any) {
			var words []string
			for _, key := range []string{"kind", "what", "result", "who_name", "whom_name", "public", "gained", "lost", "times"} {
				if v, has := l.(map[string]any)[key]; has && v != "ok" {
					words = append(words, fmt.Sprint(v))
				}
			}
			if words[0] != "log" {
				lines = slices.Insert(lines, 0, strings.Join(words, " "))
			}
		}
		for _, s := range page["stations"].([]any) {
			states[s.(map[string]any)["id"]] = s.(map[string]any)["state"]
		}
		next, more = page["next"].(string)
	}
	return lines, states
}

// logged checks all that has been written since the last step.
func (o *loggedOffice) logged(want ...string) {
	o.t.Helper()
	time.Sleep(5 * time.Second) // until a change is in force everywhere
	all, _ := o.search(o.admin, "")
	if diff := cmp.Diff(slices.Sorted(slices.Values(want)), slices.Sorted(slices.Values(all[o.read:]))); diff != "" {
		o.t.Errorf("new lines (-want +got):\n%s", diff)
	}
	o.read = len(all)
}

func (o *loggedOffice) add(name, home string, g alerts.Grant) (path, link string) {
	path = "/v1/people/" + o.must(http.StatusAccepted, post, "/v1/people", o.admin, map[string]any{"home": home, "name": name, "grants": []alerts.Grant{g}})["person"].(string)
	time.Sleep(5 * time.Second)
	return path, o.must(http.StatusOK, post, path+"/invitation", o.admin, nil)["link"].(string)
}

func (o *loggedOffice) setPassword(link, login string) (token string) {
	_, code, _ := strings.Cut(link, "#")
	form := map[string]any{"code": code, "login": login, "password": loggedPassword, "name": "余管理", "phone": "13800000001"}
	return o.must(http.StatusOK, post, "/v1/enrolments", "", form)["session"].(map[string]any)["token"].(string)
}

// send asks the post through a gateway, and returns the answer as it is.
func (o *loggedOffice) send(method, path, token, contentType, body string) []byte {
	o.t.Helper()
	host := o.net.Host(o.machine[post])
	link := http.Transport{DisableKeepAlives: true, DialContext: func(ctx context.Context, _, addr string) (net.Conn, error) { return host.Dial(ctx, addr) }}
	req, _ := http.NewRequestWithContext(o.t.Context(), method, "http://"+o.configs[post].HTTP+path, strings.NewReader(body))
	req.Header = http.Header{"Authorization": {"Bearer " + token}, "Content-Type": {contentType}, "X-Forwarded-For": {"192.0.2.7, 10.0.0.5"}}
	resp, err := link.RoundTrip(req)
	if err != nil {
		o.t.Fatal(err)
	}
	defer resp.Body.Close()
	answer, _ := io.ReadAll(resp.Body)
	if resp.StatusCode != http.StatusOK {
		o.t.Fatalf("%s: %d %s", path, resp.StatusCode, answer)
	}
	return answer
}

func TestTheLogOfAccess(t *testing.T) {
	longTier(t)
	inOwnCounty(t, []string{post, caojiawu, xinzhuang}, func(m *mesh) {
		o := &loggedOffice{mesh: m}
		m.stop(post)
		cfg := m.configs[post]
		cfg.TrustedProxies = []string{"10.0.0.0/28"}
		m.configs[post] = cfg
		m.start(post)
		time.Sleep(30 * time.Second)
		link, _, err := InviteFirstAdmin(m.configs[post].Dir)
		if err != nil || NoteCommand(m.configs[post].Dir, "people-first-admin", true) != nil {
			m.t.Fatal("no first admin", err)
		}
		o.admin = o.setPassword(link, "yu-login")
		o.logged("command people-first-admin", "rights added 余管理 余管理 [admin]", "credentials new-password 余管理 余管理", "enrolment password 余管理")
		o.guessesAndExports()
		o.thePublicSideIsLeftOut()
		o.anOfficerComesAndGoes()
		o.manyAtOnce()
		o.aCadreInvitesAtABoxThatIsCutOff()
		o.anAuditorKeepsToHisArea()

		for _, s := range []string{post, caojiawu, xinzhuang} {
			files, _ := disk.Glob(filepath.Join(m.configs[s].Dir, config.AccessLogDir), "*")
			if len(files) == 0 != (s == xinzhuang) {
				m.t.Errorf("%s has the files %v", s, files)
			}
			for _, f := range files {
				text, _ := os.ReadFile(f)
				for _, word := range []string{"余管理", "yu-login", "13800000001", loggedPassword, "13700000"} {
					if strings.Contains(string(text), word) {
						m.t.Errorf("%s holds %s", f, word)
					}
				}
			}
		}
		before, _ := o.search(o.admin, "")
		backups := m.setUpBackups(caojiawu)
		m.stop(caojiawu)
		if _, states := o.search(o.admin, ""); !cmp.Equal(states, map[any]any{post: "searched", caojiawu: "silent"}) {
			m.t.Errorf("with a post down: %v", states)
		}
		m.restore(caojiawu, backups)
		m.start(caojiawu)
		time.Sleep(time.Minute)
		if after, _ := o.search(o.admin, ""); !slices.Equal(before, after) {
			m.t.Errorf("after a restore: %s", cmp.Diff(before, after))
		}
		o.anAlarmDuringAFlood()
	})
}

func (o *loggedOffice) guessesAndExports() {
	for range 12 {
		o.call(caojiawu, http.MethodPost, "/v1/session", "", map[string]any{"login": "yu-login", "password": "wrong"})
	}
	o.logged(append(slices.Repeat([]string{"sign_in password wrong_password 余管理"}, 10), slices.Repeat([]string{"sign_in password too_many_tries 余管理"}, 2)...)...)
	o.must(http.StatusUnauthorized, post, "/v1/session", o.admin, map[string]any{"login": loggedPassword, "password": "yu-login"})
	o.must(http.StatusNotFound, post, "/v1/enrolments/look", "", map[string]any{"code": "12345678"})
	desk := o.must(http.StatusOK, post, "/v1/session", "", map[string]any{"login": "yu-login", "password": loggedPassword})["token"].(string)
	for _, path := range []string{"/v1/people", "/v1/lists/people.csv", "/v1/lists/stations.xlsx", "/v1/lists/people.xlsx"} {
		o.send(http.MethodGet, path, desk, "", "")
	}
	o.call(post, http.MethodDelete, "/v1/session", desk, nil)
	o.logged("sign_in password wrong_password", "enrolment invitation-code no_invitation", "sign_in password 余管理",
		"export export-people-csv 余管理", "export export-stations-xlsx 余管理", "export export-people-xlsx 余管理", "sign_out sign-out 余管理")
	if got, _ := o.search(o.admin, "q=192.0.2.7"); len(got) != 3 {
		o.t.Errorf("from behind the gateway: %q", got)
	}
}

func (o *loggedOffice) thePublicSideIsLeftOut() {
	_, link := o.add("韩梅", xinzhuang, alerts.Grant{Role: alerts.Volunteer})
	o.logged("rights changed 余管理 1 [volunteer]", "invitation invite-person 余管理 韩梅")
	_, token := o.enrol(post, link).signIn(caojiawu)
	o.call(caojiawu, http.MethodGet, "/v1/people", token, nil)
	o.call(caojiawu, http.MethodDelete, "/v1/session", token, nil)
	o.must(http.StatusOK, post, "/v1/session", "", map[string]any{"resident": strings.Repeat("a", 32)})
	o.call(post, http.MethodPost, "/v1/session", "", map[string]any{"kiosk": true})
	o.logged("enrolment card 韩梅")
}

func (o *loggedOffice) anOfficerComesAndGoes() {
	path, link := o.add("李警官", post, alerts.Grant{Role: alerts.Officer})
	phone := o.enrol(post, link)
	_, token := phone.signIn(post)
	for range 3 {
		phone.signIn(caojiawu) // the first time is a sign-in
	}
	o.logged("rights added 余管理 李警官 [officer]", "invitation invite-person 余管理 李警官", "enrolment card 李警官", "sign_in card 李警官")
	o.must(http.StatusForbidden, post, path, token, map[string]any{"grants": []alerts.Grant{{Role: alerts.Admin}}})
	o.call(post, http.MethodDelete, "/v1/session", token, nil)
	phone.signIn(post)
	o.logged("rights change-person forbidden 李警官 李警官", "sign_out sign-out 李警官", "sign_in card 李警官")
	o.must(http.StatusAccepted, post, path, o.admin, map[string]any{"grants": []alerts.Grant{{Role: alerts.Dispatcher}}})
	o.logged("rights changed 余管理 李警官 [dispatcher] [officer]")
	o.must(http.StatusAccepted, post, path, o.admin, map[string]any{"home": caojiawu})
	o.logged("rights moved 余管理 李警官")
	o.must(http.StatusAccepted, post, path+"/end", o.admin, map[string]any{})
	o.logged("rights end-access 余管理 李警官")
	phone.signIn(post)
	phone.signIn(post)
	o.logged("sign_in card access_ended 李警官")
}

func (o *loggedOffice) manyAtOnce() {
	o.must(http.StatusAccepted, post, "/v1/stations/"+post+"/people", o.admin, json.RawMessage(`{"people":[{"name":"王调度","grants":[{"role":"dispatcher"}]}]}`))
	o.logged("rights added 余管理 王调度 [dispatcher]")
	list := func(path, choices string) []byte {
		const part = "--b\r\nContent-Disposition: form-data; name=%s\r\n\r\n%s\r\n"
		file := fmt.Sprintf("name,phone,home,roles\n赵警官,13800000011,%[1]s,officer\n钱一,13800000012,%[1]s,volunteer\n孙二,13800000013,%[1]s,volunteer\n", post)
		return o.send(http.MethodPost, path, o.admin, "multipart/form-data; boundary=b", fmt.Sprintf(part+part+"--b--", "file", file, "choices", choices))
	}
	var preview api.ListPreview
	if answer := list("/v1/lists/people/check", "{}"); json.Unmarshal(answer, &preview) != nil || preview.Confirm == "" {
		o.t.Fatalf("preview: %s", answer)
	}
	list("/v1/lists/people", `{"accept":true,"confirm":"`+preview.Confirm+`"}`)
	o.logged("rights added 余管理 赵警官 [officer]", "rights changed 余管理 2 [volunteer]")

	var people []string
	for k := range 20 {
		people = append(people, fmt.Sprintf(`{"name":"村民%d","phone":"137000001%02[1]d","grants":[{"role":"volunteer"}]}`, k))
	}
	o.must(http.StatusAccepted, post, "/v1/stations/"+post+"/people", o.admin, json.RawMessage(`{"people":[`+strings.Join(people, ",")+`]}`))
	o.logged("rights changed 余管理 20 [volunteer]")
	for _, path := range []string{"/v1/people", "/v1/people", "/v1/lists/people.csv"} {
		o.send(http.MethodGet, path, o.admin, "", "")
	}
	o.logged("export list-people 余管理", "export export-people-csv 余管理")
}

// A cadre could enrol his own phone in a villager's name without a trace.
func (o *loggedOffice) aCadreInvitesAtABoxThatIsCutOff() {
	her := o.mesh.add(o.admin, xinzhuang, "刘芳", alerts.Volunteer)
	_, link := o.add("田守业", xinzhuang, alerts.Grant{Role: alerts.VillageCadre})
	phone := o.enrol(post, link)
	o.invitation(post, o.admin, "kiosk:"+xinzhuang)
	o.logged("rights changed 余管理 1 [volunteer]", "rights changed 余管理 1 [village_cadre]", "invitation invite-person 余管理 田守业",
		"enrolment card 田守业", "invitation invite-person 余管理")

	o.net.Isolate(o.machine[xinzhuang])
	_, cadre := phone.signIn(xinzhuang)
	o.invitation(xinzhuang, cadre, her)
	time.Sleep(5 * time.Minute)
	o.enrol(xinzhuang, o.invitation(xinzhuang, cadre, her))
	o.stop(xinzhuang)
	o.start(xinzhuang)
	o.logged()
	o.net.Heal()
	time.Sleep(3 * time.Minute)
	o.logged("invitation invite-person 田守业 刘芳 2", "enrolment card 刘芳")
	if got, _ := o.search(o.admin, "q="+xinzhuang); len(got) != 2 {
		o.t.Errorf("on the word of the box: %q", got)
	}
	if kept, _ := os.ReadFile(filepath.Join(o.configs[xinzhuang].Dir, accessDir, "unsent-lines.json")); string(kept) != "[]" {
		o.t.Errorf("the box still has %s", kept)
	}
}

func (o *loggedOffice) anAuditorKeepsToHisArea() {
	n := o.nodes[post]
	path, link := o.add("金审计", caojiawu, alerts.Grant{Role: alerts.Auditor, Area: n.Territory().AreaNear(*n.county.PlaceOf(alerts.StationID(caojiawu)))})
	auditor := o.setPassword(link, "jin")
	o.must(http.StatusUnauthorized, post, path, auditor, map[string]any{"current_password": "wrong", "password": "another four unrelated words"})
	time.Sleep(5 * time.Second)
	for query, want := range map[string][]string{
		"failed=true": {"sign_in card access_ended 李警官", "credentials new-password wrong_password 金审计 金审计"},
		"kind=rights&q=" + url.QueryEscape("李"): {"rights moved 余管理 李警官", "rights end-access 余管理 李警官"},
		"kind=export":   nil,
		"to=1999-01-01": nil,
	} {
		if got, states := o.search(auditor, query); !slices.Equal(got, want) || states[caojiawu] != "searched" {
			o.t.Errorf("%s: %q, %v; want %q", query, got, states, want)
		}
	}
	for _, query := range []string{"from=yesterday", "from=2026-03-02&to=2026-03-01", "next=x"} {
		if status, _ := o.call(post, http.MethodGet, "/v1/access-log?"+query, auditor, nil); status != http.StatusUnprocessableEntity {
			o.t.Errorf("%s: %d", query, status)
		}
	}
}

// anAlarmDuringAFlood puts a file where the log's directory was, which stops root too.
func (o *loggedOffice) anAlarmDuringAFlood() {
	_, link := o.add("周警官", post, alerts.Grant{Role: alerts.Officer})
	_, officer := o.enrol(post, link).signIn(post)
	phone := o.screenWith(officer, "zhou", post, []float64{116.5, 39.32})
	desk, _ := o.staffAtDesk(o.admin, "wu", alerts.Dispatcher)
	time.Sleep(5 * time.Second)
	dir := filepath.Join(o.configs[post].Dir, config.AccessLogDir)
	if err := errors.Join(os.Rename(dir, dir+".away"), os.WriteFile(dir, nil, 0o600)); err != nil {
		o.t.Fatal(err)
	}
	var flood sync.WaitGroup
	defer flood.Wait()
	for k := range 600 { // for three seconds
		flood.Go(func() {
			time.Sleep(time.Duration(k) * 5 * time.Millisecond)
			o.call(post, http.MethodPost, "/v1/session", "", map[string]any{"login": "wu", "password": "wrong"})
		})
	}
	time.Sleep(time.Second)
	began := time.Now()
	alarm := map[string]any{"id": "fire", "category": "fire", "place": map[string]any{"grid": xinzhuang}}
	id := o.must(http.StatusAccepted, post, "/v1/alerts", desk, alarm)["incident"].(string)
	phone.hears(id, time.Second)
	o.must(http.StatusAccepted, post, "/v1/incidents/"+id+"/events", officer, map[string]any{"kind": "accepted"})
	if took := time.Since(began); took > time.Second {
		o.t.Errorf("the alarm was raised, heard and accepted in %v", took)
	}
	flood.Wait()
	o.eventually(time.Minute, "the post says that its log is not written", func() bool {
		return slices.Contains(o.troubleCodes(post), "access_log_unwritten")
	})
	if err := errors.Join(os.Remove(dir), os.Rename(dir+".away", dir)); err != nil {
		o.t.Fatal(err)
	}
	if lines, _ := o.search(o.admin, "failed=true"); !slices.Contains(lines, "sign_in password wrong_password wu") {
		o.t.Errorf("after the repair: %q", lines)
	}
}
