package web

import (
	"context"
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	modemTestPath = "/v1/stations/{station}/modem/test"
	modemTestDoc  = "Requires an admin, at a police post or centre or at that station. The modem texts and calls the phone, and waits for " +
		"its ring; GET follows the steps. Problems: `modem_no_answer`, `no_modem`, `is_lifeline`, `being_tested`, `modem_in_use`, `tested_too_often`."
	lineTestPath = "/v1/stations/{station}/line/test"
	lineTestDoc  = "The telephone line calls the phone and asks for a key. Rights and problems are those of a modem's test, with `no_line` for `no_modem`."
)

// ModemTests tests the modem, or the telephone line, of this or another station. Its errors are *api.Problem.
type ModemTests interface {
	Start(ctx context.Context, at alerts.StationID, phone string) (api.ModemTest, error)
	Latest(ctx context.Context, at alerts.StationID) (api.ModemTest, error)
}

type modemTestServer struct{ tests ModemTests } // tests may be nil

func (s modemTestServer) routes(r *router) {
	add(r, signedIn, withDoc(post(modemTestPath, "test-modem", "Test a station's modem", http.StatusAccepted, "county"), modemTestDoc), s.start)
	add(r, signedIn, get(modemTestPath, "get-modem-test", "Get the latest test of a station's modem", "county"), s.latest)
}

type lineTestServer struct{ modemTestServer }

func (s lineTestServer) routes(r *router) {
	add(r, signedIn, withDoc(post(lineTestPath, "test-line", "Make a test call by a station's telephone line", http.StatusAccepted, "county"), lineTestDoc), s.start)
	add(r, signedIn, get(lineTestPath, "get-line-test", "Get the latest test call of a station's telephone line", "county"), s.latest)
}

func (s modemTestServer) check(c *call, at alerts.StationID) error {
	if !c.who.Has(alerts.Admin) || !c.who.Kind.Trusted() && c.who.Station != at {
		return api.ProblemOf(http.StatusForbidden, "forbidden", alerts.Mistakef("只有管理员可以测试短信模块或电话线路，并且要在派出所、指挥中心或该站点上操作。",
			"only an admin may test a modem or line, at a police post or centre or at its own station"))
	}
	if s.tests == nil {
		return api.NewProblem(http.StatusNotFound, "no_route", "this station makes no such tests", "ask a police post or centre")
	}
	return nil
}

type modemTestInput struct {
	Station alerts.StationID `path:"station" maxLength:"64"`
}

type startModemTestInput struct {
	Station alerts.StationID `path:"station" maxLength:"64"`
	Body    api.StartModemTest
}

type modemTestOutput struct {
	CacheControl string `header:"Cache-Control"`
	Body         api.ModemTest
}

func (s modemTestServer) start(ctx context.Context, c *call, in *startModemTestInput) (*modemTestOutput, error) {
	if err := s.check(c, in.Station); err != nil {
		return nil, err
	}
	test, err := s.tests.Start(ctx, in.Station, in.Body.Phone)
	return &modemTestOutput{"no-store", test}, err
}

func (s modemTestServer) latest(ctx context.Context, c *call, in *modemTestInput) (*modemTestOutput, error) {
	if err := s.check(c, in.Station); err != nil {
		return nil, err
	}
	test, err := s.tests.Latest(ctx, in.Station)
	return &modemTestOutput{"no-store", test}, err
}
