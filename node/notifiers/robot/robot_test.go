package robot

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"
	"unicode/utf8"

	"go.uber.org/zap"

	"hivemesh/node/notifiers"
	"hivemesh/node/notifiers/internal/outbound"
)

const (
	key    = "k3y-of-the-robot"
	secret = "SECs3cret"
	alarm  = "火灾 辛庄村 东头"
)

var paths = map[string]string{
	"企业微信": "/cgi-bin/webhook/send?key=", "钉钉": "/robot/send?access_token=", "飞书": "/open-apis/bot/v2/hook/",
}

// group is the makers' servers as their manuals describe them. It shares no code with the robot.
type group struct {
	secret, keyword string
	texts           []string
	requests        []time.Time
}

func (g *group) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	g.requests = append(g.requests, time.Now())
	var body struct {
		Msgtype, Timestamp, Sign string
		Type                     string `json:"msg_type"`
		Text                     struct{ Content string }
		Content                  struct{ Text string }
	}
	if r.Method != http.MethodPost || !strings.HasPrefix(r.Header.Get("Content-Type"), "application/json") || json.NewDecoder(r.Body).Decode(&body) != nil {
		http.Error(w, `{"code":9499,"msg":"Bad Request"}`, http.StatusBadRequest)
		return
	}
	q, form, text := r.URL.Query(), `{"errcode":%d,"errmsg":%q}`, body.Text.Content
	code, words := 0, "ok"
	refuse := func(when bool, c int, w string) {
		if when && code == 0 {
			code, words = c, w
		}
	}
	switch r.URL.Path {
	case "/cgi-bin/webhook/send":
		refuse(q.Get("key") != key, 93000, "invalid webhook url "+r.URL.String())
		refuse(g.within(time.Minute) > 20, 45009, "api freq out of limit")
		refuse(body.Msgtype != "text" || text == "" || len(text) > 2048, 40058, "invalid content")
	case "/robot/send":
		ms, _ := strconv.ParseInt(q.Get("timestamp"), 10, 64)
		refuse(q.Get("access_token") != key, 300005, "token is not exist")
		refuse(g.secret != "" && time.Since(time.UnixMilli(ms)).Abs() > time.Hour, 310000, "invalid timestamp")
		refuse(g.secret != "" && !signs(q.Get("sign"), g.secret, fmt.Sprintf("%d\n%s", ms, g.secret)), 310000, "sign not match")
		refuse(!strings.Contains(text, g.keyword), 310000, "description:关键词不匹配")
		refuse(g.within(time.Minute) > 20, 130101, "send too fast, exceed 20 times per minute")
		refuse(body.Msgtype != "text" || text == "", 40035, "缺少参数 json")
	default:
		form, text = `{"code":%d,"data":{},"msg":%q}`, body.Content.Text
		s, _ := strconv.ParseInt(body.Timestamp, 10, 64)
		refuse(r.URL.Path != paths["飞书"]+key, 19001, "param invalid: incoming webhook access token invalid")
		refuse(g.secret != "" && (time.Since(time.Unix(s, 0)).Abs() > time.Hour || !signs(body.Sign, fmt.Sprintf("%d\n%s", s, g.secret), "")), 19021, "sign match fail")
		refuse(!strings.Contains(text, g.keyword), 19024, "Key Words Not Found")
		refuse(g.within(time.Second) > 5 || g.within(time.Minute) > 100, 11232, "frequency limited")
		refuse(body.Type != "text" || text == "", 19002, "params error")
	}
	if code == 0 {
		g.texts = append(g.texts, text)
	}
	fmt.Fprintf(w, form, code, words)
}

func (g *group) within(d time.Duration) int {
	return len(g.requests) - slices.IndexFunc(g.requests, func(at time.Time) bool { return time.Since(at) <= d })
}

func signs(signature, key, message string) bool {
	got, err := base64.StdEncoding.DecodeString(signature)
	mac := hmac.New(sha256.New, []byte(key))
	io.WriteString(mac, message)
	return err == nil && hmac.Equal(got, mac.Sum(nil))
}

