package retirement

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"go.uber.org/zap"
	"golang.org/x/text/width"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/internal/office/changes"
)

// maxRetiredPerDay bounds what one stolen admin's password can do to the county.
const (
	maxRetiredPerDay = 10
	day              = 24 * time.Hour
)

// knownBox is what the authority's station knows of one.
type knownBox struct {
	id      alerts.StationID
	name    string
	member  gossip.Member      // zero: it never came, or is retired
	report  *api.StationReport // nil: none has arrived here
	retired trust.Reason       // zero: it is in service
}

func (o *Office) decide(via alerts.StationID, r request) (api.Retirement, *api.Problem) {
	o.cfg.County.CatchUp()
	if p, known := o.cfg.People.Person(r.By); !known || !p.Has(alerts.Admin) {
		return api.Retirement{}, notAdmin()
	}
	if r.Do != nil {
		if refused := o.retire(via, r); refused != nil {
			return api.Retirement{}, refused
		}
	}
	b, refused := o.find(r.Box)
	if refused != nil {
		return api.Retirement{}, refused
	}
	out := o.describe(b)
	if r.Do == nil {
		_, refused = o.checkVoters(b)
		if refused = cmp.Or(o.checkCount(b), refused); refused != nil {
			out.Obstacle = &api.Trouble{Code: refused.Code, Text: alerts.Text{Zh: refused.Zh, En: refused.Detail}}
		}
	}
	return out, nil
}

// find returns a box by its id. The certificate says whether it is a post: an admin can change the list.
func (o *Office) find(id alerts.StationID) (knownBox, *api.Problem) {
	who, known := o.cfg.Keyring.Who(id)
	if !known {
		return knownBox{}, noBox()
	}
	notice, _ := o.cfg.Keyring.Revocation(id)
	b := knownBox{id: id, name: cmp.Or(o.cfg.County.Entry(id).Name, who.Name), member: o.member(id), retired: notice.Reason}
	for _, s := range o.cfg.Health().Stations {
		if s.ID == id {
			b.name, b.report = s.Name, s.Report
		}
	}
	if who.Kind.Trusted() || id == o.cfg.Self {
		return knownBox{}, notABox(b.name)
	}
	return b, nil
}

func (o *Office) member(id alerts.StationID) gossip.Member {
	all := o.cfg.Peer.Members()
	if k := slices.IndexFunc(all, func(m gossip.Member) bool { return m.Station == id }); k >= 0 {
		return all[k]
	}
	return gossip.Member{}
}

func (o *Office) retire(via alerts.StationID, r request) *api.Problem {
	why, known := map[string]trust.Reason{"replace": trust.Replaced, "expel": trust.Expelled}[r.Do.How]
	if !known {
		return unknownWay()
	}
	if !o.retiring.TryLock() {
		return oneAtATime()
	}
	defer o.retiring.Unlock()
	b, refused := o.find(r.Box)
	switch {
	case refused != nil:
		return refused
	case plain(r.Do.Name) != plain(b.name):
		return wrongName(b.name)
	case b.retired == trust.Expelled, b.retired != 0 && why == trust.Replaced:
		return nil
	}
	if refused := o.checkCount(b); refused != nil {
		return refused
	}
	if refused := o.releaseVotes(b); refused != nil {
		return refused
	}
	log := o.cfg.Log.With(zap.String("station", string(b.id)), zap.Stringer("reason", why), zap.String("admin", string(r.By)), zap.String("at", string(via)))
	if err := o.revoke(b, why, r.By); err != nil {
		log.Error("could not retire a box", zap.Error(err))
		return failed(err)
	}
	log.Info("box retired")
	return nil
}

// plain drops what an input method changes unasked: spaces, and the width of digits and brackets.
func plain(name string) string { return strings.Join(strings.Fields(width.Fold.String(name)), "") }

// checkCount counts the revocations themselves, so that neither a restart nor a restore begins the day again. They are dated by
// this machine's clock, which may have been set back since.
func (o *Office) checkCount(b knownBox) *api.Problem {
	var ages []time.Duration
	for _, n := range o.cfg.Keyring.Revocations() {
		age := time.Since(time.Unix(n.At, 0))
		if n.Reason != trust.Left && n.Station != b.id && age.Abs() < day {
			ages = append(ages, age)
		}
	}
	if len(ages) < maxRetiredPerDay {
		return nil
	}
	slices.Sort(ages)
	return tooMany(day - ages[maxRetiredPerDay-1])
}

// revoke signs the revocation and puts it in force here, from where it spreads. An expelled box has the gossip key, so that changes.
func (o *Office) revoke(b knownBox, why trust.Reason, by alerts.PersonID) error {
	notice, err := o.cfg.Authority.Revoke(b.id, why)
	if err != nil {
		return err
	}
	var key []byte
	how := changes.BoxReplaced
	switch {
	case why == trust.Expelled:
		how = changes.BoxExpelled
		if key, _, err = o.cfg.Authority.RotateKey(true); err != nil {
			return err
		}
	case b.member.Alive:
		how = changes.BoxReset
	}
	// The event comes first, or the scheduler would record the expulsion without its admin.
	noteErr := o.cfg.Door.MakeAndWait(context.Background(), alerts.Event{
		Cell: o.cfg.Peer.HomeCell(), Incident: alerts.DirectoryID, Client: how.Client(b.id, by),
		Kind: alerts.KindStationExpelled, Body: &alerts.StationExpelled{Station: b.id, Revocation: notice},
	})
	_, err = o.cfg.Keyring.ApplyRevocation(notice)
	if key != nil {
		isNew, keyErr := o.cfg.Keys.Apply(key)
		if keyErr == nil && !isNew {
			keyErr = errors.New("the box is expelled, but the county has a later gossip key than this authority; run hive keys rotate --urgent")
		}
		err = errors.Join(err, keyErr)
	}
	return errors.Join(err, noteErr)
}
