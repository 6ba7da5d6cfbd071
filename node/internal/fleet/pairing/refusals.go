package pairing

import (
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// refusal is a problem as it travels from the authority to the admin's post.
type refusal struct {
	Status int    `cbor:"1,keyasint"`
	Code   string `cbor:"2,keyasint"`
	Where  string `cbor:"3,keyasint,omitempty"`
	Zh     string `cbor:"4,keyasint"`
	En     string `cbor:"5,keyasint"`
}

func refuse(status int, code, where string, t alerts.Text) *refusal {
	return &refusal{status, code, where, api.NewProblem(status, code, t.En, "").InChinese(t.Zh).Zh, t.En}
}

func (r *refusal) problem() *api.Problem {
	return api.NewProblem(r.Status, r.Code, r.En, "").InChinese(r.Zh).At(r.Where)
}

func notACode() *refusal {
	return refuse(http.StatusUnprocessableEntity, "invalid", "body.code", alerts.Textf(
		"配对码是 %d 位数字。请照设备屏幕上的再输一遍。", "a pairing code has %d digits; type it again as the box shows it", codeDigits))
}

func unknownCode() *refusal {
	return refuse(http.StatusUnprocessableEntity, "unknown_code", "body.code", alerts.Text{
		En: "no waiting box has this code: it is mistyped, has expired or was already used, or the box is off or has no network. Ask for the code that its screen shows now"})
}

func tooManyTries() *refusal {
	return refuse(http.StatusTooManyRequests, "too_many_tries", "body.code", alerts.Textf(
		"输错的次数太多了。请等 %.0f 秒再试。", "too many wrong codes; wait %.0f s and try again", wrongCodeEvery.Seconds()))
}

func codeUsed(name string) *refusal {
	return refuse(http.StatusConflict, "code_used", "body.code", alerts.Textf(
		"这台设备刚刚已经配给了%s。", "this box has just been paired as %s", name))
}

func beingPaired(name string) *refusal {
	return refuse(http.StatusConflict, "being_paired", "body.station", alerts.Textf(
		"%s刚刚配了另一台设备，正等它连上。如果不是那一台，请把它关机，%.0f 分钟后再试。",
		"another box has just been paired as %s and is about to join. If that is the wrong one, switch it off and try again in %.0f minutes", name, absentAfter.Minutes()))
}

func notAdmin() *refusal {
	return refuse(http.StatusForbidden, "forbidden", "", alerts.Textf(
		"只有管理员可以配对设备。如果您刚成为管理员，请过一会儿再试。", "only an admin may pair a box; if you have just become one, try again in a moment"))
}

func timeDisputed() *refusal {
	return refuse(http.StatusConflict, "clock_disputed", "", alerts.Textf(
		"全县的时间有分歧，现在不能给设备发证书。请先校准派出所和中心的时钟，或在“站点”页确认时间，再来配对。",
		"the county's time is in dispute, so no box can get a certificate. Set the clocks of the posts and centres, or confirm the time on the stations page, then pair again"))
}

func unknownStation() *refusal {
	return refuse(http.StatusUnprocessableEntity, "unknown_station", "body.station", alerts.Textf(
		"名单里没有这个村庄站点。请先在“村庄网格”里添加它；刚添加的，请过一会儿再试。",
		"the county lists no such village or station; add it first, or try again in a moment if you just did"))
}

func notForPosts(name string) *refusal {
	return refuse(http.StatusForbidden, "not_by_code", "body.station", alerts.Textf(
		"%s是派出所或指挥中心，不能用配对码加入。请技术人员用 hive token 办理。", "%s is a police post or centre, and cannot join by a code; use hive token", name))
}

func hasBox(name string, id alerts.StationID) *refusal {
	return refuse(http.StatusConflict, "has_box", "body.station", alerts.Textf(
		"%s已经有设备了。要换新的，请先在 /admin 的“站点”页找到它（编号 %s），按“更换或清退”，再来配对。",
		"%s has a box. To replace it, find it (id %s) under Stations in /admin and press Replace or expel, then pair again", name, id))
}

func unfit(name string, err error) *refusal {
	return refuse(http.StatusUnprocessableEntity, "invalid", "body.station", alerts.Textf(
		"%s的名称或编号写不进证书，请先在“村庄网格”里更正：%v", "the name or id of %s does not fit into a certificate; correct it first: %v", name, err))
}

func noAuthority() *refusal {
	return refuse(http.StatusServiceUnavailable, "no_authority", "", alerts.Text{
		En: "the post or centre that holds the county's authority does not answer; check that it runs this version and can be reached, and try again"})
}
