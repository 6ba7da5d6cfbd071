package sim

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"path/filepath"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/client"
)

// patience is how long a client waits for an answer before it considers the station dead.
const patience = 30 * time.Second

// noteMarker is in the note of every alert: only people who work on the incident may read it, and it must not appear in
// traffic between stations.
const noteMarker = "not-for-the-public"

func containsNote(b []byte) bool { return bytes.Contains(b, []byte(noteMarker)) }

// clientAt returns a client on a station's own host, with a session unless token is empty.
func (w *world) clientAt(at alerts.StationID, token string) *client.Client {
	host := w.net.Host(string(at))
	transport := &http.Transport{
		DisableKeepAlives: true,
		DialContext:       func(ctx context.Context, _, addr string) (net.Conn, error) { return host.Dial(ctx, addr) },
	}
	return client.New("http://"+host.Addr(httpPort), client.Options{Token: token, HTTP: &http.Client{Transport: transport}}).WithTimeout(patience)
}

// signIn opens a session at a station for a person, or, with an empty person, for its kiosk.
func (w *world) signIn(at alerts.StationID, person alerts.PersonID) (string, error) {
	session, err := w.clientAt(at, "").SignIn(w.ctx, api.SignInForm{Person: person, Kiosk: person == ""})
	if err != nil {
		return "", fmt.Errorf("no session for %s at %s: %w", person, at, err)
	}
	return session.Token, nil
}

// changeCells posts a change of the county's cells as its admin.
func (w *world) changeCells(at alerts.StationID, path string, change any) (Ack, error) {
	token, err := w.signIn(at, w.plan.County.withRole(alerts.Admin)[0].ID)
	if err != nil {
		return Ack{}, err
	}
	a, err := w.clientAt(at, token).Submit(w.ctx, path, change)
	if err == nil && a.Status != http.StatusAccepted {
		err = fmt.Errorf("%s is answered with status %d", path, a.Status)
	}
	return ackOf(a.Kept), err
}

func ackOf(k api.Kept) Ack {
	return Ack{Here: k.Here, Near: k.Near, Recorded: k.Recorded, Index: k.Index}
}

// perform makes the request of an action and adds both to the history.
func (w *world) perform(d Action, request func() (client.Answer, error)) Action {
	life := w.runNumber(d.Station)
	d.From, d.Begin = time.Now(), w.h.tick()
	a, err := request()
	d.To, d.End = time.Now(), w.h.tick()
	d.Died = life == 0 || w.runNumber(d.Station) != life
	if p, refused := errors.AsType[*api.Problem](err); refused {
		d.Status, d.Code, d.Detail = a.Status, p.Code, p.Detail
	} else if err != nil {
		d.Detail = err.Error()
	} else {
		d.Status, d.Event, d.Ack, d.Incident = a.Status, a.Event, ackOf(a.Kept), cmp.Or(a.Incident, d.Incident)
	}
	if d.Ack.Recorded || d.Status == http.StatusConflict {
		d.Settled = d.End
	}
	w.h.addAction(d)
	return d
}

// runNumber returns how often the station was started; 0 while it is down.
func (w *world) runNumber(id alerts.StationID) int {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.nodes[id] == nil {
		return 0
	}
	return w.starts[id]
}

// signatureChecker returns a function that checks events with a station's keyring, as an auditor with its directory would.
func (w *world) signatureChecker(id alerts.StationID) (func(alerts.Event) error, error) {
	w.mu.Lock()
	dir := w.configs[id].Dir
	dirs := []string{w.configs[w.authorityStation()].Dir}
	w.mu.Unlock()
	self, err := trust.LoadIdentity(filepath.Join(dir, "identity"))
	if err != nil {
		return nil, err
	}
	ring, err := trust.NewKeyring(self.Root, filepath.Join(dir, "ring"))
	if err != nil {
		return nil, err
	}
	if _, err := ring.Add(self.Cert.Raw); err != nil {
		return nil, err
	}
	for _, other := range dirs { // a station that joined late lacks the certificates of those that were gone by then
		more, err := trust.NewKeyring(self.Root, filepath.Join(other, "ring"))
		if err != nil {
			return nil, err
		}
		for _, cert := range more.Certs() {
			ring.Add(cert) // fails only for certificates of removed stations, which are known already
		}
	}
	return func(e alerts.Event) error {
		cert, _ := ring.Cert(e.Station)
		by := string(e.ID[:]) + string(cert) + string(e.Raw)
		if w.verified[by] { // already verified at another station, with the same certificate
			return nil
		}
		read, err := ring.Check(e.Raw)
		if err == nil && read.ID != e.ID {
			err = fmt.Errorf("is recorded as %s and is %s", e.ID.Short(), read.ID.Short())
		}
		if err == nil {
			w.verified[by] = true
		}
		return err
	}, nil
}
