package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/client"
)

// pushWait limits each wait for another process, on a busy machine.
const pushWait = 30 * time.Second

// ntfyProgram finds ntfy, which is both its client and its server.
func ntfyProgram(t testing.TB) string {
	t.Helper()
	if testing.Short() {
		t.Skip("needs ntfy")
	}
	program, err := exec.LookPath("ntfy")
	if err != nil && os.Getenv("HIVE_TEST_NEEDS_NTFY") != "" {
		t.Fatal(err)
	} else if err != nil {
		t.Skip("ntfy is not on the PATH; .ci/run shows how to install it")
	}
	return program
}

// process is a program that ends with the test.
type process struct {
	*exec.Cmd
	out, err buffer
}

// startProcess leaves out ntfy's variables, so that only its arguments say where it connects.
func startProcess(t testing.TB, program string, args ...string) *process {
	t.Helper()
	p := &process{Cmd: exec.CommandContext(t.Context(), program, args...)}
	p.Stdout, p.Stderr = &p.out, &p.err
	p.Env = slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, "NTFY_") })
	if err := p.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if _ = p.Wait(); t.Failed() {
			t.Logf("%s %s printed:\n%s%s", filepath.Base(program), args[0], &p.out, &p.err)
		}
	})
	return p
}

// lonePost is a county of one police post, in a process of its own and without the demo. No page is open.
type lonePost struct {
	*process
	t           testing.TB
	url         string
	kiosk, desk *client.Client // the kiosk has no session
	deskToken   string
}

func volunteerNamed(name string) api.PersonChange {
	return api.PersonChange{ID: alerts.PersonID(uuid.NewString()), Name: &name, Grants: &[]alerts.Grant{{Role: alerts.Volunteer}}}
}

// startLonePost starts a post whose register has these people, and one who is admin and dispatcher.
func startLonePost(t testing.TB, people ...api.PersonChange) *lonePost {
	t.Helper()
	const password = "seven horses by the well"
	hash, err := access.NewPasswords().Hash(t.Context(), password)
	if err != nil {
		t.Fatal(err)
	}
	desk := volunteerNamed("于工")
	desk.Login, desk.Password, desk.Grants = new("yu"), &hash, &[]alerts.Grant{{Role: alerts.Admin}, {Role: alerts.Dispatcher}}
	_, dir, _ := initOwnCounty(t)
	file := filepath.Join(dir, node.ConfigFile)
	cfg, err := node.LoadConfig(file)
	if err != nil || cfg.Demo {
		t.Fatalf("demo %t, %v", cfg.Demo, err)
	}
	writeRegister(t, cfg, append(people, desk))
	p := &lonePost{process: startProcess(t, os.Args[0], "serve", "--config", file), t: t, url: "http://" + cfg.HTTP}
	p.kiosk = client.New("http://"+cfg.Kiosk, client.Options{})
	visitor := client.New(p.url, client.Options{})
	until(t, pushWait, "the desk signs in", func() bool {
		session, err := visitor.SignIn(t.Context(), api.SignInForm{Login: "yu", Password: password})
		p.desk, p.deskToken = visitor.WithToken(session.Token).WithWait(10*time.Second), session.Token
		return err == nil
	})
	return p
}

// writeRegister gives a stopped station its people in one change; the API takes push addresses only one at a time.
func writeRegister(t testing.TB, cfg node.Config, people []api.PersonChange) {
	t.Helper()
	n, err := node.Open(cfg, zap.NewNop())
	if err != nil {
		t.Fatal(err)
	}
	defer n.Close()
	if _, err := n.ChangePeople(t.Context(), alerts.Subject{}, uuid.NewString(), "lianhe-post", people); err != nil {
		t.Fatal(err)
	}
	until(t, pushWait, "the register is in force", func() bool { _, known := n.Contact(people[0].ID); return known })
}

// atKiosk opens a session of the kiosk.
func (p *lonePost) atKiosk() *client.Client {
	p.t.Helper()
	kiosk, err := p.kiosk.As(p.t.Context(), api.SignInForm{Kiosk: true})
	if err != nil {
		p.t.Fatal(err)
	}
	return kiosk
}

func (p *lonePost) raise(kiosk *client.Client, category string) alerts.IncidentID {
	p.t.Helper()
	raised, err := kiosk.Raise(p.t.Context(), api.RaiseRequest{Category: category})
	if err != nil {
		p.t.Fatal(err)
	}
	return raised.Incident
}

func (p *lonePost) decide(in alerts.IncidentID, what alerts.Body) {
	p.t.Helper()
	if _, err := p.desk.Do(p.t.Context(), in, client.Action{Body: what}); err != nil {
		p.t.Fatal(err)
	}
}

