package node

import (
	"bytes"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/notify"
	"hivemesh/node/internal/notify/sipline"
	"hivemesh/node/notifiers/modem/modemsim"
)

// exchangeCounty is the flooded county with one post, which has a line and may have a modem, and no boxes. Alarms happen in the first
// floodBoxes villages, where people live, and widen to the next village at most.
type exchangeCounty struct {
	*mesh
	post    *Node
	gateway *pacedGateway
	phones  *modemsim.Network
	card    *modemsim.Module
	desk    alerts.Subject
	people  map[string]*inhabitant // by number
	calls   []*lineCall            // by id, from 1, as of the last readLine
}

// inhabitant is somebody in the register.
type inhabitant struct {
	id       alerts.PersonID
	name     string
	number   string
	role     alerts.Role
	home     string
	village  string // for which he answers warnings
	lifeline string
}

func (p *inhabitant) String() string { return fmt.Sprintf("%s (%s)", p.id, p.number) }

// floodCadres returns the responsible people of TestTheFloodNight.
func floodCadres() (out []*inhabitant) {
	for k := range floodPeople {
		p := &inhabitant{id: alerts.PersonID(fmt.Sprint("p", k)), number: floodNumber(k), role: alerts.VillageCadre, home: post, village: floodVillage(k)}
		if k < floodBoxes {
			p.home = p.village
		} else if k >= floodVillages {
			p.village, p.role = floodVillage(k-floodVillages+floodBoxes), alerts.GridLeader
		}
		out = append(out, p)
	}
	return out
}

func volunteersOf(village, count int) (out []*inhabitant) {
	for k := range count {
		out = append(out, &inhabitant{
			id: alerts.PersonID(fmt.Sprintf("vol-%d-%d", village, k)), number: fmt.Sprintf("13600000%d%02d", village, k), role: alerts.Volunteer, home: floodVillage(village),
		})
	}
	return out
}

// lastDigits returns the last three digits of a number, which count the cadres.
func lastDigits(number string) int { return must(strconv.Atoi(number[len(number)-3:])) }

// cadreReacts is how the people of TestTheFloodNight take a warning's call.
func cadreReacts(person int) reaction {
	switch {
	case sleeps(person):
		return letsItRing
	case isAway(person):
		return pressesTwo
	}
	return pressesOne
}

// openExchangeCounty starts the post. The caller ends the county.
func openExchangeCounty(t *testing.T, ways Notifiers, people []*inhabitant, react func(lineCall) reaction) *exchangeCounty {
	c := &exchangeCounty{mesh: newMesh(t), gateway: newPacedGateway(ways.SIP.Lines, react), phones: modemsim.NewNetwork(), people: map[string]*inhabitant{}}
	rules := bytes.ReplaceAll(configs.Rules, []byte("rings: [1000, 3000, 8000, 1000000]"), []byte("rings: [1000, 3000]"))
	c.foundOn(LinksMixed, Tables{County: floodedCounty(), Rules: rules})
	c.card = c.phones.Module(modemNumbers[post], modemsim.Quectel)
	c.card.SetDelay(2 * time.Second)
	c.modem = func(string) (io.ReadWriteCloser, error) { return c.card.Open() }
	c.line = func(cfg sipline.Config) notify.Dialler {
		c.gateway.onCall = cfg.OnCall
		return c.gateway
	}
	ways.SIP.Gateway, ways.SIP.Number = "gateway", "03166620119"
	c.configure(post, func(cfg *Config) { cfg.Demo, cfg.Notifiers = false, ways })
	c.startCounty(postAlone)
	c.post = c.nodes[post]
	c.enter(people)
	for k, id := range spokenPhrases() {
		must(c.post.phrases.Record(t.Context(), c.admin(), id, roomtest.Hum(440, phraseLength(k))))
	}
	time.Sleep(30 * time.Second)
	c.desk = c.subject(post, "centre")
	return c
}

func (c *exchangeCounty) enter(people []*inhabitant) {
	byHome := map[string][]api.PersonChange{post: {{ID: "disp-li", Name: new("李敏"), Grants: roles(alerts.Dispatcher)}}}
	for k, p := range people {
		p.name, c.people[p.number] = fmt.Sprint("村民", k), p
		change := api.PersonChange{ID: p.id, Name: &p.name, Phone: &p.number, Grants: &[]alerts.Grant{{Role: p.role, Area: p.village}}}
		if p.lifeline != "" {
			change.Lifeline = &p.lifeline
		}
		byHome[p.home] = append(byHome[p.home], change)
	}
	for _, home := range slices.Sorted(maps.Keys(byHome)) {
		c.change(post, alerts.StationID(home), byHome[home]...)
	}
}

// readLine brings calls up to date, and returns those that have changed.
func (c *exchangeCounty) readLine() (changed []*lineCall) {
	for _, now := range c.gateway.news() {
		if now.id > len(c.calls) {
			c.calls = append(c.calls, &lineCall{})
		}
		call := c.calls[now.id-1]
		*call = now
		if !slices.Contains(changed, call) {
			changed = append(changed, call)
		}
	}
	return changed
}

func (c *exchangeCounty) raiseFire(village string) alerts.IncidentID {
	by := c.subject(post, "disp-li")
	b := alerts.Raised{Category: "fire", Place: alerts.Place{Grid: village, Point: c.post.PlaceOf(alerts.StationID(village))}}
	c.post.Rules().CompleteRaised(&b, by)
	return must(c.post.Raise(c.t.Context(), by, "", b)).Incident
}

func (c *exchangeCounty) dispatcherDoes(in alerts.IncidentID, action alerts.Body) {
	c.t.Helper()
	if _, err := c.post.Do(c.t.Context(), c.subject(post, "disp-li"), in, "", nil, action); err != nil {
		c.t.Fatalf("at %s the dispatcher cannot do %s: %v", clockOf(time.Now()), action.Kind(), err)
	}
}

// record returns the hash of a desk's recording.
func (c *exchangeCounty) record(length time.Duration) alerts.Hash {
	return must(c.post.attachments.KeepPhoto(roomtest.Hum(330, length)))
}

func sipLines(lines int) Notifiers { return Notifiers{SIP: &config.SIP{Lines: lines}} }

// villageOf returns the floodVillage of a row of the roll.
func villageOf(row api.WarningRow) string { return "v" + strings.Trim(row.Village.Name, "第村") }