// inMemory calls a handler without a socket, so that tests can use virtual time.
type inMemory struct{ http.Handler }

func (m inMemory) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	m.ServeHTTP(w, r)
	if err := r.Context().Err(); err != nil {
		return nil, err
	}
	return w.Result(), nil
}

func robotOf(t *testing.T, path, secret string, server http.Handler) *Robot {
	t.Helper()
	r, err := New("http://127.0.0.1"+path, secret, time.Now)
	if err != nil {
		t.Fatal(err)
	}
	r.client.Transport = inMemory{server}
	return r
}

func say(t *testing.T, r *Robot, text string) error {
	t.Helper()
	err := r.Notify(t.Context(), notifiers.Message{To: "13800000000", Text: text})
	for _, private := range []string{key, secret, alarm} {
		if err != nil && strings.Contains(err.Error(), private) {
			t.Errorf("the error tells %q: %v", private, err)
		}
	}
	return err
}

func TestEachMakerTakesAnAlarmOverTLSByTheCountysClock(t *testing.T) {
	for _, c := range [][2]string{{"企业微信", ""}, {"钉钉", ""}, {"钉钉", secret}, {"飞书", ""}, {"飞书", secret}} {
		g, now := &group{secret: c[1]}, time.Now()
		s := httptest.NewUnstartedServer(g)
		s.Config.ErrorLog = log.New(io.Discard, "", 0)
		s.StartTLS()
		r, err := New(s.URL+paths[c[0]]+key, c[1], func() time.Time { return now })
		if err != nil || r.Make() != c[0] {
			t.Fatalf("%v: %v, %v", c, r, err)
		}
		if err := say(t, r, alarm); !errors.As(err, &x509.UnknownAuthorityError{}) {
			t.Errorf("%v, with a certificate that nobody vouches for: %v", c, err)
		}
		roots := x509.NewCertPool()
		roots.AddCert(s.Certificate())
		r.client.Transport.(*http.Transport).TLSClientConfig.RootCAs = roots
		if err := say(t, r, alarm); err != nil {
			t.Errorf("%v: %v", c, err)
		}
		now = s.Certificate().NotAfter.Add(time.Hour)
		if err := say(t, r, alarm); !errors.As(err, &x509.CertificateInvalidError{}) {
			t.Errorf("%v, after the certificate's end: %v", c, err)
		}
		if s.Close(); !slices.Equal(g.texts, []string{alarm}) {
			t.Errorf("%v: the group has %q", c, g.texts)
		}
	}
}

func TestAWrongSettingIsAFaultThatSaysWhatToDo(t *testing.T) {
	for _, c := range []struct {
		make, key, secret string
		clockOff          time.Duration
		group             group
		want              error
	}{
		{"企业微信", key + "x", "", 0, group{}, errKey},
		{"钉钉", key + "x", "", 0, group{}, errKey},
		{"飞书", key + "x", "", 0, group{}, errKey},
		{"钉钉", key, secret + "x", 0, group{secret: secret}, errSignature},
		{"飞书", key, secret + "x", 0, group{secret: secret}, errSignature},
		{"钉钉", key, "", 0, group{secret: secret}, errSignature},
		{"钉钉", key, secret, 2 * time.Hour, group{secret: secret}, errSignature},
		{"飞书", key, secret, 2 * time.Hour, group{secret: secret}, errSignature},
		{"钉钉", key, "", 0, group{keyword: "通知"}, errKeyword},
		{"飞书", key, "", 0, group{keyword: "通知"}, errKeyword},
	} {
		synctest.Test(t, func(t *testing.T) {
			r := robotOf(t, paths[c.make]+c.key, c.secret, &c.group)
			r.now = func() time.Time { return time.Now().Add(c.clockOff) }
			_ = say(t, r, alarm)
			q := notifiers.Start(r, zap.NewNop(), func(string) bool { return true }, func(string, notifiers.Outcome) {})
			defer q.Close()
			if err := q.Put(notifiers.Message{Incident: "fire", Text: alarm}); err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
			if err := q.Fault(); !errors.Is(err, c.want) || !strings.Contains(err.Error(), c.make) {
				t.Errorf("%+v: the fault is %v", c, err)
			}
		})
	}
}

