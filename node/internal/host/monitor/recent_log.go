package monitor

import (
	"io"
	"sync"

	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
)

// recentLogLines are kept in memory, some 200 KB: the journal may be full, or rotated away.
const recentLogLines = 1000

// recentLog keeps the latest lines of the log.
type recentLog struct {
	mu    sync.Mutex
	lines [recentLogLines][]byte
	next  int
}

// logger returns l with a copy of each line from level info on kept here.
func (r *recentLog) logger(l *zap.Logger) *zap.Logger {
	if !l.Core().Enabled(zapcore.ErrorLevel) { // a simulated station without a log
		return l
	}
	cfg := zap.NewProductionEncoderConfig()
	cfg.EncodeTime = zapcore.RFC3339NanoTimeEncoder
	kept := zapcore.NewCore(zapcore.NewJSONEncoder(cfg), zapcore.AddSync(r), zapcore.InfoLevel)
	return l.WithOptions(zap.WrapCore(func(c zapcore.Core) zapcore.Core { return zapcore.NewTee(c, kept) }))
}

// Write implements io.Writer for one line.
func (r *recentLog) Write(line []byte) (int, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.lines[r.next] = append(r.lines[r.next][:0], line...)
	r.next = (r.next + 1) % len(r.lines)
	return len(line), nil
}

// WriteLog writes the latest lines of the log as JSON, the oldest first. Those of PrivateLog are not among them.
func (m *Monitor) WriteLog(w io.Writer) error { return m.recent.writeTo(w) }

func (r *recentLog) writeTo(w io.Writer) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	for k := range r.lines {
		if _, err := w.Write(r.lines[(r.next+k)%len(r.lines)]); err != nil {
			return err
		}
	}
	return nil
}
