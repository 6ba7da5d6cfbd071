package node

import (
	"bytes"
	"fmt"
	"io"
	"path/filepath"
	"testing"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/configs"
	"hivemesh/node/api"
	"hivemesh/node/internal/office/lists"
	"hivemesh/node/sheet"
)

const listedVillages = 400

// BenchmarkListOfPeople measures a county's workbook at a post: its preview, applying it, and the preview of the same list again,
// when everybody is known.
func BenchmarkListOfPeople(b *testing.B) {
	for _, rows := range []int{5000, 50_000} {
		b.Run(fmt.Sprint(rows), func(b *testing.B) {
			file := workbookOfPeople(b, rows, listedVillages)
			for b.Loop() {
				b.StopTimer()
				n := postWithVillages(b)
				b.StartTimer()
				importPeople(b, n, file, rows)
				if err := n.Close(); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}

func importPeople(b *testing.B, n *Node, file []byte, rows int) {
	importer, _ := n.newLists(lists.Stations{})
	admin := alerts.Subject{Person: "admin-yu", Roles: []alerts.Role{alerts.Admin}}
	began := time.Now()
	lap := func(unit string) {
		b.ReportMetric(time.Since(began).Seconds(), unit)
		began = time.Now()
	}
	p, err := importer.CheckList(b.Context(), admin, "people", file, api.ListChoices{})
	if lap("preview-s"); err != nil {
		b.Fatal(err)
	}
	if p.Counts.Added != rows {
		b.Fatalf("%+v, the first row: %+v", p.Counts, p.Rows[0])
	}
	p, err = importer.CheckList(b.Context(), admin, "people", file, api.ListChoices{}) // as after each of the clerk's answers
	if lap("answer-s"); err != nil {
		b.Fatal(err)
	}
	var last api.ListProgress
	err = importer.ApplyList(b.Context(), admin, "people", file, api.ListChoices{Confirm: p.Confirm}, func(p api.ListProgress) { last = p })
	if lap("apply-s"); err != nil || !last.Finished || last.Pending > 0 {
		b.Fatalf("%+v, %v", last, err)
	}
	p, err = importer.CheckList(b.Context(), admin, "people", file, api.ListChoices{})
	if lap("again-s"); err != nil || p.Counts.Same != rows {
		b.Fatalf("%+v, %v", p, err)
	}
}

func workbookOfPeople(b testing.TB, rows, villages int) []byte {
	t := sheet.Table{Name: "花名册", Headers: []string{"序号", "乡镇", "村", "姓名", "性别", "职务", "联系电话", "截止日期"}}
	for k := range rows {
		name := string([]rune{'赵', '一' + rune(k/250), '伊' + rune(k%250)})
		t.Rows = append(t.Rows, []any{k + 1, "韩村镇", fmt.Sprintf("东%d村委会", k%villages), name, "女", "治保主任", fmt.Sprint(13_800_000_000 + k), "2099.12"})
	}
	file, err := sheet.Bytes(func(w io.Writer) error { return sheet.Workbook(w, t) })
	if err != nil {
		b.Fatal(err)
	}
	return file
}

// postWithVillages opens the only station of a county whose villages have no box yet.
func postWithVillages(b *testing.B) *Node {
	stations := []byte("\nstations:\n")
	for k := range listedVillages {
		stations = fmt.Appendf(stations, "  - {id: east-%d, name: 东%[1]d村, kind: village, cell: yongqing, township: 韩村镇, place: {lon: 116.5, lat: 39.3}}\n", k)
	}
	tables := Tables{County: bytes.Replace(configs.County, []byte("\nstations:\n"), stations, 1), Rules: configs.Rules}
	cfg := Config{Dir: b.TempDir(), HTTP: "127.0.0.1:0", Mesh: "127.0.0.1:0", Links: LinksLAN, Log: "error"}.WithDefaults()
	cfg.County = filepath.Join(cfg.Dir, "county.yaml")
	who := trust.Who{County: "yongqing", Cell: "yongqing", Kind: alerts.PolicePost, Station: "hancun-post", Name: "post"}
	if err := Init(Founding{Who: who, Config: cfg, Tables: tables}); err != nil {
		b.Fatal(err)
	}
	n, err := Open(cfg, zap.NewNop())
	if err != nil {
		b.Fatal(err)
	}
	for n.county.Leader("yongqing") == "" {
		time.Sleep(time.Millisecond)
	}
	return n
}
