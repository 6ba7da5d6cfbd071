package personchange

import (
	"errors"
	"fmt"
	"net/http"

	"hivemesh/node/api"
)

// Problem says in both languages why a change of people was refused; nil if err is not particular to such changes.
func Problem(err error) *api.Problem {
	var wrong *api.RegisterError
	var older *api.OlderStationsError
	switch {
	case errors.Is(err, api.ErrPersonChanged):
		return api.NewProblem(http.StatusConflict, "person_changed", err.Error(), "get the person again, and repeat the change with the new version").At("body.version")
	case errors.As(err, &wrong):
		return api.NewProblem(http.StatusUnprocessableEntity, "invalid", wrong.Detail, "correct what is named").At("body").InChinese(wrong.Zh)
	case errors.Is(err, api.ErrLifelineTaken):
		return api.NewProblem(http.StatusUnprocessableEntity, "lifeline_taken", err.Error(), "end the other lifeline first, or give another number").At("body.lifeline")
	case errors.Is(err, api.ErrLastAdmin):
		return api.NewProblem(http.StatusConflict, "last_admin", api.ErrLastAdmin.Error(), "first make somebody else an admin, without an end date").At("body")
	case errors.As(err, &older):
		p := api.NewProblem(http.StatusConflict, "older_stations", older.Error(), "hive status lists the stations; use pass_over for those that are gone for good").At("body.pass_over")
		p.Zh = fmt.Sprintf("未更改：这些站点的程序较旧，不会执行这次更改：%s。请先请技术人员升级这些站点（已不用的则清退）", older.Names())
		for _, st := range older.Stations {
			p.Known = append(p.Known, string(st))
		}
		return p
	}
	return nil
}

// NotStored is the problem for an error that nothing else explains: this station, or one that answers, has not stored the
// new register. Stations that cannot be reached cause no error.
func NotStored(err error) *api.Problem {
	return api.NewProblem(http.StatusServiceUnavailable, "not_changed", "nothing was changed: "+err.Error(), "try again with the same id in a moment; if it fails again, check the disk and the load of the station that is named")
}
