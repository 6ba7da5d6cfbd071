package api

import (
	"cmp"
	"encoding/json"
	"net/http"
	"slices"
	"strings"

	"hivemesh/alerts"
)

// Problem is an RFC 9457 problem document.
type Problem struct {
	Type    string   `json:"type" doc:"link to the explanation of the code"`
	Title   string   `json:"title" doc:"the HTTP status in words"`
	Status  int      `json:"status" doc:"the HTTP status"`
	Code    string   `json:"code" doc:"stable code for programs"`
	Detail  string   `json:"detail" doc:"what is wrong"`
	Where   string   `json:"where,omitempty" doc:"the invalid field, e.g. body.place.lon"`
	Do      string   `json:"do,omitempty" doc:"what to do about it"`
	Zh      string   `json:"zh,omitempty" doc:"what is wrong and what to do, in Chinese"`
	Known   []string `json:"known,omitempty" doc:"the valid values"`
	Lost    *Lost    `json:"lost,omitempty" doc:"the decision that came first"`
	Missing []string `json:"missing,omitempty" doc:"what is required, each as what: which: steps and evidence, roles and stations that may do it, or statuses in which it is possible"`
	Errors  []Fault  `json:"errors,omitempty" doc:"all mistakes, if there are several"`
	Losses  []Loss   `json:"losses,omitempty" doc:"what new rules or a new territory would take away"`
	Confirm string   `json:"confirm,omitempty" doc:"send it with the same text to accept the losses"`

	Preview *MapPreview  `json:"preview,omitempty" doc:"replaces a stale preview: the same map, compared with the one in force now"`
	Factor  *FactorSetup `json:"factor,omitempty" doc:"with otp_setup: the second factor to set up"`

	Header http.Header `json:"-"` // additional headers, such as Retry-After
}

// Lost is the event in whose favour another one was refused.
type Lost struct {
	Event alerts.Hash     `json:"event"`
	Kind  alerts.Kind     `json:"kind"`
	By    alerts.PersonID `json:"by"`
	At    alerts.Stamp    `json:"at"`
}

// Fault is one of several mistakes in a request.
type Fault struct {
	Where   string `json:"where"`
	Message string `json:"message"`
}

// Error implements error.
func (p *Problem) Error() string { return p.Code + ": " + p.Detail }

// Chinese returns Zh, or what the code means if an older station sent none. A general text is followed by the English detail and
// advice where only they name the mistake. An unknown code gives the English text.
func (p *Problem) Chinese() string {
	general := codesInChinese[p.Code]
	zh := cmp.Or(p.Zh, general, p.Error())
	if zh == general && slices.Contains(codesWithParticulars, p.Code) {
		return strings.TrimSpace(zh + "\n  " + p.Detail + "\n  " + p.Do)
	}
	return zh
}

// GetStatus implements huma.StatusError.
func (p *Problem) GetStatus() int { return p.Status }

// GetHeaders implements huma.HeadersError.
func (p *Problem) GetHeaders() http.Header { return p.Header }

// ContentType implements huma.ContentTypeFilter.
func (p *Problem) ContentType(string) string { return "application/problem+json" }

// NewProblem returns a problem with a stable code, what happened, and what to do about it. Its Chinese is the code's
// general text.
func NewProblem(status int, code, detail, do string) *Problem {
	return &Problem{
		Type: "/docs#problem-" + code, Title: http.StatusText(status), Status: status,
		Code: code, Detail: detail, Do: do, Zh: codesInChinese[code],
	}
}

// ProblemOf returns a problem in both languages. The error says what is wrong and what to do.
func ProblemOf(status int, code string, err error) *Problem {
	text := alerts.TextOf(err)
	return NewProblem(status, code, text.En, "").InChinese(text.Zh)
}

// At names the part of the request that is wrong, and returns p.
func (p *Problem) At(where string) *Problem {
	p.Where = where
	return p
}

// InChinese replaces the general Chinese text with one that names particulars, and returns p. An empty text changes nothing. One
// that only repeats the English detail is added to the general text.
func (p *Problem) InChinese(zh string) *Problem {
	switch zh {
	case "":
	case p.Detail:
		p.Zh += "（" + zh + "）"
	default:
		p.Zh = zh
	}
	return p
}

// Write sends the problem from a plain HTTP handler.
func (p *Problem) Write(w http.ResponseWriter) {
	w.Header().Set("Content-Type", p.ContentType(""))
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(p.Status)
	_ = json.NewEncoder(w).Encode(p)
}
