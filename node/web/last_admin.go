package web

import (
	"net/http"

	"hivemesh/node/api"
)

func lastAdmin() *api.Problem {
	return api.NewProblem(http.StatusConflict, "last_admin", api.ErrLastAdmin.Error(), "first make somebody else an admin, without an end date").At("body")
}
