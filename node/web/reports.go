package web

import (
	"context"
	"io"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"hivemesh/alerts"
	"hivemesh/node/internal/county/villages"
	"hivemesh/node/sheet"
)

const figuresDoc = "Counts, percentiles and verdicts of the incidents raised in a period: in total and by category, grade, level, status, township, " +
	"village and station, never by person. Drills and merged incidents are excluded. Percentiles use the nearest-rank method. " +
	"`as_of` is the last entry counted of each cell's record: hive audit report computes the same figures from the record. " +
	"Sealed categories are included only for those who work or audit them; others see in `few` how many there were, from five on."

// historyServer searches, counts and exports past incidents.
type historyServer struct {
	members  Members
	county   County
	readLog  ReadLog
	changes  ConfigChanges
	history  History // nil: this station keeps none
	recorder *readRecorder

	incidents   Incidents
	homes       homes
	phones      *phoneDirectory
	silence     *silenceServer
	countyTitle string
	now         func() time.Time
}

func newHistoryServer(p *parts) *historyServer {
	return &historyServer{
		members: p.members, county: p.county, readLog: p.readLog, changes: p.changes, history: p.history, recorder: p.recorder,
		incidents: p.incidents, homes: p.homes, phones: p.phoneDirectory, silence: newSilenceServer(p), countyTitle: p.countyTitle, now: p.now,
	}
}

func (s *historyServer) routes(r *router) {
	find := get("/v1/history", "find-history", "Search past and current incidents", "history")
	find.Description = "For dispatchers, auditors and admins. Newest first. Sealed incidents are found only by those who may see them."
	add(r, signedIn, find, s.findHistory)
	add(r, signedIn, get("/v1/history/{id}", "get-history", "Get an incident of history and its events", "history"), s.historySteps)
	figures := get("/v1/reports/figures", "get-figures", "Get the figures of a period", "history")
	figures.Description = figuresDoc
	add(r, signedIn, figures, s.figures)
	s.monthRoutes(r)
	addFile(r, "/v1/history.csv", "history-csv", "Export a search as CSV", csvType, s.historyFile("history.csv", csvType, sheet.CSV))
	addFile(r, "/v1/history.xlsx", "history-xlsx", "Export a search as XLSX", xlsxType,
		s.historyFile("history.xlsx", xlsxType, func(w io.Writer, t sheet.Table) error { return sheet.Workbook(w, t) }))
	addFile(r, "/v1/reports/figures.csv", "figures-csv", "Export the figures as CSV", csvType, func(ctx context.Context, c *call, in *SpanInput) (*fileOutput, error) {
		report, err := s.report(ctx, c, in)
		if err != nil {
			return nil, err
		}
		return newFile("figures.csv", csvType, func(w io.Writer) error {
			return sheet.CSV(w, FigureTable(report, s.names()))
		})
	})
	addFile(r, "/v1/reports/coverage.csv", "coverage-csv", "Export the coverage of stations as CSV", csvType, func(ctx context.Context, c *call, in *SpanInput) (*fileOutput, error) {
		report, err := s.report(ctx, c, in)
		if err != nil {
			return nil, err
		}
		return newFile("coverage.csv", csvType, func(w io.Writer) error { return sheet.CSV(w, CoverTable(report)) })
	})
	addFile(r, "/v1/reports/figures.xlsx", "figures-xlsx", "Export figures and coverage as XLSX", xlsxType, func(ctx context.Context, c *call, in *SpanInput) (*fileOutput, error) {
		report, err := s.report(ctx, c, in)
		if err != nil {
			return nil, err
		}
		return newFile("figures.xlsx", xlsxType, func(w io.Writer) error {
			return sheet.Workbook(w, FigureTable(report, s.names()), CoverTable(report))
		})
	})
}

type reportOutput struct{ Body alerts.Report }

func (s *historyServer) figures(ctx context.Context, c *call, in *SpanInput) (*reportOutput, error) {
	r, err := s.report(ctx, c, in)
	return &reportOutput{Body: r}, err
}

func (s *historyServer) report(ctx context.Context, c *call, in *SpanInput) (alerts.Report, error) {
	span, err := s.span(c, in)
	if err != nil {
		return alerts.Report{}, err
	}
	past, err := requireHistory(s.history)
	if err != nil {
		return alerts.Report{}, err
	}
	r, err := past.Report(ctx, span)
	if err != nil {
		return r, err
	}
	names := s.names()
	r.Limited, r.StationNames = span.Scope != nil, map[alerts.StationID]string{}
	for _, g := range r.Groupings {
		if g.By != alerts.ByStation {
			continue
		}
		for _, row := range g.Groups {
			r.StationNames[alerts.StationID(row.Key)] = names.name(g.By, row.Key)
		}
	}
	var boxes []alerts.Placed
	for _, box := range s.members.Stations() {
		boxes = append(boxes, alerts.Placed{Station: box.ID, Township: box.Township})
	}
	r.Coverage = villages.Coverage(r, span, boxes)
	return r, nil
}

func (s *historyServer) names() Names { return displayNames(s.homes, s.county, s.changes) }

// fileOutput is a file to download.
type fileOutput struct {
	ContentType        string `header:"Content-Type"`
	ContentDisposition string `header:"Content-Disposition"`
	CacheControl       string `header:"Cache-Control"`
	LeftOut            string `header:"Hive-Left-Out" doc:"older: only the newest incidents are included, as the last row says"`
	Body               []byte
}

const (
	csvType  = "text/csv; charset=utf-8"
	xlsxType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
)

func newFile(name, of string, write func(io.Writer) error) (*fileOutput, error) {
	b, err := sheet.Bytes(write)
	return &fileOutput{ContentType: of, ContentDisposition: `attachment; filename="` + name + `"`, CacheControl: "no-store", Body: b}, err
}

// historyFile exports the result of a search.
func (s *historyServer) historyFile(name, of string, write func(io.Writer, sheet.Table) error) func(context.Context, *call, *SearchInput) (*fileOutput, error) {
	return func(ctx context.Context, c *call, in *SearchInput) (*fileOutput, error) {
		t, err := s.historyTable(ctx, c, in)
		if err != nil {
			return nil, err
		}
		out, err := newFile(name, of, func(w io.Writer) error { return write(w, t) })
		if t.Cut {
			out.LeftOut = "older"
		}
		return out, err
	}
}

// addFile registers an operation that returns a file.
func addFile[I any](r *router, path, id, summary, of string, h func(context.Context, *call, *I) (*fileOutput, error)) {
	add(r, signedIn, huma.Operation{Method: http.MethodGet, Path: path, OperationID: id, Summary: summary, Tags: []string{"history"}}, h)
	answer := r.api.OpenAPI().Paths[path].Get.Responses["200"]
	answer.Content = map[string]*huma.MediaType{of: {Schema: &huma.Schema{Type: huma.TypeString, Format: "binary"}}}
}
