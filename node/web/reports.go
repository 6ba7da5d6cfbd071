package web

import (
	"context"
	"io"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"hivemesh/alerts"
	"hivemesh/node/sheet"
)

const figuresDoc = "Counts, percentiles and verdicts of the incidents raised in a period: in total and by category, grade, level, status, township, " +
	"village and station, never by person. Drills and merged incidents are excluded. Percentiles use the nearest-rank method. " +
	"`as_of` is the last entry counted of each cell's record: hive audit report computes the same figures from the record. " +
	"Sealed categories are included only for those who work or audit them; others see in `few` how many there were, from five on."

type reportOutput struct{ Body alerts.Report }

func (s *Server) figures(ctx context.Context, c *call, in *SpanInput) (*reportOutput, error) {
	r, err := s.report(ctx, c, in)
	return &reportOutput{Body: r}, err
}

func (s *Server) report(ctx context.Context, c *call, in *SpanInput) (alerts.Report, error) {
	span, err := s.span(c, in)
	if err != nil {
		return alerts.Report{}, err
	}
	past, err := s.requireHistory()
	if err != nil {
		return alerts.Report{}, err
	}
	r, err := past.Report(ctx, span)
	r.Limited = span.Scope != nil
	return r, err
}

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
func (s *Server) historyFile(name, of string, write func(io.Writer, sheet.Table) error) func(context.Context, *call, *SearchInput) (*fileOutput, error) {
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
func addFile[I any](s *Server, path, id, summary, of string, h func(context.Context, *call, *I) (*fileOutput, error)) {
	add(s, signedIn, huma.Operation{Method: http.MethodGet, Path: path, OperationID: id, Summary: summary, Tags: []string{"history"}}, h)
	answer := s.api.OpenAPI().Paths[path].Get.Responses["200"]
	answer.Content = map[string]*huma.MediaType{of: {Schema: &huma.Schema{Type: huma.TypeString, Format: "binary"}}}
}

// historyRoutes registers history and reports.
func (s *Server) historyRoutes() {
	get := func(path, id, summary string) huma.Operation {
		return huma.Operation{Method: http.MethodGet, Path: path, OperationID: id, Summary: summary, Tags: []string{"history"}}
	}
	find := get("/v1/history", "find-history", "Search past and current incidents")
	find.Description = "For dispatchers, auditors and admins. Newest first. Sealed incidents are found only by those who may see them."
	add(s, signedIn, find, s.findHistory)
	add(s, signedIn, get("/v1/history/{id}", "get-history", "Get an incident of history and its events"), s.historySteps)
	figures := get("/v1/reports/figures", "get-figures", "Get the figures of a period")
	figures.Description = figuresDoc
	add(s, signedIn, figures, s.figures)
	board := get("/v1/board", "get-board", "Get the public board")
	board.Description = publicBoardDoc
	add(s, anyone, board, s.publicBoard)
	addFile(s, "/v1/history.csv", "history-csv", "Export a search as CSV", csvType, s.historyFile("history.csv", csvType, sheet.CSV))
	addFile(s, "/v1/history.xlsx", "history-xlsx", "Export a search as XLSX", xlsxType,
		s.historyFile("history.xlsx", xlsxType, func(w io.Writer, t sheet.Table) error { return sheet.Workbook(w, t) }))
	addFile(s, "/v1/reports/figures.csv", "figures-csv", "Export the figures as CSV", csvType, func(ctx context.Context, c *call, in *SpanInput) (*fileOutput, error) {
		r, err := s.report(ctx, c, in)
		if err != nil {
			return nil, err
		}
		return newFile("figures.csv", csvType, func(w io.Writer) error { return sheet.CSV(w, FigureTable(r, s.names())) })
	})
	addFile(s, "/v1/reports/coverage.csv", "coverage-csv", "Export the coverage of stations as CSV", csvType, func(ctx context.Context, c *call, in *SpanInput) (*fileOutput, error) {
		r, err := s.report(ctx, c, in)
		if err != nil {
			return nil, err
		}
		return newFile("coverage.csv", csvType, func(w io.Writer) error { return sheet.CSV(w, CoverTable(r)) })
	})
	addFile(s, "/v1/reports/figures.xlsx", "figures-xlsx", "Export figures and coverage as XLSX", xlsxType, func(ctx context.Context, c *call, in *SpanInput) (*fileOutput, error) {
		r, err := s.report(ctx, c, in)
		if err != nil {
			return nil, err
		}
		return newFile("figures.xlsx", xlsxType, func(w io.Writer) error { return sheet.Workbook(w, FigureTable(r, s.names()), CoverTable(r)) })
	})
}
