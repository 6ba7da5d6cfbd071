package api

// codesInChinese says what a problem without a Chinese text of its own means, and what to do. Screens have their own words for
// these codes.
var codesInChinese = map[string]string{
	"not_signed_in":  "还没有登录。请先运行 hive login",
	"signed_out":     "已经退出登录",
	"expired":        "登录已到期",
	"idle":           "太久没有操作，需要重新输入密码",
	"bad_token":      "这不是本县站点发出的登录凭证",
	"access_ended":   "县里已停用此人或这台设备",
	"wrong_password": "登录名或密码不对",
	"too_many_tries": "试错太多次，请等一会儿再试",
	"insecure":       "这个地址没有加密，不能登录。请用 https:// 开头的地址",
	"https_needed":   "这个地址没有加密。请用 https:// 开头的地址",
	"forbidden":      "您的角色不能这样做，或者不能在这个站点做",
	"not_here":       "这件事要在派出所或中心办理",
	"demo":           "演示县不能这样做",
	"unknown_person": "本县没有这个人",
	"unknown_grid":   "没有这个网格。请改用本县的网格，或写经纬度",
	"person_changed": "别人刚改过此人的资料，这次更改没有保存。请看过再改",
	"last_admin":     "这样全县就没有管理员了。请先把另一个人设为管理员，不设截止日期",
	"login_taken":    "这个登录名已有人用，请换一个",
	"lifeline_taken": "这个号码已有人登记了一键电话求助。一户登记一人即可",
	"stale":          "别人抢先作了更改，这次更改没有生效。请看过最新的内容再改",
	"too_many":       "请求太频繁，请等几秒再试",
	"no_route":       "这个站点的程序较旧，还不能这样做。请先升级它，或改用别的派出所",
	"internal":       "站点出了故障，没有办成。请再试一次；仍不行请技术人员查看站点的日志",
}
