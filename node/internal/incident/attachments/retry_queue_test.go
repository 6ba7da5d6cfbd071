package attachments

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
)

// A document that was lost with its station is requested some dozens of times in a month, not every half minute. One
// whose station was off for an hour arrives soon afterwards.
func TestFetchingALostDocumentBacksOff(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		tries, back, found := 0, time.Now().Add(time.Hour), time.Time{}
		e := newRetryQueue(attachmentParallel, attachmentRetry, attachmentTimeout)
		e.start()
		e.schedule(alerts.Hash{1}, 0, withBackoff(func(context.Context) error {
			tries++
			return errors.New("lost")
		}))
		e.schedule(alerts.Hash{2}, 0, withBackoff(func(context.Context) error {
			if time.Now().Before(back) {
				return errors.New("out of reach")
			}
			found = time.Now()
			return nil
		}))
		time.Sleep(30 * 24 * time.Hour)
		if err := e.close(); err != nil {
			t.Error(err)
		}
		if tries < 20 || tries > 200 {
			t.Errorf("tried %d times", tries)
		}
		if late := found.Sub(back); late < 0 || late > 10*time.Minute {
			t.Errorf("here %s after its station", late)
		}
	})
}
