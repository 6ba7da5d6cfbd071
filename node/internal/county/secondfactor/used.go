package secondfactor

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"net/http"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	// usedTopic tells the other posts and centres of a code that was taken, by a hash that reveals neither code nor secret.
	// While posts are cut off from each other, a code can be used once on each side.
	usedTopic = "code-used"
	// usedLife is how long a used code is remembered: well beyond the 90 seconds in which it is right.
	usedLife = 10 * time.Minute
)

// use takes a code once.
func (f *Factors) use(secret, code string) error {
	step, right := stepOf(secret, code, f.cfg.Peer.Now())
	if other, disputed := f.cfg.Peer.TimeDispute(); !right && disputed { // the admin who can end the dispute must get in
		step, right = stepOf(secret, code, other)
	}
	if !right {
		return f.wrongCode().At("body.otp")
	}
	sum := sha256.Sum256(fmt.Appendf(nil, "%s %d", secret, step))
	if !f.noteUsed(sum[:]) {
		return api.NewProblem(http.StatusUnauthorized, "used_otp", "this code has been used", "wait for the app's next code").At("body.otp")
	}
	var posts []alerts.StationID
	for _, s := range f.cfg.County.Stations() {
		if kind, _ := f.cfg.KindOf(s.ID); kind.Trusted() && !s.Self {
			posts = append(posts, s.ID)
		}
	}
	// Of one topic only the latest waits for a dead link, so one byte of the hash bounds what piles up.
	f.cfg.Peer.Cast(alerts.PriorityDecision, fmt.Sprintf("%s/%x", usedTopic, sum[0]), sum[:], posts...)
	f.save()
	return nil
}

// wrongCode names this station's time unless a time server vouches for it. It must not depend on what was typed: to say that a
// code fits another time would let a guesser try many at once.
func (f *Factors) wrongCode() *api.Problem {
	if !f.cfg.LacksTimeServer() && f.cfg.Peer.Skew() == 0 {
		return api.NewProblem(http.StatusUnauthorized, "wrong_otp", "the code is wrong",
			"give the six digits that the app shows now, and check the phone's clock; if the phone is lost, ask an admin for an invitation")
	}
	return api.ProblemOf(http.StatusUnauthorized, "wrong_otp", alerts.Mistakef(
		"动态码不对，也可能是本站的时钟不准：本站现在是北京时间 %s。和手机相差半分钟以上，请技术人员给本站校时；否则请输入手机上现在显示的 6 位数字",
		"the code is wrong, or this post's clock is: it has %s, Beijing time. If the phone differs by half a minute or more, "+
			"have a technician set the post's clock. Otherwise type the six digits that the app shows now",
		f.cfg.Peer.Now().In(alerts.ChinaTime).Format(time.DateTime)))
}

func (f *Factors) receiveUsed(_ string, from alerts.StationID, sum []byte) {
	if kind, _ := f.cfg.KindOf(from); kind.Trusted() && len(sum) == sha256.Size {
		f.noteUsed(sum)
	}
}

// noteUsed reports whether the code with this hash was unused.
func (f *Factors) noteUsed(sum []byte) bool {
	now, key := f.cfg.Peer.Now(), hex.EncodeToString(sum)
	f.mu.Lock()
	defer f.mu.Unlock()
	_, used := f.state.Used[key]
	maps.DeleteFunc(f.state.Used, func(_ string, at time.Time) bool { return now.Sub(at) > usedLife })
	f.state.Used[key] = now
	return !used
}
