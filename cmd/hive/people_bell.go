package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// invitePush creates and prints the push address of one device.
func (c peopleInviteCmd) invitePush(ctx context.Context, to console, at *remote, who api.PersonView) error {
	var made api.NewPushAddressResponse
	if err := at.post(ctx, "/v1/people/"+string(who.ID)+"/bell/addresses", api.NewPushAddressRequest{PassOver: stationIDs(c.PassOver)}, &made); err != nil {
		return explainProblem(err)
	}
	return c.print(to, made, func() {
		fmt.Fprintf(to.out, "for one device of %s (%s); it is shown only now\n", who.Name, made.Device)
		for k, a := range made.Addresses {
			why := ""
			switch {
			case a.Local:
				why = ", for the village's Wi-Fi when its uplink is gone"
			case k > 0:
				why = ", in case the first is down"
			}
			fmt.Fprintf(to.out, "\nat %s%s\n%s\n%s\n", cmp.Or(a.Name, string(a.Station)), why, a.URL, a.Link)
		}
		fmt.Fprint(to.out, "\nInstall the ntfy app on the phone, and open each ntfy:// link there.\n"+
			"In the app's settings turn on \"Keep alerting for highest priority\", and let it run in the background.\n")
	})
}

// sayWhomToRing names the stations at which a lifeline works for somebody of a home station.
func (c *remote) sayWhomToRing(ctx context.Context, to console, home alerts.StationID) {
	var all api.StationsResponse
	if err := c.get(ctx, "/v1/stations", &all); err != nil {
		fmt.Fprintf(to.err, "warning: could not check which stations take the call: %v\n", err)
		return
	}
	var names []string
	for _, s := range all.Stations {
		if s.Modem && (s.Kind.Trusted() || s.ID == home) {
			names = append(names, cmp.Or(s.Name, string(s.ID)))
		}
	}
	if len(names) == 0 {
		fmt.Fprintf(to.err, "warning: nobody will take the call: set up a modem (carriers.sms) at a post, a centre or %s\n", home)
		return
	}
	fmt.Fprintf(to.err, "Put the modem's number of one of these stations on the person's speed dial, and try it: %s\n", strings.Join(names, ", "))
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
		quiet = b.Rest.QuietFrom + " to " + b.Rest.QuietUntil
	}
	var off, devices []string
	for _, day := range b.Rest.DaysOff {
		off = append(off, day.String())
	}
	if b.Rest.AwayUntil != nil {
		off = append(off, "away until "+formatTime(*b.Rest.AwayUntil))
	}
	for _, a := range b.Addresses {
		devices = append(devices, a.Device)
	}
	push := or(strings.Join(devices, ", "), "-")
	if b.Listening {
		push += " (an app is subscribed at this station)"
	}
	return [][]string{{"quiet hours", quiet}, {"days off", or(strings.Join(off, ", "), "-")}, {"push addresses", push}, {"lifeline", or(b.Lifeline, "-")}}
}
