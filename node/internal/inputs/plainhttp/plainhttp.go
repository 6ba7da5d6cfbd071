// Package plainhttp serves the URLs of inputs, for any program and for cameras:
//
//	POST /in/SECRET              raises the input's alert, unless it is an all-clear or a camera's other message
//	POST /in/SECRET/alive        a sign of life; likewise /tamper and /low-battery
//	GET  /in/SECRET/alerts/ID    how an alert stands
//
// It logs nothing, because the path is a secret.
//
// The rule not to break: no GET raises, and no alarm fails on a detail of its body. The detail is dropped, and the answer says so.
package plainhttp

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/inputs/alertmanager"
	"hivemesh/node/internal/inputs/signal"
)

const (
	// MaxBody limits how much of a body is read: a camera's message with several pictures. The rest is ignored.
	MaxBody = 16 << 20
	// bodyTime is how long a sender may take for a body, and picturesTime for a multipart one.
	bodyTime, picturesTime = 5 * time.Second, 30 * time.Second

	outcomes = "alerts/"
)

// Inputs is what the handler needs of the station's inputs.
type Inputs interface {
	BySecret(secret string) (alerts.InputID, error)
	Take(ctx context.Context, id alerts.InputID, s signal.Signal) (api.InputAnswer, error)
	Outcome(ctx context.Context, id alerts.InputID, ref string) (api.InputOutcome, error)
	// Drop counts a message, or a part of one, that is not handed on.
	Drop(reason string)
}

// Handler serves the paths below api.InputPath, and answers all others with 404.
type Handler struct {
	Inputs  Inputs
	Problem func(error) *api.Problem // maps and records every error

	firing alertmanager.Memory
}

// ServeHTTP implements http.Handler.
func (h *Handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	allowBody(w, bodyTime)
	w.Header().Set("Cache-Control", "no-store")
	if err := h.serve(w, r); err != nil {
		p := h.Problem(err)
		for name, values := range p.Header {
			w.Header()[name] = values
		}
		p.Write(w)
	}
}

func allowBody(w http.ResponseWriter, within time.Duration) {
	_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(within)) // fails only without a connection
}

func (h *Handler) serve(w http.ResponseWriter, r *http.Request) error {
	path, ours := strings.CutPrefix(r.URL.EscapedPath(), api.InputPath)
	if !ours {
		return noRoute()
	}
	secret, route, _ := strings.Cut(strings.TrimRight(path, "/"), "/")
	id, err := h.Inputs.BySecret(secret)
	if err != nil {
		return err
	}
	reads := r.Method == http.MethodGet || r.Method == http.MethodHead
	if ref, asks := strings.CutPrefix(route, outcomes); asks {
		if !reads {
			return wrongMethod(http.MethodGet)
		}
		return h.outcome(w, r, id, ref)
	}
	var m message
	switch route {
	case "", "alive":
	case "tamper":
		m.Tamper = signal.Once
	case "low-battery":
		m.LowBattery = signal.Once
	default:
		return noRoute()
	}
	switch {
	case reads && route == "":
		h.Inputs.Drop("wrong_method")
		explain(w)
		return nil
	case r.Method != http.MethodPost:
		h.Inputs.Drop("wrong_method")
		return wrongMethod(http.MethodPost)
	case route == "":
		if m, err = read(w, r); err != nil {
			h.Inputs.Drop("too_slow")
			return err
		}
	}
	if h.firing.OnlyEnds(id, m.group) {
		m = allClear()
	}
	return h.take(w, r, id, m, api.InputPath+secret+"/"+outcomes)
}

// take hands a message on, and answers. The alert's id completes the path outcome.
func (h *Handler) take(w http.ResponseWriter, r *http.Request, id alerts.InputID, m message, outcome string) error {
	answer, err := h.Inputs.Take(context.WithoutCancel(r.Context()), id, m.Signal) // a button may hang up at once
	// A camera that cannot send all its pictures takes that for a failure.
	_, _ = io.CopyN(io.Discard, r.Body, MaxBody)
	if err != nil {
		return err
	}
	answer.Dropped = m.alsoDropped(answer.Dropped)
	if m.ignored != "" {
		h.Inputs.Drop(m.ignored)
	} else if answer.Dropped != nil {
		h.Inputs.Drop("detail")
	}
	if answer.Kept != nil && !answer.Kept.Safe() && answer.Sent == 0 {
		return notKept()
	}
	status := http.StatusOK
	if answer.Incident != "" {
		ref := m.ID
		if ref == "" || m.Foreign {
			ref = string(answer.Incident)
		}
		w.Header().Set("Location", outcome+ref)
		if !answer.Drill {
			h.firing.Remember(id, m.group)
		}
		if !m.camera { // alarm hosts answer 200, and a camera may know no other success
			status = http.StatusAccepted
		}
	}
	writeJSON(w, status, answer)
	return nil
}

func (h *Handler) outcome(w http.ResponseWriter, r *http.Request, id alerts.InputID, escaped string) error {
	ref, _ := url.PathUnescape(escaped) // EscapedPath is always valid
	if text, ok := decode([]byte(ref)); ok && !isText(ref) {
		ref = text
	}
	out, err := h.Inputs.Outcome(r.Context(), id, pathID(ref))
	if err == nil {
		writeJSON(w, http.StatusOK, out)
	}
	return err
}

func writeJSON(w http.ResponseWriter, status int, v any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(v) // the sender has gone
}

// explain answers somebody who opens the URL in a browser. The status is no success, for a button that was set up to send GET.
func explain(w http.ResponseWriter) {
	w.Header().Set("Allow", http.MethodPost)
	http.Error(w, "这个接入地址有效。打开它不会报警：设备要用 POST 方式发送。请不要把地址告诉别人。\n"+
		"This URL works. Opening it raises nothing: the device must send POST. Keep the URL secret.", http.StatusMethodNotAllowed)
}

func noRoute() error {
	return api.NewProblem(http.StatusNotFound, "no_route", "inputs have no such path",
		"POST to the input's URL, or to that with /alive, /tamper or /low-battery; GET it with /alerts/ID").
		InChinese("没有这个路径。请向接入地址发送 POST；地址后面只能加 /alive、/tamper、/low-battery，或用 GET 查询 /alerts/ID")
}

func wrongMethod(allowed string) error {
	p := api.NewProblem(http.StatusMethodNotAllowed, "wrong_method", "this path takes only "+allowed, "send "+allowed).
		InChinese("这个地址只接受 " + allowed + "，请改用 " + allowed + " 方式发送")
	p.Known, p.Header = []string{allowed}, http.Header{"Allow": {allowed}}
	return p
}

// notKept is for an alert that only this station's memory is known to hold. Most senders read nothing but the status.
func notKept() error {
	p := api.NewProblem(http.StatusServiceUnavailable, "not_kept", "the alert is raised at this station, but no disk has confirmed it yet",
		"send it again, with the same id if it has one; in an emergency call 110").
		InChinese("报警已在本站发出，但还没有存好。请再发一次（有 id 的用同一个 id）；紧急情况请拨 110")
	p.Header = http.Header{"Retry-After": {"1"}}
	return p
}
