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
		return api.NewProblem(http.StatusUnauthorized, "wrong_otp", "the code is wrong",
			"give the six digits that the app shows now, and check the phone's clock; if the phone is lost, ask an admin for an invitation").At("body.otp")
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
