package web

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
	"hivemesh/node/web/internal/session"
)

const ledgerDoc = "What you reported or worked on in a month, archived or not. It names no person, has nothing that anybody wrote, and " +
	"leaves out confidential incidents. Only police posts and centres answer."

// ledgerRate lets somebody page through a year and save each month. Each answer reads a month of the record.
var ledgerRate = session.Rate{PerSecond: 1.0 / 5, Burst: 30}

// ledgers makes the ledger of the month that begins at from.
type ledgers func(ctx context.Context, who alerts.Subject, from time.Time) (api.Ledger, error)

// ledgerServer gives people their own ledgers.
type ledgerServer struct {
	read     ledgers // nil: this station keeps no history
	attempts *attemptLimits
	now      func() time.Time
}

func (s ledgerServer) routes(r *router) {
	add(r, signedIn, withDoc(get("/v1/ledger", "get-ledger", "Get your own ledger of a month", "history"), ledgerDoc), s.month)
	addFile(r, "/v1/ledger.xlsx", "ledger-xlsx", "Export your own ledger of a month as XLSX", xlsxType, s.file)
}

type ledgerInput struct {
	Month string `query:"month" maxLength:"40" doc:"such as 2026-03, in China time; absent: this month"`
}

type ledgerOutput struct{ Body api.Ledger }

func (s ledgerServer) month(ctx context.Context, c *call, in *ledgerInput) (*ledgerOutput, error) {
	if c.who.Kiosk {
		return nil, api.NewProblem(http.StatusForbidden, "forbidden", "a kiosk is not a person", "open the ledger on your own phone")
	}
	if in.Month == "" {
		in.Month = s.now().In(alerts.ChinaTime).Format("2006-01")
	}
	from, err := time.ParseInLocation("2006-01", in.Month, alerts.ChinaTime)
	if err != nil {
		return nil, api.NewProblem(http.StatusUnprocessableEntity, "invalid", "this is no month", "give year and month, such as 2026-03").At("query.month")
	}
	if s.read == nil {
		return nil, noHistory()
	}
	if wait := s.attempts.take(time.Now(), attempt{"ledger", string(c.who.Person), ledgerRate}); wait > 0 {
		return nil, tooManyAttempts(wait, "you have asked for many ledgers", "wait a few seconds")
	}
	l, err := s.read(ctx, c.who.Subject, from)
	return &ledgerOutput{l}, err
}

func (s ledgerServer) file(ctx context.Context, c *call, in *ledgerInput) (*fileOutput, error) {
	out, err := s.month(ctx, c, in)
	if err != nil {
		return nil, err
	}
	l := out.Body
	f := sheet.Form{
		Table: sheet.Table{Name: l.Month, Headers: []string{"日期", "类别", "村", "结果"}},
		Title: "工作台账", Subtitle: fmt.Sprintf("%s 月，共 %d 件", strings.Replace(l.Month, "-", " 年 ", 1), len(l.Rows)),
		Widths: []int{14, 24, 20, 28}, Notes: []string{"按平时的记录自动生成。保密的事不列入。", "本人签字："},
	}
	for _, row := range l.Rows {
		f.Rows = append(f.Rows, []any{row.Date, row.Kind.Zh, row.Village, row.Outcome.Zh})
	}
	return newFile("ledger-"+l.Month+".xlsx", xlsxType, func(w io.Writer) error { return sheet.FormsWorkbook(w, f) })
}
