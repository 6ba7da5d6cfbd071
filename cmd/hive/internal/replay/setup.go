package replay

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/cmd/hive/internal/sleep"
	"hivemesh/node/api"
	"hivemesh/node/client"
)

// discover finds the county's stations and people. Stations that have just started may not know each other yet, so it
// tries again for a while if the scenario needs more.
func (p *player) discover(ctx context.Context, urls []string) error {
	p.stations, p.people = map[string]api.StationView{}, map[string]api.PersonInfo{}
	return p.discoverUntil(ctx, urls, p.missing)
}

func (p *player) discoverUntil(ctx context.Context, urls []string, missing func() error) error {
	for until := time.Now().Add(discoverTimeout); ; {
		var errs []error
		for _, u := range urls {
			if err := p.discoverAt(ctx, strings.TrimRight(u, "/")); err != nil {
				errs = append(errs, fmt.Errorf("%s: %w", u, err))
			}
		}
		if len(p.people) == 0 {
			return fmt.Errorf("no demo county found (hive demo starts one): %w", errors.Join(errs...))
		}
		missing := missing()
		if missing == nil || time.Now().After(until) {
			return missing
		}
		if err := sleep.For(ctx, retryDelay); err != nil {
			return err
		}
	}
}

// missing returns an error for each station and person of the scenario that the county does not have, each once.
func (p *player) missing() error {
	var errs []error
	reported := map[string]bool{}
	report := func(k int, what, id string) {
		if !reported[what+id] {
			reported[what+id] = true
			errs = append(errs, fmt.Errorf("step %d: the county has no %s %q", k+1, what, id))
		}
	}
	for k, st := range p.scenario.Steps {
		if st.Do == doTell {
			continue
		}
		if _, ok := p.stations[st.Station]; !ok {
			report(k, "station", st.Station)
		}
		if _, ok := p.people[st.By]; !ok && st.By != byKiosk {
			report(k, "person", st.By)
		}
		for _, id := range slices.Concat(st.Expect.people()...) { // devices connect to the home stations of their people
			at, kiosk := strings.CutPrefix(id, byKiosk+":")
			x, known := p.people[id]
			if !kiosk && !known {
				report(k, "person", id)
				continue
			}
			if !kiosk {
				at = string(x.Home)
			}
			if _, ok := p.stations[at]; !ok {
				report(k, "station", at)
			}
		}
	}
	return errors.Join(errs...)
}

func (p *player) discoverAt(ctx context.Context, url string) error {
	ctx, cancel := context.WithTimeout(ctx, reachTimeout)
	defer cancel()
	c := clientFor(url)
	stations, err := c.Stations(ctx)
	if err != nil {
		return err
	}
	for _, s := range stations {
		if _, known := p.stations[string(s.ID)]; s.Self || !known && s.Alive {
			if s.Self {
				s.URL = url
			}
			p.stations[string(s.ID)] = s
		}
	}
	people, err := c.People(ctx)
	if err != nil {
		return err
	}
	for _, x := range people {
		p.people[string(x.ID)] = x.PersonInfo
	}
	return nil
}

// connectDevices connects everybody in the scenario to the websocket of their station.
func (p *player) connectDevices(ctx context.Context) error {
	for _, st := range p.scenario.Steps {
		who := slices.Concat(st.Expect.people()...)
		if _, ok := p.people[st.By]; ok {
			who = append(who, st.By)
		}
		for _, id := range who {
			if err := p.addDevice(ctx, id); err != nil {
				return err
			}
		}
	}
	offline := ""
	if !p.eventually(ctx, reachTimeout, func() bool {
		offline = ""
		for id, d := range p.devices {
			if !d.ready() {
				offline = id
			}
		}
		return offline == ""
	}) {
		return errors.Join(fmt.Errorf("the device of %s could not connect to %s", offline, p.devices[offline].station), ctx.Err())
	}
	return nil
}

func (p *player) addDevice(ctx context.Context, id string) error {
	if p.devices[id] != nil {
		return nil
	}
	d := &device{id: id, feed: client.NewFeed("replay-"+id, client.FeedOptions{Timeout: reachTimeout}), stoodDownAt: map[alerts.IncidentID]time.Time{}}
	if at, kiosk := strings.CutPrefix(id, byKiosk+":"); kiosk {
		d.station, d.name = at, "kiosk"
	} else if x, ok := p.people[id]; ok {
		d.station, d.name = string(x.Home), x.Name
	}
	if _, ok := p.stations[d.station]; !ok {
		return fmt.Errorf("the county has no person or kiosk %q", id)
	}
	c, err := p.session(ctx, id, d.station)
	if err != nil {
		return err
	}
	p.devices[id] = d
	p.listening.Go(func() { _ = d.feed.Run(ctx, c, d.handleFrame) }) // the expectations report a device that hears nothing
	return nil
}

// clientFor trusts no county's own web authority: a demo county is on this machine.
func clientFor(url string) *client.Client {
	return client.New(url, client.Options{HTTP: http.DefaultClient})
}

// at returns a client for a station, without a session.
func (p *player) at(station string) *client.Client { return clientFor(p.stations[station].URL) }

// session returns a client for a station with the session of a person or a kiosk, which it opens once.
func (p *player) session(ctx context.Context, id, station string) (*client.Client, error) {
	c := p.at(station)
	if _, ok := p.tokens[id]; !ok {
		form := api.SignInForm{Person: alerts.PersonID(id)}
		if strings.HasPrefix(id, byKiosk+":") {
			form = api.SignInForm{Kiosk: true}
		}
		session, err := retry(ctx, func() (api.SessionBody, error) { return c.SignIn(ctx, form) })
		if err != nil {
			return nil, fmt.Errorf("sign in %s: %w", id, err)
		}
		p.tokens[id] = session.Token
	}
	return c.WithToken(p.tokens[id]), nil
}

// retry makes a request, again while the station cannot be reached: the client's id in an event makes that safe.
func retry[T any](ctx context.Context, request func() (T, error)) (T, error) {
	for until := time.Now().Add(reachTimeout); ; time.Sleep(retryDelay) {
		answer, err := request()
		if _, unreached := errors.AsType[*url.Error](err); !unreached || ctx.Err() != nil || time.Now().After(until) {
			return answer, err
		}
	}
}
