package web

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/rights"
	"hivemesh/node/internal/host/accessline"
	"hivemesh/node/web/internal/disclose"
	"hivemesh/node/web/internal/session"
)

const (
	accessLogID  = "search-access-log"
	accessLogDoc = "For auditors and admins, at a police post or centre, within their areas: the staff's sign-ins, failures, enrolments, " +
		"invitations, exports and changes of rights, the latest first. The station asks all other posts and centres. The search is logged, too."

	// accessSearchTime is how long a station may search: an exchange between stations lasts 7 s at most.
	accessSearchTime = 6 * time.Second
	maxAccessLines   = 500
)

// passedLinesRate is how often one box may pass lines on. A stolen one must not fill a post's disk.
var passedLinesRate = session.Rate{PerSecond: 1. / 10, Burst: 60}

// accessServer searches the logs of access of all posts and centres, and takes the lines of villages' boxes.
type accessServer struct {
	log        accessLog // nil: this station keeps none
	members    Members
	county     County
	responders Responders
	phones     Phones // nil: no other station can be asked
	views      *disclose.Views
	attempts   *attemptLimits
}

func newAccessServer(p *parts) *accessServer {
	return &accessServer{p.accessLog, p.members, p.county, p.responders, p.phones, p.views, p.attempts}
}

func (s *accessServer) routes(r *router) {
	add(r, signedIn, withDoc(get("/v1/access-log", accessLogID, "Search the log of access", "people"), accessLogDoc), s.search)
}

type accessLogInput struct {
	From   string          `query:"from" maxLength:"40" doc:"from this day (2026-03-01, county time) or RFC 3339 time on"`
	To     string          `query:"to" maxLength:"40" doc:"up to this day, included, or time, not included"`
	Kind   accessline.Kind `query:"kind" enum:"sign_in,sign_out,enrolment,credentials,invitation,export,rights,settings,command,log"`
	Failed bool            `query:"failed" doc:"only failures"`
	Q      string          `query:"q" maxLength:"64" doc:"a part of a name, a person's id, or the beginning of an address"`
	Next   string          `query:"next" maxLength:"8000" doc:"next of the previous page"`
	Limit  int             `query:"limit" minimum:"1" maximum:"500" default:"100"`
}

type accessLineView struct {
	accessline.Line
	Station  alerts.StationID `json:"station" doc:"whose log has the line"`
	WhoName  string           `json:"who_name,omitempty" doc:"from today's register"`
	WhomName string           `json:"whom_name,omitempty"`
}

type accessLogSource struct {
	api.StationName
	State string `json:"state" enum:"searched,damaged,silent,older" doc:"damaged: some lines are missing; silent: no answer; older: its program keeps no log"`

	lines []accessline.Line
}

type accessLogOutput struct {
	CacheControl string `header:"Cache-Control"`
	Body         struct {
		Lines    []accessLineView  `json:"lines"`
		Stations []accessLogSource `json:"stations" doc:"every post and centre"`
		Next     string            `json:"next,omitempty" doc:"absent on the last page"`
	}
}

// accessQuestion is a search of one station's log. That station decides by its own register what the asker may read.
type accessQuestion struct {
	Asker  alerts.PersonID `json:"asker"`
	From   time.Time       `json:"from"`
	To     time.Time       `json:"to"`
	Kind   accessline.Kind `json:"kind"`
	Failed bool            `json:"failed"`
	Words  string          `json:"words"`
	Before uint64          `json:"before"`
	Limit  int             `json:"limit"`
}

// accessExchange is a request or an answer in the exchange that stations have for invitations.
type accessExchange struct {
	Question *accessQuestion   `json:"access_log,omitempty"`
	Found    *accessline.Found `json:"found,omitempty"`
	accessline.Passed
}

// question also returns, for each station, the number of the last line that earlier pages showed.
func (in *accessLogInput) question(asker alerts.PersonID) (q accessQuestion, shown url.Values, err error) {
	invalid := func(where, zh, en string) error {
		return api.ProblemOf(http.StatusUnprocessableEntity, "invalid", &alerts.Mistake{Text: alerts.Text{Zh: zh, En: en}}).At("query." + where)
	}
	q = accessQuestion{Asker: asker, Kind: in.Kind, Failed: in.Failed, Words: strings.TrimSpace(in.Q), Limit: in.Limit + 1}
	if q.From, err = ParseDayOrTime(in.From, 0); err != nil {
		return q, nil, invalid("from", "开始日期有误，请重新选择", "from is neither a day, as 2026-03-01, nor a time")
	}
	if q.To, err = ParseDayOrTime(in.To, 1); err != nil || !q.To.IsZero() && !q.From.Before(q.To) {
		return q, nil, invalid("to", "结束日期有误或早于开始日期，请重新选择", "to must be a day, as 2026-03-01, or a time, and not before from")
	}
	shown, err = url.ParseQuery(in.Next)
	for station := range shown {
		_, notNumber := strconv.ParseUint(shown.Get(station), 10, 64)
		err = errors.Join(err, notNumber)
	}
	if err != nil {
		return q, nil, invalid("next", "无法接着上一页显示，请重新查询", "next is not that of a previous page")
	}
	return q, shown, nil
}

