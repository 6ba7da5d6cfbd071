package main

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"math"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
	"golang.org/x/term"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/client"
)

type topCmd struct {
	endpointFlags `embed:""`
	Every         time.Duration `default:"2s" help:"How often to look again."`
}

func (topCmd) Help() string {
	return `What needs a look comes first. Figures are those of stations whose pages are open to this machine; hive status shows one
station in detail. Ctrl-C ends it. Into a file or a pipe it prints once.`
}

const (
	// topStations limits how many stations are asked each time; a county has up to a thousand.
	topStations = 50
	topWait     = 1500 * time.Millisecond // for a station's answer
	topFastest  = 500 * time.Millisecond  // a faster refresh shows nothing more, and loads the stations
	wrongClock  = 60                      // seconds, as in the alert rules
	topHeight   = 24                      // lines, where the terminal does not say
)

func (c topCmd) Run(ctx context.Context, to console) error {
	if c.Every < topFastest {
		return fmt.Errorf("--every %s: at least %s", c.Every, topFastest)
	}
	at, err := c.open()
	if err != nil {
		return err
	}
	screen, live := to.terminal()
	if live {
		fmt.Fprint(screen, "\x1b[?1049h\x1b[?25l") // a screen of its own, without the cursor
		defer fmt.Fprint(screen, "\x1b[?25h\x1b[?1049l")
	}
	tick := time.NewTicker(c.Every)
	defer tick.Stop()
	for before := (county{}); ; {
		now, err := lookAround(ctx, at)
		if !live {
			if err == nil {
				now.print(to.out, before)
			}
			return err
		}
		if ctx.Err() != nil {
			return nil
		}
		if err == nil {
			redraw(screen, func(w io.Writer) { now.print(w, before) })
			before = now
		} else {
			redraw(screen, func(w io.Writer) { fmt.Fprintln(w, err) })
		}
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
	}
}

// redraw replaces what the terminal shows, cut to its height.
func redraw(screen *os.File, print func(io.Writer)) {
	var text strings.Builder
	print(textWriter{&text})
	_, height, err := term.GetSize(int(screen.Fd()))
	if err != nil || height < 2 {
		height = topHeight
	}
	lines := strings.Split(strings.TrimRight(text.String(), "\n"), "\n")
	lines = lines[:min(len(lines), height-1)]
	fmt.Fprint(screen, "\x1b[H"+strings.Join(lines, "\x1b[K\r\n")+"\x1b[J")
}

// county is what the stations answered at one moment.
type county struct {
	at       time.Time
	seen     api.MeshInfo // by the station that was asked first
	stations []topRow
}

// topRow is one station.
type topRow struct {
	member  api.MeshMember
	figures map[string]float64 // its metrics by name, summed over their labels; nil: its pages are not open to this machine
	version string
}

// lookAround asks a station for the others, and those for their metrics, which need no session.
func lookAround(ctx context.Context, at *remote) (county, error) {
	now := county{at: time.Now()}
	ctx, cancel := context.WithTimeout(ctx, topWait)
	defer cancel()
	if err := at.get(ctx, "/v1/mesh", &now.seen); err != nil {
		return now, at.noAnswer("status", err)
	}
	var voters []alerts.StationID
	for _, c := range now.seen.Cells {
		voters = append(voters, c.Voters...)
	}
	members := slices.Clone(now.seen.Members)
	slices.SortFunc(members, func(a, b api.MeshMember) int { // the voters are asked even in a large county
		return cmp.Or(trueFirst(slices.Contains(voters, a.Station), slices.Contains(voters, b.Station)), cmp.Compare(a.Station, b.Station))
	})
	now.stations = make([]topRow, min(len(members), topStations))
	var wg sync.WaitGroup
	for k, m := range members[:len(now.stations)] {
		row := &now.stations[k]
		row.member = m
		if m.Alive && m.HTTP != "" {
			wg.Go(func() { row.ask(ctx, at.http) })
		}
	}
	wg.Wait()
	slices.SortStableFunc(now.stations, func(a, b topRow) int { return trueFirst(a.trouble() != "", b.trouble() != "") })
	return now, nil
}

