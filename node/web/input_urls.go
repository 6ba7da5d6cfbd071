package web

import (
	"net/http"

	"hivemesh/node/api"
	"hivemesh/node/internal/inputs/plainhttp"
)

const signalsDoc = " The `url` needs no session, and takes any body or none. A JSON object may give `note`, `place` and `id`; each `id` is one alert, " +
	"however often it is sent. If the object has other fields, its `id` may be a device's own number, and can raise again after its alert has ended. " +
	"Without an `id`, requests belong to the open incident, unless they give another `place` or, for a small incident, another `note`. " +
	"New words join the open incident (`added`), raise a new one if it has ended, and are dropped once the alert of their `id` is archived. " +
	"A body in any other format, and the query, reach the desk as words, without fields that are named like a password, token or key. " +
	"A `place` that cannot be found is replaced by the input's own. The answer is 202 with `result` (`raised` or `repeated`), `incident`, `kept` and `dropped`, or 200 with `paused`. " +
	"Alert and words are on a disk once `kept` has `here`, or else `near` or `recorded` without `texts_here_only`. " +
	"After 408, 429 or 503, send again. 404 `unknown_input` means that the URL is mistyped or revoked, or has not reached the station yet; 421, that it is another station's. " +
	"Hikvision's alarm push is recognised and answered with 200. " +
	"An object whose `status` is `resolved`, as Alertmanager sends it, raises nothing and is answered with 200 and `heard`. " +
	"A POST to `url`/alive, /tamper or /low-battery reports on the device itself. GET `url`/alerts/ID, the answer's Location, gives the alert's `state`: " +
	"`open`, `resolved` with the outcome's `code`, `cancelled`, `void`, or `closed` if the station cannot or may not say how it ended. No GET raises an alert."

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
