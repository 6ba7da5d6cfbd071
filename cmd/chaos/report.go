//go:build linux

package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/sim/history"
)

const (
	answerBy    = 500 * time.Millisecond // the promise for 99 of 100 alerts
	leastAlerts = 60                     // per minute; a run with fewer is void
	// neglectLeast is how long a run must take for at least one neglected alarm to be expected.
	neglectLeast = 4 * time.Minute
)

// latencies are sorted durations.
type latencies []time.Duration

func sorted(l []time.Duration) latencies {
	slices.Sort(l)
	return l
}

func (l latencies) at(p float64) time.Duration {
	if len(l) == 0 {
		return 0
	}
	return l[min(len(l)-1, int(p*float64(len(l))))]
}

func (l latencies) String() string {
	if len(l) == 0 {
		return "none"
	}
	ms := func(d time.Duration) string { return fmt.Sprintf("%.1f", float64(d.Microseconds())/1000) }
	return fmt.Sprintf("p50 %s  p99 %s  max %s ms  (%d)", ms(l.at(.5)), ms(l.at(.99)), ms(l[len(l)-1]), len(l))
}

// answered returns the response times of running stations, and how many alerts got no response. count selects the
// answers; nil: all.
func (r *recorder) answered(count func(begin time.Time, took time.Duration) bool) (took latencies, silent int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	var list []time.Duration
	for _, a := range r.answers {
		if count != nil && !count(a.at, a.took) {
			continue
		}
		list = append(list, a.took)
		if a.silent {
			silent++
		}
	}
	return sorted(list), silent
}

// checkAnswerTime checks AlarmAlways: a running station answers 99 of 100 alerts within 500 ms. Answers while this
// machine was overloaded do not count.
func (w *chaosRun) checkAnswerTime() (broken []history.Violation) {
	took, _ := w.rec.answered(w.late.onTime)
	if p := took.at(.99); p > answerBy {
		broken = append(broken, history.Violation{Check: "AlarmAlways", What: fmt.Sprintf("1 of 100 alerts at a living station took longer than %v", p)})
	}
	return broken
}

// slowest returns the slowest answers, with the second of the run and the faults active at that time.
func (r *recorder) slowest(n int, begun time.Time, onTime func(time.Time, time.Duration) bool) (out []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	list := slices.Clone(r.answers)
	slices.SortFunc(list, func(a, b answer) int { return cmp.Compare(b.took, a.took) })
	for _, a := range list[:min(n, len(list))] {
		if a.took > answerBy {
			out = append(out, fmt.Sprintf("at %.1f s %s after %v (%s; machine on time %v, silent %v) while: %s",
				a.at.Sub(begun).Seconds(), a.station, a.took.Round(time.Millisecond), a.shares(), onTime(a.at, a.took), a.silent, cmp.Or(a.under, "nothing")))
		}
	}
	return out
}

// traffic summarises what the clients did.
type traffic struct {
	alerts, answered    int
	here, near, onecord int
	sounds, actions     int
	refused, neglected  int
	sight, recorded     latencies
	inStation           latencies
	wordsLost           int
}

func (w *chaosRun) traffic() (t traffic) {
	h := w.rec.history(w.begun)
	w.rec.mu.Lock()
	defer w.rec.mu.Unlock()
	var sight, recorded []time.Duration
	for _, x := range h.Raises {
		t.alerts++
		switch x.Ack.Level() {
		case "none":
			continue
		case "recorded":
			t.onecord++
		case "near":
			t.near++
		case "here":
			t.here++
		}
		t.answered++
		if at, ok := w.rec.recordedAt[x.Event]; ok {
			recorded = append(recorded, at.Sub(x.Began))
		}
		// Police are within the first ring of their alarms. For others nobody may be near before a later wave.
		if s, ok := w.rec.first[x.Incident]; ok && policeOnly(w.rec.raises[x.Client].category) {
			sight = append(sight, s.At.Sub(x.Began))
		}
	}
	t.sounds, t.actions, t.neglected = len(h.Sounds), len(h.Actions), w.rec.neglects
	for _, d := range h.Actions {
		if d.Refused == alerts.Stale || d.Refused == alerts.Ended {
			t.refused++
		}
	}
	var inStation []time.Duration
	for _, a := range w.rec.answers {
		if a.inStation > 0 {
			inStation = append(inStation, a.inStation)
		}
	}
	t.sight, t.recorded, t.inStation, t.wordsLost = sorted(sight), sorted(recorded), sorted(inStation), len(w.rec.lost)
	return t
}

