package node

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"hivemesh/alerts"
)

// Operator is the client for commands to the station that runs on a directory.
type Operator struct{ form controlForm }

// Survey implements `hive recover`'s first step; see Node.Survey.
func (o Operator) Survey(ctx context.Context, s Survivors) (out Survey, err error) {
	err = o.ask(ctx, "/control/survey", s, &out)
	return out, err
}

// Recover starts a new epoch of a cell's record from this station's copy; see record.Cell.Recover.
func (o Operator) Recover(ctx context.Context, a Recovery) (out Survey, err error) {
	err = o.ask(ctx, "/control/recover", a, &out)
	return out, err
}

// Warrant returns what the authority must sign.
func (o Operator) Warrant(ctx context.Context, s Survivors) (out Warrant, err error) {
	err = o.ask(ctx, "/control/warrant", s, &out)
	return out, err
}

// Leave makes the station leave its county for good and stop; see Node.Leave.
func (o Operator) Leave(ctx context.Context, l LeaveRequest) (out LeaveResult, err error) {
	err = o.ask(ctx, "/control/leave", l, &out)
	return out, err
}

// Certificates lists the certificates on which the station depends.
func (o Operator) Certificates(ctx context.Context) (list []CertificateStatus, err error) {
	err = o.ask(ctx, "/control/certificates", struct{}{}, &list)
	return list, err
}

// Drain hands the station's work to others; see Node.Drain.
func (o Operator) Drain(ctx context.Context, d DrainRequest) (out DrainResult, err error) {
	err = o.ask(ctx, "/control/drain", d, &out)
	return out, err
}

// Debug streams a bundle; see Node.WriteDebug.
func (o Operator) Debug(ctx context.Context, r DebugRequest) (io.ReadCloser, error) {
	b, err := json.Marshal(r)
	if err != nil {
		return nil, err
	}
	return o.send(ctx, "POST", "/control/debug", bytes.NewReader(b))
}

// StoppedWithout returns the cells whose record would stop without a station; see Node.StoppedWithout.
func (o Operator) StoppedWithout(ctx context.Context, s alerts.StationID) (cells []alerts.CellID, err error) {
	err = o.ask(ctx, "/control/without", s, &cells)
	return cells, err
}

// InputsAt returns the names of a station's inputs; see Node.InputsAt.
func (o Operator) InputsAt(ctx context.Context, s alerts.StationID) (names []string, err error) {
	err = o.ask(ctx, "/control/inputs", s, &names)
	return names, err
}

// OpenAt says what is open at a station ("": the one that is asked), for whoever is about to stop it. It is empty if nothing is.
func (o Operator) OpenAt(ctx context.Context, s alerts.StationID) (open []alerts.Text, err error) {
	err = o.ask(ctx, "/control/open", s, &open)
	return open, err
}

// Snapshot streams a snapshot of the station's data. Check it with InspectSnapshot: if the station stops meanwhile,
// the stream is incomplete.
func (o Operator) Snapshot(ctx context.Context) (io.ReadCloser, error) {
	return o.send(ctx, "POST", "/control/snapshot", http.NoBody)
}

// backupAnswer carries a failure in both languages.
type backupAnswer struct {
	BackupResult
	Failed *alerts.Text `json:"failed,omitempty"`
}

// BackUp has the station make a backup; see Node.BackUp.
func (o Operator) BackUp(ctx context.Context, r BackupRequest) (BackupResult, error) {
	var out backupAnswer
	err := o.ask(ctx, "/control/backup", r, &out)
	if err == nil && out.Failed != nil {
		err = &alerts.Mistake{Text: *out.Failed}
	}
	return out.BackupResult, err
}

func (o Operator) ask(ctx context.Context, path string, in, out any) error {
	b, err := json.Marshal(in)
	if err != nil {
		return err
	}
	body, err := o.send(ctx, "POST", path, bytes.NewReader(b))
	if err != nil {
		return err
	}
	defer body.Close()
	return json.NewDecoder(body).Decode(out)
}

func (o Operator) send(ctx context.Context, method, path string, in io.Reader) (io.ReadCloser, error) {
	r, err := http.NewRequestWithContext(ctx, method, o.form.URL+path, in)
	if err != nil {
		return nil, err
	}
	r.Header.Set("Authorization", "Bearer "+o.form.Token)
	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		return nil, alerts.Mistakef("%v（没有应答）：%v", "%v (it did not answer): %v", ErrNotRunning, err)
	}
	if resp.StatusCode != http.StatusOK {
		defer resp.Body.Close()
		if resp.StatusCode == http.StatusNotFound || resp.StatusCode == http.StatusMethodNotAllowed { // its pages answered
			return nil, ErrOlderStation
		}
		why, _ := io.ReadAll(io.LimitReader(resp.Body, maxControl))
		en := strings.TrimSpace(string(why))
		zh, _ := url.QueryUnescape(resp.Header.Get(chineseHeader))
		return nil, &alerts.Mistake{Text: alerts.Text{Zh: cmp.Or(zh, en), En: en}}
	}
	return resp.Body, nil
}

// OpenOperator reads the control file in dir. It returns ErrNotRunning if no station runs there.
func OpenOperator(dir string) (Operator, error) {
	var o Operator
	b, err := os.ReadFile(filepath.Join(dir, controlFile))
	if errors.Is(err, fs.ErrNotExist) {
		return o, alerts.Mistakef("%s：%v。请用 hive serve 启动", "%s: %v: start it with hive serve", dir, ErrNotRunning)
	}
	if err != nil {
		return o, err
	}
	if err := json.Unmarshal(b, &o.form); err != nil {
		return o, fmt.Errorf("%s: %w", controlFile, err)
	}
	return o, nil
}
