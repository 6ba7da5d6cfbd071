package sipline

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"hivemesh/node/internal/notify/sipline/siptest"
)

// registrar forgets its bindings at a restart. It answers a registered line's calls with busy.
const registrar = `loadmodule "tm.so"
loadmodule "sl.so"
loadmodule "pv.so"
loadmodule "xlog.so"
loadmodule "auth.so"
loadmodule "usrloc.so"
loadmodule "registrar.so"
modparam("registrar", "min_expires", 600)
modparam("registrar", "min_expires_mode", 1)
request_route {
	if (method == "ACK") { exit; }
	if (method == "OPTIONS") { xlog("L_ERR", "probed\n"); sl_send_reply("404", "Not Found"); exit; }
	if (!pv_auth_check("county", "open-sesame", "0", "0")) {
		if ($au != $null) { xlog("L_ERR", "bad password in CSeq $cs;\n"); }
		auth_challenge("county", "1");
		exit;
	}
	if (method == "REGISTER") {
		if (save("location")) { xlog("L_ERR", "bound $tU\n"); }
		exit;
	}
	if (registered("location", "$fu")) { sl_send_reply("486", "Busy"); } else { sl_send_reply("403", "Forbidden"); }
}`

func TestTheLineRegistersAgainAfterARestart(t *testing.T) {
	t.Parallel()
	g := siptest.Kamailio(t, registrar)
	l := start(t, Config{Gateway: g.Addr, Register: true, Login: "post", Password: "open-sesame"}, watchful)
	awaitTrouble(t, l, nil)
	for _, noticed := range []bool{false, true} {
		g.Stop()
		if noticed {
			awaitTrouble(t, l, errSilent)
		}
		g.Start()
		awaitLog(t, g, "bound post", 1)
		awaitTrouble(t, l, nil)
		expectCall(t, l, Speech{}, Busy)
	}
}

func TestAWrongPasswordIsTriedOnceAndNeverLogged(t *testing.T) {
	t.Parallel()
	g := siptest.Kamailio(t, registrar)
	core, logs := observer.New(zap.DebugLevel)
	l := start(t, Config{Gateway: g.Addr, Register: true, Login: "post", Password: "open-barley", Log: zap.New(core)},
		watchful, func(w *timings) { w.reply = time.Minute })
	awaitTrouble(t, l, errLogin)
	awaitLog(t, g, "probed", 12)
	if tries := strings.Count(g.Log(), "bad password"); tries == 0 || tries != strings.Count(g.Log(), "CSeq 2;") {
		t.Errorf("the password was tried %d times", tries)
	}
	if _, err := l.Call(t.Context(), mobile, Speech{}); err != errLogin {
		t.Errorf("Call: %v", err)
	}
	if text := fmt.Sprint(logs.All()); logs.Len() != 1 || strings.Contains(text, "barley") {
		t.Errorf("logged %s", text)
	}
}

func TestCallsFailWhenTheGatewayDies(t *testing.T) {
	t.Parallel()
	g := gateway(t, pickUp(), getBye)
	l := start(t, Config{Gateway: g.Addr}, watchful)
	awaitTrouble(t, l, nil)
	for _, want := range []State{PickedUp, NoAnswer} {
		state, err := l.Call(t.Context(), mobile, Speech{Say: words(15 * time.Second), OnState: func(State) { g.Stop() }})
		if state != want || err != errSilent || l.Condition().Usable {
			t.Errorf("Call = %v, %v; %+v", state, err, l.Condition())
		}
	}
}

func TestATakenPortIsRetried(t *testing.T) {
	t.Parallel()
	g := gateway(t, pickUp())
	first := start(t, Config{Gateway: g.Addr})
	second := start(t, first.cfg, watchful)
	if _, err := second.Call(t.Context(), mobile, Speech{}); !strings.Contains(fmt.Sprint(err), "carriers.sip.listen") {
		t.Errorf("Call: %v", err)
	}
	_ = first.Close()
	awaitTrouble(t, second, nil)
}
