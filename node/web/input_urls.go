package web

import (
	"net/http"

	"hivemesh/node/api"
	"hivemesh/node/internal/inputs/plainhttp"
)

const signalsDoc = " The `url` needs no session, and takes any body or none. A JSON object may give `note`, `place` and `id`; each `id` is one alert, " +
	"however often it is sent. If the object has other fields, its `id` may be a device's own number, and can raise again after its alert has ended. " +
	"A `place` that cannot be found is replaced by the input's own. The answer is 202 with `result` (`raised` or `repeated`), `incident`, `kept` and `dropped`, or 200 with `paused`; " +
	"after 408, 429 or 503, send again. Hikvision's alarm push is recognised and answered with 200. " +
	"An object whose `status` is `resolved`, as Alertmanager sends it, raises nothing and is answered with 200 and `heard`. " +
	"A POST to `url`/alive, /tamper or /low-battery reports on the device itself. GET `url`/alerts/ID, the answer's Location, gives the alert's `state`."

// mountSignals serves the URLs of inputs at the station's address, where plain HTTP from other machines is refused as for any
// other secret. It returns a handler that serves them alone. inputs may be nil.
func (rt *router) mountSignals(inputs plainhttp.Inputs) http.Handler {
	if inputs == nil {
		return http.NotFoundHandler()
	}
	h := &plainhttp.Handler{Inputs: inputs, Problem: func(err error) *api.Problem {
		p := problemOf(err)
		rt.problems.record(p, err)
		return p
	}}
	rt.mux.Handle(api.InputPath, h)
	rt.bodyLimits[api.InputPath] = plainhttp.MaxBody
	return rt.instrumented(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.Pattern = api.InputPath // for the request metrics: the path is a secret
		w.Header().Set("X-Content-Type-Options", "nosniff")
		h.ServeHTTP(w, r)
	}))
}
