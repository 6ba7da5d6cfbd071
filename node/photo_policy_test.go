package node

import (
	"bytes"
	"image"
	"image/png"
	"net/http"
	"slices"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/configs"
)

// upload sends a picture that differs by its width, and returns its hash.
func (m *mesh) upload(at, token string, width int) (h alerts.Hash) {
	m.t.Helper()
	var b bytes.Buffer
	if err := png.Encode(&b, image.NewGray(image.Rect(0, 0, width, 16))); err != nil {
		m.t.Fatal(err)
	}
	if err := h.UnmarshalText([]byte(m.send(at, token, b.Bytes()))); err != nil {
		m.t.Fatal(err)
	}
	return h
}

// addPhoto uploads a picture as a person and names it in a note.
func (m *mesh) addPhoto(at string, who map[string]any, id string, width int) alerts.Hash {
	m.t.Helper()
	m.known(at, id)
	token := m.signIn(at, who)
	h := m.upload(at, token, width)
	if status, out := m.call(at, "POST", "/v1/incidents/"+id+"/events", token, map[string]any{"kind": "note", "photo": h.String()}); status != http.StatusAccepted {
		m.t.Fatalf("photo at %s: %d %v", at, status, out)
	}
	return h
}

// photoAt waits until these stations are the only running ones that have a photo on disk.
func (m *mesh) photoAt(h alerts.Hash, want ...string) {
	m.t.Helper()
	for end := time.Now().Add(6 * time.Minute); ; time.Sleep(time.Second) {
		got := slices.DeleteFunc(slices.Clone(allStations), func(at string) bool { return m.nodes[at] == nil || !m.nodes[at].peer.HasPhoto(h) })
		if slices.Equal(got, want) {
			return
		}
		if time.Now().After(end) {
			m.t.Fatalf("the photo is at %v, want %v", got, want)
		}
	}
}

// obtains reports whether a station that asks the others for a photo gets it, whatever its own rules say.
func (m *mesh) obtains(at string, h alerts.Hash) bool {
	_, err := m.nodes[at].peer.Photo(m.t.Context(), h)
	return err == nil
}

var asDesk, asKiosk = map[string]any{"person": "disp-li"}, map[string]any{"kiosk": true}

// TestAPhotoIsGivenOnlyToStationsThatMayHoldIt: 辛屯村's box votes. That gave it every photo of the cell, and any box could fetch any
// photo by the hash that it read in the record.
func TestAPhotoIsGivenOnlyToStationsThatMayHoldIt(t *testing.T) {
	inCounty(t, LinksMixed, func(m *mesh) {
		sealed, _, _ := m.raise(xinzhuang, scene("sexual_assault", "xinzhuang", "sealed"))
		other, _, _ := m.raise(zhangyong, scene("fire", "zhangyong", "other"))
		secret, plain := m.addPhoto(post, asDesk, sealed, 20), m.addPhoto(post, asDesk, other, 21)
		unnamed := m.upload(post, m.signIn(post, asDesk), 22)
		m.eventually(20*time.Second, "recorded", m.agreed)
		time.Sleep(10 * time.Second)
		m.photoAt(secret, post, caojiawu)
		m.photoAt(plain, post, caojiawu)
		for name, c := range map[string]struct {
			photo alerts.Hash
			want  []string
		}{"sealed": {secret, []string{caojiawu}}, "张永村's": {plain, []string{caojiawu, zhangyong}}, "unnamed": {unnamed, []string{caojiawu}}} {
			for _, at := range allStations[1:] {
				if got := m.obtains(at, c.photo); got != slices.Contains(c.want, at) {
					t.Errorf("%s gets the %s photo: %t", at, name, got)
				}
			}
		}

		note := map[string]any{"kind": "note", "photo": secret.String()}
		if status, out := m.call(zhangyong, "POST", "/v1/incidents/"+other+"/events", m.signIn(zhangyong, asKiosk), note); status != http.StatusAccepted {
			t.Fatalf("note: %d %v", status, out)
		}
		m.eventually(20*time.Second, "recorded", m.agreed)
		time.Sleep(time.Second)
		if m.obtains(zhangyong, secret) {
			t.Error("a box gets a sealed photo by naming it in an incident of its own")
		}

		m.decide(other, map[string]any{"kind": "card_updated", "card": map[string]any{"what": "柴垛起火", "photo": plain.String()}})
		m.eventually(5*time.Second, "the card's photo is for all", func() bool { return m.obtains(works, plain) })
		m.decide(other, map[string]any{"kind": "cancelled", "reason": "误报"})
		m.eventually(5*time.Second, "until the alarm ends", func() bool { return !m.obtains(works, plain) })
	})
}