// printedPush is a message as ntfy's client prints it.
type printedPush struct {
	ID, Title, Message string
	Priority           int
	Actions            []printedAction
}

type printedAction struct{ Action, Label, Method, URL, Body string }

func printedPushes(t *testing.T, out string) (all []printedPush) {
	t.Helper()
	for line := range strings.Lines(out) {
		var m printedPush
		if !strings.HasSuffix(line, "\n") {
			break // it is still being written
		} else if err := json.Unmarshal([]byte(line), &m); err != nil {
			t.Fatalf("%v: %s", err, line)
		}
		all = append(all, m)
	}
	return all
}

// press does what the app does with a button.
func (m printedPush) press(t *testing.T, label string) {
	t.Helper()
	k := slices.IndexFunc(m.Actions, func(a printedAction) bool { return a.Label == label && a.Action == "http" })
	if k < 0 {
		t.Fatalf("no button %s in %+v", label, m)
	}
	a := m.Actions[k]
	ctx, cancel := context.WithTimeout(t.Context(), pushWait)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, cmp.Or(a.Method, http.MethodPost), a.URL, strings.NewReader(a.Body))
	if err != nil || req.URL.Hostname() != "127.0.0.1" {
		t.Fatalf("%s leads to %s: %v", label, a.URL, err)
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	if resp.Body.Close(); resp.StatusCode/100 != 2 {
		t.Fatalf("%s is answered with %s", label, resp.Status)
	}
}

// With every page closed, ntfy's own client gets a kiosk's alarm, its button answers, and the end arrives.
func TestTheRealNtfyClientHearsAndAnswersAnAlarm(t *testing.T) {
	program, lin := ntfyProgram(t), volunteerNamed("林晓")
	post := startLonePost(t, lin)
	out, err := hive(t, "people", "invite", "林晓", "--ntfy", "--url", post.url, "--token", post.deskToken)
	address := regexp.MustCompile(regexp.QuoteMeta(post.url) + `/(bell-\w+)`).FindStringSubmatch(out)
	if err != nil || address == nil {
		t.Fatalf("%v\n%s", err, out)
	}
	config := filepath.Join(t.TempDir(), "client.yml") // without it, the default host is a public one
	if err := os.WriteFile(config, fmt.Appendf(nil, "default-host: %s\n", post.url), 0o600); err != nil {
		t.Fatal(err)
	}
	phone := startProcess(t, program, "subscribe", "--config", config, address[0])
	next := func(had int, what string) printedPush {
		until(t, pushWait, what, func() bool { return len(printedPushes(t, phone.out.String())) > had })
		return printedPushes(t, phone.out.String())[had]
	}
	until(t, pushWait, "the client subscribes", func() bool {
		var bell api.BellView
		return post.desk.Get(t.Context(), "/v1/people/"+string(lin.ID)+"/bell", &bell) == nil && bell.Listening
	})

	fire := post.raise(post.atKiosk(), "fire")
	alarm := next(0, "the alarm is printed")
	if alarm.Priority != 5 || !strings.Contains(alarm.Title+alarm.Message, "火情") {
		t.Errorf("the alarm is %+v", alarm)
	}
	poll := startProcess(t, program, "subscribe", "--config", config, "--poll", address[0])
	until(t, pushWait, "a poll prints the alarm", func() bool { return len(printedPushes(t, poll.out.String())) > 0 })
	if polled := printedPushes(t, poll.out.String())[0]; polled.ID != alarm.ID || poll.Wait() != nil {
		t.Errorf("a poll has %+v and ends with %v; the stream had %+v", polled, poll.ProcessState, alarm)
	}

	alarm.press(t, "我去")
	until(t, pushWait, "the answer is on the record", func() bool {
		i, err := post.desk.Incident(t.Context(), fire)
		return err == nil && slices.ContainsFunc(i.Timeline, func(l alerts.ShownLine) bool {
			return l.Kind == alerts.KindAccepted && l.By == lin.ID && l.Index > 0 && l.Verdict == alerts.Accepted
		})
	})

	post.decide(fire, &alerts.StoodDown{})
	for k, ended := 1, false; !ended; k++ {
		m := next(k, "the end is printed")
		if ended = strings.Contains(m.Title+m.Message, "已结束"); m.ID == alarm.ID || m.Priority == 5 {
			t.Errorf("after the answer, this would ring again or replace the alarm: %+v", m)
		}
	}
	if strings.Contains(post.out.String()+post.err.String(), address[1]) {
		t.Error("the station logged the address")
	}
}
