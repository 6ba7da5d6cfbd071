package web

import (
	"crypto/sha256"
	"fmt"
	"math"
	"net/http"
	"strconv"
	"time"

	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

// A receipt has the incident's number, by which it can be found at the kiosk where it was raised. A kiosk does not know
// who is asking: it may be somebody who found the receipt, or tries numbers.

// limitNumberLookup applies lookupRate to all sessions of a kiosk together, since starting a new one takes a touch.
func (s *incidentServer) limitNumberLookup(w *session.Principal) error {
	if !w.Kiosk {
		return nil
	}
	key := session.Key(sha256.Sum256([]byte("numbers tried at " + string(w.Station))))
	wait := s.rateLimits.Lookup(key, time.Now())
	if wait == 0 {
		return nil
	}
	seconds := int(math.Ceil(wait.Seconds()))
	p := api.NewProblem(http.StatusTooManyRequests, "too_many", "too many numbers were tried at this kiosk", fmt.Sprintf("try again in %d s, or ask the desk by telephone", seconds)).At("query.number")
	p.Header = http.Header{"Retry-After": {strconv.Itoa(seconds)}}
	return p
}
