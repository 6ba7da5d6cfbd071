package web

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"reflect"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

const (
	// maxListChoices is the size limit of the form field choices: some thousand answers.
	maxListChoices = 1 << 20
	progressType   = "application/x-ndjson"

	checkListDoc = "Requires an admin at a police post or centre, and changes nothing. A form (multipart/form-data) with an xlsx, xls, et or CSV `file`, " +
		"and `choices` as JSON. The answer says row by row what the list would add, change and take away."
	applyListDoc = "The same form as for the check, with the preview's `confirm` in `choices`, and `accept` if the preview has losses. " +
		"409 if the preview is no longer true. The answer is one line of JSON for each step, as it happens. A list that was " +
		"cut off is finished by checking and applying it again."
	exportListDoc = "The people of GET /v1/people, as a list that changes nothing when it is imported."
)

// Lists checks and applies the lists that offices keep. Errors that the clerk can mend are alerts.Mistakes.
type Lists interface {
	CheckList(ctx context.Context, by alerts.Subject, kind string, file []byte, choices api.ListChoices) (*api.ListPreview, error)
	// ApplyList either returns an error and has changed nothing, or reports until the list is finished or has failed.
	ApplyList(ctx context.Context, by alerts.Subject, kind string, file []byte, choices api.ListChoices, report func(api.ListProgress)) error
}

// PeopleTables writes lists of people.
type PeopleTables interface {
	PeopleTable([]api.PersonView) sheet.Table
	PeopleTemplate() sheet.Table
}

// listServer imports and exports lists.
type listServer struct {
	lists    Lists        // may be nil
	tables   PeopleTables // may be nil
	people   *peopleServer
	problems *problemLog
}

func newListServer(p *parts, lists Lists, tables PeopleTables) *listServer {
	return &listServer{lists: lists, tables: tables, people: newPeopleServer(p), problems: p.problems}
}

func (s *listServer) routes(r *router) {
	check := withDoc(post("/v1/lists/{kind}/check", "check-list", "Say what a list would change", 200, "people"), checkListDoc)
	apply := withDoc(post("/v1/lists/{kind}", "apply-list", "Apply a list", 200, "people"), applyListDoc)
	check.MaxBodyBytes, apply.MaxBodyBytes = api.MaxListFile+2*maxListChoices, api.MaxListFile+2*maxListChoices
	add(r, signedIn, check, s.check)
	add(r, signedIn, apply, s.apply)
	doc := r.api.OpenAPI()
	form := &huma.RequestBody{Required: true, Content: map[string]*huma.MediaType{"multipart/form-data": {Schema: &huma.Schema{
		Type: huma.TypeObject, Required: []string{"file"},
		Properties: map[string]*huma.Schema{
			"file":    {Type: huma.TypeString, Format: "binary"},
			"choices": doc.Components.Schemas.Schema(reflect.TypeFor[api.ListChoices](), true, ""),
		},
	}}}}
	doc.Paths[check.Path].Post.RequestBody, doc.Paths[apply.Path].Post.RequestBody = form, form // after registration, or huma would parse the body
	doc.Paths[apply.Path].Post.Responses["200"].Content = map[string]*huma.MediaType{
		progressType: {Schema: doc.Components.Schemas.Schema(reflect.TypeFor[api.ListProgress](), true, "")}}
	workbook := func(w io.Writer, t sheet.Table) error { return sheet.Workbook(w, t) }
	add(r, signedIn, withDoc(get("/v1/lists/people.csv", "export-people-csv", "Export people as CSV", "people"), exportListDoc), s.export("people.csv", csvType, sheet.CSV))
	add(r, signedIn, withDoc(get("/v1/lists/people.xlsx", "export-people-xlsx", "Export people as a workbook", "people"), exportListDoc), s.export("people.xlsx", xlsxType, workbook))
}

// listInput has no body field: the form is read only once it is known who sends it.
type listInput struct {
	Kind string `path:"kind" maxLength:"20" doc:"people or stations"`
	ctx  huma.Context
}

// Resolve implements huma.Resolver.
func (in *listInput) Resolve(ctx huma.Context) []error {
	in.ctx = ctx
	return nil
}

type listPreviewOutput struct {
	CacheControl string `header:"Cache-Control"`
	Body         *api.ListPreview
}

func (s *listServer) check(ctx context.Context, c *call, in *listInput) (*listPreviewOutput, error) {
	file, choices, err := s.readForm(c, in)
	if err != nil {
		return nil, listProblem(err)
	}
	preview, err := s.lists.CheckList(ctx, c.who.Subject, in.Kind, file, choices)
	if err != nil {
		return nil, listProblem(err)
	}
	return &listPreviewOutput{CacheControl: "no-store", Body: preview}, nil
}

