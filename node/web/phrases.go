package web

import (
	"context"
	"errors"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	phrasesPath = "/v1/phrases"
	wavType     = "audio/wav"
)

// Phrases manages the recordings from which loudspeakers say what has happened and where.
type Phrases interface {
	List() api.PhraseList
	// Recording returns a WAV file, or api.ErrNoRecording.
	Recording(alerts.PhraseID) ([]byte, error)
	// Sample returns the WAV file that a loudspeaker plays for an alarm in an area.
	Sample(category, area string) []byte
	// Record and Remove fail with api's errors about phrases, api.ErrNoRoom, *api.VoiceError, *api.OlderStationsError, or like
	// a decision.
	Record(ctx context.Context, by alerts.Subject, id alerts.PhraseID, wav []byte) (api.Submitted, error)
	Remove(ctx context.Context, by alerts.Subject, id alerts.PhraseID) (api.Submitted, error)
}

// phraseServer lets admins record what loudspeakers say.
type phraseServer struct {
	phrases Phrases // nil: this station has none
	tracker eventTracker
}

func newPhraseServer(p *parts) *phraseServer {
	return &phraseServer{phrases: p.phrases, tracker: p.tracker}
}

func (s *phraseServer) routes(r *router) {
	const one, who = phrasesPath + "/{phrase}", "Requires an admin at a police post or centre. "
	record := withDoc(post(one, "record-phrase", "Record a phrase", 202, "county"),
		who+"The body is a WAV file (PCM) of at most 8 seconds. It replaces the phrase's recording at every loudspeaker.")
	record.MaxBodyBytes = maxPhotoBody
	remove := withDoc(post(one, "remove-phrase", "Remove a phrase's recording", 202, "county"), who+"Every station deletes the file.")
	remove.Method = http.MethodDelete
	hear := withDoc(get(one, "get-phrase", "Get a phrase's recording", "county"), who+"A WAV file.")
	sample := withDoc(get("/v1/announcement", "get-announcement", "Get a sample announcement", "county"),
		who+"The WAV file that a loudspeaker plays for such an alarm; only tones if the category is not recorded. No loudspeaker sounds.")
	add(r, signedIn, withDoc(get(phrasesPath, "list-phrases", "List what loudspeakers and calls say", "county"), who+"Recorded or not."), s.list)
	add(r, signedIn, record, s.record)
	add(r, signedIn, remove, s.remove)
	add(r, signedIn, hear, s.recording)
	add(r, signedIn, sample, s.sample)
	for _, op := range []huma.Operation{hear, sample} {
		r.api.OpenAPI().Paths[op.Path].Get.Responses["200"].Content = map[string]*huma.MediaType{
			wavType: {Schema: &huma.Schema{Type: huma.TypeString, Format: "binary"}}}
	}
}

// admit says why the caller may not use these routes, if so.
func (s *phraseServer) admit(c *call) error {
	switch {
	case !c.who.Has(alerts.Admin):
		return needsAdmin("only an admin may record what loudspeakers say")
	case !c.who.Kind.Trusted():
		return postsOnly("phrases can only be recorded at police posts and centres")
	case s.phrases == nil:
		return api.NewProblem(http.StatusNotFound, "no_phrases", "this station keeps no phrases", "use another police post or centre")
	}
	return nil
}

type phraseListOutput struct {
	CacheControl string `header:"Cache-Control"`
	Body         api.PhraseList
}

func (s *phraseServer) list(_ context.Context, c *call, _ *struct{}) (*phraseListOutput, error) {
	if err := s.admit(c); err != nil {
		return nil, err
	}
	return &phraseListOutput{CacheControl: "no-store", Body: s.phrases.List()}, nil
}

type phraseInput struct {
	Phrase alerts.PhraseID `path:"phrase" maxLength:"200" doc:"an id of GET /v1/phrases"`
}

