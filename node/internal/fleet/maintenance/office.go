package maintenance

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/fleet/guard"
	"hivemesh/node/internal/host/meshcall"
	"hivemesh/node/internal/incident/submit"
)

// OfficeConfig is what an Office is made of.
type OfficeConfig struct {
	Self   alerts.StationID
	Peer   meshcall.Peer
	Now    func() time.Time
	KindOf func(alerts.StationID) (alerts.StationKind, bool) // by its certificate
	County *county.County
	Door   *submit.Door
}

// Office asks stations on behalf of admins, and notes that in the county's record. Its errors are *api.Problem, or those of
// submit.Door.Govern.
type Office struct {
	cfg   OfficeConfig
	calls *meshcall.Caller[request, answer]
}

// NewOffice connects this station's box to the mesh, and returns the office that asks it and all others.
func NewOffice(cfg OfficeConfig, own *Box) *Office {
	trusted := func(s alerts.StationID) bool {
		kind, known := cfg.KindOf(s)
		return known && kind.Trusted()
	}
	return &Office{cfg, meshcall.New(meshcall.Config{Self: cfg.Self, Peer: cfg.Peer, Trusted: trusted, Topic: topic, Again: askAgain}, own.serve)}
}

// Status returns how a station is.
func (o *Office) Status(ctx context.Context, by alerts.Subject, at alerts.StationID) (status api.BoxStatus, _ error) {
	b, err := o.read(ctx, by, at, alerts.MaintenanceStatus)
	if err == nil {
		err = json.Unmarshal(b, &status)
	}
	if status.Open == nil { // an older station says only whether there is an alarm
		status.Open = guard.Finding{Alarm: status.Alarm}.Words()
	}
	return status, err
}

// Log returns the end of a station's log.
func (o *Office) Log(ctx context.Context, by alerts.Subject, at alerts.StationID) (log api.BoxLog, _ error) {
	b, err := o.read(ctx, by, at, alerts.MaintenanceLog)
	if err == nil {
		err = json.Unmarshal(b, &log)
	}
	return log, err
}

// Bundle returns a station's debug bundle, a tar.gz.
func (o *Office) Bundle(ctx context.Context, by alerts.Subject, at alerts.StationID) ([]byte, error) {
	return o.read(ctx, by, at, alerts.MaintenanceBundle)
}

// read fetches a reading piece by piece. The record notes it once an hour, however often a page asks.
func (o *Office) read(ctx context.Context, by alerts.Subject, at alerts.StationID, action alerts.MaintenanceAction) (all []byte, _ error) {
	if err := o.check(at); err != nil {
		return nil, err
	}
	fetching, cancel := context.WithTimeout(ctx, readWithin)
	defer cancel()
	r := request{By: by.Person, What: alerts.MaintenanceAsked{Station: at, Action: action}, Reading: rand.Text()}
	for {
		a, err := o.ask(fetching, r)
		if err != nil {
			return nil, err
		}
		all = append(all, a.Piece...)
		r.Offset = len(all)
		if len(all) > maxReadingBytes {
			return nil, refused(errTooLarge)
		}
		if a.Last {
			return all, o.note(ctx, by, r.What, o.cfg.Now().UTC().Format("2006-01-02T15"))
		}
	}
}

// Restart restarts a station or its machine, unless the given run has ended already.
func (o *Office) Restart(ctx context.Context, by alerts.Subject, at alerts.StationID, how api.RestartBox) (api.BoxRestart, error) {
	return o.order(ctx, by, alerts.MaintenanceAsked{Station: at, Action: alerts.MaintenanceRestart}, how)
}

// SetDevices has a station save the chosen devices and restart, unless it uses them already.
func (o *Office) SetDevices(ctx context.Context, by alerts.Subject, at alerts.StationID, to api.SetBoxDevices) (api.BoxRestart, error) {
	if to == (api.SetBoxDevices{}) {
		return api.BoxRestart{}, api.ProblemOf(http.StatusUnprocessableEntity, "invalid",
			alerts.Mistakef("请选择短信模块或大喇叭。", "give modem, loudspeaker or both")).At("body")
	}
	return o.order(ctx, by, alerts.MaintenanceAsked{Station: at, Action: alerts.MaintenanceDevices, Modem: to.Modem, Loudspeaker: to.Loudspeaker}, api.RestartBox{})
}

// order has the station check an order, notes it, and only then gives it, so that nothing happens that the history lacks. An
// empty run stands for any.
func (o *Office) order(ctx context.Context, by alerts.Subject, what alerts.MaintenanceAsked, how api.RestartBox) (api.BoxRestart, error) {
	if err := o.check(what.Station); err != nil {
		return api.BoxRestart{}, err
	}
	r := request{By: by.Person, What: what, Machine: how.Machine}
	consent, err := o.ask(ctx, r)
	runEnded := how.Run != "" && how.Run != consent.Ticket.Run
	if err != nil || runEnded || !consent.Restarts {
		return api.BoxRestart{Run: consent.Ticket.Run}, err
	}
	if consent.Machine != r.Machine {
		return api.BoxRestart{}, refused(errCannotReboot)
	}
	if err := o.note(ctx, by, what, consent.Ticket.Run); err != nil {
		return api.BoxRestart{}, err
	}
	r.Ticket = consent.Ticket
	done, err := o.ask(ctx, r)
	return api.BoxRestart{Restarting: done.Restarts, Run: consent.Ticket.Run}, err
}

// check refuses a station without a box, and every station while an older one could not judge the note.
func (o *Office) check(at alerts.StationID) error {
	if _, known := o.cfg.KindOf(at); !known && at != o.cfg.Self {
		return api.ProblemOf(http.StatusNotFound, "no_box",
			alerts.Mistakef("这个站点还没有装设备。请刷新“站点”页。", "no box has that id; take one from /v1/stations/health"))
	}
	older := o.cfg.County.OlderStations(alerts.FormatGrids)
	if len(older) == 0 {
		return nil
	}
	example := older[max(0, slices.Index(older, at))]
	return api.ProblemOf(http.StatusConflict, "older_stations", alerts.Mistakef(
		"还有 %d 个站点是旧版本，如%s（%s）。全县都是新版本才能查看设备。请在“站点”页上方筛选“旧版本”，升级或更换这些设备。",
		"%d stations run an older release, such as %s (%s); upgrade or replace them before you look into any station", len(older), o.cfg.County.Entry(example).Name, example))
}

func (o *Office) ask(ctx context.Context, r request) (answer, error) {
	a, answered := o.calls.Ask(ctx, r.What.Station, r)
	switch {
	case !answered:
		return a, api.NewProblem(http.StatusGatewayTimeout, "box_no_answer", "that station does not answer: it is off or cut off, or its link is too slow",
			"try again, or have its power and network checked")
	case a.Refusal != nil:
		return a, refused(&alerts.Mistake{Text: alerts.Text{Zh: a.Refusal.Zh, En: a.Refusal.En}})
	}
	return a, nil
}

// note records an action once for each admin and occasion.
func (o *Office) note(ctx context.Context, by alerts.Subject, what alerts.MaintenanceAsked, occasion string) error {
	client := submit.DerivedID(fmt.Sprint(what, occasion))
	if slices.ContainsFunc(o.cfg.County.PendingHere(), func(e alerts.Event) bool { return e.Client == client && e.Actor == by.Person }) {
		return nil
	}
	_, err := o.cfg.Door.Govern(ctx, by, client, &what)
	if r, is := errors.AsType[*api.Refusal](err); is && r.Code == alerts.Same {
		return nil
	}
	return err
}
