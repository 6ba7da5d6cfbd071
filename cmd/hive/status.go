package main

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
)

type statusCmd struct {
	endpointFlags `embed:""`
	jsonFlag
}

func (statusCmd) Help() string {
	return `The output is one station's view. Another station's view may differ while links are down. If HIVE_TOKEN is set, the command
uses that session instead of the one saved by hive login.`
}

const statusWait = 5 * time.Second

func (c statusCmd) Run(ctx context.Context, to console) error {
	ctx, cancel := context.WithTimeout(ctx, statusWait)
	defer cancel()
	at, err := c.open()
	if err != nil {
		return err
	}
	var m api.MeshInfo
	if err := at.get(ctx, "/v1/mesh", &m); err != nil {
		return at.noAnswer("status", err)
	}
	return c.print(to, m, func() { printStatus(to, m) })
}

func printStatus(to console, m api.MeshInfo) {
	fmt.Fprintf(to.out, "As station %s sees it (version %s, process %d):\n", m.Station, m.Version, m.PID)
	for _, t := range m.Troubles {
		fmt.Fprintf(to.out, "! %s\n", inLanguage(t.Text))
	}
	for _, w := range m.Warnings {
		fmt.Fprintf(to.out, "! %s\n", w)
	}
	fmt.Fprintln(to.out, "\npages")
	until := "-"
	if m.Web.Until != nil {
		until = time.Time(*m.Web.Until).In(alerts.ChinaTime).Format(time.DateOnly)
	}
	table(to.out, [][]string{{"people open", "the kiosk opens", "certificate until"}, {or(m.Web.URL, "-"), or(m.Web.Kiosk, "-"), until}})
	if r := m.Report; r != nil { // an older station has none
		fmt.Fprintln(to.out, "\ndevices")
		table(to.out, [][]string{{"kiosk", "modem", "loudspeaker"}, {orDash(r.Kiosk), orDash(r.Modem), orDash(r.Loudspeaker)}})
	}
	fmt.Fprintln(to.out, "\ndisk")
	table(to.out, [][]string{{"room", "free MB", "ballast", "failed writes", "trouble"}, {
		m.Disk.Level, formatUint(m.Disk.Free >> 20), yesNo(m.Disk.Ballast), formatUint(m.Disk.Failed), or(m.Disk.Error, "-"),
	}})
	fmt.Fprintln(to.out, "\nincidents")
	table(to.out, [][]string{{"held", "open", "memory in use, MB"}, {strconv.Itoa(m.Held.Incidents), strconv.Itoa(m.Held.Open), formatUint(m.Held.Memory >> 20)}})
	fmt.Fprintln(to.out, "\nmembers")
	rows := [][]string{{"station", "name", "state", "http", "mesh", "process", "reached"}}
	for _, x := range m.Members {
		state := "alive"
		if !x.Alive {
			state = "not reached"
		}
		rows = append(rows, []string{string(x.Station), x.Name, state, x.HTTP, x.Mesh, strconv.Itoa(x.PID), howReached(x)})
	}
	table(to.out, rows)
	fmt.Fprintln(to.out, "\ncells")
	rows = [][]string{{"cell", "role here", "leader", "voters", "epoch", "index", "lag", "pending", "chain", "source", "depth", "feeds", "trouble"}}
	for _, x := range m.Cells {
		var voters []string
		for _, v := range x.Voters {
			voters = append(voters, string(v))
		}
		if x.Into != "" { // a merged cell has no leader, and that is no fault
			rows = append(rows, []string{string(x.Cell), "ended: see " + string(x.Into), "-", "-", formatUint(x.Epoch), formatUint(x.Index), "-", "-", x.Chain[:min(12, len(x.Chain))], "-", "-", "-", "-"})
			continue
		}
		rows = append(rows, []string{
			string(x.Cell), x.Role, or(string(x.Leader), "none"), strings.Join(voters, ","), formatUint(x.Epoch), formatUint(x.Index),
			formatUint(x.Lag), strconv.Itoa(x.Pending), x.Chain[:min(12, len(x.Chain))], or(string(x.Source), "-"), strconv.Itoa(x.Depth), strconv.Itoa(x.Feeds), or(x.Trouble, "-"),
		})
	}
	table(to.out, rows)
	printAuthority(to, m)
	printTraffic(to, m.Traffic)
}

// orDash returns the state of a kiosk or device, or "-" where there is none: scripts take "none" for a missing leader.
func orDash(state string) string {
	if state == api.DeviceNone {
		return "-"
	}
	return state
}

// howReached says in a few words how others reach a station.
func howReached(m api.MeshMember) string {
	var relays []string
	for _, s := range m.Via {
		relays = append(relays, string(s))
	}
	switch {
	case m.Reach == api.ReachDirect && !m.Alive:
		return "directly, when it is up"
	case m.Reach == api.ReachDirect:
		return "directly"
	case m.Reach != api.ReachRelayed:
		return "not checked"
	case len(relays) == 0:
		return "cannot be dialled, has no relay"
	}
	return "through " + strings.Join(relays, ", ")
}

// printAuthority prints the expelled and departed stations and the gossip key, with the entries of the home cell's record
// that hold them.
func printAuthority(to console, m api.MeshInfo) {
	entry := func(n uint64, none string) string {
		if n == 0 {
			return none
		}
		return "entry " + formatUint(n)
	}
	fmt.Fprintln(to.out, "\nsigned by the authority")
	none := "not yet"
	if m.Key.Generation == trust.FirstKeyGeneration {
		none = "-"
	}
	rows := [][]string{
		{"subject", "what", "signed", "on the record"},
		{"gossip key", "generation " + formatUint(m.Key.Generation), "-", entry(m.Key.Entry, none)},
	}
	for _, g := range m.Gone {
		none := "-"
		if g.Why == trust.Expelled.String() {
			none = "not yet"
		}
		rows = append(rows, []string{string(g.Station), g.Why, time.Time(g.At).Format(time.DateTime), entry(g.Entry, none)})
	}
	table(to.out, rows)
}

func yesNo(b bool) string {
	if b {
		return "yes"
	}
	return "no"
}

// printTraffic prints the bytes a protocol: metered links are paid by the gigabyte.
func printTraffic(to console, list []api.MeshTraffic) {
	fmt.Fprintln(to.out, "\nbytes over the mesh port (TLS included, the headers of TCP and IP not)")
	rows, sum := [][]string{{"protocol", "in", "out", "a second, lately"}}, 0.0
	for _, x := range list {
		rows = append(rows, []string{x.Protocol, formatUint(x.In), formatUint(x.Out), fmt.Sprintf("%.0f", x.Rate)})
		sum += x.Rate
	}
	table(to.out, append(rows, []string{"all", "", "", fmt.Sprintf("%.0f", sum)}))
}

func formatUint(n uint64) string { return strconv.FormatUint(n, 10) }

func or(s, instead string) string {
	if s == "" {
		return instead
	}
	return s
}
