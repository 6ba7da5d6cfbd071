package notifiers

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"hivemesh/node/notifiers/speaker"
)

func always(string) bool { return true }

// hangs is a notifier that blocks until it is released.
type hangs struct {
	resume chan error
	begun  chan Message
	closed bool
}

func (h *hangs) Name() string { return "hangs" }
func (h *hangs) Close() error { h.closed = true; return nil }
func (h *hangs) Notify(ctx context.Context, m Message) error {
	h.begun <- m
	select {
	case err := <-h.resume:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// A hung notifier fills its own queue and nothing else: Put fails at once, and Close does not wait for messages that
// were not started.
func TestAQueueIsBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := &hangs{resume: make(chan error), begun: make(chan Message, 99)}
		outcomes := make(chan Outcome, 9)
		q := Start(h, zap.NewNop(), always, func(_ string, o Outcome) { outcomes <- o })
		for k := range maxWaiting + 1 {
			_ = q.Put(Message{Incident: "fire", Person: strconv.Itoa(k)})
			synctest.Wait()
		}
		if err := q.Put(Message{Incident: "fire"}); !errors.Is(err, ErrFull) {
			t.Errorf("one more: %v", err)
		}
		if m := <-h.begun; m.Person != "0" {
			t.Errorf("the first is %q", m.Person)
		}
		h.resume <- fmt.Errorf("%w: no", ErrPermanent)
		if o := <-outcomes; !errors.Is(o.Err, ErrPermanent) {
			t.Errorf("the outcome is %v", o.Err)
		}
		if err := q.Close(); err != nil || !h.closed {
			t.Errorf("closing: %v", err)
		}
	})
}

// A failed message is retried while its alarm is open, after new messages and ever less often, or when the other side
// asks for it. A newer wave to the same person replaces it.
func TestFailedMessagesAreRetried(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := &hangs{resume: make(chan error), begun: make(chan Message, 9)}
		var open atomic.Bool
		open.Store(true)
		q := Start(h, zap.NewNop(), func(string) bool { return open.Load() }, func(string, Outcome) {})
		defer q.Close()
		_ = q.Put(Message{Incident: "fire", Person: "wang", To: "1"})
		synctest.Wait()
		_ = q.Put(Message{Incident: "fire", Person: "zhao", To: "2"})
		for k, want := range []struct {
			name  string
			after time.Duration
			err   error
		}{
			{"wang", 0, errors.New("no")}, {"zhao", 0, nil}, {"wang", 2 * time.Second, errors.New("no")}, {"wang", 8 * time.Second, &WaitError{time.Minute, errors.New("busy")}},
			{"wang", time.Minute, errors.New("no")}, {"wang", 128 * time.Second, errors.New("no")}, {"wang", longestRetry, errors.New("no")}, {"wang", longestRetry, errors.New("no")},
		} {
			began := time.Now()
			m := <-h.begun
			if m.Person != want.name || time.Since(began) != want.after {
				t.Errorf("try %d is of %s after %v, want %s after %v", k, m.Person, time.Since(began), want.name, want.after)
			}
			h.resume <- want.err
		}
		_ = q.Put(Message{Incident: "fire", Person: "wang", To: "1", Wave: 2})
		if m := <-h.begun; m.Wave != 2 {
			t.Errorf("the newer wave waits behind %+v", m)
		}
		h.resume <- errors.New("no")
		open.Store(false)
		time.Sleep(24 * time.Hour)
		if len(h.begun) > 0 {
			t.Error("tried after the alarm's end")
		}
	})
}

// A message of no incident, such as an invitation, delays no alarm and is not retried.
func TestAlarmsGoFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := &hangs{resume: make(chan error), begun: make(chan Message, 9)}
		q := Start(h, zap.NewNop(), always, func(string, Outcome) {})
		defer q.Close()
		for _, text := range []string{"invitation", "another", "fire"} {
			m := Message{Text: text}
			if text == "fire" {
				m.Incident = text
			}
			if err := q.Put(m); err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
		}
		began := time.Now()
		for _, want := range []string{"invitation", "fire", "another"} {
			if m := <-h.begun; m.Text != want || !time.Now().Equal(began) {
				t.Errorf("%s after %v, want %s at once", m.Text, time.Since(began), want)
			}
			if want == "fire" {
				h.resume <- nil
			} else {
				h.resume <- errors.New("no reception")
			}
		}
	})
}

