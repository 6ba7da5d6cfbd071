package alerts

import "fmt"

// Bounds of SignInRules.IdleMinutes. Pages report a person's activity twice a minute, and four hours apply without the rule.
const (
	minIdleMinutes = 2
	maxIdleMinutes = 240
)

// SignInRules are a county's own rules for signing in. In the zero value all are off. They wait for FormatRights.
type SignInRules struct {
	SecondFactor bool `yaml:"second_factor"` // a password counts only with a code from an authenticator app
	IdleMinutes  int  `yaml:"idle_minutes"`  // a session that is not on duty must sign in again after so long without use
	NoOwnRoles   bool `yaml:"no_own_roles"`  // nobody changes his own roles
}

// Value returns the rules; all are off for nil.
func (s *SignInRules) Value() SignInRules {
	if s == nil {
		return SignInRules{}
	}
	return *s
}

func (p *problems) signIn(s SignInRules) {
	n := s.IdleMinutes
	p.refuse(n != 0 && (n < minIdleMinutes || n > maxIdleMinutes), fmt.Sprintf("请填 %d 到 %d 之间的整数", minIdleMinutes, maxIdleMinutes),
		"sign_in.idle_minutes: %d is not within %d to %d", n, minIdleMinutes, maxIdleMinutes)
}
