package modem

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/node/notifiers/modem/modemsim"
)

func (p *post) refuseTexts(body string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.refuse = func(t Text) error {
		if t.Body == body {
			return errors.New("the disk is full")
		}
		return nil
	}
}

func TestATextStaysOnTheCardUntilItIsTaken(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPost(modemsim.Quectel)
		p.refuseTexts("1")
		p.net.Phone(gao).Send(station, "1")
		p.start(t, p.module.Open)
		p.net.Phone(gao).Send(station, "2")
		pass(time.Minute)
		p.wantTexts(t, Text{From: "+86" + gao, Body: "2"})
		if p.module.Stored() != 1 {
			t.Errorf("%d on the card", p.module.Stored())
		}
		p.refuseTexts("")
		pass(offerAgain)
		p.wantTexts(t, Text{"+86" + gao, "1", true})
		pass(time.Hour)
		p.wantTexts(t)
	})
}

func TestAFullCardBlocksNoText(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startPost(t, modemsim.Quectel)
		p.refuseTexts("1")
		var refused []Text
		for range modemsim.Slots + 5 {
			p.module.Deliver(statusReport)
			p.module.Deliver(binaryData)
			p.module.Deliver("FF")
			p.net.Phone(ren).Send(station, "1")
			refused = append(refused, Text{From: "+86" + ren, Body: "1"})
			pass(time.Second)
		}
		p.net.Phone(gao).Send(station, "我去")
		p.wantTexts(t, Text{From: "+86" + gao, Body: "我去"})
		p.refuseTexts("")
		pass(2 * offerAgain)
		p.wantTexts(t, refused...)
		if got := p.dropped.Load(); int(got) != 3*len(refused) {
			t.Errorf("%d of %d unreadable messages were counted", got, 3*len(refused))
		}
		if p.module.Stored() != 0 {
			t.Errorf("%d on the card", p.module.Stored())
		}
	})
}

func TestPartsAreJoined(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startPost(t, modemsim.SIMCom)
		p.module.Deliver(secondOfTwo)
		p.module.Deliver(secondOfTwo)
		pass(time.Minute)
		p.wantTexts(t)
		p.module.Deliver(firstOfTwo)
		p.wantTexts(t, Text{From: "+8613800000000", Body: "hi!"})
		p.module.Deliver(firstOfTwo)
		pass(partsWithin + offerAgain)
		p.wantTexts(t, Text{From: "+8613800000000", Body: "hi"})
	})
}

func TestCallbacksDoNotStallSendingAndMaySend(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPost(modemsim.Plain)
		p.Modem = New(Config{
			Open: p.module.Open,
			OnText: func(ctx context.Context, text Text) error {
				_ = p.Send(ctx, text.From, "收到", 0)
				<-ctx.Done()
				return ctx.Err()
			},
			OnCall: func(ctx context.Context, _ string) string { <-ctx.Done(); return "" },
		})
		defer p.Close()
		p.net.Phone(gao).Send(station, "1")
		p.net.Phone(ren).Dial(station)
		pass(10 * time.Second)
		if err := p.Send(t.Context(), gao, "x", 0); err != nil || len(p.net.Phone(gao).Inbox()) != 2 {
			t.Error(err, p.net.Phone(gao).Inbox())
		}
	})
}