// A message whose alarm ended while it waited is not sent, and neither is the end.
func TestMessagesOfEndedAlarmsAreDropped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := &hangs{resume: make(chan error), begun: make(chan Message, 9)}
		over := map[string]bool{}
		q := Start(h, zap.NewNop(), func(in string) bool { return !over[in] }, func(string, Outcome) {})
		defer q.Close()
		for _, m := range []Message{{Incident: "sent"}, {Incident: "waiting"}, {Incident: "waiting", Ended: true}, {Incident: "sent", Ended: true}} {
			m.To = "somebody"
			if err := q.Put(m); err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
		}
		<-h.begun
		over["sent"], over["waiting"] = true, true
		h.resume <- nil
		if m := <-h.begun; m.Incident != "sent" || !m.Ended {
			t.Errorf("carried next: %+v", m)
		}
		h.resume <- nil
		over[""] = true // a message of no incident is sent whatever alarms are open
		if err := q.Put(Message{To: "somebody", Text: "a link"}); err != nil {
			t.Fatal(err)
		}
		if m := <-h.begun; m.Text != "a link" {
			t.Errorf("carried next: %+v", m)
		}
		h.resume <- nil
	})
}

// The webhook's request is signed over its time and body. 410 is permanent, other failures are retried, and redirects
// are not followed.
func TestTheWebhookIsSigned(t *testing.T) {
	secret := []byte(strings.Repeat("k", minSecret))
	answer, elsewhere := http.StatusNoContent, 0
	agreed, ids := time.Date(2026, 3, 1, 8, 0, 0, 0, time.UTC), map[string]bool{}
	var got webhookBody
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/hook" {
			elsewhere++
		}
		b, _ := io.ReadAll(r.Body)
		if r.Header.Get(StandardHeader) != SignStandard(secret, r.Header.Get(IDHeader), r.Header.Get(TimestampHeader), b) {
			t.Errorf("the convention's signature is %q", r.Header.Get(StandardHeader))
		}
		ids[r.Header.Get(IDHeader)] = true
		if at, _ := strconv.ParseInt(r.Header.Get(TimestampHeader), 10, 64); at != agreed.Unix() {
			t.Errorf("signed at %d, and the county agrees on %d", at, agreed.Unix())
		}
		if r.Header.Get(SignatureHeader) != Sign(secret, r.Header.Get(TimeHeader), b) {
			t.Errorf("the signature is %q", r.Header.Get(SignatureHeader))
		}
		if Sign(secret, r.Header.Get(TimeHeader), append(b, ' ')) == r.Header.Get(SignatureHeader) {
			t.Error("another body has the same signature")
		}
		_ = json.Unmarshal(b, &got)
		w.Header().Set("Location", "/elsewhere")
		w.Header().Set("Retry-After", "90")
		w.WriteHeader(answer)
	}))
	defer s.Close()
	w, err := NewWebhook(s.URL+"/hook", secret, func() time.Time { return agreed })
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	for status, want := range map[int]string{204: "", 503: "503", 429: "429", 403: "403", 302: "302", 410: "final"} {
		answer = status
		err := w.Notify(t.Context(), Message{Person: "vol-gao", Incident: "i", Wave: 2, Text: "演练"})
		if (err == nil) != (want == "") || errors.Is(err, ErrPermanent) != (want == "final") {
			t.Errorf("answered %d: %v", status, err)
		}
		if later := (*WaitError)(nil); err != nil && want != "final" && (!errors.As(err, &later) || later.After != 90*time.Second) {
			t.Errorf("answered %d: not told to wait: %v", status, err)
		}
	}
	if got.Person != "vol-gao" || got.Text != "演练" || got.Wave != 2 || elsewhere > 0 {
		t.Errorf("it got %+v; %d requests went elsewhere", got, elsewhere)
	}
	if len(ids) != 1 {
		t.Errorf("one message went out under %d ids", len(ids))
	}
	for _, bad := range []string{"http://example.org/x", "ftp://127.0.0.1", "::", ""} {
		if _, err := NewWebhook(bad, secret, time.Now); err == nil {
			t.Errorf("%q was taken", bad)
		}
	}
	if _, err := NewWebhook("https://example.org", secret[1:], time.Now); err == nil {
		t.Error("a short secret was taken")
	}
}