func (s *accessServer) search(ctx context.Context, c *call, in *accessLogInput) (*accessLogOutput, error) {
	if !oversees(c.who.Subject) {
		return nil, needsAdmin("the log of access is for auditors and admins")
	}
	if !c.who.Kind.Trusted() {
		return nil, postsOnly("the log of access is shown at police posts and centres only")
	}
	q, shown, err := in.question(c.who.Person)
	if err != nil {
		return nil, err
	}
	out := &accessLogOutput{CacheControl: "no-store"}
	b := &out.Body
	b.Lines, b.Stations = []accessLineView{}, s.askAll(ctx, q, shown)
	for from := latestOf(b.Stations); from != nil; from = latestOf(b.Stations) {
		if len(b.Lines) == in.Limit {
			b.Next = shown.Encode()
			break
		}
		l := from.lines[0]
		from.lines = from.lines[1:]
		shown.Set(string(from.ID), strconv.FormatUint(l.N, 10))
		b.Lines = append(b.Lines, accessLineView{l, from.ID, s.responders.Responder(l.Who).Name, s.responders.Responder(l.Whom).Name})
	}
	return out, nil
}

// latestOf returns the source whose next line is the latest; nil if none has one left.
func latestOf(sources []accessLogSource) (latest *accessLogSource) {
	for k, s := range sources {
		if len(s.lines) > 0 && (latest == nil || s.lines[0].At.After(latest.lines[0].At)) {
			latest = &sources[k]
		}
	}
	return latest
}

func (s *accessServer) askAll(ctx context.Context, q accessQuestion, shown url.Values) []accessLogSource {
	ctx, cancel := context.WithTimeout(ctx, accessSearchTime)
	defer cancel()
	posts := slices.DeleteFunc(slices.Clone(s.members.Stations()), func(st api.StationInfo) bool {
		certified, member := s.members.Issuer(st.ID)
		return !member || !certified.Kind.Trusted()
	})
	sources := make([]accessLogSource, len(posts))
	var asking sync.WaitGroup
	for k, st := range posts {
		own := q
		own.Before, _ = strconv.ParseUint(shown.Get(string(st.ID)), 10, 64) // 0 if nothing was shown
		asking.Go(func() { sources[k] = s.ask(ctx, st, own) })
	}
	asking.Wait()
	return sources
}

func (s *accessServer) ask(ctx context.Context, st api.StationInfo, q accessQuestion) accessLogSource {
	source := accessLogSource{StationName: api.StationName{ID: st.ID, Name: st.Name, Kind: st.Kind}, State: "silent"}
	var a accessExchange
	switch {
	case st.Self:
		a.Found = s.searchHere(ctx, q)
	case !st.Alive, s.phones == nil:
	case st.Format < alerts.FormatRights:
		source.State = "older"
	default:
		request, _ := json.Marshal(accessExchange{Question: &q}) // an empty request is refused
		if answer, err := s.phones.AskInviter(ctx, st.ID, request); err != nil || json.Unmarshal(answer, &a) != nil {
			return source
		}
	}
	if a.Found != nil {
		source.State, source.lines = "searched", a.Found.Lines
		if a.Found.Damaged {
			source.State = "damaged"
		}
	}
	return source
}

// answer answers another station; false if the request is not about the log.
func (s *accessServer) answer(from alerts.StationID, request []byte) ([]byte, bool) {
	var asked, a accessExchange
	if json.Unmarshal(request, &asked) != nil || asked.Question == nil && asked.Lines == nil {
		return nil, false
	}
	ctx, cancel := context.WithTimeout(context.Background(), accessSearchTime)
	defer cancel()
	switch asker, member := s.members.Issuer(from); {
	case !member:
	case asked.Question == nil:
		a.Taken = s.take(from, asked.Lines)
	case asker.Kind.Trusted():
		a.Found = s.searchHere(ctx, *asked.Question)
	}
	answer, _ := json.Marshal(a) // it was read from JSON
	return answer, true
}

// take writes a box's lines under its id, since they are worth no more than its word.
func (s *accessServer) take(box alerts.StationID, lines []accessline.Line) bool {
	if s.log == nil || !s.members.Self().Kind.Trusted() || s.attempts.take(time.Now(), attempt{"lines", string(box), passedLinesRate}) > 0 {
		return false
	}
	for _, l := range lines {
		if l.Passes() {
			l.From, l.Gained, l.Lost = string(box), nil, nil
			s.log.Write(l)
		}
	}
	return true
}

// searchHere returns nil if this station cannot tell. A line belongs to the areas of the people whom it concerns, wherever they
// signed in; without any, to that of this station.
func (s *accessServer) searchHere(ctx context.Context, q accessQuestion) *accessline.Found {
	p, _ := s.county.Person(q.Asker)
	who := rights.ListenerOf(p).Subject
	if s.log == nil || !oversees(who) {
		return nil
	}
	outlook, self := s.views.OutlookOf(who), s.members.Self().ID
	his := func(home alerts.StationID) bool { return oversees(outlook.At(home)) }
	named := func(id alerts.PersonID) bool {
		return id != "" && (string(id) == q.Words || strings.Contains(s.responders.Responder(id).Name, q.Words))
	}
	match := func(l accessline.Line) bool {
		switch {
		case q.Kind != "" && l.Kind != q.Kind, q.Failed && !l.Failed():
			return false
		case !strings.HasPrefix(l.From, q.Words) && !named(l.Who) && !named(l.Whom):
			return false
		}
		return slices.ContainsFunc(l.Homes, his) || len(l.Homes) == 0 && his(self)
	}
	found, err := s.log.Search(ctx, accessline.Query{From: q.From, To: q.To, Before: q.Before, Limit: min(q.Limit, maxAccessLines+1), Match: match})
	if err != nil {
		return nil
	}
	return &found
}
