package node

import (
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// calledBy waits for the open incident that names a caller.
func (p *pockets) calledBy(name, number string) (found *alerts.Incident) {
	p.t.Helper()
	p.eventually(30*time.Second, "the desk has an incident of "+name, func() bool {
		for _, i := range p.nodes[post].Open() {
			if i.Caller != nil && i.Caller.Name == name && i.Caller.Number == number {
				found = i
			}
		}
		return found != nil
	})
	return found
}

func TestTheDeskLearnsWhoMayHaveRungAndFromWhichVillage(t *testing.T) {
	inPockets(t, LinksMixed, Notifiers{}, func(p *pockets) {
		p.change(post, alerts.StationID(xinzhuang), api.PersonChange{ID: "cadre-tian", Phone: new("03166600001")},
			api.PersonChange{ID: "inf-he", Name: new("何大爷"), Phone: new("03176600001"), Lifeline: new("西街3号")})
		time.Sleep(5 * time.Second)

		p.network.Phone("6600001").Dial(modemNumbers[post])
		for number, address := range map[string]string{"03166600001": "东街12号", "03176600001": "西街3号"} {
			if i := p.calledBy("田守业、何大爷、任秀英", number); !i.AlarmOpen() || i.Raised.Place.Words != address || !strings.Contains(i.Raised.Note, "3 个人") {
				p.t.Errorf("for %s it raised %+v", address, i.Raised)
			}
		}

		p.zhang.Send(modemNumbers[caojiawu], "河堤漏水了")
		missed := p.calledBy("张福来", "13800000003")
		if at := missed.Raised.Place; missed.AlarmOpen() || at.Grid != xinzhuang || !strings.Contains(at.Words, "辛屯村") {
			p.t.Errorf("the grid leader's text is at %+v", at)
		}

		n, before := p.nodes[post], len(p.nodes[post].Open())
		must(n.warnings.Send(p.t.Context(), p.subject(post, "disp-li"), p.floodDraft(post, "disp-li", "orange")))
		time.Sleep(5 * time.Second)
		p.gao.Send(modemNumbers[post], "桥断了")
		time.Sleep(20 * time.Second)
		onRoll := slices.ContainsFunc(n.peer.Directory().Log, func(l alerts.Line) bool { return l.Event.Kind == alerts.KindWarningReplied })
		if !onRoll || len(n.Open()) != before {
			p.t.Errorf("during a warning a villager's text is on the roll: %v, and has made %d incidents", onRoll, len(n.Open())-before)
		}
	})
}

func TestALifelineWhoWasAskedNothingAnswersNothing(t *testing.T) {
	inPockets(t, LinksMixed, Notifiers{}, func(p *pockets) {
		p.change(post, alerts.StationID(xinzhuang), api.PersonChange{ID: "inf-he", Name: new("何大爷"), Phone: new("13800000007"), Lifeline: new("西街3号")})
		time.Sleep(5 * time.Second)
		he := p.network.Phone("13800000007")
		he.Send(modemNumbers[post], "我去不了")
		p.texted(he, post, "您的求助已经收到", 20*time.Second)
		if i := p.calledBy("何大爷", "13800000007"); !i.AlarmOpen() || !strings.Contains(i.Raised.Note, "我去不了") {
			p.t.Errorf("his text raised %+v", i.Raised)
		}
	})
}
