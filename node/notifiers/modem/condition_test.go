package modem

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/node/notifiers/modem/modemsim"
)

func (p *post) wantTrouble(t *testing.T, want error) {
	t.Helper()
	_ = p.Check(t.Context())
	if got := p.Condition().Trouble; !errors.Is(got, want) {
		t.Errorf("trouble %v, want %v", got, want)
	}
}

func TestFamiliesAreKnownByMakerOrModel(t *testing.T) {
	for answers, want := range map[string]string{
		"INCORPORATED\nA7670C-LASC": "AT+CTTS=?", "INCORPORATED\nA7682E": "AT+CTTS=?", "INCORPORATED\nA7600C": "AT+CTTS=?",
		"SIMCOM_Ltd\nSIMCOM_SIM800C": "AT+CTTS=?", "Quectel\nEC200A": "AT+QWTTS=?", "QUALCOMM INCORPORATED\n4094": "",
	} {
		if d := dialectOf(answers); d.canSpeak != want || d.ports != nil {
			t.Errorf("%q: %+v", answers, d)
		}
	}
}

// An A76xx says +CTTS when it begins, too. That was taken for the end, and a lifeline's caller was hung up on.
func TestSpeechIsHeardToItsEnd(t *testing.T) {
	eachMake(t, func(t *testing.T, p *post) {
		caller := p.net.Phone(ren)
		caller.Dial(station)
		if pass(550 * time.Millisecond); caller.Status().State != modemsim.Talking {
			t.Errorf("before the last word the caller is %v", caller.Status())
		}
		if pass(time.Second); caller.Status().State != modemsim.Idle {
			t.Errorf("after it the caller is %v", caller.Status())
		}
		outcome := p.dial(t, strings.Repeat("火", 40))
		p.net.Phone(gao).PickUp()
		if outcome(); len(p.net.Phone(gao).Heard()) != repeats {
			t.Errorf("heard %q", p.net.Phone(gao).Heard())
		}
	})
}

func TestTheConditionSaysWhetherAModuleSpeaks(t *testing.T) {
	eachMake(t, func(t *testing.T, p *post) {
		if c := p.Condition(); c != (Condition{TellsVoLTE: true, Speaks: true}) {
			t.Errorf("at first %+v", c)
		}
		for _, speaks := range []bool{false, true} {
			p.module.SetSpeech(speaks)
			outcome := p.dial(t, "火警")
			p.net.Phone(gao).PickUp()
			if outcome(); p.Condition().Speaks != speaks {
				t.Errorf("after a call with speech %v: %+v", speaks, p.Condition())
			}
		}
	})
	for _, make := range []modemsim.Make{modemsim.Quectel, modemsim.SIMCom, modemsim.Plain} {
		synctest.Test(t, func(t *testing.T) {
			p := newPost(make)
			p.module.SetSpeech(false)
			if c := p.start(t, p.module.Open).Condition(); c.Speaks || c.Trouble != nil {
				t.Errorf("family %d without speech: %+v", make, c)
			}
		})
	}
}

// Modules call their state in LTE unknown while they search. That was taken for being registered.
func TestAModuleWithoutANetworkDoesNotWork(t *testing.T) {
	eachMake(t, func(t *testing.T, p *post) {
		p.module.SetNetwork(false)
		p.wantTrouble(t, errNoNetwork)
	})
	for want, edits := range map[error][]string{
		errDenied:         {"+CREG: 0,1", "+CREG: 0,3", "REG: 0,1", "REG: 0,4"},
		errNetworkUnknown: {"REG: 0,1", "REG: 0,4"},
	} {
		synctest.Test(t, func(t *testing.T) { startEdited(t, edits...).wantTrouble(t, want) })
	}
}

func TestAnnouncementsAreBroughtToTheStationsPort(t *testing.T) {
	for _, onePort := range []bool{false, true} {
		eachMake(t, func(t *testing.T, p *post) {
			p.module.AnnounceElsewhere(onePort)
			p.wantTrouble(t, nil)
			p.net.Phone(gao).Dial(station)
			p.wantCallers(t, gao)
			p.net.Phone(gao).Send(station, "1")
			p.wantTexts(t, Text{From: "+86" + gao, Body: "1"})
		})
	}
}

// misrouted is the line to a module that refuses every change of its port for announcements.
type misrouted struct{ Port }

func (misrouted) USBInterface() int { return 3 }

func (m misrouted) Write(b []byte) (int, error) {
	return m.Port.Write([]byte(strings.Replace(string(b), `"urcport",`, `"urcport",x`, 1)))
}

func TestAModuleThatAnnouncesElsewhereSaysSoAndStillSends(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPost(modemsim.Quectel)
		p.start(t, func() (Port, error) { port, err := p.module.Open(); return misrouted{port}, err })
		p.wantTrouble(t, errPort)
		if err := p.Send(t.Context(), gao, "x", 0); err != nil {
			t.Error(err)
		}
	})
}

func TestVoLTEThatIsOffIsKnownBeforeTheFirstCall(t *testing.T) {
	eachMake(t, func(t *testing.T, p *post) {
		p.module.SetVoLTE(false)
		pass(checkInterval)
		c := p.Condition()
		if c.Trouble == nil || !strings.Contains(c.Trouble.Error(), "VoLTE is off") || p.Fault() != nil {
			t.Errorf("trouble %v, fault %v", c.Trouble, p.Fault())
		}
		p.module.SetVoLTE(true)
		p.wantTrouble(t, nil)
	})
}

func TestWithoutVoLTEAModuleMayCallBy2G(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startEdited(t, `"ims",1,1`, `"ims",0,0`)
		p.wantTrouble(t, errNoVoLTEQuectel)
		outcome := p.dial(t, "火警")
		p.net.Phone(gao).PickUp()
		outcome()
		p.wantTrouble(t, nil)
	})
	synctest.Test(t, func(t *testing.T) {
		startEdited(t, `"ims",1,1`, `"ims",0,0`, "+CEREG: 0,1", "+CEREG: 0,4").wantTrouble(t, nil)
	})
}

func TestARefusedTextOrCallShowsUntilOneSucceeds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startPost(t, modemsim.Plain) // which does not tell the state of VoLTE
		p.module.Refuse(1)
		for _, want := range []error{errTextRefused, nil} {
			_ = p.Send(t.Context(), gao, "x", 0)
			p.wantTrouble(t, want)
		}
		for _, want := range []error{errDialRefused, nil} {
			p.module.SetVoLTE(want == nil)
			_, _ = p.Call(t.Context(), gao, "")
			p.wantTrouble(t, want)
		}
	})
}
