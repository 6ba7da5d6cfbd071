package modem

import (
	"context"
	"errors"
	"io"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/node/notifiers/modem/modemsim"
)

// edited is a line on which the module's output is changed, and which delivers it byte by byte.
type edited struct {
	Port
	edit *strings.Replacer
	rest string
}

func (e *edited) Read(b []byte) (int, error) {
	for e.rest == "" {
		buf := make([]byte, 1<<16)
		n, err := e.Port.Read(buf)
		if err != nil {
			return 0, err
		}
		e.rest = e.edit.Replace(string(buf[:n]))
	}
	b[0], e.rest = e.rest[0], e.rest[1:]
	return 1, nil
}

func startEdited(t *testing.T, oldNew ...string) *post {
	p := newPost(modemsim.Quectel)
	return p.start(t, func() (Port, error) {
		port, err := p.module.Open()
		return &edited{Port: port, edit: strings.NewReplacer(oldNew...)}, err
	})
}

func TestWhyAModemCannotSend(t *testing.T) {
	const ready = "+CPIN: READY\r\n\r\nOK"
	for _, c := range []struct {
		old, new string
		want     error
	}{
		{ready, "+CPIN:READY\r\n\r\nOK", nil},
		{ready, "+CPIN:SIM PIN\r\n\r\nOK", errPIN},
		{ready, "+CME ERROR: 11", errPIN},
		{ready, "+CPIN: SIM PUK\r\n\r\nOK", errPUK},
		{ready, "+CPIN: SIM PIN2\r\n\r\nOK", errCard},
		{ready, "+CME ERROR: 10", errNoCard},
		{ready, "+CME ERROR: 14", errCard},
		{"REG: 0,1", "REG: 0,2", errNoNetwork},
		{"REG: 0,1", "REG: 0,3", errDenied},
		{"REG: 0,1", `REG: 2,5,"00C3","1A2B"`, nil},
		{"+CREG: 0,1", "+CREG: 0,3", nil}, // LTE only
		{"REG: 0,1", "REG: 0,4", nil},     // unknown, and worth an attempt
	} {
		synctest.Test(t, func(t *testing.T) {
			p := startEdited(t, c.old, c.new)
			if fault, err := p.Fault(), p.Send(t.Context(), gao, "x", 0); !errors.Is(fault, c.want) || !errors.Is(err, c.want) {
				t.Errorf("%q: fault %v, send %v, want %v", c.new, fault, err, c.want)
			}
		})
	}
}

func TestAModemThatCannotReceiveStillSends(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startEdited(t, "+CPMS:", "+CMS ERROR: 302\r\n", ",20\r\n\r\nOK", "")
		if err := p.Send(t.Context(), gao, "x", 0); err != nil || !errors.Is(p.Fault(), errDeaf) {
			t.Errorf("send %v, fault %v", err, p.Fault())
		}
	})
}

func TestUnsolicitedLinesInEveryReply(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const noise = "\r\n+CREG: 2\r\n\r\nNO CARRIER\r\n\r\n^MODE: 9\r\n"
		p := startEdited(t, "\r\n+C", noise+"\r\n+C", "\r\n> ", noise+"\r\n> ", "\r\n0891", noise+"0891")
		if err := p.Send(t.Context(), gao, "x", 0); err != nil || p.Fault() != nil {
			t.Error(err, p.Fault())
		}
		p.net.Phone(gao).Send(station, "1")
		p.wantTexts(t, Text{From: "+86" + gao, Body: "1"})
	})
}

// Whatever broke, the fault is shown, and afterwards a reply arrives without anybody having asked for a check. The
// module refuses +CMGF while it wants its PIN, as a SIM800 does.
func TestAModemRecovers(t *testing.T) {
	type module = *modemsim.Module
	for name, c := range map[string]struct {
		broken func(module, bool)
		want   string
	}{
		"unplugged":  {func(m module, on bool) { map[bool]func(){true: m.Unplug, false: m.Plug}[on]() }, "open the modem"},
		"silent":     {module.SetSilent, errSilent.Error()},
		"PIN":        {module.SetPIN, errPIN.Error()},
		"no network": {func(m module, on bool) { m.SetNetwork(!on) }, errNoNetwork.Error()},
	} {
		synctest.Test(t, func(t *testing.T) {
			p := startPost(t, modemsim.SIMCom)
			c.broken(p.module, true)
			pass(time.Hour)
			for _, err := range []error{p.Fault(), p.Send(t.Context(), gao, "x", 0)} {
				if err == nil || !strings.Contains(err.Error(), c.want) {
					t.Errorf("%s: %v", name, err)
				}
			}
			c.broken(p.module, false)
			pass(recheck.Longest + commandTimeout)
			p.net.Phone(gao).Send(station, "1")
			p.wantTexts(t, Text{From: "+86" + gao, Body: "1"})
			if err := p.Fault(); err != nil {
				t.Errorf("%s, mended: %v", name, err)
			}
		})
	}
}