type soundOutput struct {
	ContentType  string `header:"Content-Type"`
	CacheControl string `header:"Cache-Control"`
	Body         []byte
}

func (s *phraseServer) recording(_ context.Context, c *call, in *phraseInput) (*soundOutput, error) {
	if err := s.admit(c); err != nil {
		return nil, err
	}
	wav, err := s.phrases.Recording(in.Phrase)
	if err != nil {
		return nil, phraseProblem(err)
	}
	return &soundOutput{ContentType: wavType, CacheControl: "no-store", Body: wav}, nil
}

type sampleInput struct {
	Category string `query:"category" maxLength:"96"`
	Area     string `query:"area" maxLength:"96" doc:"id of an area of the territory; empty: the place is unknown"`
}

func (s *phraseServer) sample(_ context.Context, c *call, in *sampleInput) (*soundOutput, error) {
	if err := s.admit(c); err != nil {
		return nil, err
	}
	return &soundOutput{ContentType: wavType, CacheControl: "no-store", Body: s.phrases.Sample(in.Category, in.Area)}, nil
}

type recordPhraseInput struct {
	Phrase  alerts.PhraseID `path:"phrase" maxLength:"200" doc:"an id of GET /v1/phrases"`
	Prefer  string          `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	RawBody []byte          `contentType:"audio/wav"`
}

func (s *phraseServer) record(ctx context.Context, c *call, in *recordPhraseInput) (*submittedOutput, error) {
	return s.change(ctx, c, in.Prefer, func() (api.Submitted, error) { return s.phrases.Record(ctx, c.who.Subject, in.Phrase, in.RawBody) })
}

type removePhraseInput struct {
	Phrase alerts.PhraseID `path:"phrase" maxLength:"200" doc:"an id of GET /v1/phrases"`
	Prefer string          `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
}

func (s *phraseServer) remove(ctx context.Context, c *call, in *removePhraseInput) (*submittedOutput, error) {
	return s.change(ctx, c, in.Prefer, func() (api.Submitted, error) { return s.phrases.Remove(ctx, c.who.Subject, in.Phrase) })
}

func (s *phraseServer) change(ctx context.Context, c *call, prefer string, submit func() (api.Submitted, error)) (*submittedOutput, error) {
	if err := s.admit(c); err != nil {
		return nil, err
	}
	t, err := submit()
	if err != nil {
		return nil, phraseProblem(err)
	}
	return s.tracker.respondAt(ctx, c, prefer, phrasesPath, t)
}

func phraseProblem(err error) error {
	var voice *api.VoiceError
	var older *api.OlderStationsError
	switch {
	case errors.Is(err, api.ErrUnknownPhrase):
		return api.NewProblem(http.StatusNotFound, "unknown_phrase", err.Error(), "see GET /v1/phrases").At("path.phrase")
	case errors.Is(err, api.ErrNoRecording):
		return api.NewProblem(http.StatusNotFound, "no_recording", err.Error(), "see GET /v1/phrases for its state").At("path.phrase")
	case errors.Is(err, api.ErrSilentPhrase):
		return api.NewProblem(http.StatusUnprocessableEntity, "silent_phrase", err.Error(), "check the microphone, and record it again").At("body")
	case errors.As(err, &voice):
		return api.NewProblem(http.StatusUnprocessableEntity, "bad_phrase", voice.Detail, "send at most 8 seconds as WAV with PCM samples").At("body")
	case errors.Is(err, api.ErrTooManyPhrases):
		return api.NewProblem(http.StatusConflict, "too_many_phrases", err.Error(), "remove recordings that are no longer used")
	case errors.Is(err, api.ErrNoRoom):
		return api.NewProblem(http.StatusInsufficientStorage, "no_room", "there is no room for recordings on this station's disk", "make room, or record at another post")
	case errors.As(err, &older):
		return upgradeFirst("some stations run an older version, which knows no recorded phrases", older)
	}
	return err
}