func (s *listServer) apply(ctx context.Context, c *call, in *listInput) (*huma.StreamResponse, error) {
	file, choices, err := s.readForm(c, in)
	if err != nil {
		return nil, listProblem(err)
	}
	return &huma.StreamResponse{Body: func(out huma.Context) {
		_, w := humago.Unwrap(out)
		err := s.lists.ApplyList(ctx, c.who.Subject, in.Kind, file, choices, func(p api.ListProgress) {
			w.Header().Set("Content-Type", progressType)
			w.Header().Set("X-Accel-Buffering", "no") // nginx would hold the lines back
			flow := http.NewResponseController(w)
			_ = flow.SetWriteDeadline(time.Now().Add(largeBodyTime)) // a client that stops reading must not keep other lists out
			_ = json.NewEncoder(w).Encode(p)                         // a client that is gone ends ctx
			_ = flow.Flush()
			_ = flow.SetWriteDeadline(time.Time{})
		})
		if err != nil {
			p := problemOf(listProblem(err))
			s.problems.record(p, err)
			p.Write(w)
		}
	}}, nil
}

// readForm returns the file and the choices that an admin has sent.
func (s *listServer) readForm(c *call, in *listInput) (file []byte, choices api.ListChoices, err error) {
	if err := mayChangePeople(c.who); err != nil {
		return nil, choices, api.ProblemOf(http.StatusForbidden, problemOf(err).Code,
			alerts.Mistakef("只有管理员可以导入名单，并且要在派出所或指挥中心的站点上操作。", "only an admin may import lists, at a police post or centre"))
	}
	if s.lists == nil {
		return nil, choices, api.ErrNoSuchList
	}
	r, _ := humago.Unwrap(in.ctx)
	parts, err := r.MultipartReader()
	if err != nil {
		return nil, choices, api.NewProblem(http.StatusUnsupportedMediaType, "not_a_form", "send the list as a form", "use multipart/form-data, with file and choices").At("header.Content-Type")
	}
	_ = in.ctx.SetReadDeadline(time.Now().Add(largeBodyTime)) // not every connection has deadlines
	for {
		part, err := parts.NextPart()
		switch {
		case err == io.EOF: // a wrapped one means that the form was cut short
			if _, err = io.Copy(io.Discard, r.Body); err == nil {
				_ = in.ctx.SetReadDeadline(time.Time{}) // it would end the request while the list is applied
				return file, choices, nil
			}
		case err != nil:
		case part.FormName() == "file":
			if file, err = io.ReadAll(io.LimitReader(part, api.MaxListFile+1)); len(file) > api.MaxListFile {
				err = &http.MaxBytesError{}
			}
		case part.FormName() == "choices":
			d := json.NewDecoder(io.LimitReader(part, maxListChoices))
			d.DisallowUnknownFields()
			if err := d.Decode(&choices); err != nil {
				return nil, choices, api.NewProblem(http.StatusUnprocessableEntity, "invalid", "choices cannot be read", "send JSON as the docs page describes it").At("body.choices")
			}
		default:
			return nil, choices, api.NewProblem(http.StatusUnprocessableEntity, "invalid", "unknown form field", "known are file and choices").At("body")
		}
		if err != nil {
			return nil, choices, uploadFailed(err)
		}
	}
}

func uploadFailed(err error) error {
	if long := (*http.MaxBytesError)(nil); errors.As(err, &long) {
		return api.ProblemOf(http.StatusRequestEntityTooLarge, "too_large", alerts.Mistakef(
			"文件超过 %s。请删掉其中的照片，或者分成几个文件。", "the file is larger than %s; delete its pictures, or split it", byteSize(api.MaxListFile)))
	}
	return api.ProblemOf(http.StatusBadRequest, "malformed", alerts.Mistakef("文件没有传完，请再试一次。", "the upload was incomplete; send it again"))
}

// listProblem is the problem for a list of which nothing was applied.
func listProblem(err error) error {
	var p *api.Problem
	var mistake *alerts.Mistake
	switch {
	case errors.As(err, &p):
		return p
	case errors.Is(err, context.Canceled): // the client has left, which is no failure of the station
		return uploadFailed(err)
	case errors.Is(err, api.ErrNoSuchList):
		return api.ProblemOf(http.StatusNotFound, "unknown_list", err).At("path.kind")
	case errors.Is(err, api.ErrListChanged):
		return api.ProblemOf(http.StatusConflict, "list_changed", err).At("body.choices.confirm")
	case errors.Is(err, api.ErrListLosses):
		return api.ProblemOf(http.StatusConflict, "list_losses", err).At("body.choices.accept")
	case errors.Is(err, api.ErrListBusy):
		return api.ProblemOf(http.StatusConflict, "list_busy", err)
	case errors.As(err, &mistake) && !errors.Is(err, api.ErrEarlierPending):
		return api.ProblemOf(http.StatusUnprocessableEntity, "bad_list", err).At("body.file")
	}
	return err
}

type exportListInput struct {
	Template bool `query:"template" doc:"an empty list with an example to fill in"`
}

func (s *listServer) export(name, of string, write func(io.Writer, sheet.Table) error) func(context.Context, *call, *exportListInput) (*fileOutput, error) {
	return func(ctx context.Context, c *call, in *exportListInput) (*fileOutput, error) {
		if s.tables == nil {
			return nil, listProblem(api.ErrNoSuchList)
		}
		t := s.tables.PeopleTemplate()
		if !in.Template {
			all, err := s.people.people(ctx, c, nil)
			if err != nil {
				return nil, err
			}
			t = s.tables.PeopleTable(all.Body.People)
		}
		return newFile(name, of, func(w io.Writer) error { return write(w, t) })
	}
}
