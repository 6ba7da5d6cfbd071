package inputs

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"net/http"
	"regexp"
	"strings"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/cluster/retry"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/intake"
)

const (
	defaultTestMinutes  = 10
	defaultPauseMinutes = 120

	// changeWait is how long a change waits until it is recorded and its station has it: the admin presses the button next.
	changeWait = 5 * time.Second
)

// askAgain is how long an input's station is given to receive a change before it is asked again.
var askAgain = retry.Backoff{First: 50 * time.Millisecond, Longest: changeWait}

var mobileNumber = regexp.MustCompile(`\b1[3-9]\d[ -]?\d{4}[ -]?\d{4}\b`)

// Add adds an input, and returns it with the URLs of its secret. Errors: *api.Problem, and those of a decision.
func (rc *Receiver) Add(ctx context.Context, by alerts.Subject, s alerts.InputSettings) (api.InputChanged, error) {
	secret := rand.Text()
	return rc.put(ctx, by, secret, func(t table) (alerts.InputSet, error) {
		in := alerts.InputSet{ID: alerts.InputID(strings.ToLower(rand.Text()[:10])), Version: 1, Mode: alerts.InputOn}
		return in, rc.settle(t, &in, s)
	})
}

// Change changes an input. Errors are those of Add.
func (rc *Receiver) Change(ctx context.Context, by alerts.Subject, id alerts.InputID, c api.InputChange) (api.InputChanged, error) {
	secret := ""
	if c.Do == api.InputNewSecret {
		secret = rand.Text()
	}
	return rc.put(ctx, by, secret, func(t table) (alerts.InputSet, error) {
		in, err := changeable(t, id, c)
		if err != nil {
			return in, err
		}
		in.Version++
		now := rc.cfg.Peer.Now()
		if in.ModeAt(now) == alerts.InputOn {
			in.Mode, in.From, in.Minutes = alerts.InputOn, 0, 0
		}
		switch c.Do {
		case api.InputEdit:
			err = rc.settle(t, &in, *cmp.Or(c.Settings, &alerts.InputSettings{}))
		case api.InputTest:
			in.Mode, in.From, in.Minutes = alerts.InputTesting, now.Unix(), cmp.Or(c.Minutes, defaultTestMinutes)
		case api.InputPause:
			in.Mode, in.From, in.Minutes = alerts.InputPaused, now.Unix(), cmp.Or(c.Minutes, defaultPauseMinutes)
		case api.InputResume:
			in.Mode, in.From, in.Minutes = alerts.InputOn, 0, 0
		case api.InputRevoke:
			in.Mode, in.From, in.Minutes = alerts.InputRevoked, 0, 0
		}
		return in, err
	})
}

// changeable returns the input that c may change. Nothing stands in the way of a revocation.
func changeable(t table, id alerts.InputID, c api.InputChange) (alerts.InputSet, error) {
	in, known := t.inputs[id]
	_, waits := t.waiting[id]
	switch {
	case !known || in.Mode == alerts.InputRevoked:
		return in, api.NewProblem(http.StatusNotFound, "unknown_input", "there is no such input, or it is revoked", "").At("path.input")
	case c.Do == api.InputRevoke:
	case waits:
		return in, api.ErrEarlierPending
	case c.Version != 0 && c.Version != in.Version:
		return in, changedMeanwhile().At("body.version")
	}
	return in, nil
}

// settle gives an input its settings, if they fit the county.
func (rc *Receiver) settle(t table, in *alerts.InputSet, s alerts.InputSettings) error {
	s.Name, s.Topic = strings.TrimSpace(s.Name), strings.TrimSpace(s.Topic)
	if s.Place != nil && *s.Place == (alerts.Place{}) {
		s.Place = nil
	}
	if err := s.Check(); err != nil {
		return invalid("body", err)
	}
	if mobileNumber.MatchString(s.Name + " " + cmp.Or(s.Place, &alerts.Place{}).Words) {
		return invalid("body", alerts.Mistakef("名称和地点会永久保存在每个站点，请去掉里面的手机号", "every station keeps the name and place for good; take the mobile number out"))
	}
	rules := rc.cfg.County.Rules()
	if c, known := rules.Categories[s.Category]; !known {
		return intake.UnknownCategory(rules, s.Category).At("body.category")
	} else if c.Test {
		return invalid("body.category", alerts.Mistakef("设备不能发起通信测试，请选别的类别", "an input cannot start a communication test; choose another category"))
	} else if c.Sealed && s.Place != nil {
		return invalid("body.category", alerts.Mistakef("设备的位置会存到每个站点，不能和保密类别写在一起。装在家里的按钮请选“紧急求助”，它只通知警方",
			"every station stores an input's place, so it cannot go with a sealed category; for a button in a home choose panic, which calls the police alone"))
	}
	if _, stands := t.stations[s.Station]; !stands {
		return invalid("body.station", alerts.Mistakef("没有站点 %s，或者它还没有装主机", "there is no station %s, or it has no box yet; hive stations lists them", s.Station))
	}
	if err := rc.checkRoom(t, in.ID, s); err != nil {
		return err
	}
	if p := s.Place; p != nil && (p.Point != nil || p.Grid != "") {
		at, err := rc.cfg.County.Locate(*p) // with its point, the place outlasts its grid
		at = rc.cfg.County.Recordable(at)
		if err != nil {
			return err
		}
		if rc.cfg.County.Territory().FarFromCounty(*at.Point) {
			return invalid("body.place", alerts.Mistakef("这个位置离本县太远，经度和纬度是不是写反了？", "this place is far from the county; are longitude and latitude swapped?"))
		}
		s.Place = &at
	}
	in.Settings = s
	return nil
}

