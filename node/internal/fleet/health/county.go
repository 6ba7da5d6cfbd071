package health

import (
	"cmp"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/monitor"
)

const (
	// meetWithin is how long a station that has started, or has its uplink back, may take to meet the others.
	meetWithin = time.Minute
	// reportCounts is how long a report's troubles are shown: a post at which nobody looks any more never hears of their end.
	reportCounts = 30 * time.Minute
)

// worstFirst are the troubles that mean that a place hears no alarm. All others come after them.
var worstFirst = []string{codeCutOff, codeSilent, codeKioskDown, codeKioskMute, codeDiskFails}

// Look is County for a person who is watching: a post that does not get all reports asks for the others, which arrive within
// seconds.
func (w *Watcher) Look() api.CountyHealth {
	if w.collects() {
		w.ask(w.cfg.Peer.Members())
	}
	return w.County()
}

// County returns every station of the county, with or without a box, those with trouble first.
func (w *Watcher) County() api.CountyHealth {
	all := w.cfg.Peer.Members()
	w.observe(all)
	members := make(map[alerts.StationID]gossip.Member, len(all))
	for _, m := range all {
		members[m.Station] = m
	}
	self, listed, own, now := w.cfg.Self.Station, w.cfg.Listed(), w.ownReport(), w.cfg.Peer.Now()
	ownEntry := &entry{Contact: now.Unix(), Reach: all[0].Reach, Report: &own, Reported: now.Unix()}
	if all[0].Relayed() {
		ownEntry.Via = w.cfg.Peer.Via(self)
	}
	// A county without a leader, or in dispute about the time, has one trouble, not one at each station.
	shared := func(t api.Trouble) bool {
		return (t.Code == codeNoLeader || t.Code == codeDisputed) && slices.ContainsFunc(own.Troubles, func(o troubleForm) bool { return o.Code == t.Code })
	}

	clocks := w.cfg.PostClocks()

	w.mu.Lock()
	out := api.CountyHealth{Station: self, At: alerts.Stamp(now), Collects: w.collects(), CutOff: w.cutOff}
	for _, s := range listed {
		m, e := members[s.ID], w.known[s.ID]
		if s.ID == self {
			e = ownEntry
		} else if e == nil && m.Alive {
			e = &entry{Contact: now.Unix(), Reach: m.Reach}
		}
		row := describe(s, w.stateLocked(m, e), m, e, now)
		if s.ID != self {
			row.Troubles = slices.DeleteFunc(row.Troubles, shared)
		}
		if ahead, heard := clocks[s.ID]; heard {
			row.ClockAhead = new(int64(ahead.Round(time.Second) / time.Second))
		}
		row.Retired = w.cfg.Peer.IsRevoked(s.ID)
		if _, paired := w.cfg.KindOf(s.ID); paired && row.State == api.StationPlanned && !row.Retired {
			row.Troubles = append(row.Troubles, shown(monitor.Troublef("never_came",
				"设备已配对，但本站还没有连上过它，那里可能收不到报警。请让人检查它的电源和网络；还不行就按“更换或清退”，再重新配对。",
				"A box was paired, but this station has never reached it, so its place may get no alarms. Have its power and network checked; if that fails, press Replace or expel, and pair again.")))
		}
		out.Stations = append(out.Stations, row)
	}
	w.mu.Unlock()
	slices.SortFunc(out.Stations, func(a, b api.StationHealth) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(kindRank(a), kindRank(b)), cmp.Compare(a.Township, b.Township), cmp.Compare(a.ID, b.ID))
	})
	return out
}

// stateLocked takes the zero Member and nil for what gossip and this room do not know.
func (w *Watcher) stateLocked(m gossip.Member, e *entry) string {
	switch {
	case m.Alive:
		return api.StationUp
	case m.Station == "" && e == nil:
		return api.StationPlanned
	case w.cutOff || m.Since.Before(w.blindAt) && time.Since(w.blindAt) < meetWithin:
		return api.StationUnknown
	}
	return api.StationSilent
}

func describe(s alerts.ListedStation, state string, m gossip.Member, e *entry, now time.Time) api.StationHealth {
	row := api.StationHealth{
		ID: s.ID, Name: s.Name, Kind: s.Kind, Township: s.Township, Place: s.Place, State: state, Troubles: []api.Trouble{},
		Older: m.Station != "" && m.Format < alerts.FormatHealth, Outdated: m.Station != "" && m.Format < alerts.FormatCurrent,
	}
	if e != nil && e.Contact != 0 {
		row.LastContact, row.Reach, row.Via = stamp(e.Contact), reachOf(e.Reach), e.Via
	}
	if e != nil && e.Report != nil {
		figures := e.Report.figures(now)
		row.Report, row.ReportedAt, row.OperatorTexts = &figures, stamp(e.Reported), e.Report.operatorTexts()
		current := state == api.StationUp && now.Sub(time.Unix(e.Reported, 0)) < reportCounts
		if current {
			row.Troubles = e.Report.troubles()
		}
		if current && e.lostKiosk() {
			figures.Kiosk, row.Troubles = api.KioskDown, append(row.Troubles, shown(kioskDown()))
		}
	}
	if state == api.StationSilent {
		row.Troubles = append(row.Troubles, shown(monitor.Troublef(codeSilent,
			"设备失联，那里收不到别处的报警。请打电话给%s（号码在“人员”里），让人检查插头、路由器和网线；用 4G 的查一下是否欠费。",
			"The box is silent, and gets no alarms from elsewhere. Call %s (People has the numbers), and have the plug, the router and the cable checked, or the SIM card's credit.",
			whomToCall(s.Kind))))
	}
	slices.SortStableFunc(row.Troubles, bySeverity)
	return row
}

// whomToCall names roles: health holds no personal data.
func whomToCall(kind alerts.StationKind) alerts.Text {
	switch {
	case kind == alerts.Village:
		return alerts.Text{Zh: "这个村的村干部或网格员", En: "the village's cadre or grid worker"}
	case kind.Trusted():
		return alerts.Text{Zh: "那里的值班人员", En: "whoever is on duty there"}
	}
	return alerts.Text{Zh: "那里的负责人或保安", En: "the manager or guard there"}
}

func reachOf(r gossip.Reach) string {
	switch r {
	case gossip.ReachDirect:
		return api.ReachDirect
	case gossip.ReachRelayed:
		return api.ReachRelayed
	}
	return api.ReachUnchecked
}

// severity is lowest for the worst.
func severity(t api.Trouble) int {
	if k := slices.Index(worstFirst, t.Code); k >= 0 {
		return k
	}
	return len(worstFirst)
}

func bySeverity(a, b api.Trouble) int { return cmp.Compare(severity(a), severity(b)) }

// rank orders stations: by their worst trouble, then by their state.
func rank(s api.StationHealth) int {
	if len(s.Troubles) > 0 {
		return severity(s.Troubles[0])
	}
	return len(worstFirst) + 1 + slices.Index([]string{api.StationUnknown, api.StationUp, api.StationPlanned}, s.State)
}

// kindRank puts posts and centres first: more depends on them.
func kindRank(s api.StationHealth) int {
	if s.Kind.Trusted() {
		return 0
	}
	return 1
}