func TestABurstStaysUnderTheMakersRate(t *testing.T) {
	for name, within := range map[string]time.Duration{"企业微信": 14 * time.Minute, "钉钉": 14 * time.Minute, "飞书": 3 * time.Minute} {
		synctest.Test(t, func(t *testing.T) {
			g, start := &group{}, time.Now()
			r := robotOf(t, paths[name]+key, "", g)
			for k := range 250 {
				if err := say(t, r, alarm); err != nil {
					t.Fatalf("%s, message %d: %v", name, k, err)
				}
			}
			if took := time.Since(start); took > within || g.requests[3] != start || len(r.attempts) > 100 {
				t.Errorf("%s took %v, the fourth message %v, and remembers %d", name, took, g.requests[3].Sub(start), len(r.attempts))
			}
		})
	}
}

func TestTheWaitForATurnEndsWithItsContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, start := &group{}, time.Now()
		r := robotOf(t, paths["钉钉"]+key, "", g)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		var err error
		for k := 0; k <= 20 && err == nil; k++ {
			err = r.Notify(ctx, notifiers.Message{Text: alarm})
		}
		if !errors.Is(err, context.DeadlineExceeded) || time.Since(start) != time.Second {
			t.Errorf("after %v: %v", time.Since(start), err)
		}
	})
}

// The queue tries new messages at once and old ones at least every five minutes, so the robot must keep the pause itself.
func TestABlockedRobotIsLeftAlone(t *testing.T) {
	for name, block := range map[string]time.Duration{"企业微信": time.Minute, "钉钉": 10 * time.Minute, "飞书": 10 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			g := &group{requests: slices.Repeat([]time.Time{time.Now()}, 20)} // another program uses the same robot
			r := robotOf(t, paths[name]+key, "", g)
			for _, left := range []time.Duration{block, block / 2} {
				var wait *notifiers.WaitError
				if err := say(t, r, alarm); !errors.As(err, &wait) || wait.After != left || len(g.requests) != 21 {
					t.Fatalf("%s, %v before the end: %v (%+v) after %d requests", name, left, err, wait, len(g.requests))
				}
				time.Sleep(block / 2)
			}
			time.Sleep(time.Millisecond) // the maker's minute includes its last instant
			if err := say(t, r, alarm); err != nil {
				t.Errorf("%s, after the block: %v", name, err)
			}
		})
	}
}

func TestOnlyTheMakersOwnYesCountsAsSent(t *testing.T) {
	const yes = `{"errcode":0,"code":0}`
	answers := func(status int, body string) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status); io.WriteString(w, body) }
	}
	for what, server := range map[string]http.HandlerFunc{
		"a sign-in page":      answers(200, "<html>请登录</html>"),
		"nothing":             answers(200, ""),
		"other JSON":          answers(200, `{"status":1111,"punish":"deny"}`),
		"null":                answers(200, `{"errcode":null,"code":null}`),
		"half an answer":      answers(200, yes[:15]),
		"an endless answer":   answers(200, strings.Repeat(" ", 1<<20)+yes),
		"an unknown code":     answers(200, `{"errcode":-1,"code":-1,"errmsg":"`+alarm+`"}`),
		"a yes inside a 502":  answers(502, yes),
		"too many, as HTTP":   answers(429, ""),
		"silence":             func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() },
		"a redirect to a yes": func(w http.ResponseWriter, r *http.Request) { redirect(w, r, answers(200, yes)) },
	} {
		for name, path := range paths {
			synctest.Test(t, func(t *testing.T) {
				start := time.Now()
				if err := say(t, robotOf(t, path+key, "", server), alarm); err == nil || errors.Is(err, notifiers.ErrPermanent) || time.Since(start) > outbound.Timeout {
					t.Errorf("%s answers %s: %v after %v", name, what, err, time.Since(start))
				}
			})
		}
	}
}

