package web

import (
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

// largeCounty has 400 homes, and 20,000 names for however many people.
type largeCounty struct {
	*fakeStation
	all    []alerts.Person
	byID   map[alerts.PersonID]int
	byName map[string][]alerts.Person
}

func (c *largeCounty) People() []alerts.Person { return c.all }

func (c *largeCounty) Person(id alerts.PersonID) (alerts.Person, bool) {
	k, ok := c.byID[id]
	return c.all[k], ok
}

func (c *largeCounty) Contact(id alerts.PersonID) (alerts.Contact, bool) {
	p, ok := c.Person(id)
	return alerts.Contact{ID: id, Name: p.Name, Phone: string(id[len(id)-11:])}, ok
}

func serverOfPeople(n int) (s *peopleServer, some []string) {
	c := &largeCounty{fakeStation: newCounty().at("hancun-post"), byID: map[alerts.PersonID]int{}, byName: map[string][]alerts.Person{}}
	var villages []api.StationInfo
	for k := range 400 {
		villages = append(villages, api.StationInfo{ID: alerts.StationID(fmt.Sprint("village-", k)), Name: fmt.Sprint("村", k)})
	}
	for k := range n {
		p := alerts.Person{ID: alerts.PersonID(fmt.Sprintf("p-%020d", k)), Name: fmt.Sprint("王", k%20_000), Home: villages[k*len(villages)/n].ID, Roles: []alerts.Role{alerts.Volunteer}}
		c.all, c.byID[p.ID], c.byName[p.Name] = append(c.all, p), k, append(c.byName[p.Name], p)
		if k < 60 {
			some = append(some, string(p.ID))
		}
	}
	return &peopleServer{
		county: c, registry: c, homes: homes{c, func() []api.StationInfo { return villages }, nil},
		named: func(name string) []alerts.Person { return c.byName[name] },
	}, some
}

// BenchmarkPeople reports the time and size of a dispatcher's answers with 50,000 people, and how many times that 500,000 take.
func BenchmarkPeople(b *testing.B) {
	usual, ids := serverOfPeople(50_000)
	large, _ := serverOfPeople(500_000)
	c := &call{who: &session.Principal{Listener: alerts.Listener{Subject: alerts.Subject{Roles: []alerts.Role{alerts.Dispatcher}}}}}
	for name, ask := range map[string]func(*peopleServer) (any, error){
		"whole list": func(s *peopleServer) (any, error) { return s.people(b.Context(), c, nil) },
		"60 names":   func(s *peopleServer) (any, error) { return s.names(b.Context(), c, &namesInput{ids}) },
		"page":       func(s *peopleServer) (any, error) { return s.search(b.Context(), c, &registerInput{Limit: 200}) },
		"number": func(s *peopleServer) (any, error) {
			return s.search(b.Context(), c, &registerInput{Q: "00000012345", Limit: 200})
		},
		"staffing": func(s *peopleServer) (any, error) {
			return s.staffing(b.Context(), c, &staffingInput{Homes: []string{"village-1"}})
		},
	} {
		b.Run(name, func(b *testing.B) {
			var seconds, size [2]float64
			for b.Loop() {
				for k, s := range []*peopleServer{usual, large} {
					began := time.Now()
					out, err := ask(s)
					if err != nil {
						b.Fatal(err)
					}
					body, _ := json.Marshal(out)
					seconds[k], size[k] = seconds[k]+time.Since(began).Seconds(), float64(len(body))
				}
			}
			b.ReportMetric(1000*seconds[0]/float64(b.N), "ms")
			b.ReportMetric(size[0], "bytes")
			b.ReportMetric(seconds[1]/seconds[0], "x-time")
			b.ReportMetric(size[1]/size[0], "x-bytes")
		})
	}
}
