package web

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

// photo uploads a photo and returns its hash.
func (v *town) photo(at alerts.StationID, token, what string) string {
	v.t.Helper()
	a := v.ask(at, request{method: "POST", path: mediaPath, token: token, body: "\xff\xd8\xff" + what, header: map[string]string{"Content-Type": "image/jpeg"}})
	var out struct{ SHA256 string }
	if err := json.Unmarshal([]byte(a.body), &out); err != nil || a.status != 201 {
		v.t.Fatalf("photo: %d %s", a.status, a.body)
	}
	return out.SHA256
}

// Photos may show faces. A volunteer sees his own and that of the clue card, people who work the incident all of them,
// others none, even if they know the hash.
func TestOnlyWhoSeesItsNameSeesAPhoto(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		officer, dispatcher := v.signIn("hancun-post", "officer"), v.signIn("hancun-post", "dispatcher")
		volunteer, neighbour := v.signIn("xinzhuang", "volunteer"), v.signIn("zhangyong", "neighbour")
		taken := v.raise("xinzhuang", v.signIn("xinzhuang", "villager"), abduction)
		sees := func(at alerts.StationID, token, photo string) int {
			a := v.ask(at, request{method: "GET", path: mediaPath + "/" + photo, token: token})
			if a.status == 200 {
				if got := a.header.Get("Content-Type"); got != "image/jpeg" {
					t.Errorf("served as %q", got)
				}
				if csp := a.header.Values("Content-Security-Policy"); len(csp) != 1 || csp[0] != photoPolicy {
					t.Errorf("policy %q", csp)
				}
			}
			return a.status
		}
		seen := v.photo("xinzhuang", volunteer, "a three-wheeler")
		if status := sees("hancun-post", officer, seen); status != 404 {
			t.Errorf("a photo that nothing names was shown: %d", status)
		}
		clue := fmt.Sprintf(`{"kind":"clue","seen":true,"place":{"lon":116.5,"lat":39.32},"photo":%q}`, seen)
		if a := v.act("xinzhuang", volunteer, taken.Incident, clue); a.status != 202 {
			t.Fatal(a.body)
		}
		v.record()
		// The neighbour learns the hash, and writes it in a clue's text.
		told := fmt.Sprintf(`{"kind":"clue","seen":false,"place":{"lon":116.5,"lat":39.32},"words":%q}`, seen)
		if a := v.act("zhangyong", neighbour, taken.Incident, told); a.status != 202 {
			t.Fatal(a.body)
		}
		v.record()
		for _, c := range []struct {
			at    alerts.StationID
			token string
			who   string
			want  int
		}{
			{"hancun-post", officer, "officer", 200}, {"hancun-post", dispatcher, "dispatcher", 200},
			{"zhangyong", neighbour, "neighbour", 404}, {"xinzhuang", v.signIn("xinzhuang", "kiosk"), "kiosk", 404},
		} {
			if status := sees(c.at, c.token, seen); status != c.want {
				t.Errorf("%s: %d, want %d", c.who, status, c.want)
			}
		}
		card := fmt.Sprintf(`{"kind":"card_updated","card":{"what":"蓝色三轮","photo":%q}}`, seen)
		if a := v.act("hancun-post", dispatcher, taken.Incident, card); a.status != 202 {
			t.Fatal(a.body)
		}
		v.record()
		if status := sees("zhangyong", neighbour, seen); status != 200 {
			t.Errorf("the card's photo: %d", status)
		}
	})
}

// While one station runs an older program, which would refuse a note with a voice message, the note is refused at once.
func TestAVoiceIsHeardByWhoSeesItsNote(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		officer, dispatcher := v.signIn("hancun-post", "officer"), v.signIn("hancun-post", "dispatcher")
		taken := v.raise("xinzhuang", v.signIn("xinzhuang", "villager"), abduction)
		sent := v.ask("hancun-post", request{method: "POST", path: mediaPath, token: officer, body: "RIFF\x00\x00\x00\x00WAVE", header: map[string]string{"Content-Type": "audio/wav"}})
		var voice struct{ SHA256 string }
		if err := json.Unmarshal([]byte(sent.body), &voice); err != nil || sent.status != 201 {
			t.Fatalf("voice: %d %s", sent.status, sent.body)
		}
		note := fmt.Sprintf(`{"kind":"note","voice":%q}`, voice.SHA256)
		old := v.stations[1]
		old.changeInfo(func(i *api.StationInfo) { i.Format-- })
		if a := v.act("hancun-post", officer, taken.Incident, note); a.status != 409 || a.problem(t).Code != "older_stations" || !strings.Contains(a.body, string(old.info.ID)) {
			t.Errorf("with an older station: %d %s", a.status, a.body)
		}
		old.changeInfo(func(i *api.StationInfo) { i.Format++ })
		if a := v.act("hancun-post", officer, taken.Incident, note); a.status != 202 {
			t.Fatal(a.body)
		}
		v.record()
		get := func(at alerts.StationID, token string) answer {
			return v.ask(at, request{method: "GET", path: mediaPath + "/" + voice.SHA256, token: token})
		}
		if a := get("hancun-post", dispatcher); a.status != 200 || a.header.Get("Content-Type") != "audio/wav" {
			t.Errorf("dispatcher: %d as %q", a.status, a.header.Get("Content-Type"))
		}
		if a := get("xinzhuang", v.signIn("xinzhuang", "volunteer")); a.status != 404 {
			t.Errorf("a volunteer in an alarm: %d", a.status)
		}
	})
}

