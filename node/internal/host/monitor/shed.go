package monitor

import (
	"sync/atomic"

	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"

	"hivemesh/cluster/disk"
)

// shedding is set while the disk is nearly full: the station then shares no positions and logs only warnings, since
// logs are usually on the same disk.
type shedding struct{ atomic.Bool }

// NoteDisk tells the monitor how full the disk is.
func (m *Monitor) NoteDisk(space disk.Space) {
	m.shed.Store(space.Level == disk.Shed || space.Level == disk.Yield)
}

// Shedding reports whether the disk is nearly full, so that the station does without what is not needed for alarms.
func (m *Monitor) Shedding() bool { return m.shed.Load() }

// log wraps a logger so that it drops entries below warnings while shedding.
func (s *shedding) log(l *zap.Logger) *zap.Logger {
	return l.WithOptions(zap.WrapCore(func(c zapcore.Core) zapcore.Core { return shedCore{c, s} }))
}

type shedCore struct {
	zapcore.Core
	s *shedding
}

// Enabled implements zapcore.LevelEnabler.
func (c shedCore) Enabled(l zapcore.Level) bool {
	return c.Core.Enabled(l) && (l >= zapcore.WarnLevel || !c.s.Load())
}

// Check implements zapcore.Core.
func (c shedCore) Check(e zapcore.Entry, to *zapcore.CheckedEntry) *zapcore.CheckedEntry {
	if !c.Enabled(e.Level) {
		return to
	}
	return c.Core.Check(e, to)
}

// With implements zapcore.Core.
func (c shedCore) With(f []zapcore.Field) zapcore.Core { return shedCore{c.Core.With(f), c.s} }