func redirect(w http.ResponseWriter, r *http.Request, to http.Handler) {
	if r.URL.Path == "/elsewhere" {
		to.ServeHTTP(w, r)
		return
	}
	http.Redirect(w, r, "/elsewhere", http.StatusTemporaryRedirect)
}

func TestTextStaysTextAndFits(t *testing.T) {
	for name, path := range paths {
		g := &group{}
		r := robotOf(t, path+key, "", g)
		if err := errors.Join(say(t, r, `<at user_id="all">所有人</at> [点这里](x) <@all>`), say(t, r, "a"+strings.Repeat("火<", 2000))); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if want := `＜at user_id="all"＞所有人＜/at＞ [点这里] (x) ＜@all＞`; g.texts[0] != want {
			t.Errorf("%s shows %q", name, g.texts[0])
		}
		if long := g.texts[1]; len(long) < 2040 || len(long) > 2048 || strings.ContainsRune(long, utf8.RuneError) || !strings.HasSuffix(long, "…") {
			t.Errorf("%s shows %d bytes that end in %q", name, len(long), long[len(long)-9:])
		}
	}
}

func TestAddressesThatCannotWorkAreRefused(t *testing.T) {
	for _, c := range [][3]string{
		{"robots.example/robot/send?access_token=" + key, "", "not a URL"},
		{"http://robots.example/robot/send?access_token=" + key, "", "must be https"},
		{"https://robots.example/hook/" + key, "", "not the address of a group robot"},
		{"https://robots.example/robot/send", "", "no key"},
		{"https://robots.example/open-apis/bot/v2/hook/", "", "no key"},
		{"https://robots.example/cgi-bin/webhook/send?key=" + key, secret, "no signing secret"},
	} {
		if _, err := New(c[0], c[1], time.Now); err == nil || !strings.Contains(err.Error(), c[2]) || strings.Contains(err.Error(), key) {
			t.Errorf("%s: %v", c[0], err)
		}
	}
}

func TestAFileIsReadAsAClerkSavesIt(t *testing.T) {
	const a = "https://robots.example/robot/send?access_token=" + key
	for file, want := range map[string][2]string{
		a: {a, ""},
		"\ufeff\r\n " + a + "\u3000\r\n\r\n\t" + secret + " \r\n": {a, secret},
		"# 东村群\nWebhook：\n“" + a + "”\n加签：" + secret:              {a, secret},
		"Webhook: " + a + "\n\"" + secret + "\"\n#东村群":            {a, secret},
		a + "\n东村群": {},
		" \n":       {}, secret + "\n" + a: {}, a + "\n" + a: {}, a + " " + secret: {}, a + "\n" + secret + "\n村群": {},
	} {
		address, got, err := Parse([]byte(file))
		if [2]string{address, got} != want || (err == nil) != (want[0] != "") || err != nil && strings.Contains(err.Error(), key) {
			t.Errorf("%q: %q, %q, %v", file, address, got, err)
		}
	}
}

// The same bytes are tried as a robot's file, as a maker's answer and as a text.
func FuzzOutsideBytes(f *testing.F) {
	f.Add([]byte("https://robots.example/robot/send?access_token=k\r\nSEC1\r\n"))
	f.Add([]byte(`{"errcode":310000,"errmsg":"sign not match","StatusCode":0}`))
	f.Fuzz(func(t *testing.T, b []byte) {
		if address, secret, err := Parse(b); err == nil {
			if a, s, err := Parse([]byte(address + "\n" + secret)); a != address || s != secret || err != nil {
				t.Errorf("%q and %q are read again as %q and %q: %v", address, secret, a, s, err)
			}
			_, _ = New(address, secret, time.Now)
		}
		for _, m := range []*maker{&wecom, &dingtalk, &feishu} {
			if m.judge(http.StatusOK, b) == nil && !(json.Valid(b) && slices.Contains(b, '0')) {
				t.Errorf("%s: %q counts as sent", m.name, b)
			}
		}
		if text := plain(string(b)); len(text) > maxText || !utf8.ValidString(text) || strings.Contains(text, "<") {
			t.Errorf("%q is sent as %q", b, text)
		}
	})
}
