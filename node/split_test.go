//go:build !race

package node

import (
	"testing"
	"time"
)

// After a partition that outlasts everything a station remembers of others for an hour at most, the county heals without
// help. Excluded from the race detector's run because of its length.
func TestALongSplitHealsByItself(t *testing.T) {
	longTier(t)
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		m.net.Split([]string{post, xinzhuang}, []string{caojiawu, zhangyong})
		a, _, _ := m.raise(xinzhuang, scene("abduction", "xinzhuang", "west"))
		b, _, _ := m.raise(zhangyong, scene("fire", "zhangyong", "east"))
		time.Sleep(65 * time.Minute)
		m.net.Heal()
		m.eventually(2*time.Minute, "one pool", m.settled)
		m.eventually(2*time.Minute, "one record everywhere", m.agreed)
		m.recordedOnce(a)
		m.recordedOnce(b)
	})
}
