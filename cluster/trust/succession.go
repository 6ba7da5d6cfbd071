package trust

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"hivemesh/alerts"
)

// replacingFile has a line for each token that replaces a station: its number and that station. An id such as post-2 shows whose
// successor it is, but an admin may choose any other.
const replacingFile = "tokens.replacing"

// joinInquiry stands in the place of joinVersion in a request that only asks for host names. It uses no token up, and an earlier
// program answers it with an error.
const joinInquiry = 2

// ErrInquiry is what Enrol returns if the newcomer only asked for its host names.
var ErrInquiry = errors.New("the newcomer only asked for its host names")

// MarkReplacing notes that the station which joins with a token replaces old.
func (a *Authority) MarkReplacing(token string, old alerts.StationID) error {
	t, err := ParseToken(token)
	if err != nil {
		return err
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.appendLocked(replacingFile, fmt.Sprintf("%x %s .", t.Number, old))
}

// ReplacedByToken returns the station that s replaced by the token with which it joined; "": none.
func (a *Authority) ReplacedByToken(s alerts.StationID) alerts.StationID {
	a.mu.Lock()
	defer a.mu.Unlock()
	for number, old := range a.replacingTokens() {
		if a.used[number].station == s {
			return old
		}
	}
	return ""
}

// replacingTokens returns the replaced station by token number. It reads the disk, since commands make the tokens.
func (a *Authority) replacingTokens() map[string]alerts.StationID {
	b, _ := readIfExists(filepath.Join(a.dir, replacingFile)) // unreadable: a name is missing until the station asks again
	replaced := map[string]alerts.StationID{}
	for line := range strings.Lines(string(b)) {
		if part := strings.Fields(line); len(part) == 3 && part[2] == "." {
			replaced[part[0]] = alerts.StationID(part[1])
		}
	}
	return replaced
}

// looksLikeSuccessorLocked reports whether an id is an issued one with a number added. The county takes such a station for the
// successor, so only an admin may give it that id.
func (a *Authority) looksLikeSuccessorLocked(s alerts.StationID) bool {
	first, number, _ := strings.CutLast(string(s), "-")
	n, err := strconv.Atoi(number)
	_, issued := a.keys[alerts.StationID(first)]
	return issued && err == nil && n >= 2
}

// NameBy makes names answer newcomers that ask for their host names. replaces is the station that the token replaces, or "".
// Call it before any station joins.
func (a *Authority) NameBy(names func(newcomer Who, replaces alerts.StationID) []string) {
	a.names = names
}

// answerInquiry returns the host names of the station in a valid token; nil if the county does not limit them.
func (a *Authority) answerInquiry(req joinRequest) []string {
	t, err := ParseToken(req.Token)
	if err != nil || a.names == nil || t.Station == "" || t.check(a.Root, time.Now()) != nil {
		return nil
	}
	return a.names(Who{Station: t.Station, Kind: t.Kind}, a.replacingTokens()[hex.EncodeToString(t.Number)])
}

// HostNames asks the county for which host names the station in a token will get a certificate, and leaves the token unused.
// It returns none if the county has certificates from elsewhere, or runs an earlier program.
func HostNames(ctx context.Context, nw Network, token string) ([]string, error) {
	t, err := ParseToken(token)
	if err != nil {
		return nil, err
	}
	resp, _, err := askCounty(ctx, nw, t, joinRequest{Version: joinInquiry, Token: token})
	return resp.HostNames, err
}
