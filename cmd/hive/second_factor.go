package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node"
	"hivemesh/node/api"
)

// openSession signs in, and asks for a code if the county demands one. At a terminal a wrong code is asked for again.
func openSession(ctx context.Context, station *remote, prompt *prompter, form api.SignInForm) (s api.SessionBody, _ error) {
	for {
		request, cancel := context.WithTimeout(ctx, statusWait)
		err := station.post(request, "/v1/session", form, &s)
		cancel()
		var p *api.Problem
		if !errors.As(err, &p) || p.Where != "body.otp" {
			return s, err
		}
		switch {
		case p.Factor != nil && !prompt.interactive: // a script's log is no place for the secret
			return s, alerts.Mistakef("本县要求动态码，这个账号还没有设置。请先在浏览器或终端里登录一次",
				"the county demands a second factor, which is not set up yet; sign in once in a browser or at a terminal")
		case p.Factor != nil:
			form.OTPSecret = p.Factor.Secret
			fmt.Fprintln(prompt.to, say("本县要求动态码。请在手机的身份验证器里添加这个密钥（基于时间），或改用浏览器登录并扫码：\n\n    %q\n",
				"The county demands a second factor. Add this time-based key to an authenticator app, or sign in with a browser for a QR code:\n\n    %q\n", form.OTPSecret))
		case form.OTP != "" && !prompt.interactive:
			return s, err
		case form.OTP != "":
			fmt.Fprintln(prompt.to, inLanguage(alerts.Text{Zh: p.Chinese(), En: p.Detail + "; " + p.Do}))
		}
		if form.OTP, err = prompt.line(say("动态码：", "Code from the authenticator app: ")); err != nil {
			return s, err
		}
		if form.OTP == "" {
			return s, alerts.Mistakef("没有输入动态码", "no code was given")
		}
	}
}

// requestInvitation asks for password and code if the station does: of somebody who invites himself.
func requestInvitation(ctx context.Context, to console, at *remote, who alerts.PersonID) (i api.InvitationResponse, _ error) {
	path := "/v1/people/" + string(who) + "/invitation"
	_, err := at.client().Call(ctx, http.MethodPost, path, struct{}{}, &i)
	if p := (*api.Problem)(nil); !errors.As(err, &p) || p.Code != "proof_needed" {
		return i, at.explain(err)
	}
	var proof api.InvitationRequest
	prompt := newPrompter(to)
	if proof.Current, err = prompt.secret(say("邀请自己，要再输入一次密码：", "To invite yourself, give your password again: ")); err != nil {
		return i, err
	}
	if proof.OTP, err = prompt.line(say("动态码：", "Code from the authenticator app: ")); err != nil {
		return i, err
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), peopleTimeout) // typing may have used up the command's time
	defer cancel()
	_, err = at.client().Call(ctx, http.MethodPost, path, proof, &i)
	return i, err
}

type liftFactorCmd struct {
	Login string `arg:"" help:"The admin's login name, telephone number or name."`
	Dir   string `station:"" help:"Directory of a running police post or centre." placeholder:"DIR"`
	orConfig
}

func (liftFactorCmd) Help() string {
	return `Run this as root on a post's machine if an admin has lost the phone with the authenticator app, and no other admin can send
an invitation. For an hour, that admin can sign in once at this station with the password alone. That removes the old second
factor, and the next sign-in sets up a new one.`
}

func (c liftFactorCmd) Run(ctx context.Context, to console) error {
	station, err := node.OpenOperator(c.Dir)
	if err != nil {
		return err
	}
	until, err := station.LiftSecondFactor(ctx, c.Login)
	if err != nil {
		return err
	}
	fmt.Fprintln(to.out, say("%s 可以在 %s 之前只凭密码在本站登录一次。原来的动态码随之作废，再登录时重新设置",
		"%s can sign in once at this station with the password alone, until %s. That ends the old second factor; the next sign-in sets up a new one",
		c.Login, until.In(alerts.ChinaTime).Format("15:04")))
	return nil
}