// ask reads the station's metrics. A station whose pages are open only on its own machine announces a loopback address,
// where another one may answer here.
func (r *topRow) ask(ctx context.Context, by *http.Client) {
	var text []byte
	if client.New(r.member.HTTP, client.Options{HTTP: by}).Get(ctx, "/metrics", &text) != nil {
		return
	}
	parser := expfmt.NewTextParser(model.UTF8Validation)
	families, err := parser.TextToMetricFamilies(bytes.NewReader(text))
	if err != nil {
		return
	}
	station, figures := "", map[string]float64{}
	for name, f := range families {
		for _, m := range f.GetMetric() {
			figures[name] += m.GetGauge().GetValue() + m.GetCounter().GetValue()
			for _, l := range m.GetLabel() {
				switch {
				case name == "hive_build_info" && l.GetName() == "station":
					station = l.GetValue()
				case name == "hive_build_info" && l.GetName() == "version":
					r.version = strings.Map(printable, l.GetValue())
				}
			}
		}
	}
	if station == string(r.member.Station) {
		r.figures = figures
	}
}

// printable drops what would move the terminal's cursor: any program may answer at a station's address.
func printable(r rune) rune {
	if unicode.IsPrint(r) {
		return r
	}
	return -1
}

// trueFirst compares for sorting.
func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}

// trouble says why a station needs a look; "" if it does not, as far as is known.
func (r topRow) trouble() string {
	switch {
	case !r.member.Alive:
		return "not reached"
	case r.figures == nil:
		return ""
	case r.figures["hive_record_leader"] == 0:
		return "no leader"
	case r.figures["hive_disk_level"] > 0:
		return "disk"
	case math.Abs(r.figures["hive_clock_skew_seconds"]) > wrongClock:
		return "clock"
	}
	return ""
}

// print writes the tables; rates are since before.
func (c county) print(w io.Writer, before county) {
	alive := 0
	for _, m := range c.seen.Members {
		if m.Alive {
			alive++
		}
	}
	fmt.Fprintf(w, "%s  %d of %d stations reached by %s; warnings there: %d (hive status)\n\n", c.at.In(alerts.ChinaTime).Format(time.TimeOnly), alive, len(c.seen.Members), c.seen.Station, len(c.seen.Warnings))
	rows := [][]string{{"cell", "leader", "voters", "entries", "a second", "pending"}}
	for _, x := range c.seen.Cells {
		if x.Into == "" {
			rows = append(rows, []string{string(x.Cell), or(string(x.Leader), "NONE"), joinNames(x.Voters), formatUint(x.Index), before.rate(c, x), strconv.Itoa(x.Pending)})
		}
	}
	table(w, rows)
	fmt.Fprintln(w)
	rows = [][]string{{"station", "needs a look", "screens", "open incidents", "behind", "pending", "free MB", "memory MB", "version"}}
	for _, r := range c.stations {
		row := []string{string(r.member.Station), or(r.trouble(), "-")}
		if r.figures != nil {
			for _, f := range []struct {
				name string
				unit float64
			}{{"hive_sockets", 1}, {"hive_matters_open", 1}, {"hive_record_lag", 1}, {"hive_pending_events", 1}, {"hive_disk_free_bytes", 1 << 20}, {"process_resident_memory_bytes", 1 << 20}} {
				row = append(row, fmt.Sprintf("%.0f", r.figures[f.name]/f.unit))
			}
			row = append(row, r.version)
		}
		rows = append(rows, row)
	}
	table(w, rows)
	if more := len(c.seen.Members) - len(c.stations); more > 0 {
		fmt.Fprintf(w, "  and %d more stations\n", more)
	}
}

// rate returns how many entries a second a cell's record has grown by since an earlier look.
func (c county) rate(now county, cell api.MeshCell) string {
	for _, old := range c.seen.Cells {
		if old.Cell == cell.Cell && old.Epoch == cell.Epoch && cell.Index >= old.Index {
			return fmt.Sprintf("%.1f", float64(cell.Index-old.Index)/now.at.Sub(c.at).Seconds())
		}
	}
	return "-"
}
