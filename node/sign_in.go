package node

import (
	"context"
	"path/filepath"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/county/secondfactor"
	"hivemesh/node/internal/host/accessline"
)

// newFactors makes the room that checks second factors.
func (n *Node) newFactors(env Environment) {
	n.factors = secondfactor.New(secondfactor.Config{
		Self: n.identity.Who, Dir: filepath.Join(n.cfg.Dir, accessDir), Write: writeWithTimeout, Peer: n.peer, KindOf: n.keyring.Kind,
		County: n.county, People: n.people, Door: n.door, Log: n.log.Named("signin"), LacksTimeServer: n.lacksTimeServer(env),
	})
}

// liftAnswer carries a refusal in both languages.
type liftAnswer struct {
	Until   time.Time    `json:"until"`
	Refused *alerts.Text `json:"refused,omitempty"`
}

func (n *Node) liftFactor(_ context.Context, login string) (liftAnswer, error) {
	until, err := n.factors.Lift(login)
	if err != nil {
		return liftAnswer{Refused: new(alerts.TextOf(err))}, nil
	}
	secret, _ := n.people.Credentials(login)
	admin, _ := n.people.Person(secret.ID)
	n.accessLog.Write(accessline.Line{
		Kind: accessline.Command, What: "people-lift-factor", Result: accessline.OK, Whom: admin.ID, Homes: []alerts.StationID{admin.Home},
	})
	return liftAnswer{Until: until}, nil
}

// LiftSecondFactor lets the admin with this login sign in once at the station with the password alone, until the returned time.
func (o Operator) LiftSecondFactor(ctx context.Context, login string) (time.Time, error) {
	var out liftAnswer
	err := o.ask(ctx, "/control/lift-factor", login, &out)
	if err == nil && out.Refused != nil {
		err = &alerts.Mistake{Text: *out.Refused}
	}
	return out.Until, err
}
