package main

import (
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/cmd/hive/internal/local"
	"hivemesh/node"
	"hivemesh/node/api"
)

// stationList finds the village or station that somebody has typed. Every command that takes a station asks it.
type stationList struct {
	all      []api.StationView                     // with and without a box
	replaced map[alerts.StationID]alerts.StationID // the present box for each replaced one
}

// idForm is what an id can look like.
var idForm = regexp.MustCompile(`^[a-z0-9_-]+$`)

// fetchStations asks a running station.
func fetchStations(ctx context.Context, get func(ctx context.Context, path string, into any) error) (stationList, error) {
	var list api.StationsResponse
	err := get(ctx, "/v1/stations", &list)
	return stationList{all: slices.Concat(list.Stations, list.Planned), replaced: list.Replaced}, err
}

// stationsAt asks the station that runs on dir.
func stationsAt(ctx context.Context, dir string) (stationList, error) {
	cfg, err := node.LoadConfig(filepath.Join(dir, node.ConfigFile))
	if err != nil {
		return stationList{}, err
	}
	return fetchStations(ctx, local.Client(cfg.HTTP).Get)
}

// signInFor signs in, and finds the station that a command is about.
func (p sessionFlags) signInFor(ctx context.Context, text string) (*remote, alerts.StationID, error) {
	ctx, cancel := context.WithTimeout(ctx, peopleTimeout)
	defer cancel()
	at, err := p.signIn(ctx)
	if err != nil {
		return nil, "", err
	}
	list, err := fetchStations(ctx, at.get)
	if err != nil {
		return nil, "", err
	}
	s, err := list.find(text)
	return at, s.ID, err
}

// stationIDs returns the ids of stations that were typed; see stationList.ids.
func (c *remote) stationIDs(ctx context.Context, texts []string) ([]alerts.StationID, error) {
	if len(texts) == 0 {
		return nil, nil
	}
	list, err := fetchStations(ctx, c.get)
	if err != nil {
		return nil, c.noAnswer("stations", err)
	}
	return list.ids(texts)
}

// matches returns the stations that a text fits best: by id, by the id of a box that they replaced, by name, or by the name of
// their village (东村 for 东村站). The township may stand before a name.
func (l stationList) matches(text string) []api.StationView {
	for _, fits := range []func(api.StationView) bool{
		func(s api.StationView) bool { return string(s.ID) == text },
		func(s api.StationView) bool { return s.ID == l.replaced[alerts.StationID(text)] },
		func(s api.StationView) bool { return s.Name == text || s.Township+s.Name == text },
		func(s api.StationView) bool { return s.Name == text+"站" || s.Township+s.Name == text+"站" },
	} {
		found := slices.DeleteFunc(slices.Clone(l.all), func(s api.StationView) bool { return !fits(s) })
		if len(found) > 0 {
			return found
		}
	}
	return nil
}

// find returns the one station that a text fits. An error lists all that it fits, or else a few that are like it.
func (l stationList) find(text string) (api.StationView, error) {
	found := l.matches(text)
	if len(found) == 1 {
		return found[0], nil
	}
	if len(found) > 1 {
		return api.StationView{}, severalStations(text, found)
	}
	var like []string
	for _, s := range l.all {
		if strings.Contains(s.Name, fmt.Sprintf("%.2s", text)) || strings.HasPrefix(string(s.ID), fmt.Sprintf("%.3s", text)) {
			like = append(like, describeStation(s))
		}
	}
	if len(like) > 0 {
		return api.StationView{}, alerts.Mistakef("没有村或站点“%s”。相近的有：%s", "there is no village or station %s; similar names are %s", text, alerts.SomeStations(like))
	}
	return api.StationView{}, alerts.Mistakef("没有村或站点“%s”。hive stations 会列出全部。", "there is no village or station %s; hive stations lists them", text)
}

// severalStations lists the stations that a text fits, and how to tell them apart.
func severalStations(text string, found []api.StationView) error {
	var described, apart []string
	for _, s := range found {
		described, apart = append(described, describeStation(s)), append(apart, s.Township+s.Name)
	}
	slices.Sort(apart)
	if slices.Contains(apart, text) || len(slices.Compact(apart)) < len(found) {
		return alerts.Mistakef("有 %d 个村或站点叫“%s”，请改用编号：%s", "%d stations are called %s; give the id: %s", len(found), text, alerts.SomeStations(described))
	}
	return alerts.Mistakef("有 %d 个村或站点叫“%s”，请写成：%[4]s，或改用编号：%[3]s", "%d stations are called %s; put the township first, or give the id: %[3]s",
		len(found), text, alerts.SomeStations(described), alerts.SomeStations(apart))
}

func describeStation(s api.StationView) string {
	return asLine(fmt.Sprintf("%s (%s%s)", s.ID, s.Township, s.Name))
}

// ids finds several stations. An id that the list lacks stays as it is: the station that gets it may know better.
func (l stationList) ids(texts []string) (ids []alerts.StationID, _ error) {
	for _, text := range texts {
		s, err := l.find(text)
		switch {
		case err == nil:
			ids = append(ids, s.ID)
		case idForm.MatchString(text) && len(l.matches(text)) == 0:
			ids = append(ids, alerts.StationID(text))
		default:
			return nil, err
		}
	}
	return ids, nil
}

// name returns a station's name, or its id if it has none.
func (l stationList) name(id alerts.StationID) string {
	if k := slices.IndexFunc(l.all, func(s api.StationView) bool { return s.ID == id }); k >= 0 {
		return or(l.all[k].Name, string(id))
	}
	return string(id)
}

// boxNamed returns the box that the authority in dir is to retire, and words that identify it to a person. An id that was issued
// stands for that very box, also a replaced one. Only a running station knows the names.
func boxNamed(ctx context.Context, dir, text string) (id alerts.StationID, described string, _ error) {
	if issued, err := node.HasIssued(dir, alerts.StationID(text)); issued || err != nil {
		return alerts.StationID(text), text, err
	}
	list, err := stationsAt(ctx, dir)
	if err != nil {
		return "", "", alerts.Mistakef("没有编号为“%s”的设备。要按名称查找，请先运行本站（%v）",
			"%s: "+trust.ErrNeverIssued.Error()+"; to find a station by name, start this station first (%v)", text, err)
	}
	s, err := list.find(text)
	if err != nil {
		return "", "", alerts.Mistakef("%v", "cannot identify the station by this id or name: %v", err)
	}
	if issued, _ := node.HasIssued(dir, s.ID); !issued {
		return "", "", alerts.Mistakef("%s 还没有装过设备", "%s has never had a box", describeStation(s))
	}
	return s.ID, describeStation(s), nil
}