func TestWhatIsNoPhotoIsRefusedInWords(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		token := v.signIn("xinzhuang", "volunteer")
		send := func(body string) answer {
			return v.ask("xinzhuang", request{method: "POST", path: mediaPath, token: token, body: body, header: map[string]string{"Content-Type": "image/svg+xml"}})
		}
		if a := send(`<svg onload="alert(1)"/>`); a.status != 415 || a.problem(t).Code != "not_a_photo" {
			t.Errorf("a drawing: %d %s", a.status, a.body)
		}
		if a := send("\x00\x00\x00\x18ftypheic\x00\x00"); a.status != 415 || !strings.Contains(a.problem(t).Detail, "HEIC") {
			t.Errorf("an iPhone's own: %d %s", a.status, a.body)
		}
		if a := send(strings.Repeat("x", maxPhotoBody+1)); a.status != 413 {
			t.Errorf("too heavy: %d %s", a.status, a.body)
		}
		if a := v.ask("xinzhuang", request{method: "POST", path: mediaPath, body: "\xff\xd8\xff"}); a.status != 401 {
			t.Errorf("nobody signed in: %d", a.status)
		}
		for k := 0; ; k++ {
			if a := send("\xff\xd8\xff" + fmt.Sprint(k)); a.status == 429 {
				break
			} else if a.status != 201 || k > 2*int(session.PhotoRate.Burst) {
				t.Fatalf("the %dth photo: %d %s", k, a.status, a.body)
			}
		}
	})
}

// Everybody who is called sees the search area, but not who saw whom where.
func TestTheChaseIsShownAsFarAsOneMay(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		volunteer, officer := v.signIn("xinzhuang", "volunteer"), v.signIn("hancun-post", "officer")
		taken := v.raise("xinzhuang", v.signIn("xinzhuang", "villager"), abduction)
		v.act("xinzhuang", officer, taken.Incident, `{"kind":"clue","seen":true,"place":{"lon":116.505,"lat":39.32},"heading":"e","towards":"小学","vehicle":"蓝色三轮"}`)
		v.record()
		path := "/v1/incidents/" + string(taken.Incident) + "/chase?within=30"
		full := v.ask("hancun-post", request{method: "GET", path: path, token: officer})
		if full.status != 200 || !strings.Contains(full.body, `"marks"`) || !strings.Contains(full.body, "小学") || !strings.Contains(full.body, `"likely":true`) {
			t.Errorf("officer: %d %s", full.status, full.body)
		}
		card := v.ask("xinzhuang", request{method: "GET", path: path, token: volunteer})
		if card.status != 200 || !strings.Contains(card.body, `"name":"站 zhangyong"`) {
			t.Errorf("volunteer: %d %s", card.status, card.body)
		}
		for _, secret := range []string{`"marks"`, "小学", "三轮", `"likely"`, `"heading"`} {
			if strings.Contains(card.body, secret) {
				t.Errorf("the volunteer was told %s: %s", secret, card.body)
			}
		}
	})
}

// Evidence needs its photo to be available; a clue does not.
func TestAProofIsThere(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		v.rules.Moves[alerts.KindFeedback] = alerts.Move{By: []alerts.Role{alerts.Officer}}
		officer := v.signIn("hancun-post", "officer")
		taken := v.raise("hancun-post", officer, abduction)
		nobodys := strings.Repeat("ab", 32)
		proof := `{"kind":"feedback","words":"看过","evidence":[{"kind":"photo","sha256":%q}]}`
		if a := v.act("hancun-post", officer, taken.Incident, fmt.Sprintf(proof, nobodys)); a.status != 409 || a.problem(t).Code != "photo_not_here" {
			t.Errorf("a photo that nobody has: %d %s", a.status, a.body)
		}
		if a := v.act("hancun-post", officer, taken.Incident, fmt.Sprintf(proof, v.photo("hancun-post", officer, "a door"))); a.status != 202 {
			t.Errorf("a photo that was handed in: %d %s", a.status, a.body)
		}
		if a := v.act("hancun-post", officer, taken.Incident, fmt.Sprintf(`{"kind":"clue","seen":true,"place":{"lon":116.5,"lat":39.32},"photo":%q}`, nobodys)); a.status != 202 {
			t.Errorf("a clue whose photo is still to come: %d %s", a.status, a.body)
		}
	})
}

// KeepPhoto stores everything that starts like a JPEG or WAV.
func (s *fakeStation) KeepPhoto(raw []byte) (alerts.Hash, error) {
	if !strings.HasPrefix(string(raw), "\xff\xd8\xff") && !strings.HasPrefix(string(raw), "RIFF") {
		return alerts.Hash{}, api.ErrNotAPhoto
	}
	h := alerts.Hash(sha256.Sum256(raw))
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	s.county.photos[h] = slices.Clone(raw) // the request reuses its buffer
	return h, nil
}

func (s *fakeStation) Photo(_ context.Context, h alerts.Hash) ([]byte, error) {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	if raw, ok := s.county.photos[h]; ok {
		return raw, nil
	}
	return nil, api.ErrPhotoNotHere
}

func (s *fakeStation) IncidentsWithPhoto(h alerts.Hash) (out []*alerts.Incident) {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	for _, id := range s.county.order {
		i := s.county.views[id]
		for _, l := range i.Log {
			if slices.Contains(alerts.MediaIn(l.Event.Body), h) {
				out = append(out, i)
				break
			}
		}
	}
	return out
}
