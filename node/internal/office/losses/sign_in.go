package losses

import (
	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/rights"
)

// signIn says what a stricter rule for signing in takes from people, and what protection a looser one takes from the county.
func (x *comparison) signIn() {
	was, now := x.Rules.SignIn.Value(), x.rules.SignIn.Value()
	if now.SecondFactor && !was.SecondFactor {
		x.add(api.Loss{
			Kind: "sign_in", ID: "second_factor", People: x.people(func(p Person) bool { return p.HasPassword }),
			What: alerts.Textf("只凭密码不能再登录：下次登录时，页面会引导每个人用手机设置动态码。已登录的页面、已登记的手机和安全钥匙照常可用",
				"a password alone no longer signs in: everybody is led through setting up an authenticator app at the next sign-in. Open sessions, enrolled phones and security keys go on working"),
			Do: alerts.Textf("先请这些人在手机上装好身份验证器应用；用密码登录的脚本也要能提供动态码", "first have these people install an authenticator app; scripts that sign in need a code too"),
		})
	}
	if now.IdleMinutes > 0 && (was.IdleMinutes == 0 || now.IdleMinutes < was.IdleMinutes) {
		x.add(api.Loss{
			Kind: "sign_in", ID: "idle_minutes",
			What: alerts.Textf("用密码或安全钥匙登录的人，%d 分钟没有操作就要重新登录。值班中的调度台和巡防手机不受影响",
				"whoever signed in with a password or security key must sign in again after %d minutes without use. Desks and phones on duty are not affected", now.IdleMinutes),
			Do: alerts.Textf("把时间设长一些，或者不设", "set a longer time, or none"),
		})
	}
	if now.NoOwnRoles && !was.NoOwnRoles {
		x.add(api.Loss{
			Kind: "sign_in", ID: "no_own_roles", People: x.holders(func(g alerts.Grant) bool { return g.Role == alerts.Admin }),
			What: alerts.Textf("管理员不能再改动自己的角色、范围、期限和所属站点", "admins can no longer change their own roles, areas, times or station"),
			Do:   alerts.Textf("先设好两位管理员，以后互相办理", "the county needs at least two admins, who do this for each other"),
		})
	}
	if rights.WeakensSignIn(was, now) {
		x.add(api.Loss{
			Kind: "sign_in", ID: "loosened",
			What: alerts.Textf("登录规定放宽了，账号受到的保护随之减少", "the rules for signing in become looser, and accounts are less protected"),
			Do:   alerts.Textf("做过等保测评的，请先问过安全负责人", "if the county has been assessed, first ask whoever is responsible for security"),
		})
	}
}
