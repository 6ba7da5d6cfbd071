package node

import (
	"context"
	"path/filepath"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/internal/host/accessline"
)

// PasswordReset is a link that sets an admin's password once.
type PasswordReset struct {
	Name  string    `json:"name"`
	Login string    `json:"login"` // empty if the admin has had no password
	Link  string    `json:"link"`  // for a browser on the station's machine
	Until time.Time `json:"until"`
}

// resetAnswer carries a refusal in both languages.
type resetAnswer struct {
	PasswordReset
	Refused *alerts.Text `json:"refused,omitempty"`
}

func (n *Node) resetPassword(_ context.Context, who string) (resetAnswer, error) {
	switch {
	case n.cfg.Demo:
		return resetAnswer{Refused: &alerts.Text{Zh: "演示县不用密码", En: "a demo county has no passwords"}}, nil
	case !n.identity.Kind.Trusted():
		return resetAnswer{Refused: &alerts.Text{
			Zh: "村里的站点不验证密码。请在派出所或中心的机器上运行", En: "a village's station checks no passwords; run this at a post or centre",
		}}, nil
	}
	admin, err := n.people.AdminNamed(who)
	if err != nil {
		return resetAnswer{Refused: new(alerts.TextOf(err))}, nil
	}
	codes, err := access.InvitePasswordReset(filepath.Join(n.cfg.Dir, accessDir), writeWithTimeout, admin.ID, n.peer.Now())
	if err != nil {
		return resetAnswer{}, err
	}
	n.accessLog.Write(accessline.Line{
		Kind: accessline.Command, What: "people-reset-password", Result: accessline.OK, Whom: admin.ID, Homes: []alerts.StationID{admin.Home},
	})
	secret, _ := n.people.CredentialsOf(admin.ID)
	return resetAnswer{PasswordReset: PasswordReset{Name: admin.Name, Login: secret.Login, Link: localEnrolLink(n.cfg, codes), Until: codes.Until}}, nil
}

// ResetPassword makes a link for the admin with this login, name or telephone number. The old password works until the link is used.
func (o Operator) ResetPassword(ctx context.Context, who string) (PasswordReset, error) {
	var out resetAnswer
	err := o.ask(ctx, "/control/reset-password", who, &out)
	if err == nil && out.Refused != nil {
		err = &alerts.Mistake{Text: *out.Refused}
	}
	return out.PasswordReset, err
}
