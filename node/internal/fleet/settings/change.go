package settings

import (
	"context"
	"net/http"
	"reflect"
	"slices"
	"strings"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/sheet"
)

// Get returns the settings of a village or station, with or without a box.
func (f *Follower) Get(at alerts.StationID) (api.SettingsForm, error) {
	s, err := f.listed(at)
	if err != nil {
		return api.SettingsForm{}, err
	}
	return api.SettingsForm{Settings: f.Of(s.ID), Usual: alerts.StationSettings{
		SMSPerDay: new(config.DefaultSMSPerDay), CallsPerDay: new(config.DefaultCallsPerDay), PerWarning: new(config.DefaultPerWarning),
		CardPerHour: new(config.DefaultCardPerHour), CardPerDay: new(config.DefaultCardPerDay),
	}}, nil
}

// listed returns a station whose settings can be changed now.
func (f *Follower) listed(at alerts.StationID) (s alerts.ListedStation, _ error) {
	all := f.cfg.County.Listed()
	if older := f.cfg.County.OlderStations(alerts.FormatSettings); len(older) > 0 {
		return s, api.ProblemOf(http.StatusConflict, "older_stations", alerts.Mistakef(
			"%s还是旧版本。全县都升级后才能在这里设置；在那之前，各站点照旧按自己的 station.yaml 运行。",
			"%s run an older release; upgrade or replace them first. Until then every station follows its own station.yaml", namesOf(older, all)))
	}
	at = f.cfg.County.CurrentHome(at)
	k := slices.IndexFunc(all, func(s alerts.ListedStation) bool { return s.ID == at })
	if k < 0 {
		return s, api.ProblemOf(http.StatusNotFound, "no_station", alerts.Mistakef("没有这个站点。请刷新“站点”页。", "no station has that id; take one from /v1/stations/health"))
	}
	return all[k], nil
}

func namesOf(ids []alerts.StationID, all []alerts.ListedStation) alerts.Text {
	var names []string
	for _, s := range all {
		if slices.Contains(ids, s.ID) {
			names = append(names, s.Name)
		}
	}
	return alerts.SomeStations(names)
}

// Set records the settings of a place, and then hands a broker's login to its station.
func (f *Follower) Set(ctx context.Context, by alerts.Subject, at alerts.StationID, to api.SetSettings) (api.Submitted, error) {
	s, err := f.listed(at)
	if err != nil {
		return api.Submitted{}, err
	}
	now := f.Of(s.ID)
	settings, err := cleaned(to.Settings, s.Kind, now.DutyNumber)
	if err != nil {
		return api.Submitted{}, api.ProblemOf(http.StatusUnprocessableEntity, "invalid", err).At("body.settings")
	}
	if to.Was != nil && !reflect.DeepEqual(*to.Was, now) && !reflect.DeepEqual(settings, now) { // the latter: it is sent again
		return api.Submitted{}, api.NewProblem(http.StatusConflict, "stale", "somebody has changed these settings meanwhile", "read them again")
	}
	made, err := f.cfg.Door.Govern(ctx, by, uuid.NewString(), &alerts.SettingsSet{Place: f.cfg.County.FirstInPlaceOf(s.ID), Settings: settings})
	if err == nil {
		made.Kept, err = f.cfg.Door.AwaitInForce(ctx, made, askAgain)
	}
	if err != nil || to.Login == nil {
		return made, err
	}
	l := login{Broker: settings.Broker, User: to.Login.User, Password: to.Login.Password, By: by.Person, At: f.cfg.Peer.Now().Unix()}
	if answer, _ := f.logins.Ask(ctx, s.ID, l); !answer.Saved {
		return made, api.ProblemOf(http.StatusGatewayTimeout, "login_not_saved", alerts.Mistakef(
			"其他设置已保存，但用户名和密码没能存到这台设备上。请等它在线、没有别的问题时再保存一次。",
			"the other settings are saved, but user and password could not be stored on that station; save again when it is in reach and has no other trouble"))
	}
	return made, nil
}

// cleaned returns settings as they are recorded, whichever way they were typed, or what is wrong with them. The number in
// force may come from a file, which takes more than a form does.
func cleaned(s alerts.StationSettings, kind alerts.StationKind, inForce string) (_ alerts.StationSettings, err error) {
	s.Listen, s.Broker = strings.TrimSpace(sheet.Narrow(s.Listen)), strings.TrimSpace(sheet.Narrow(s.Broker))
	if s.DutyNumber != inForce {
		s.DutyNumber, err = sheet.Phone(strings.TrimSpace(s.DutyNumber))
	}
	if err != nil {
		return s, alerts.Mistakef("值班电话：%v", "duty_number: %v", err)
	}
	outside := func(least int, budgets ...*int) bool {
		return slices.ContainsFunc(budgets, func(n *int) bool { return n != nil && (*n < least || *n > alerts.MaxBudget) })
	}
	switch {
	case s.DutyNumber != "" && !kind.Trusted():
		return s, alerts.Mistakef("值班电话请在派出所或中心的“设置”里填写。", "set the duty number at the police post or centre")
	case s.Voter != nil && kind.Trusted():
		return s, alerts.Mistakef("派出所和中心本来就参加投票，不用指定。", "a post or centre votes without being named")
	case outside(0, s.SMSPerDay, s.CallsPerDay, s.PerWarning), outside(config.LeastCardLimit, s.CardPerHour, s.CardPerDay):
		return s, alerts.Mistakef("限额最多填 %d；运营商的两项不能小于 %d，其余不能小于 0。",
			"a budget is at most %d; the operator's two limits are %d or more, the others 0 or more", alerts.MaxBudget, config.LeastCardLimit)
	case config.Inputs{Listen: s.Listen}.Check() != nil:
		return s, alerts.Mistakef("局域网端口请写成 0.0.0.0:8071，或这台设备在局域网里的地址，如 192.168.1.10:8071。",
			"listen: write it as 0.0.0.0:8071, or with the station's address on its own network, such as 192.168.1.10:8071")
	case config.Inputs{Broker: s.Broker}.Check() != nil, strings.Contains(s.Broker, "@"):
		return s, alerts.Mistakef("MQTT 服务器请写成 mqtt://192.168.1.20:1883。用户名和密码不要写在地址里，请另外填写。",
			"broker: write it as mqtt://192.168.1.20:1883, and give user and password apart from it")
	}
	return s, nil
}
