package mapstore

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
)

// wished returns the maps that admins here have asked for, and that are not recorded yet.
func (s *station) wished() (all []alerts.MapSet) {
	for _, e := range s.PendingOf(roomtest.Cell) {
		all = append(all, *e.Body.(*alerts.MapSet))
	}
	return all
}

func codeOf(err error) string {
	var p *api.Problem
	if !errors.As(err, &p) || p.Zh == "" {
		return ""
	}
	return p.Code
}

func TestThePreviousMapComesBackAfterAWeek(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t)
		var ids []alerts.Hash
		for _, title := range []string{"spring", "summer", "autumn"} {
			s.offer(title)
			ids = append(ids, s.set(title))
			s.after(time.Second)
		}
		s.after(7 * 24 * time.Hour)
		if s.store.Has(ids[0]) || !s.store.Has(ids[1]) {
			t.Errorf("on the disk: spring %v, summer %v", s.store.Has(ids[0]), s.store.Has(ids[1]))
		}
		if _, err := s.RestoreMap(t.Context(), s.Subject("admin-yu"), "stale", 2); codeOf(err) != "map_changed" {
			t.Errorf("from a page that still shows summer: %v", err)
		}
		_, err := s.RestoreMap(t.Context(), s.Subject("admin-yu"), "back", 3)
		if w := s.wished(); err != nil || len(w) != 1 || w[0].SHA256 != ids[1] || w[0].Title != "summer" {
			t.Errorf("%v, %+v", err, w)
		}
	})
}

func TestAStepBackFromTheFirstMapLeavesNone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t)
		s.set("spring")
		_, err := s.RestoreMap(t.Context(), s.Subject("admin-yu"), "back", 1)
		if w := s.wished(); err != nil || len(w) != 1 || w[0] != (alerts.MapSet{}) {
			t.Errorf("%v, %+v", err, w)
		}
	})
}

func TestAPostThatNeverHadThePreviousMapFetchesItFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t)
		spring := s.set("spring")
		s.offer("autumn")
		s.set("autumn")
		s.after(time.Second)
		if _, err := s.RestoreMap(t.Context(), s.Subject("admin-yu"), "back", 2); codeOf(err) != "map_not_here" || len(s.wished()) > 0 {
			t.Errorf("while nobody has it: %v, %+v", err, s.wished())
		}
		s.offer("spring")
		if _, err := s.RestoreMap(t.Context(), s.Subject("admin-yu"), "back", 2); err != nil || !s.store.Has(spring) || len(s.wished()) != 1 {
			t.Errorf("%v, %+v", err, s.wished())
		}
	})
}
