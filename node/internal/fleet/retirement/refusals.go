package retirement

import (
	"math"
	"net/http"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

func notAdmin() *api.Problem {
	return api.ProblemOf(http.StatusForbidden, "forbidden", alerts.Mistakef(
		"只有管理员可以更换或清退设备。如果您刚成为管理员，请过一会儿再试。", "only an admin may retire a box; if you have just become one, try again in a moment"))
}

func noBox() *api.Problem {
	return api.NewProblem(http.StatusNotFound, "no_box", "no box has this id", "GET /v1/stations/health lists the ids")
}

func notABox(name string) *api.Problem {
	return api.ProblemOf(http.StatusForbidden, "not_a_box", alerts.Mistakef(
		"%s是派出所或指挥中心，不能在页面上更换或清退。请技术人员用 hive token --replaces 或 hive expel 办理。",
		"%s is a police post or centre; a technician retires it with hive token --replaces or hive expel", name))
}

func unknownWay() *api.Problem {
	return api.NewProblem(http.StatusUnprocessableEntity, "invalid", "how is replace or expel", "").At("body.how")
}

func wrongName(name string) *api.Problem {
	return api.ProblemOf(http.StatusUnprocessableEntity, "invalid", alerts.Mistakef(
		"名称不对，没有做任何更改。确定是这一台，请输入“%s”。", "That is not its name, and nothing was changed. If you mean this box, type %s.", name)).At("body.name")
}

func oneAtATime() *api.Problem {
	return api.NewProblem(http.StatusConflict, "one_at_a_time", "a box is being retired right now; try again in a minute", "")
}

func tooMany(wait time.Duration) *api.Problem {
	return api.ProblemOf(http.StatusTooManyRequests, "too_many_retired", alerts.Mistakef(
		"全县 24 小时内最多更换或清退 %d 台设备，已经满了。请 %.0f 小时后再办；设备被偷等不得，请技术人员运行 hive expel。",
		"The county may retire %d boxes in 24 hours, and has done so. Try again in %.0f h. For a stolen box, have a technician run hive expel.",
		maxRetiredPerDay, math.Ceil(wait.Hours())))
}

func votersUnknown(cell alerts.CellID) *api.Problem {
	return api.ProblemOf(http.StatusConflict, "voters_unknown", alerts.Mistakef(
		"问不到片区 %s 的情况，不知道那里的记录离不离得开这台设备。请先让那里的派出所连上（程序要是新版），再来办。",
		"No post or centre of cell %s says whether its record needs this box. Reconnect or upgrade one, and try again.", cell))
}

func needed(zh, en string, args ...any) *api.Problem {
	return api.ProblemOf(http.StatusConflict, "voter_needed", alerts.Mistakef(zh, en, args...))
}

func votersSilent(name string, silent []string) *api.Problem {
	return needed("%s和另外几个站点一起保管记录，其中%s现在连不上，再少一台就记不了了。请先让连不上的站点恢复，再来办。恢复不了，或者设备被偷等不得，请找技术人员（hive expel、hive recover）。",
		"Without %s its cell has no majority of voters, because %s cannot be reached. Bring them back, and try again. If they are gone for good, or the box is stolen, a technician runs hive expel and hive recover.",
		name, alerts.SomeStations(silent))
}

func recordStands(name string) *api.Problem {
	return needed("片区的记录离不开%s，它一失联，记录就停了（报警照常响）。能开机就先让它连上；不能的话，请技术人员先运行 hive recover，再来办。",
		"Without %s its cell has no majority of voters, and records nothing; alarms still sound. Reconnect the box, or have a technician run hive recover, and try again.", name)
}

func onlyVoter(name string) *api.Problem {
	return needed("片区的记录只靠%s保管。请技术人员先把一个派出所划入这个片区，或者合并片区（hive cells），再来办。",
		"%s is its cell's only voter. Have a technician place a post in that cell, or merge the cell (hive cells), and try again.", name)
}

func stillVotes(name string) *api.Problem {
	return needed("%s正在把保管记录的事交给别的站点，还没交完。请再按一次；总是这样，请先升级这个片区的站点。",
		"%s is still handing its vote to other stations. Try again; if this stays, upgrade the stations of its cell first.", name)
}

func failed(err error) *api.Problem {
	return api.ProblemOf(http.StatusInternalServerError, "internal", alerts.Mistakef(
		"保管县密钥的站点没能办完。请把这句话交给技术人员：%v", "the station with the authority could not finish: %v", err))
}
