package web

import (
	"errors"
	"net/http"
)

// ErrLastAdmin refuses a change of people after which the county would have no admin, now or from some day on.
var ErrLastAdmin = errors.New("this would leave the county without an admin, and nobody could change people any more")

func lastAdmin() *Problem {
	return problem(http.StatusConflict, "last_admin", ErrLastAdmin.Error(), "first make somebody else an admin, without an end date").at("body")
}
