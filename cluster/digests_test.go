package cluster

import (
	"testing"

	"hivemesh/alerts"
)

func TestAnotherCellKeepsACorrectionAsLongAsTheReport(t *testing.T) {
	i := &alerts.Incident{First: alerts.Hash{1}, Ended: &alerts.Ref{Event: alerts.Hash{2}}}
	for kind, want := range map[alerts.Kind]bool{alerts.KindCorrected: true, alerts.KindWave: false} {
		if got := isMilestone(i, alerts.Event{ID: alerts.Hash{3}, Kind: kind}); got != want {
			t.Errorf("%s is kept: %v", kind, got)
		}
	}
}
