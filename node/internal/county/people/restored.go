package people

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// RestoredFile, in the directory of a restored station, has what Registry.Latest returned before the loss. The registry
// goes by it from the start, whatever an older record says, until Repeat has put all of it on the record.
const RestoredFile = "people-restored.json"

// latest names the registers in use, and has the revocations. It holds no name of a person.
type latest struct {
	Registers []alerts.RegisterVersion // in the order of the record
	Endings   []alerts.Ending
}

// Latest returns the content of RestoredFile. It changes only when people do.
func (r *Registry) Latest() ([]byte, error) {
	now := r.current.Load()
	var l latest
	for _, reg := range now.registers {
		if reg.set.Version > 0 {
			l.Registers = append(l.Registers, alerts.RegisterVersion{RegisterSet: reg.set, Ref: alerts.Ref{At: reg.at}})
		}
	}
	slices.SortFunc(l.Registers, func(a, b alerts.RegisterVersion) int {
		return cmp.Or(a.Ref.At.Compare(b.Ref.At), cmp.Compare(a.Station, b.Station))
	})
	for _, who := range slices.Sorted(maps.Keys(now.endings)) {
		l.Endings = append(l.Endings, now.endings[who]...)
	}
	return json.Marshal(l)
}

// LoadRestored reads RestoredFile, if there is one. Call it before the registry is used.
func (r *Registry) LoadRestored() error {
	b, err := os.ReadFile(r.restoredFile)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	var l latest
	if err == nil {
		err = json.Unmarshal(b, &l)
	}
	if err != nil {
		return alerts.Mistakef("%s：%v。请重新恢复本站", "%s: %v; restore the station again", r.restoredFile, err)
	}
	r.restored.Store(&l)
	return nil
}

// repeatID is the client id of the event that repeats a revocation.
func repeatID(e alerts.Ending) string { return "restored." + e.Ref.Event.String()[:32] }

// lacking returns the part of l that a directory does not have.
func (l *latest) lacking(d *alerts.Directory) (out latest) {
	if l == nil {
		return out
	}
	d = cmp.Or(d, &alerts.Directory{})
	for _, v := range l.Registers {
		if v.Version > d.Registers[v.Station].Version {
			out.Registers = append(out.Registers, v)
		}
	}
	recorded, repeated := map[alerts.Hash]bool{}, map[string]bool{}
	for k := range d.Log {
		if line := &d.Log[k]; line.Event.Kind == alerts.KindAccessEnded && line.Verdict.Accepted() {
			recorded[line.Event.ID], repeated[line.Event.Client] = true, true
		}
	}
	for _, e := range l.Endings {
		if recorded[e.Ref.Event] || repeated[repeatID(e)] {
			continue
		}
		if e.Lifted > 0 { // the person is back, but not the sessions and devices of before
			if !e.Whole() {
				continue
			}
			e.AccessEnded, e.Lifted = alerts.AccessEnded{Person: e.Person, SignedOut: true}, 0
		}
		out.Endings = append(out.Endings, e)
	}
	return out
}

// withRestored returns d as it will be once Repeat is done, but for what that lifts.
func (r *Registry) withRestored(d alerts.Directory) alerts.Directory {
	lacking := r.restored.Load().lacking(&d)
	d.Endings = append(slices.Clip(d.Endings), lacking.Endings...)
	if len(lacking.Registers) > 0 {
		recorded := d.Registers
		d.Registers = map[alerts.StationID]alerts.RegisterVersion{}
		maps.Copy(d.Registers, recorded)
		for _, v := range lacking.Registers {
			d.Registers[v.Station] = v
		}
	}
	return d
}

// checkRestored returns api.ErrEarlierPending while the record lacks something that a change would build on.
func (r *Registry) checkRestored(homes map[alerts.StationID]bool, changes []api.PersonChange) error {
	lacking := r.restored.Load().lacking(r.peer.Directory())
	if slices.ContainsFunc(lacking.Registers, func(v alerts.RegisterVersion) bool { return homes[v.Station] }) ||
		slices.ContainsFunc(lacking.Endings, func(e alerts.Ending) bool {
			return slices.ContainsFunc(changes, func(c api.PersonChange) bool { return c.ID == e.Person })
		}) {
		return api.ErrEarlierPending
	}
	return nil
}

// Repeat has g record, in this station's name, what RestoredFile has and the record lacks. Call it once the record has caught
// up with the other stations, and again until it reports that it is done.
func (r *Registry) Repeat(ctx context.Context, g Governor) (done bool, err error) {
	l := r.restored.Load()
	if l == nil {
		return true, nil
	}
	lacking := l.lacking(r.peer.Directory())
	if len(lacking.Registers)+len(lacking.Endings) == 0 || !r.self.Kind.Trusted() {
		if err := os.Remove(r.restoredFile); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return false, err
		}
		r.restored.Store(nil)
		r.DirectoryChanged()
		return true, nil
	}
	for _, e := range lacking.Endings {
		_, failed := g.GovernAfter(ctx, alerts.Subject{}, repeatID(e), &e.AccessEnded)
		err = cmp.Or(err, failed)
	}
	for _, v := range lacking.Registers {
		err = cmp.Or(err, r.repeatRegister(ctx, g, l, v.RegisterSet))
	}
	return false, err
}

// repeatRegister records the latest documents under each version that is lacking. So versions never go back, and a later
// restore can tell which is the newer.
func (r *Registry) repeatRegister(ctx context.Context, g Governor, l *latest, want alerts.RegisterSet) error {
	for last := uint64(0); ; {
		d := cmp.Or(r.peer.Directory(), &alerts.Directory{})
		set := want
		set.Version, set.Lifts = d.Registers[want.Station].Version+1, nil
		if set.Version > want.Version || set.Version == last { // done, or not recorded yet
			return nil
		}
		if set.Version == want.Version {
			set.Lifts = l.lifts(d, r.current.Load().registers[want.Station])
		}
		id := fmt.Sprintf("restored.%.32s.%d", want.Register.String(), set.Version)
		if _, err := g.GovernAfter(ctx, alerts.Subject{}, id, &set); err != nil {
			return err
		}
		last = set.Version
	}
}

// lifts returns the revocations of people in reg that stand in d, and were lifted before the loss.
func (l *latest) lifts(d *alerts.Directory, reg *register) (out []alerts.Hash) {
	for _, e := range l.Endings {
		if e.Lifted == 0 || reg == nil {
			continue
		}
		_, listed := reg.member(e.Person)
		if listed && slices.ContainsFunc(d.Endings, func(x alerts.Ending) bool { return x.Ref.Event == e.Ref.Event && x.Lifted == 0 }) {
			out = append(out, e.Ref.Event)
		}
	}
	return out
}
