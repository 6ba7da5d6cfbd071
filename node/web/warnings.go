package web

import (
	"cmp"
	"context"
	"io"
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

const (
	warningsPath   = "/v1/warnings"
	listWarningsID = "list-warnings"
)

// warnings passes warnings on to villages and keeps their rolls. It decides who may do and see what.
type warnings interface {
	List(who alerts.Subject) api.WarningList
	Villages(who alerts.Subject) ([]api.WarningVillage, error)
	Forecast(who alerts.Subject, id string, d api.WarningDraft) (api.WarningForecast, error)
	Send(ctx context.Context, who alerts.Subject, d api.WarningDraft) (api.WarningView, error)
	Change(ctx context.Context, who alerts.Subject, id string, d api.WarningDraft) (api.WarningView, error)
	Step(ctx context.Context, who alerts.Subject, id string, s api.WarningStep) (api.WarningView, error)
	Roll(who alerts.Subject, id string) (api.WarningRoll, error)
	Form(who alerts.Subject, id string) ([]sheet.Form, error)
	Answer(ctx context.Context, who alerts.Subject, id string, a api.WarningAnswerRequest, way string) (api.WarningView, error)
	Count(ctx context.Context, who alerts.Subject, id string, n api.WarningNumbersRequest) (api.WarningView, error)
	Doors(ctx context.Context, who alerts.Subject, id, village string) ([]api.WarningDoor, error)
	TakeReply(ctx context.Context, who alerts.Subject, id string, s api.WarningReplyStep) (api.WarningReply, error)
}

type warningServer struct{ warnings warnings } // warnings may be nil

type listWarningsInput struct {
	Home alerts.StationID `query:"home" maxLength:"96" doc:"the station of the village whose warnings are wanted, as a resident's code names it; absent: your own"`
}

type warningInput struct {
	ID string `path:"id" maxLength:"36" doc:"an id of GET /v1/warnings"`
}

type warningBodyInput[B any] struct {
	ID   string `path:"id" maxLength:"36" doc:"an id of GET /v1/warnings"`
	Body B
}

type forecastWarningInput struct {
	Warning string `query:"warning" maxLength:"36" doc:"the warning that the draft would change"`
	Body    api.WarningDraft
}

type doorsInput struct {
	ID      string `path:"id" maxLength:"36" doc:"an id of GET /v1/warnings"`
	Village string `query:"village" maxLength:"8" required:"true"`
}

type warningVillages struct {
	Villages []api.WarningVillage `json:"villages"`
}

type warningDoors struct {
	Doors []api.WarningDoor `json:"doors"`
}

type warningOutput[B any] struct {
	CacheControl string `header:"Cache-Control"`
	Body         B
}

func noWarnings() error {
	return api.NewProblem(http.StatusNotFound, "unknown_warning", "this station keeps no warnings", "use another station")
}

// withWarnings makes a handler of a call to the room.
func withWarnings[I, B any](s warningServer, f func(context.Context, alerts.Subject, *I) (B, error)) func(context.Context, *call, *I) (*warningOutput[B], error) {
	return func(ctx context.Context, c *call, in *I) (*warningOutput[B], error) {
		if s.warnings == nil {
			return nil, noWarnings()
		}
		body, err := f(ctx, c.who.Subject, in)
		return &warningOutput[B]{CacheControl: "no-store", Body: body}, err
	}
}

func (s warningServer) routes(r *router) {
	const tag, desk, one = "warnings", "Requires a dispatcher or centre at a police post or centre, within the role's area. ", warningsPath + "/{id}"
	add(r, signedIn, get(warningsPath, listWarningsID, "List the warnings that concern you", tag), withWarnings(s, s.list))
	add(r, signedIn, withDoc(get(warningsPath+"/villages", "warning-villages", "List the villages that you may warn", tag), desk), withWarnings(s, s.villages))
	add(r, signedIn, withDoc(post(warningsPath+"/forecast", "forecast-warning", "Ask whom a warning would reach, and how soon", 200, tag),
		desk+"It changes nothing."), withWarnings(s, s.forecast))
	add(r, signedIn, withDoc(post(warningsPath, "send-warning", "Pass a warning on to chosen villages", 201, tag),
		desk+"Its words are public and stay in the record."), withWarnings(s, s.send))
	add(r, signedIn, withDoc(post(one, "change-warning", "Update or widen a warning", 200, tag), desk), withWarnings(s, s.change))
	add(r, signedIn, withDoc(post(one+"/steps", "step-warning", "End a warning, or call its silent villages again", 200, tag), desk), withWarnings(s, s.step))
	add(r, signedIn, withDoc(get(one+"/roll", "warning-roll", "Show which villages have answered", tag), desk+"Auditors get it without people and replies."), withWarnings(s, s.roll))
	addFile(r, one+"/roll.xlsx", "warning-roll-xlsx", "Export a warning's roll as XLSX, ready to print", xlsxType, s.file)
	add(r, signedIn, withDoc(post(one+"/answers", "answer-warning", "Answer a warning", 200, tag),
		"For those whom the warning calls by name, and for desks. A kiosk cannot answer."), withWarnings(s, s.answer))
	add(r, signedIn, withDoc(post(one+"/numbers", "count-warning", "Report a village's three numbers", 200, tag),
		"For the village's cadres and grid leaders, and for desks."), withWarnings(s, s.count))
	add(r, signedIn, withDoc(post(one+"/replies", "take-warning-reply", "Mark a village's reply as read, or make an incident of it", 200, tag), desk),
		withWarnings(s, s.reply))
	add(r, signedIn, withDoc(get(one+"/doors", "warning-doors", "List a village's lifeline households", tag),
		"For the village's cadres and grid leaders, while a real warning to move is open. Each reading is recorded."), withWarnings(s, s.doors))
}

func (s warningServer) list(_ context.Context, who alerts.Subject, in *listWarningsInput) (api.WarningList, error) {
	who.Home = cmp.Or(in.Home, who.Home)
	if who.ShutOut {
		who.Person = "" // it shows its village's warnings, but not what they ask of its person
	}
	return s.warnings.List(who), nil
}

func (s warningServer) villages(_ context.Context, who alerts.Subject, _ *struct{}) (warningVillages, error) {
	list, err := s.warnings.Villages(who)
	return warningVillages{list}, err
}

func (s warningServer) forecast(_ context.Context, who alerts.Subject, in *forecastWarningInput) (api.WarningForecast, error) {
	return s.warnings.Forecast(who, in.Warning, in.Body)
}

func (s warningServer) send(ctx context.Context, who alerts.Subject, in *struct{ Body api.WarningDraft }) (api.WarningView, error) {
	return s.warnings.Send(ctx, who, in.Body)
}

func (s warningServer) change(ctx context.Context, who alerts.Subject, in *warningBodyInput[api.WarningDraft]) (api.WarningView, error) {
	return s.warnings.Change(ctx, who, in.ID, in.Body)
}

func (s warningServer) step(ctx context.Context, who alerts.Subject, in *warningBodyInput[api.WarningStep]) (api.WarningView, error) {
	return s.warnings.Step(ctx, who, in.ID, in.Body)
}

func (s warningServer) roll(_ context.Context, who alerts.Subject, in *warningInput) (api.WarningRoll, error) {
	return s.warnings.Roll(who, in.ID)
}

func (s warningServer) file(_ context.Context, c *call, in *warningInput) (*fileOutput, error) {
	if s.warnings == nil {
		return nil, noWarnings()
	}
	f, err := s.warnings.Form(c.who.Subject, in.ID)
	if err != nil {
		return nil, err
	}
	return newFile("warning.xlsx", xlsxType, func(w io.Writer) error { return sheet.FormsWorkbook(w, f...) })
}

func (s warningServer) answer(ctx context.Context, who alerts.Subject, in *warningBodyInput[api.WarningAnswerRequest]) (api.WarningView, error) {
	return s.warnings.Answer(ctx, who, in.ID, in.Body, "page")
}

func (s warningServer) count(ctx context.Context, who alerts.Subject, in *warningBodyInput[api.WarningNumbersRequest]) (api.WarningView, error) {
	return s.warnings.Count(ctx, who, in.ID, in.Body)
}

func (s warningServer) reply(ctx context.Context, who alerts.Subject, in *warningBodyInput[api.WarningReplyStep]) (api.WarningReply, error) {
	return s.warnings.TakeReply(ctx, who, in.ID, in.Body)
}

func (s warningServer) doors(ctx context.Context, who alerts.Subject, in *doorsInput) (warningDoors, error) {
	list, err := s.warnings.Doors(ctx, who, in.ID, in.Village)
	return warningDoors{list}, err
}
