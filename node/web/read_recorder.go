package web

import (
	"context"
	"sync"

	"go.uber.org/zap"

	"hivemesh/alerts"
)

// readRecorder records who reads what is not for everybody.
type readRecorder struct {
	county     County
	readLog    ReadLog
	background *sync.WaitGroup // work that continues after a response
	log        *zap.Logger
}

func newReadRecorder(p *parts) *readRecorder {
	return &readRecorder{county: p.county, readLog: p.readLog, background: p.background, log: p.log}
}

// recordRead records a reading without holding up the reader: an alarm may ring, and a full disk is no reason to show nothing.
func (rec *readRecorder) recordRead(by alerts.Subject, r alerts.EntryRead) {
	rec.background.Go(func() {
		if err := rec.readLog.RecordRead(context.Background(), by, r); err != nil {
			rec.log.Error("who read a sealed incident or a person's entry was not recorded", zap.Error(err))
		}
	})
}

// recordIncidentRead records that somebody opened i, if it is sealed. stated is his reason, and may be empty.
func (rec *readRecorder) recordIncidentRead(who alerts.Subject, i *alerts.Incident, stated string) {
	if why, recorded := rec.county.Rules().ReadReasonOf(who, i); recorded {
		rec.recordRead(who, alerts.EntryRead{Incident: i.ID, Why: reasonOr(stated, why)})
	}
}

func reasonOr(stated string, otherwise alerts.ReadReason) alerts.ReadReason {
	if stated != "" {
		return alerts.ReadReason(stated)
	}
	return otherwise
}
