package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// invitePush creates and prints the push address of one device.
func (c peopleInviteCmd) invitePush(ctx context.Context, to console, at *remote, who api.PersonView) error {
	passOver, err := at.stationIDs(ctx, c.PassOver)
	if err != nil {
		return err
	}
	var made api.NewPushAddressResponse
	if err := at.post(ctx, "/v1/people/"+string(who.ID)+"/bell/addresses", api.NewPushAddressRequest{PassOver: passOver}, &made); err != nil {
		return explainProblem(err)
	}
	return c.print(to, made, func() {
		fmt.Fprintln(to.out, say("给%s的推送地址，只供一台设备（%s）使用，只显示这一次", "for one device of %s (%s); it is shown only now", who.Name, made.Device))
		for k, a := range made.Addresses {
			why := ""
			switch {
			case a.Local:
				why = say("，村里断网时连村里的无线网用", ", for the village's Wi-Fi when its uplink is gone")
			case k > 0:
				why = say("，第一个连不上时用", ", in case the first is down")
			}
			fmt.Fprintln(to.out, say("\n%s%s\n%s\n%s", "\nat %s%s\n%s\n%s", cmp.Or(a.Name, string(a.Station)), why, a.URL, a.Link))
		}
		fmt.Fprintln(to.out, say("\n请在手机上安装 ntfy 应用，再在手机上逐个打开 ntfy:// 链接。\n在应用的设置里打开“持续以最高优先级提醒”，并允许它在后台运行。",
			"\nInstall the ntfy app on the phone, and open each ntfy:// link there.\n"+
				"In the app's settings turn on \"Keep alerting for highest priority\", and let it run in the background."))
	})
}

// sayWhomToRing names the stations at which a lifeline works for somebody of a home station.
func (c *remote) sayWhomToRing(ctx context.Context, to console, home alerts.StationID) {
	var all api.StationsResponse
	if err := c.get(ctx, "/v1/stations", &all); err != nil {
		fmt.Fprintln(to.err, say("注意：没能查到哪些站点能接这个电话：%v", "warning: could not check which stations take the call: %v", err))
		return
	}
	var names []string
	for _, s := range all.Stations {
		if s.Modem && (s.Kind.Trusted() || s.ID == home) {
			names = append(names, cmp.Or(s.Name, string(s.ID)))
		}
	}
	if len(names) == 0 {
		fmt.Fprintln(to.err, say("注意：现在没有站点能接这个电话。请技术人员在派出所、中心或此人所属的站点（%s）装上短信模块，或给派出所、中心接上电话线路",
			"warning: nobody will take the call: set up a modem (carriers.sms) at a post, a centre or %s, or a telephone line (carriers.sip) at a post or centre", home))
		return
	}
	fmt.Fprintln(to.err, say("请把下面任一站点的短信模块或电话线路的号码设为此人的一键拨号，并试拨一次：%s",
		"Put the number of the modem or telephone line of one of these stations on the person's speed dial, and try it: %s", listed(names)))
}

// bellOf fetches a person's bell; nil for a kiosk, and where the station does not hold it or runs an older version.
func (c *remote) bellOf(ctx context.Context, who alerts.PersonID) (*api.BellView, error) {
	var bell api.BellView
	err := c.get(ctx, "/v1/people/"+string(who)+"/bell", &bell)
	if p := (*api.Problem)(nil); errors.As(err, &p) && (p.Status == http.StatusNotFound || p.Code == "not_here") {
		return nil, nil
	}
	return &bell, explainProblem(err)
}

// bellRows are the rows of hive people show that describe a bell.
func bellRows(b *api.BellView) [][]string {
	if b == nil {
		return nil
	}
	quiet := "-"
	if b.Rest.QuietFrom != "" {
		quiet = say("%s 至 %s", "%s to %s", b.Rest.QuietFrom, b.Rest.QuietUntil)
	}
	var off, devices []string
	for _, day := range b.Rest.DaysOff {
		off = append(off, inLanguage(alerts.Text{Zh: weekdayName(day), En: day.String()}))
	}
	if b.Rest.AwayUntil != nil {
		off = append(off, say("外出至 %s", "away until %s", formatTime(*b.Rest.AwayUntil)))
	}
	for _, a := range b.Addresses {
		devices = append(devices, a.Device)
	}
	push := or(listed(devices), "-")
	if b.Listening {
		push += say("（有应用正连着本站）", " (an app is subscribed at this station)")
	}
	return [][]string{
		{say("免打扰时段", "quiet hours"), quiet}, {say("休息日", "days off"), or(listed(off), "-")},
		{say("推送地址", "push addresses"), push}, {say("一键电话求助", "lifeline"), or(b.Lifeline, "-")},
	}
}

func weekdayName(day time.Weekday) string {
	return "周" + string([]rune("日一二三四五六")[uint(day)%7])
}
