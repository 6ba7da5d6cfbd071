package web

import (
	"cmp"
	"context"
	"io"
	"net/http"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
	"hivemesh/node/web/internal/monthly"
)

const monthLayout = "2006-01"

type monthInput struct {
	Month    string `query:"month" maxLength:"40" doc:"such as 2026-03, in China time; absent: this one"`
	Township string `query:"township" maxLength:"60" doc:"its name; absent: the county"`
	Language string `query:"language" enum:"zh,en" default:"zh" doc:"of a file"`
}

type monthVillagesOutput struct {
	Body struct {
		Villages []monthly.VillageMonth `json:"villages" doc:"those wholly in the reader's area"`
		Partial  bool                   `json:"partial,omitempty" doc:"this station lacks the record of some of them"`

		Bases map[string][]string `json:"bases" doc:"by tally, the categories whose incidents, if neither void nor cancelled, are its denominator; absent: all"`
	}
}

func (s *historyServer) monthRoutes(r *router) {
	add(r, signedIn, get("/v1/reports/villages", "get-village-figures", "List the villages with a month's results and what each lacks", "history"), s.monthVillages)
	addFile(r, "/v1/reports/month.csv", "month-csv", "Export the monthly report as CSV", csvType, s.monthFile(".csv", csvType, sheet.FormsCSV))
	addFile(r, "/v1/reports/month.xlsx", "month-xlsx", "Export the monthly report as XLSX, ready to print", xlsxType, s.monthFile(".xlsx", xlsxType, sheet.FormsWorkbook))
}

func (s *historyServer) monthVillages(ctx context.Context, c *call, in *monthInput) (*monthVillagesOutput, error) {
	r, err := s.month(ctx, c, in)
	if err != nil {
		return nil, err
	}
	out := &monthVillagesOutput{}
	out.Body.Villages, out.Body.Partial = r.Villages, r.Partial
	out.Body.Bases = map[string][]string{}
	for _, t := range r.Tallies {
		if len(t.Categories) > 0 {
			out.Body.Bases[t.ID] = t.Categories
		}
	}
	return out, nil
}

func (s *historyServer) monthFile(ending, of string, write func(io.Writer, ...sheet.Form) error) func(context.Context, *call, *monthInput) (*fileOutput, error) {
	return func(ctx context.Context, c *call, in *monthInput) (*fileOutput, error) {
		r, err := s.month(ctx, c, in)
		if err != nil {
			return nil, err
		}
		before := r.Span
		before.From, before.To = r.Span.From.AddDate(0, -1, 0), r.Span.From
		if r.Now, err = s.history.Report(ctx, r.Span); err != nil {
			return nil, err
		}
		if r.Before, err = s.history.Report(ctx, before); err != nil {
			return nil, err
		}
		return newFile(r.Span.From.Format(monthLayout)+ending, of, func(w io.Writer) error { return write(w, r.Forms()...) })
	}
}

// month checks the question and the asker's rights, and returns the report with its villages but without its figures. It is
// made to be handed on, so it has no sealed incidents, whoever asks.
func (s *historyServer) month(ctx context.Context, c *call, in *monthInput) (*monthly.Report, error) {
	span, err := s.span(c, &SpanInput{Township: in.Township, Sealed: "without"})
	if err != nil {
		return nil, err
	}
	now := s.now().In(alerts.ChinaTime)
	span.From, err = time.ParseInLocation(monthLayout, cmp.Or(in.Month, now.Format(monthLayout)), alerts.ChinaTime)
	if err != nil || span.From.After(now) {
		return nil, api.NewProblem(http.StatusUnprocessableEntity, "invalid", "this is not a month that has begun", "give one such as "+now.Format(monthLayout)).At("query.month")
	}
	span.To = span.From.AddDate(0, 1, 0)
	past, err := requireHistory(s.history)
	if err != nil {
		return nil, err
	}
	county := monthly.County{
		Rules: s.county.Rules(), Territory: s.county.Territory(), People: s.county.People(), Boxes: s.members.Stations(),
		HasCode: func(home alerts.StationID) bool {
			at, _ := s.phones.phoneStations(home)
			return len(at) > 0
		},
	}
	if in.Township != "" && !s.hasTownship(in.Township) {
		return nil, api.NewProblem(http.StatusUnprocessableEntity, "invalid", "the county has no such township", "give its name as in /v1/stations, or none for the county").At("query.township")
	}
	s.silence.watchBriefly()
	awaitPresence(ctx, s.members, s.silence.responders)
	county.Heard, county.Mute = s.silence.listeners()
	r := &monthly.Report{
		County: s.countyTitle, Span: span, Made: now, Tallies: county.Rules.Tallies, Categories: map[string]alerts.Text{},
		Partial: s.lacksRecord(in.Township), English: in.Language == "en",
	}
	for _, former := range s.changes.FormerNames(alerts.KindRulesSet) {
		r.Categories[former.ID] = former.Name
	}
	for id, category := range county.Rules.Categories {
		r.Categories[id] = category.Name
	}
	r.Villages, err = county.Villages(span, func(of alerts.Span) (alerts.Report, error) { return past.Report(ctx, of) })
	return r, err
}

// hasTownship reports whether the tree or a station names a township.
func (s *historyServer) hasTownship(name string) bool {
	return slices.ContainsFunc(s.county.Territory().Areas, func(a alerts.Area) bool { return a.Kind == alerts.AreaTownship && a.Name == name }) ||
		slices.ContainsFunc(s.homes.all(), func(st api.StationInfo) bool { return st.Township == name })
}

// lacksRecord reports whether this station does not follow a township's cell; without a township, some cell.
func (s *historyServer) lacksRecord(township string) bool {
	return slices.ContainsFunc(s.county.CellViews(), func(c api.CellView) bool {
		return !c.Followed && c.Into == "" && (township == "" || slices.Contains(c.Townships, township))
	})
}