// void says why the run proves nothing; empty: it counts.
func (w *chaosRun) void(t traffic) (why []string) {
	if w.closed == 0 {
		why = append(why, "it broke off before its last round")
	}
	for _, kind := range slices.Sorted(maps.Keys(w.effects)) {
		if b := w.effects[kind]; b.effective == 0 {
			why = append(why, fmt.Sprintf("%q was made %d times and never bit", kind, b.made))
		}
	}
	if len(w.effects) == 0 {
		why = append(why, "no fault was made")
	}
	if wrong, shown := w.county.wrongClocks(); shown < wrong {
		why = append(why, fmt.Sprintf("only %d of %d wrong clocks were shown as wrong", shown, wrong))
	}
	least := int(w.closed.Minutes() * leastAlerts)
	for _, x := range []struct {
		what       string
		was, least int
	}{{"alerts", t.answered, least}, {"alarms heard", t.sounds, least}, {"decisions", t.actions, least / 4}, {"decisions that lost to another", t.refused, 1}} {
		if x.was < x.least {
			why = append(why, fmt.Sprintf("%d %s, want %d", x.was, x.what, x.least))
		}
	}
	if w.closed > neglectLeast && t.neglected == 0 {
		why = append(why, "no alarm stayed unanswered until its second wave was due")
	}
	if _, _, heard := w.wiretap.listened(); !heard {
		why = append(why, "the wire was not heard")
	}
	return why
}

// report prints the results. It returns an error if a promise was broken, and errVoid if the run proves nothing.
func (w *chaosRun) report(to io.Writer) error {
	if w.wiretap == nil {
		return errors.New("the run did not begin")
	}
	t := w.traffic()
	took, silent := w.rec.answered(nil)
	judged, _ := w.rec.answered(w.late.onTime)
	count := map[string]int{}
	for _, v := range w.broken {
		count[v.Check]++
	}
	frames, size, _ := w.wiretap.listened()
	most := w.watch.most()
	fmt.Fprintf(to, "\nseed %d, %.1f minutes, %d stations\n\n", w.seed, w.closed.Minutes(), len(w.county.stations))
	row := func(what, was string) { fmt.Fprintf(to, "  %-34s %s\n", what, was) }
	for _, kind := range slices.Sorted(maps.Keys(w.effects)) {
		b := w.effects[kind]
		row("fault: "+kind, fmt.Sprintf("made %d, bit %d (%d hits)", b.made, b.effective, b.did))
	}
	wrong, shown := w.county.wrongClocks()
	row("wrong clocks, shown as wrong", fmt.Sprintf("%d, %d", wrong, shown))
	row("leader changes", fmt.Sprint(w.watch.changed()))
	row("alerts", fmt.Sprintf("%d raised, %d answered", t.alerts, t.answered))
	row("acknowledged: recorded, near, here", fmt.Sprintf("%d, %d, %d", t.onecord, t.near, t.here))
	row("lost, doubled, leaked", fmt.Sprintf("%d, %d, %d", count["NoLostAck"], count["ShownOnce"]+count["NoPhantom"], count["OnlyEligible"]+count["NoPlaintext"]))
	row("words never kept, called lost", fmt.Sprint(t.wordsLost))
	row("alarms heard by devices", fmt.Sprint(t.sounds))
	row("red alarms that nobody answered", fmt.Sprint(t.neglected))
	row("decisions, lost to another", fmt.Sprintf("%d, %d", t.actions, t.refused))
	row("alert answered by living station", fmt.Sprintf("%v, %d silent", took, silent))
	row("the same, machine on time", judged.String())
	row("the same, by the station itself", t.inStation.String())
	row("margin of AlarmAlways", fmt.Sprintf("p99 %v of %v", judged.at(.99).Round(time.Millisecond), answerBy))
	row("this machine itself was late by", w.late.all().String())
	row("police alarm first heard", t.sight.String())
	row("alert known to be on the record", t.recorded.String())
	row("whole again after mending", sorted(slices.Clone(w.heals)).String())
	row("states hashed", sorted(slices.Clone(w.hashes)).String())
	row("frames between stations, read", fmt.Sprintf("%d, %.1f MB", frames, float64(size)/1e6))
	row("most memory, files, goroutines", fmt.Sprintf("%.0f MB, %.0f, %.0f", most.memory/1e6, most.files, most.goroutines))
	for _, s := range w.rec.slowest(10, w.begun, w.late.onTime) {
		row("slow answer", s)
	}
	for _, check := range slices.Sorted(maps.Keys(count)) {
		first := slices.IndexFunc(w.broken, func(v history.Violation) bool { return v.Check == check })
		row("BROKEN "+check, fmt.Sprintf("%d; the first: %s", count[check], w.broken[first].What))
	}
	if len(w.broken) > 0 {
		return fmt.Errorf("%d promises broken; repeat the plan with: bin/chaos run --seed %d", len(w.broken), w.seed)
	}
	if why := w.void(t); len(why) > 0 {
		return fmt.Errorf("%w: %s", errVoid, strings.Join(why, "; "))
	}
	fmt.Fprintln(to, "\nevery promise held")
	return nil
}

// changed returns the number of leader changes.
func (w *watch) changed() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.changes
}