// checkRoom refuses an input too many, and a name or topic that another input of the station has.
func (rc *Receiver) checkRoom(t table, id alerts.InputID, s alerts.InputSettings) error {
	all, here := 0, 0
	for _, other := range t.inputs {
		if other.ID == id || other.Mode == alerts.InputRevoked {
			continue
		}
		if all++; rc.stationOf(other) != s.Station {
			continue
		}
		here++
		if other.Settings.Name == s.Name {
			return invalid("body.name", alerts.Mistakef("这个站点已有一台设备叫“%s”，请换个名称", "the station has an input called %q already; choose another name", s.Name))
		}
		if s.Topic != "" && other.Settings.Topic == s.Topic {
			return invalid("body.topic", alerts.Mistakef("设备“%s”已在用这个主题", "input %q has this topic already", other.Settings.Name))
		}
	}
	if all >= alerts.MaxInputs || here >= alerts.MaxStationInputs {
		return invalid("body", alerts.Mistakef("一个站点最多接 %d 台设备，全县最多 %d 台。请先停用不再使用的设备",
			"a station takes at most %d inputs, and a county %d; revoke those that are no longer used", alerts.MaxStationInputs, alerts.MaxInputs))
	}
	return nil
}

func invalid(where string, err error) error {
	return api.ProblemOf(http.StatusUnprocessableEntity, "invalid", err).At(where)
}

// put submits the input that next makes of the table, with a new secret unless that is empty.
func (rc *Receiver) put(ctx context.Context, by alerts.Subject, secret string, next func(table) (alerts.InputSet, error)) (api.InputChanged, error) {
	in, taken, err := rc.submit(ctx, by, secret, next)
	if err != nil {
		return api.InputChanged{}, err
	}
	ctx, cancel := context.WithTimeout(ctx, changeWait)
	defer cancel()
	if kept, _ := rc.cfg.Door.AwaitInForce(ctx, taken, changeWait); kept.Counts() { // after a refusal the table has the other change
		rc.askUntilItHas(ctx, in)
	}
	t, r := rc.table(), rc.reportOf(rc.stationOf(in))
	if now := t.inputs[in.ID]; now.Version == in.Version && (now.Secret != in.Secret || now.Mode != in.Mode) || now.Version < in.Version {
		return api.InputChanged{}, changedMeanwhile()
	}
	out := api.InputChanged{InputView: rc.viewOf(t, in, r)}
	if secret != "" {
		out.URL = t.stations[out.Station].URL + api.InputPath + secret
		if r != nil && r.LAN != "" {
			out.LANURL = r.LAN + api.InputPath + secret
		}
	}
	return out, nil
}

func changedMeanwhile() *api.Problem {
	return api.ProblemOf(http.StatusConflict, "stale", alerts.Mistakef("别人刚改过这台设备，这次的更改没有保存。请看过最新的设置再改",
		"somebody has changed this input meanwhile, so nothing was saved; look at it again"))
}

func (rc *Receiver) submit(ctx context.Context, by alerts.Subject, secret string, next func(table) (alerts.InputSet, error)) (in alerts.InputSet, taken api.Submitted, err error) {
	rc.changing.Lock()
	defer rc.changing.Unlock()
	in, err = next(rc.table())
	if err != nil {
		return in, taken, err
	}
	if older := rc.cfg.County.OlderStations(alerts.FormatInputs); len(older) > 0 && in.Mode != alerts.InputRevoked {
		names := (&api.OlderStationsError{Stations: older}).Names()
		return in, taken, api.ProblemOf(http.StatusConflict, "older_stations",
			alerts.Mistakef("站点 %s 的程序太旧，还不能接入设备。请先升级", "stations %s run an older program, which knows no inputs; upgrade them first", names))
	}
	if secret != "" {
		in.Secret = sha256.Sum256([]byte(secret))
	}
	if err := in.Check(); err != nil { // the door refuses it too, but only in English
		return in, taken, invalid("body", err)
	}
	taken, err = rc.cfg.Door.Govern(ctx, by, uuid.NewString(), &in)
	return in, taken, err
}

// askUntilItHas asks the input's station for its report until it has this version, unless it is down or is this one.
func (rc *Receiver) askUntilItHas(ctx context.Context, in alerts.InputSet) {
	at := rc.stationOf(in)
	for pause := askAgain.First; at != rc.cfg.Self.Station && rc.table().stations[at].Alive; pause = askAgain.Next(pause) {
		rc.refresh(ctx, []alerts.StationID{at})
		if r := rc.reportOf(at); r != nil && r.has(in) {
			return
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
	}
}