// The loudspeaker's command gets a WAV file; its failure is reported, and the end of an alarm is silent.
func TestTheLoudspeakerPlays(t *testing.T) {
	file := filepath.Join(t.TempDir(), "played")
	l, err := NewLoudspeaker([]string{"sh", "-c", `cat > "$0"`, file})
	if err != nil {
		t.Skip("no sh here:", err)
	}
	if err := l.Notify(t.Context(), Message{Ended: true}); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(file); err == nil {
		t.Error("the end of an alarm was played")
	}
	if err := l.Notify(t.Context(), Message{}); err != nil {
		t.Fatal(err)
	}
	b, _ := os.ReadFile(file)
	if want := len(speaker.Announcement()); len(b) != want || string(b[:4]) != "RIFF" || string(b[8:16]) != "WAVEfmt " {
		t.Errorf("it was given %d bytes, want %d", len(b), want)
	}
	broken, _ := NewLoudspeaker([]string{"false"})
	if err := broken.Notify(t.Context(), Message{}); !errors.Is(err, speaker.ErrCommand) {
		t.Errorf("a broken one: %v", err)
	}
	if _, err := NewLoudspeaker([]string{"/no/such/player"}); err == nil {
		t.Error("a player that is not there was taken")
	}
}

// The example of the Standard Webhooks convention.
func TestTheWebhookIsSignedByTheConvention(t *testing.T) {
	w, err := NewWebhook("https://example.org", []byte("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"), time.Now)
	if err != nil {
		t.Fatal(err)
	}
	if got := SignStandard(w.key, "msg_p5jXN8AQM9LWM0D4loKWxJek", "1614265330", []byte(`{"test": 2432232314}`)); got != "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=" {
		t.Errorf("signed %s", got)
	}
	if _, err := NewWebhook("https://example.org", []byte("whsec_"+strings.Repeat("*", 40)), time.Now); err == nil {
		t.Error("a secret that is no base64 was taken")
	}
}

// TestWaitingCountsRetries: Waiting counts new and failed messages.
func TestWaitingCountsRetries(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := &hangs{resume: make(chan error), begun: make(chan Message, 9)}
		q := Start(h, zap.NewNop(), always, func(string, Outcome) {})
		defer q.Close()
		for _, name := range []string{"wang", "zhao"} {
			_ = q.Put(Message{Incident: "fire", Person: name, To: "1"})
			synctest.Wait()
		}
		if n := q.Waiting(); n != 1 {
			t.Errorf("one is tried and one waits: %d", n)
		}
		for range 2 {
			h.resume <- errors.New("no")
			synctest.Wait()
		}
		if n := q.Waiting(); n != 2 {
			t.Errorf("both failed: %d", n)
		}
	})
}

// What yields waits for new messages and for retries of the others, until it yields no more.
func TestAMessageThatYieldsGoesLast(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := &hangs{resume: make(chan error), begun: make(chan Message, 9)}
		var confirmed atomic.Bool
		yields := func(m Message) bool { return m.Incident == "false" || m.Incident == "doubtful" && !confirmed.Load() }
		q := RunYielding(h, zap.NewNop(), func(Message) bool { return true }, yields, func(string, Outcome) {})
		defer q.Close()
		_ = q.Put(Message{Incident: "retried"})
		<-h.begun
		for _, in := range []string{"false", "doubtful", "slow"} {
			_ = q.Put(Message{Incident: in})
		}
		h.resume <- errors.New("no network")
		order := (<-h.begun).Incident
		time.Sleep(retryAfter)
		for k := range 3 {
			confirmed.Store(k > 0)
			h.resume <- nil
			order += " " + (<-h.begun).Incident
		}
		if order != "slow retried doubtful false" {
			t.Errorf("the order is %s", order)
		}
	})
}