// TestABoxKeepsASealedPhotoUntilAPostHasIt, through a cut link and a restart.
func TestABoxKeepsASealedPhotoUntilAPostHasIt(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		m.net.Isolate(zhangyong)
		id, _, _ := m.raise(zhangyong, scene("domestic_violence", "zhangyong", "cut"))
		h := m.addPhoto(zhangyong, asKiosk, id, 20)
		time.Sleep(10 * time.Second)
		m.stop(zhangyong)
		m.start(zhangyong)
		time.Sleep(2 * time.Minute) // the first sweep after a start
		m.photoAt(h, zhangyong)
		m.net.Heal()
		m.photoAt(h, post, caojiawu)
	})
}

// TestABoxGivesUpPhotosThatItMayNoLongerHold: those that an earlier release left on a voter's disk, of an open and of an archived
// incident, and one of its own village after the rules have become stricter. One that no post has stays.
func TestABoxGivesUpPhotosThatItMayNoLongerHold(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		open, _, _ := m.raise(zhangyong, scene("fire", "zhangyong", "open"))
		archived, _, _ := m.raise(zhangyong, scene("fire", "zhangyong", "archived"))
		own, _, _ := m.raise(xinzhuang, scene("fire", "xinzhuang", "own"))
		left := []alerts.Hash{m.addPhoto(post, asDesk, open, 20), m.addPhoto(post, asDesk, archived, 21)}
		ours := m.addPhoto(xinzhuang, asKiosk, own, 22)
		m.photoAt(left[1], post, caojiawu)
		m.decide(archived, map[string]any{"kind": "cancelled", "reason": "误报"})
		m.decide(archived, map[string]any{"kind": "archived"})
		for _, width := range []int{20, 21, 23} {
			h := m.upload(xinzhuang, m.signIn(xinzhuang, asKiosk), width)
			if err := m.nodes[xinzhuang].peer.MarkPhotoReferenced(h); err != nil {
				t.Fatal(err)
			}
			left = append(left, h)
		}
		m.stop(xinzhuang)
		m.start(xinzhuang)
		m.photoAt(left[0], post, caojiawu)
		m.photoAt(left[1], post, caojiawu)
		time.Sleep(10 * time.Second)
		m.photoAt(left[4], xinzhuang)
		m.photoAt(ours, post, xinzhuang, caojiawu)

		if status, out := m.setRules(post, "admin-yu", edited(t, configs.Rules, "  note: village", "  note: posts")); status != http.StatusAccepted {
			t.Fatalf("rules: %d %v", status, out)
		}
		time.Sleep(10 * time.Second)
		m.nodes[xinzhuang].attachments.SweepPhotos() // as it does every hour
		m.photoAt(ours, post, caojiawu)
	})
}

// TestAComplaintIsNotOnTheVillagesBox: the box stands in the office of those who are complained about.
func TestAComplaintIsNotOnTheVillagesBox(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		const before, remark, reason = "柴垛还在冒烟", "民警态度很差", "群众说没人管"
		id, _, _ := m.raise(xinzhuang, scene("fire", "xinzhuang", "complaint"))
		say := func(words string) {
			if status, out := m.call(xinzhuang, "POST", "/v1/incidents/"+id+"/events", m.signIn(xinzhuang, asKiosk), map[string]any{"kind": "note", "words": words}); status != http.StatusAccepted {
				t.Fatalf("note: %d %v", status, out)
			}
			m.eventually(20*time.Second, "recorded", m.agreed)
		}
		say(before)
		m.decide(id, map[string]any{"kind": "cancelled", "reason": "误报"})
		say(remark)
		photo := m.addPhoto(xinzhuang, asKiosk, id, 20)
		m.eventually(20*time.Second, "recorded", m.agreed)
		m.decide(id, map[string]any{"kind": "reopened", "reason": reason})
		time.Sleep(10 * time.Second)
		m.keptBy(remark, post, caojiawu)
		m.keptBy(reason, post, caojiawu)
		m.photoAt(photo, post, caojiawu)
		m.keptBy(before, post, xinzhuang, caojiawu)
	})
}
