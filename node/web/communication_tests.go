package web

import (
	"context"
	"io"
	"net/http"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
	"hivemesh/node/web/internal/disclose"
)

const testDoc = "Whom a communication test (an incident of a category with `test`) reached and who answered, by station and person, " +
	"not ranked. While the test is open it shows what this station has heard so far. A test closes after ten minutes; the results " +
	"of all stations are then recorded. People off duty are not called. For dispatchers, auditors and admins, until " +
	"the test is archived."

// TestStation is one station's part of a test result.
type TestStation struct {
	Station  alerts.StationID `json:"station"`
	Reached  bool             `json:"reached" doc:"the station's own screen received it"`
	Answered bool             `json:"answered" doc:"somebody answered at the station's own screen"`
	People   []TestPerson     `json:"people" doc:"people whose home is this station"`
}

// TestPerson is one person's result.
type TestPerson struct {
	Person   alerts.PersonID `json:"person"`
	Name     string          `json:"name"`
	Reached  bool            `json:"reached"`
	Answered bool            `json:"answered"`
}

// commTestServer shows the results of communication tests.
type commTestServer struct {
	homes        homes
	county       County
	incidents    Incidents
	deliveries   Deliveries
	changes      ConfigChanges
	watchBriefly func() // makes other stations report presence
	views        *disclose.Views
}

func newCommTestServer(p *parts) *commTestServer {
	return &commTestServer{
		homes: p.homes, county: p.county, incidents: p.incidents, deliveries: p.deliveries, changes: p.changes,
		watchBriefly: p.watchBriefly, views: p.views,
	}
}

func (s *commTestServer) routes(r *router) {
	test := get("/v1/incidents/{id}/test", "get-test", "Get the result of a communication test", "incidents")
	test.Description = testDoc
	add(r, signedIn, test, s.testSheet)
	addFile(r, "/v1/incidents/{id}/test.csv", "test-csv", "Export the result of a communication test as CSV", csvType, s.testTable)
}

type testOutput struct {
	Body struct {
		Open     bool          `json:"open" doc:"the test is running: more answers may come"`
		Began    alerts.Stamp  `json:"began"`
		Stations []TestStation `json:"stations"`
	}
}

func (s *commTestServer) testSheet(_ context.Context, c *call, in *incidentInput) (*testOutput, error) {
	if err := s.county.Rules().MayReadReports(c.who.Subject); err != nil {
		return nil, err
	}
	i, ok := s.incidents.Incident(in.ID)
	if !ok || i.Status == alerts.StatusArchived {
		return nil, unknownIncident()
	}
	if !s.county.Rules().IsTest(i) {
		return nil, api.NewProblem(http.StatusUnprocessableEntity, "no_test", "this incident is not a communication test",
			"see /v1/incidents/{id}/roll for who was called").At("path.id")
	}
	s.watchBriefly() // other stations report delivery only while somebody needs it
	out := &testOutput{}
	out.Body.Open, out.Body.Began, out.Body.Stations = i.AlarmOpen(), alerts.Stamp(i.ShownRaisedAt()), []TestStation{}
	rules, o := s.county.Rules(), s.views.OutlookOf(c.who.Subject)
	for _, row := range s.deliveries.TestSheet(i) {
		if rules.MayReadReports(c.who.Within(i.Raised.Place)) != nil && rules.MayReadReports(o.Among(row.Home)) != nil {
			continue // of another area's test he sees his own stations
		}
		if n := len(out.Body.Stations); n == 0 || out.Body.Stations[n-1].Station != row.Home {
			out.Body.Stations = append(out.Body.Stations, TestStation{Station: row.Home, People: []TestPerson{}})
		}
		at := &out.Body.Stations[len(out.Body.Stations)-1]
		if row.Person == api.KioskPerson(row.Home) {
			at.Reached, at.Answered = row.Reached, row.Answered
			continue
		}
		line := TestPerson{Person: row.Person, Name: string(row.Person), Reached: row.Reached, Answered: row.Answered}
		if p, known := s.county.Person(row.Person); known {
			line.Name = p.Name
		}
		at.People = append(at.People, line)
	}
	return out, nil
}

// testTable is the result as a spreadsheet.
func (s *commTestServer) testTable(ctx context.Context, c *call, in *incidentInput) (*fileOutput, error) {
	out, err := s.testSheet(ctx, c, in)
	if err != nil {
		return nil, err
	}
	names, yes := displayNames(s.homes, s.county, s.changes), map[bool]string{true: "是", false: "否"}
	t := sheet.Table{Name: "通信测试 Test", Headers: []string{"站点 Station", "姓名 Name", "送达 Reached", "应答 Answered"}}
	for _, at := range out.Body.Stations {
		name := names.name(alerts.ByStation, string(at.Station))
		t.Rows = append(t.Rows, []any{name, "站点屏 Station's screen", yes[at.Reached], yes[at.Answered]})
		for _, p := range at.People {
			t.Rows = append(t.Rows, []any{name, strings.TrimSpace(p.Name), yes[p.Reached], yes[p.Answered]})
		}
	}
	return newFile("test.csv", csvType, func(w io.Writer) error { return sheet.CSV(w, t) })
}