func TestARestartIsNoticed(t *testing.T) {
	for _, restart := range []func(*post){
		func(p *post) { p.module.Restart(true) },
		func(p *post) { p.module.Restart(false); pass(checkInterval) },
		func(p *post) { p.module.Restart(false); _ = p.Send(context.Background(), gao, "x", 0) },
	} {
		synctest.Test(t, func(t *testing.T) {
			p := startPost(t, modemsim.Quectel)
			restart(p)
			synctest.Wait()
			p.net.Phone(gao).Send(station, "1")
			p.wantTexts(t, Text{From: "+86" + gao, Body: "1"})
		})
	}
}

type counted struct {
	Port
	writes *atomic.Int64
}

func (c counted) Write(b []byte) (int, error) { c.writes.Add(1); return c.Port.Write(b) }

func TestAnIdleModemIsQuiet(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var writes atomic.Int64
		p := newPost(modemsim.Quectel)
		p.start(t, func() (Port, error) { port, err := p.module.Open(); return counted{port, &writes}, err })
		if pass(time.Hour); writes.Load() > 60*16 {
			t.Errorf("%d commands in an hour", writes.Load())
		}
	})
}

func TestAModemIsStartingUntilItsFirstCheckEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPost(modemsim.Plain)
		p.module.SetSilent(true)
		if p.start(t, p.module.Open); !errors.Is(p.Fault(), ErrStarting) {
			t.Error(p.Fault())
		}
		p.Close()
		if err := p.Send(t.Context(), gao, "x", 0); !errors.Is(err, errClosed) {
			t.Errorf("after Close: %v", err)
		}
	})
}

// A part that the modem took without a reply may have been sent: it is sent once more, never a third time.
func TestAnUnconfirmedTextIsSentAtMostTwice(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startPost(t, modemsim.Plain)
		p.module.DropConfirmations(9)
		began := time.Now()
		if err := p.Send(t.Context(), gao, "x", 0); !errors.Is(err, errSilent) || time.Since(began) < SendTimeout {
			t.Errorf("first: %v after %v", err, time.Since(began))
		}
		if err := p.Send(t.Context(), gao, "x", 0); !errors.Is(err, ErrPermanent) || p.module.Sent() != 2 {
			t.Errorf("second: %v, sent %d", err, p.module.Sent())
		}
	})
}

func TestOnlyTheFailedPartIsSentAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, long := startPost(t, modemsim.Plain), strings.Repeat("寻", 140)
		p.module.SetDelay(4 * time.Second)
		time.AfterFunc(5*time.Second, func() { p.module.Refuse(1) })
		if err := p.Send(t.Context(), gao, long, 0); !errors.Is(err, errModem) || p.module.Sent() != 1 {
			t.Fatalf("%v, sent %d", err, p.module.Sent())
		}
		err := p.Send(t.Context(), gao, long, 0)
		if in := p.net.Phone(gao).Inbox(); err != nil || p.module.Sent() != 3 || len(in) != 1 || in[0].Text != long {
			t.Errorf("%v, sent %d, received %v", err, p.module.Sent(), in)
		}
	})
}

// The late OK of an abandoned text must not confirm the next one.
func TestAnAbandonedTextDoesNotConfirmTheNext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startPost(t, modemsim.Plain)
		p.module.SetDelay(10 * time.Second)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if err := p.Send(ctx, gao, "x", 0); !errors.Is(err, context.DeadlineExceeded) {
			t.Error(err)
		}
		if err := p.Send(t.Context(), ren, "y", 0); err != nil || len(p.net.Phone(ren).Inbox()) != 1 {
			t.Error(err, p.net.Phone(ren).Inbox())
		}
	})
}

func TestAModuleLeftAtThePromptIsFreed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPost(modemsim.Plain)
		port, _ := p.module.Open()
		_, _ = io.WriteString(port, "ATD"+gao+";\rAT+CMGS=19\r0011")
		p.start(t, p.module.Open)
		pass(recheck.First)
		if _, rings := p.net.Phone(gao).Ringing(); p.Fault() != nil || rings {
			t.Errorf("fault %v; the call from before still rings: %v", p.Fault(), rings)
		}
	})
}
