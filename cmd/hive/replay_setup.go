package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// discover finds the county's stations and people. Stations that have just started may not know each other yet, so it
// tries again for a while if the scenario needs more.
func (p *player) discover(ctx context.Context, urls []string) error {
	p.stations, p.people = map[string]api.StationInfo{}, map[string]api.PersonInfo{}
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
		if err := sleepUntil(ctx, time.Now().Add(retryDelay)); err != nil {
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
	var stations struct{ Stations []api.StationInfo }
	if err := get(ctx, url+"/v1/stations", &stations); err != nil {
		return err
	}
	for _, s := range stations.Stations {
		if _, known := p.stations[string(s.ID)]; s.Self || !known && s.Alive {
			if s.Self {
				s.URL = url
			}
			p.stations[string(s.ID)] = s
		}
	}
	var people struct{ People []api.PersonInfo }
	if err := get(ctx, url+"/v1/people", &people); err != nil {
		return err
	}
	for _, x := range people.People {
		p.people[string(x.ID)] = x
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
	d := &device{id: id, stoodDownAt: map[alerts.IncidentID]time.Time{}}
	if at, kiosk := strings.CutPrefix(id, byKiosk+":"); kiosk {
		d.station, d.name = at, "kiosk"
	} else if x, ok := p.people[id]; ok {
		d.station, d.name = string(x.Home), x.Name
	}
	s, ok := p.stations[d.station]
	if !ok {
		return fmt.Errorf("the county has no person or kiosk %q", id)
	}
	token, err := p.token(ctx, id, s.URL)
	if err != nil {
		return err
	}
	d.url, d.token = s.URL, token
	p.devices[id] = d
	p.listening.Go(func() { d.run(ctx) })
	return nil
}

// token returns the session of a person or a kiosk, which it opens once.
func (p *player) token(ctx context.Context, id, url string) (string, error) {
	if t, ok := p.tokens[id]; ok {
		return t, nil
	}
	form := map[string]any{"person": id}
	if strings.HasPrefix(id, byKiosk+":") {
		form = map[string]any{"kiosk": true}
	}
	var session struct {
		Token string `json:"token"`
	}
	if err := p.post(ctx, url+"/v1/session", "", form, &session); err != nil {
		return "", fmt.Errorf("sign in %s: %w", id, err)
	}
	p.tokens[id] = session.Token
	return session.Token, nil
}

// post sends one request, again while the station cannot be reached: the client's id in the form makes that safe.
func (p *player) post(ctx context.Context, url, token string, form, into any) error {
	b, err := json.Marshal(form)
	if err != nil {
		return err
	}
	for until := time.Now().Add(reachTimeout); ; {
		req, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(b))
		if err != nil {
			return err
		}
		req.Header.Set("Content-Type", "application/json")
		if token != "" {
			req.Header.Set("Authorization", "Bearer "+token)
		}
		err = doRequest(http.DefaultClient, req, into) // without a county's own web authority: a demo county is on this machine
		if !isUnreachable(err) || ctx.Err() != nil || time.Now().After(until) {
			return err
		}
		time.Sleep(retryDelay)
	}
}

func isUnreachable(err error) bool {
	_, unreached := errors.AsType[*url.Error](err)
	return unreached
}
