package web

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	gzipType       = "application/gzip"
	maintenanceDoc = "Requires an admin, at a police post or centre. The station is asked over the mesh, and the history of changes " +
		"notes it. Problems: `no_box`, `box_no_answer`, `box_refuses`, `older_stations`."
)

// maintenance looks into this or another station.
type maintenance interface {
	Status(ctx context.Context, by alerts.Subject, at alerts.StationID) (api.BoxStatus, error)
	Log(ctx context.Context, by alerts.Subject, at alerts.StationID) (api.BoxLog, error)
	Bundle(ctx context.Context, by alerts.Subject, at alerts.StationID) ([]byte, error)
	Restart(ctx context.Context, by alerts.Subject, at alerts.StationID, how api.RestartBox) (api.BoxRestart, error)
	SetDevices(ctx context.Context, by alerts.Subject, at alerts.StationID, to api.SetBoxDevices) (api.BoxRestart, error)
}

type maintenanceServer struct{ office maintenance } // office may be nil

func (s maintenanceServer) routes(r *router) {
	const at = "/v1/stations/{station}"
	add(r, signedIn, withDoc(get(at+"/status", "get-box-status", "Get a station's status, and its choices of devices", "county"), maintenanceDoc), s.status)
	add(r, signedIn, withDoc(get(at+"/log", "get-box-log", "Get the end of a station's log", "county"), maintenanceDoc), s.log)
	addFile(r, at+"/bundle", "get-box-bundle", "Download a station's debug bundle", gzipType, s.bundle)
	add(r, signedIn, withDoc(post(at+"/restart", "restart-box", "Restart a station", http.StatusAccepted, "county"), maintenanceDoc), s.restart)
	add(r, signedIn, withDoc(post(at+"/devices", "set-box-devices", "Set a station's modem and loudspeaker, and restart it", http.StatusAccepted, "county"), maintenanceDoc), s.setDevices)
}

func (s maintenanceServer) check(c *call) error {
	if !c.who.Has(alerts.Admin) || !c.who.Kind.Trusted() {
		return api.ProblemOf(http.StatusForbidden, "forbidden", alerts.Mistakef("只有管理员可以查看设备，并且要在派出所或指挥中心的站点上操作。",
			"only an admin may look into a station, at a police post or centre"))
	}
	if s.office == nil {
		return api.NewProblem(http.StatusNotFound, "no_route", "this station looks into no other", "ask a police post or centre")
	}
	return nil
}

type boxInput struct {
	Station alerts.StationID `path:"station" maxLength:"64"`
}

type boxOrderInput[T any] struct {
	Station alerts.StationID `path:"station" maxLength:"64"`
	Body    T
}

type boxOutput[T any] struct {
	CacheControl string `header:"Cache-Control"`
	Body         T
}

func fromBox[T any](body T, err error) (*boxOutput[T], error) {
	return &boxOutput[T]{"no-store", body}, err
}

func (s maintenanceServer) status(ctx context.Context, c *call, in *boxInput) (*boxOutput[api.BoxStatus], error) {
	if err := s.check(c); err != nil {
		return nil, err
	}
	return fromBox(s.office.Status(ctx, c.who.Subject, in.Station))
}

func (s maintenanceServer) log(ctx context.Context, c *call, in *boxInput) (*boxOutput[api.BoxLog], error) {
	if err := s.check(c); err != nil {
		return nil, err
	}
	return fromBox(s.office.Log(ctx, c.who.Subject, in.Station))
}

func (s maintenanceServer) bundle(ctx context.Context, c *call, in *boxInput) (*fileOutput, error) {
	if err := s.check(c); err != nil {
		return nil, err
	}
	b, err := s.office.Bundle(ctx, c.who.Subject, in.Station)
	if err != nil {
		return nil, err
	}
	return newFile(fmt.Sprintf("hive-debug-%s.tar.gz", url.QueryEscape(string(in.Station))), gzipType, func(w io.Writer) error {
		_, err := w.Write(b)
		return err
	})
}

func (s maintenanceServer) restart(ctx context.Context, c *call, in *boxOrderInput[api.RestartBox]) (*boxOutput[api.BoxRestart], error) {
	if err := s.check(c); err != nil {
		return nil, err
	}
	return fromBox(s.office.Restart(ctx, c.who.Subject, in.Station, in.Body))
}

func (s maintenanceServer) setDevices(ctx context.Context, c *call, in *boxOrderInput[api.SetBoxDevices]) (*boxOutput[api.BoxRestart], error) {
	if err := s.check(c); err != nil {
		return nil, err
	}
	return fromBox(s.office.SetDevices(ctx, c.who.Subject, in.Station, in.Body))
}
