//go:build linux

package main

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"text/tabwriter"

	"hivemesh/alerts"
)

// estimateFlow is the flow in which a station estimates its bytes beyond the payload. It is not payload.
const estimateFlow = "headers"

// bill is a station's traffic in both directions, in bytes a second.
type bill struct {
	station alerts.StationID
	role    string

	total, payload, keepAlives float64            // total is what a SIM card is billed for: IP packets
	flows                      map[string]float64 // by the station's own counters
	toItself                   float64            // in flows, but not in payload
	packets                    float64            // frames a second
	connections                int                // open at the end
}

func billBetween(a, b reading) bill {
	perSecond := func(n int64) float64 { return float64(n) / b.at.Sub(a.at).Seconds() }
	billed := func(r reading) int64 { return r.bytes - ethernetHeader*r.frames - r.unbilled }
	x := bill{
		station: b.mesh.Station, total: perSecond(billed(b) - billed(a)), keepAlives: perSecond(b.keepAlives - a.keepAlives),
		flows: map[string]float64{}, packets: perSecond(b.frames - a.frames), connections: b.connections,
	}
	x.toItself = perSecond(b.toItself - a.toItself)
	x.payload = -x.toItself
	if len(b.mesh.Cells) > 0 {
		x.role = b.mesh.Cells[0].Role
	}
	earlier := map[string]uint64{}
	for _, f := range a.mesh.Traffic {
		earlier[f.Protocol] = f.In + f.Out
	}
	for _, f := range b.mesh.Traffic {
		rate := perSecond(int64(f.In + f.Out - earlier[f.Protocol]))
		if rate != 0 {
			x.flows[f.Protocol] = rate
		}
		if f.Protocol != estimateFlow {
			x.payload += rate
		}
	}
	return x
}

// monthlyGB converts bytes a second to GB (10⁹ bytes) in 30 days.
func monthlyGB(rate float64) float64 { return rate * 30 * 24 * 60 * 60 / 1e9 }

// printBills prints a column for each bill. The rows above the total add up to it.
func printBills(to io.Writer, bills []bill) {
	w := tabwriter.NewWriter(to, 0, 0, 3, ' ', tabwriter.AlignRight)
	row := func(name string, cell func(bill) string) {
		fmt.Fprintf(w, "%-32s\t", name)
		for _, b := range bills {
			fmt.Fprint(w, cell(b), "\t")
		}
		fmt.Fprintln(w)
	}
	rates := func(name string, rate func(bill) float64) {
		row(name, func(b bill) string { return fmt.Sprintf("%.1f %7.3f", rate(b), monthlyGB(rate(b))) })
	}
	flows := map[string]float64{}
	for _, b := range bills {
		maps.Copy(flows, b.flows)
	}
	row("", func(b bill) string { return b.role })
	row("", func(b bill) string { return string(b.station) })
	row("", func(bill) string { return "B/s      GB" })
	for _, name := range slices.Sorted(maps.Keys(flows)) {
		if name != estimateFlow {
			rates(name, func(b bill) float64 { return b.flows[name] })
		}
	}
	rates("less payload sent to itself", func(b bill) float64 { return 0 - b.toItself }) // -x would print -0.0
	rates("TCP keep-alives and answers", func(b bill) float64 { return b.keepAlives })
	rates("other headers, acknowledgements", func(b bill) float64 { return b.total - b.payload - b.keepAlives })
	rates("total, by the kernel", func(b bill) float64 { return b.total })
	rates("beyond payload, by the kernel", func(b bill) float64 { return b.total - b.payload })
	if _, estimated := flows[estimateFlow]; estimated {
		rates("beyond payload, by the station", func(b bill) float64 { return b.flows[estimateFlow] })
	}
	row("frames a second", func(b bill) string { return fmt.Sprintf("%.1f", b.packets) })
	row("open TCP connections", func(b bill) string { return fmt.Sprint(b.connections) })
	_ = w.Flush() // the output is a terminal or a log
}
