package web

import (
	"context"
	"io"
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const pairDoc = "Requires an admin at a police post or centre. The box that shows the code becomes the station when it next asks, within " +
	"half a minute; GET /v1/stations then lists it. Problems: `unknown_code`, `has_box`, `not_by_code`, `code_used`, `being_paired`, " +
	"`too_many_tries`, `no_authority`."

// Pairing lets boxes into the county by the codes that they show. Its errors are *api.Problem.
type Pairing interface {
	Pair(ctx context.Context, by alerts.Subject, p api.PairRequest) (api.Paired, error)
	// Preparation returns the file that tells boxes their county.
	Preparation() ([]byte, error)
}

type pairingServer struct{ pairing Pairing } // pairing may be nil

func (s pairingServer) routes(r *router) {
	add(r, signedIn, withDoc(post("/v1/pairings", "pair-box", "Pair a box by its code", http.StatusAccepted, "county"), pairDoc), s.pair)
	add(r, signedIn, get("/v1/preparation", "get-preparation", "Download county.json, the file for all boxes", "county"), s.preparation)
}

func (s pairingServer) check(c *call) error {
	if err := mayChangePeople(c.who); err != nil {
		return api.ProblemOf(http.StatusForbidden, problemOf(err).Code,
			alerts.Mistakef("只有管理员可以准备和配对设备，并且要在派出所或指挥中心的站点上操作。", "only an admin may prepare and pair boxes, at a police post or centre"))
	}
	if s.pairing == nil {
		return api.NewProblem(http.StatusNotFound, "no_pairing", "this station pairs no boxes", "")
	}
	return nil
}

type pairInput struct{ Body api.PairRequest }

type pairOutput struct{ Body api.Paired }

func (s pairingServer) pair(ctx context.Context, c *call, in *pairInput) (*pairOutput, error) {
	if err := s.check(c); err != nil {
		return nil, err
	}
	paired, err := s.pairing.Pair(ctx, c.who.Subject, in.Body)
	return &pairOutput{paired}, err
}

func (s pairingServer) preparation(_ context.Context, c *call, _ *struct{}) (*fileOutput, error) {
	if err := s.check(c); err != nil {
		return nil, err
	}
	file, err := s.pairing.Preparation()
	if err != nil {
		return nil, err
	}
	return newFile("county.json", "application/json", func(w io.Writer) error {
		_, err := w.Write(file)
		return err
	})
}
