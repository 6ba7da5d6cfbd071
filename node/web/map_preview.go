package web

import (
	"context"
	"net/http"

	"hivemesh/node/api"
)

const checkMapDoc = "Takes the form of POST /v1/map, builds the map and changes nothing. This station keeps one preview for each admin, for an hour."

const confirmMapDoc = "Requires the admin who made the preview, at the same station. 409 if the preview has expired, or the map in force has changed since."

func (s *mapServer) previewRoutes(r *router) {
	check := withDoc(post(mapPath+"/check", "check-map", "Preview a base map", 200, "county"), checkMapDoc)
	check.MaxBodyBytes = maxMapBody
	add(r, signedIn, check, s.checkMap)
	r.api.OpenAPI().Paths[check.Path].Post.RequestBody = mapForm() // as for setMap
	add(r, signedIn, withDoc(post(mapPath+"/confirm", "confirm-map", "Put a previewed base map in force", 202, "county"), confirmMapDoc), s.confirmMap)
}

func noPreviews() error {
	return api.NewProblem(http.StatusNotFound, "no_previews", "this station previews no base map; use another police post or centre", "")
}

type mapPreviewOutput struct{ Body api.MapPreview }

func (s *mapServer) checkMap(ctx context.Context, c *call, in *setMapInput) (*mapPreviewOutput, error) {
	r, err := admitMap(c, in.ctx)
	if err != nil {
		return nil, err
	}
	if s.previews == nil {
		return nil, noPreviews()
	}
	up, err := s.previews.CheckMap(r.ContentLength)
	if err != nil {
		return nil, mapProblem(err)
	}
	defer up.Close()
	wish, _, err := readMapForm(r, up.Add)
	if err != nil {
		return nil, mapProblem(err)
	}
	preview, err := up.Preview(ctx, c.who.Subject, wish)
	if err != nil {
		return nil, mapProblem(err)
	}
	return &mapPreviewOutput{Body: preview}, nil
}

type confirmMapInput struct {
	Prefer string `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Body   api.ConfirmMapRequest
}

func (s *mapServer) confirmMap(ctx context.Context, c *call, in *confirmMapInput) (*submittedOutput, error) {
	if err := mayChangePeople(c.who); err != nil {
		return nil, aboutMaps(err)
	}
	if s.previews == nil {
		return nil, noPreviews()
	}
	t, err := s.previews.ConfirmMap(ctx, c.who.Subject, in.Body.Confirm)
	if err != nil {
		return nil, mapProblem(err)
	}
	return s.tracker.respondAt(ctx, c, in.Prefer, mapPath, t)
}
