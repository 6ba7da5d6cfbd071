package maintenance

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/devices"
	"hivemesh/node/internal/host/monitor"
)

func withBox(t *testing.T, f func(t *testing.T, b *Box, restarts chan struct{})) {
	synctest.Test(t, func(t *testing.T) {
		restarts, file := make(chan struct{}, 10), filepath.Join(t.TempDir(), "station.yaml")
		if err := os.WriteFile(file, []byte("dir: data\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		b := NewBox(BoxConfig{
			Machine: devices.Machine(t.TempDir()), Monitor: monitor.New("box", zap.NewNop()),
			Person: func(id alerts.PersonID) (alerts.Person, bool) {
				return alerts.Person{Roles: []alerts.Role{alerts.Role(id)}}, true
			},
			Restart: func(context.Context) { restarts <- struct{}{} },
		})
		defer b.Close()
		b.AllowRestart(file)
		f(t, b, restarts)
	})
}

func TestABoxRestartsOnceOnAFreshOrderOfAnAdmin(t *testing.T) {
	for name, spoil := range map[string]func(*Box, *request){
		"":                       func(*Box, *request) {},
		"not an admin":           func(_ *Box, r *request) { r.By = "dispatcher" },
		"an earlier run":         func(_ *Box, r *request) { r.Ticket.Run = "earlier" },
		"an unknown action":      func(_ *Box, r *request) { r.What.Action = "reboot" },
		"held up on the link":    func(*Box, *request) { time.Sleep(ticketLasts + time.Second) },
		"nothing would start it": func(b *Box, _ *request) { b.AllowRestart("") },
		"a mistake in its file":  func(b *Box, _ *request) { _ = os.WriteFile(b.configFile, []byte("dri: data\n"), 0o600) },
	} {
		withBox(t, func(t *testing.T, b *Box, restarts chan struct{}) {
			r := request{By: "admin", What: alerts.MaintenanceAsked{Action: alerts.MaintenanceRestart}}
			consent, _ := b.answer(r)
			r.Ticket = consent.Ticket
			spoil(b, &r)
			_, _ = b.answer(r)
			_, err := b.answer(r)
			time.Sleep(time.Minute)
			if obeys := name == ""; obeys != (err == nil) || obeys != (len(restarts) > 0) || len(restarts) > 1 {
				t.Errorf("%q: %d restarts, %v", name, len(restarts), err)
			}
		})
	}
}

func TestTheMachineRestartsOnlyIfSystemdListensAndNoUpgradeRuns(t *testing.T) {
	withBox(t, func(t *testing.T, b *Box, restarts chan struct{}) {
		dir := t.TempDir()
		reboot := Reboot{Pipe: filepath.Join(dir, "pipe"), StateFile: filepath.Join(dir, "state")}
		b.cfg.Reboot = reboot
		if err := syscall.Mkfifo(reboot.Pipe, 0o600); err != nil {
			t.Fatal(err)
		}
		r := request{By: "admin", What: alerts.MaintenanceAsked{Action: alerts.MaintenanceRestart}, Machine: true}
		if _, err := b.answer(r); !errors.Is(err, errCannotReboot) {
			t.Errorf("while nobody listens: %v", err)
		}
		systemd, err := syscall.Open(reboot.Pipe, syscall.O_RDWR|syscall.O_NONBLOCK, 0)
		if err != nil {
			t.Fatal(err)
		}
		defer syscall.Close(systemd)
		asked := func() int {
			time.Sleep(restartAfter + time.Second)
			n, _ := syscall.Read(systemd, make([]byte, 10))
			return max(n, 0)
		}

		_ = os.WriteFile(reboot.StateFile, []byte(`{"phase":"trial"}`), 0o600)
		if _, err := b.answer(r); err == nil {
			t.Error("it consents during an upgrade")
		}
		_ = os.Remove(reboot.StateFile)
		consent, err := b.answer(r)
		if err != nil || !consent.Machine || asked() != 0 {
			t.Fatalf("the consent is %+v, %v", consent, err)
		}
		r.Ticket = consent.Ticket
		_, _ = b.answer(r)
		_, _ = b.answer(r)
		if n := asked(); n != 1 || len(restarts) > 0 {
			t.Errorf("systemd was asked %d times, and the program restarted %d times", n, len(restarts))
		}
	})
}

func TestReadingsAreBounded(t *testing.T) {
	withBox(t, func(t *testing.T, b *Box, _ chan struct{}) {
		read := func(id string, size int64) (answer, error) {
			return b.piece(request{Reading: id}, func(w io.Writer) error {
				_, err := io.CopyN(w, rand.Reader, size)
				return err
			})
		}
		if _, err := read("large", maxReadingBytes+1); err == nil {
			t.Error("too large a reading is sent")
		}
		for k := range maxReadings {
			if a, err := read(fmt.Sprint(k), pieceBytes+1); err != nil || len(a.Piece) != pieceBytes || a.Last {
				t.Errorf("reading %d begins with %d bytes: %v", k, len(a.Piece), err)
			}
		}
		if _, err := read("more", 1); err == nil {
			t.Error("it keeps any number of readings")
		}
		time.Sleep(readWithin + time.Second)
		if _, err := read("more", 1); err != nil {
			t.Errorf("abandoned readings stay: %v", err)
		}
	})
}
