package web

import (
	"bytes"
	"context"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/textfile"
)

const (
	mediaPath = "/v1/media"
	// photoID is the operation that uploads a photo.
	photoID = "add-photo"
	// showPhotoID is the operation that returns one.
	showPhotoID = "get-photo"
	// maxPhotoBody is the size limit of a photo as cameras make it.
	maxPhotoBody = 8 << 20
	// photoTimeout is how long the station searches other stations for a photo.
	photoTimeout = 10 * time.Second
	// photoRetryAfter is when clients may ask again for a photo that was not found, in seconds.
	photoRetryAfter = 10
	// photoPolicy forbids a photo to run or load anything, whatever it contains.
	photoPolicy = "default-src 'none'; sandbox"
)

const photoDoc = "The body is a photo, as JPEG or PNG of at most 8 MiB and 25 megapixels, or a voice message, as WAV (PCM) of at most " +
	"60 seconds and 8 MiB. The station re-encodes it, a photo upright and at most 1600 pixels long, a voice message with 8000 samples " +
	"a second of 16 bits, which removes all metadata, and returns its " +
	"SHA-256. Name that in an event (photo or voice of a clue or note, evidence) within a day, or it is deleted. Whoever may see the event may " +
	"get it."

const showPhotoDoc = "A JPEG or WAV, for everybody who may see an event or clue card that names it; a warning's recording is for its desks. 503 with Retry-After: it exists, but " +
	"no reachable station has it now. 409 photo_at_post: this station may not hold it; police posts and centres do. " +
	"410 photo_lost: neither the station that took it nor any post or centre has it."

// photoServer takes and serves photos and voice messages.
type photoServer struct {
	county    County
	incidents Incidents
	photos    Photos
	attempts  *attemptLimits
	warnings  warnings // may be nil
}

func newPhotoServer(p *parts) *photoServer {
	return &photoServer{county: p.county, incidents: p.incidents, photos: p.photos, attempts: p.attempts, warnings: p.warnings}
}

func (s *photoServer) routes(r *router) {
	photo, shown := photoOperations()
	add(r, signedIn, photo, s.addPhoto)
	add(r, signedIn, shown, s.showPhoto)
}

type photoInput struct {
	RawBody []byte `contentType:"image/jpeg"`
}

type photoOutput struct{ Body api.PhotoResponse }

type showPhotoInput struct {
	Hash string `path:"hash" pattern:"^[0-9a-f]{64}$"`
}

type showPhotoOutput struct {
	ContentType  string `header:"Content-Type"`
	CacheControl string `header:"Cache-Control"`
	Policy       string `header:"Content-Security-Policy"`
	Body         []byte
}

func photoOperations() (add, show huma.Operation) {
	add = huma.Operation{
		Method: http.MethodPost, Path: mediaPath, OperationID: photoID, Summary: "Upload a photo or voice message", Description: photoDoc,
		DefaultStatus: http.StatusCreated, Tags: []string{"incidents"}, MaxBodyBytes: maxPhotoBody,
	}
	show = huma.Operation{
		Method: http.MethodGet, Path: mediaPath + "/{hash}", OperationID: showPhotoID, Summary: "Get a photo or voice message", Description: showPhotoDoc,
		Tags: []string{"incidents"},
	}
	return add, show
}

func (s *photoServer) addPhoto(_ context.Context, c *call, in *photoInput) (*photoOutput, error) {
	if _, err := limitResident(s.attempts, c, photoID); err != nil {
		return nil, err
	}
	h, err := s.photos.KeepPhoto(in.RawBody)
	if is := textfile.Signature(in.RawBody); errors.Is(err, api.ErrNotAPhoto) && is != "" {
		return nil, notAPhoto("this is " + is + ", which cannot be read")
	}
	if err != nil {
		return nil, photoProblem(err)
	}
	out := &photoOutput{}
	out.Body.SHA256 = h
	return out, nil
}

func (s *photoServer) showPhoto(ctx context.Context, c *call, in *showPhotoInput) (*showPhotoOutput, error) {
	var h alerts.Hash
	if err := h.UnmarshalText([]byte(in.Hash)); err != nil {
		return nil, unknownPhoto()
	}
	rules := s.county.Rules()
	seen := slices.ContainsFunc(s.photos.IncidentsWithPhoto(h), func(i *alerts.Incident) bool {
		return rules.MayGetMedia(c.who.Subject, i, h) || i.MergedInto != "" && rules.MayGetMedia(c.who.Subject, mergeTarget(s.incidents, i), h)
	})
	if !seen && s.warnings != nil {
		list := s.warnings.List(c.who.Subject)
		seen = list.MaySend && !h.IsZero() && slices.ContainsFunc(list.Warnings, func(w api.WarningView) bool { return w.Voice.SHA256 == h })
	}
	if !seen {
		return nil, unknownPhoto()
	}
	ctx, cancel := context.WithTimeout(ctx, photoTimeout)
	defer cancel()
	photo, err := s.photos.Photo(ctx, h)
	if err != nil {
		return nil, photoProblem(err)
	}
	// No caching: the next person to sign in on this browser may have fewer rights.
	kind := "image/jpeg"
	if bytes.HasPrefix(photo, []byte("RIFF")) {
		kind = "audio/wav"
	}
	return &showPhotoOutput{ContentType: kind, CacheControl: "no-store", Policy: photoPolicy, Body: photo}, nil
}

func unknownPhoto() *api.Problem {
	return api.NewProblem(http.StatusNotFound, "unknown_photo", "there is no such photo, or you may not see its incident",
		"a new photo may take seconds to arrive; photos of clues are only for those who work the incident, until a dispatcher puts them on the clue card").At("path.hash")
}

func notAPhoto(detail string) *api.Problem {
	return api.NewProblem(http.StatusUnsupportedMediaType, "not_a_photo", detail, "send a photo as JPEG or PNG, or a voice message as WAV").At("body")
}

func photoProblem(err error) error {
	var voice *api.VoiceError
	switch {
	case errors.As(err, &voice):
		return api.NewProblem(http.StatusUnprocessableEntity, "bad_voice", voice.Detail, "send at most 60 seconds as WAV with PCM samples").At("body")
	case errors.Is(err, api.ErrNotAPhoto):
		return notAPhoto(api.ErrNotAPhoto.Error())
	case errors.Is(err, api.ErrPhotoTooLarge):
		return api.NewProblem(http.StatusRequestEntityTooLarge, "photo_too_large", strings.ReplaceAll(err.Error(), "\n", ": "),
			"scale it down, as the station's own pages do").At("body")
	case errors.Is(err, api.ErrNoRoom):
		return api.NewProblem(http.StatusInsufficientStorage, "no_room", api.ErrNoRoom.Error(), "send the event without the photo, or upload the photo to another station")
	case errors.Is(err, api.ErrPhotoAtPost):
		return api.NewProblem(http.StatusConflict, "photo_at_post", api.ErrPhotoAtPost.Error(), "sign in at a police post or centre, and open the incident there")
	case errors.Is(err, api.ErrPhotoLost):
		return api.NewProblem(http.StatusGone, "photo_lost", api.ErrPhotoLost.Error(), "ask whoever took it to send it again")
	case errors.Is(err, api.ErrPhotoNotHere):
		p := api.NewProblem(http.StatusServiceUnavailable, "photo_not_here", api.ErrPhotoNotHere.Error(), "retry later; the rest of the incident is available")
		p.Header = http.Header{"Retry-After": {strconv.Itoa(photoRetryAfter)}}
		return p
	}
	return err
}
