package rollout

import (
	"cmp"
	"context"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/release"
)

var groupOrder = []api.UpgradeGroup{api.GroupFailed, api.GroupUnable, api.GroupWaiting, api.GroupWorking, api.GroupQueued, api.GroupKept}

// Progress says how far the rollout has come. It may wait some seconds for the coordinator.
func (u *Upgrader) Progress(ctx context.Context) api.Upgrade {
	if u.cfg.Records.Directory().Offered() != nil {
		u.post.refresh(ctx)
	}
	out := api.Upgrade{Phase: api.UpgradeNone, Summary: phases[api.UpgradeNone], Stations: []api.UpgradeStation{}, Orders: []alerts.RolloutOrder{}}
	r := u.cfg.Records.Directory().Offered()
	if r != nil {
		out = progress(r, u.cfg.County.Stations(), u.post.current(r))
	}
	out.Running = u.cfg.Box.Version
	if _, err := u.cfg.Box.keyFor(r); err != nil {
		out.Off = new(alerts.TextOf(err))
	}
	return out
}

func (u *Upgrader) names() stationNames { return namesOf(u.cfg.County.Stations()) }

func namesOf(stations []api.StationInfo) stationNames {
	names := stationNames{}
	for _, s := range stations {
		names[s.ID] = s.Name
	}
	return names
}

func progress(r *alerts.Rollout, stations []api.StationInfo, reports map[alerts.StationID]heard) api.Upgrade {
	out, names := api.Upgrade{Version: r.Version, Hold: r.Hold}, namesOf(stations)
	for _, s := range stations {
		is := standing(r, s, reports[s.ID].report)
		row := api.UpgradeStation{
			Station: s.ID, Name: cmp.Or(s.Name, string(s.ID)), Township: s.Township, First: slices.Contains(r.First, s.ID),
			Running: is.Running, State: string(is.State), Group: is.State.group(), Text: is.text(names), Detail: is.Detail,
		}
		if is.State == unheard && awaited(r, row) {
			row.Text = firstUnheard
		}
		out.Stations = append(out.Stations, row)
		if is.State == kept {
			out.Kept++
		}
	}
	rank := func(s api.UpgradeStation) int { // failures, then those for which the rest wait
		if s.Group == api.GroupFailed || awaited(r, s) {
			return slices.Index(groupOrder, s.Group) - len(groupOrder)
		}
		return slices.Index(groupOrder, s.Group)
	}
	slices.SortFunc(out.Stations, func(a, b api.UpgradeStation) int {
		return cmp.Or(rank(a)-rank(b), cmp.Compare(a.Township, b.Township), cmp.Compare(a.Station, b.Station))
	})
	out.Phase, out.Summary = phaseOf(r, out.Stations, names)
	out.Orders = ordersFor(r, out)
	return out
}

// awaited reports whether the rest of the county waits for this station.
func awaited(r *alerts.Rollout, s api.UpgradeStation) bool {
	return s.First && !r.Everybody && !state(s.State).settled()
}

// standing combines what the record and the station itself say.
func standing(r *alerts.Rollout, s api.StationInfo, said report) report {
	outcome, over := r.Outcomes[s.ID]
	switch {
	case slices.Contains(r.Wave, s.ID) && (said.Wave != r.WaveIndex || said.State == ""):
		return report{State: installing, Running: said.Running}
	case outcome.Result == alerts.UpgradeKept && said.State != takenBack:
		if said.State != kept {
			said.Running = r.Version // its last report is from before
		}
		return report{State: kept, Running: cmp.Or(said.Running, r.Version)}
	case over && (said.State == "" || outcome.Result == alerts.UpgradeSilent):
		return reportOf(outcome)
	case said.State != "" && (s.Alive || said.State.settled() || said.State.busy()):
		return said
	case s.Format < alerts.FormatRollout:
		return report{State: tooOld}
	case s.Alive:
		return report{State: unreported}
	}
	return report{State: unheard, Running: said.Running}
}

func reportOf(o alerts.UpgradeOutcome) report {
	return report{State: state(o.Result), Reason: release.Reason(o.Reason)}
}

func phaseOf(r *alerts.Rollout, stations []api.UpgradeStation, names stationNames) (api.UpgradePhase, alerts.Text) {
	left := len(r.Wave) > 0 || slices.ContainsFunc(stations, func(s api.UpgradeStation) bool {
		return (r.Everybody || s.First) && !state(s.State).settled()
	})
	phase := api.UpgradeFirst
	switch {
	case len(r.First) == 0:
		phase = api.UpgradeUploaded
	case len(r.StoppedBy) > 0:
		return api.UpgradeHalted, haltedText(r, names)
	case r.Stopped:
		phase = api.UpgradeStopped
	case r.Everybody && left:
		phase = api.UpgradeRest
	case r.Everybody:
		phase = api.UpgradeDone
	case !left && !slices.ContainsFunc(stations, func(s api.UpgradeStation) bool { return s.First && s.Group == api.GroupKept }):
		return phase, noFirstLeft
	case !left && r.Hold:
		phase = api.UpgradeHeld
	default:
		stuck := slices.DeleteFunc(slices.Clone(stations), func(s api.UpgradeStation) bool { return !awaited(r, s) || s.Group != api.GroupWaiting })
		if len(stuck) > 0 {
			return phase, stuckText(stuck)
		}
	}
	return phase, phases[phase]
}

func ordersFor(r *alerts.Rollout, u api.Upgrade) (out []alerts.RolloutOrder) {
	started := len(r.First) > 0
	for _, o := range []struct {
		order alerts.RolloutOrder
		fits  bool
	}{
		{alerts.RolloutStart, !r.Everybody},
		{alerts.RolloutRest, started && !r.Everybody && !r.Stopped && anyKept(r)},
		{alerts.RolloutRetry, started && slices.ContainsFunc(u.Stations, func(s api.UpgradeStation) bool {
			return s.Group == api.GroupFailed || s.State == string(noInstaller) && (s.First || r.Everybody)
		})},
		{alerts.RolloutResume, r.Stopped},
		{alerts.RolloutStop, started && !r.Stopped},
	} {
		if o.fits {
			out = append(out, o.order)
		}
	}
	return out
}

func anyKept(r *alerts.Rollout) bool {
	for _, o := range r.Outcomes {
		if o.Result == alerts.UpgradeKept {
			return true
		}
	}
	return false
}
