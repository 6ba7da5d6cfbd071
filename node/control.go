package node

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
)

// controlFile holds the address and the secret for operator commands. It exists while the station runs; read access
// to it is the authorisation.
const controlFile = "control.json"

type controlForm struct {
	URL   string `json:"url"`
	Token string `json:"token"`
}

// ErrNotRunning says that no station runs on a directory.
var ErrNotRunning = alerts.Mistakef("这个目录里的站点没有运行", "no station runs on this directory")

// ErrOlderStation says that the running station does not know an operator's command.
var ErrOlderStation = alerts.Mistakef("正在运行的站点版本较旧，不支持这条命令",
	"the running station has an older version, which does not support this command")

// chineseHeader holds the Chinese of the error in an answer's body, escaped as in a query. An older station sends none.
const chineseHeader = "Hive-Error-Zh"

// maxControl limits a request body, in bytes.
const maxControl = 64 << 10

// withControl adds the operator's routes, protected by the secret in the control file, to the public handler.
func (n *Node) withControl(public http.Handler) (http.Handler, error) {
	f := controlForm{URL: n.certs.LocalURL(), Token: rand.Text()}
	b, err := json.Marshal(f)
	if err != nil {
		return nil, err
	}
	n.writeControlFile(b)
	mux := http.NewServeMux()
	mux.Handle("/", public)
	handle := func(route string, do func(w http.ResponseWriter, r *http.Request) error) {
		mux.HandleFunc(route, func(w http.ResponseWriter, r *http.Request) {
			if subtle.ConstantTimeCompare([]byte(r.Header.Get("Authorization")), []byte("Bearer "+f.Token)) != 1 {
				http.Error(w, "this is for whoever can read the station's directory", http.StatusForbidden)
				return
			}
			r.Body = http.MaxBytesReader(w, r.Body, maxControl)
			if err := do(w, r); err != nil {
				w.Header().Set(chineseHeader, url.QueryEscape(alerts.TextOf(err).Zh))
				http.Error(w, err.Error(), http.StatusConflict)
			}
		})
	}
	handle("POST /control/survey", func(w http.ResponseWriter, r *http.Request) error {
		return handleJSON(w, r, func(ctx context.Context, s Survivors) (Survey, error) { return n.Survey(ctx, s), nil })
	})
	handle("POST /control/recover", func(w http.ResponseWriter, r *http.Request) error {
		return handleJSON(w, r, func(ctx context.Context, a Recovery) (Survey, error) {
			if err := n.Recover(ctx, a); err != nil {
				return Survey{}, err
			}
			return n.Survey(ctx, a.Survivors), nil
		})
	})
	handle("POST /control/warrant", func(w http.ResponseWriter, r *http.Request) error {
		return handleJSON(w, r, n.Warrant)
	})
	handle("POST /control/leave", func(w http.ResponseWriter, r *http.Request) error {
		return handleJSON(w, r, func(ctx context.Context, l LeaveRequest) (LeaveResult, error) {
			ctx, cancel := context.WithTimeout(ctx, l.Wait)
			defer cancel()
			return LeaveResult{Station: n.identity.Station}, n.Leave(ctx)
		})
	})
	handle("POST /control/certificates", func(w http.ResponseWriter, r *http.Request) error {
		return handleJSON(w, r, func(context.Context, struct{}) ([]CertificateStatus, error) { return n.Certificates(), nil })
	})
	handle("POST /control/drain", func(w http.ResponseWriter, r *http.Request) error {
		return handleJSON(w, r, func(ctx context.Context, d DrainRequest) (DrainResult, error) { return n.Drain(ctx, d), nil })
	})
	handle("POST /control/debug", func(w http.ResponseWriter, r *http.Request) error {
		var ask DebugRequest
		if err := json.NewDecoder(r.Body).Decode(&ask); err != nil {
			return err
		}
		return n.WriteDebug(r.Context(), w, ask)
	})
	handle("POST /control/without", func(w http.ResponseWriter, r *http.Request) error {
		return handleJSON(w, r, func(_ context.Context, s alerts.StationID) ([]alerts.CellID, error) { return n.StoppedWithout(s), nil })
	})
	handle("POST /control/inputs", func(w http.ResponseWriter, r *http.Request) error {
		return handleJSON(w, r, func(_ context.Context, s alerts.StationID) ([]string, error) { return n.InputsAt(s), nil })
	})
	handle("POST /control/open", func(w http.ResponseWriter, r *http.Request) error {
		return handleJSON(w, r, func(_ context.Context, s alerts.StationID) ([]alerts.Text, error) {
			return n.guard().At(s).Words(), nil
		})
	})
	handle("POST /control/unrung", func(w http.ResponseWriter, r *http.Request) error { return handleJSON(w, r, n.unrungWithout) })
	handle("POST /control/backup", func(w http.ResponseWriter, r *http.Request) error {
		return handleJSON(w, r, func(ctx context.Context, b BackupRequest) (out backupAnswer, _ error) {
			var err error
			if out.BackupResult, err = n.BackUp(ctx, b); err != nil {
				out.Failed = new(alerts.TextOf(err))
			}
			return out, nil
		})
	})
	handle("POST /control/lift-factor", func(w http.ResponseWriter, r *http.Request) error { return handleJSON(w, r, n.liftFactor) })
	handle("POST /control/reset-password", func(w http.ResponseWriter, r *http.Request) error { return handleJSON(w, r, n.resetPassword) })
	handle("POST /control/snapshot", func(w http.ResponseWriter, _ *http.Request) error { return n.Snapshot(w) })
	return mux, nil
}

// controlRetry is how often writing the control file is retried on a failing disk.
const controlRetry = 10 * time.Second

// writeControlFile writes the control file, with retries, and removes it on Close.
func (n *Node) writeControlFile(b []byte) {
	path := filepath.Join(n.cfg.Dir, controlFile)
	stop, done := make(chan struct{}), make(chan struct{})
	err := os.WriteFile(path, b, 0o600)
	go func() {
		defer close(done)
		for err != nil {
			n.log.Warn("control file not written; operator commands cannot reach this station", zap.Error(err))
			select {
			case <-stop:
				return
			case <-time.After(controlRetry):
			}
			err = os.WriteFile(path, b, 0o600)
		}
	}()
	n.onClose(func() error {
		close(stop)
		<-done
		if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, syscall.EROFS) {
			return err
		}
		return nil
	})
}

func handleJSON[In, Out any](w http.ResponseWriter, r *http.Request, do func(context.Context, In) (Out, error)) error {
	var in In
	dec := json.NewDecoder(r.Body)
	dec.DisallowUnknownFields()
	if err := dec.Decode(&in); err != nil {
		return err
	}
	out, err := do(r.Context(), in)
	if err != nil {
		return err
	}
	return json.NewEncoder(w).Encode(out)
}
