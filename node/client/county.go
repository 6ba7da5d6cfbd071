package client

import (
	"context"

	"hivemesh/node/api"
)

// SignIn opens a session. The client itself stays as it is: pass the token to WithToken, or use As.
func (c *Client) SignIn(ctx context.Context, form api.SignInForm) (session api.SessionBody, err error) {
	err = c.Post(ctx, "/v1/session", form, &session)
	return session, err
}

// As opens a session and returns a client that uses it.
func (c *Client) As(ctx context.Context, form api.SignInForm) (*Client, error) {
	session, err := c.SignIn(ctx, form)
	if err != nil {
		return nil, err
	}
	return c.WithToken(session.Token), nil
}

// Stations returns the county's stations; the first is the one that answers.
func (c *Client) Stations(ctx context.Context) ([]api.StationView, error) {
	var all api.StationsResponse
	err := c.Get(ctx, "/v1/stations", &all)
	return all.Stations, err
}

// Cells returns the county's cells.
func (c *Client) Cells(ctx context.Context) ([]api.CellView, error) {
	var all api.CellsResponse
	err := c.Get(ctx, "/v1/cells", &all)
	return all.Cells, err
}

// People returns everybody whom the session may see.
func (c *Client) People(ctx context.Context) ([]api.PersonView, error) {
	var all api.PeopleResponse
	err := c.Get(ctx, "/v1/people", &all)
	return all.People, err
}

// Mesh returns members, cells and records as the station sees them.
func (c *Client) Mesh(ctx context.Context) (mesh api.MeshInfo, err error) {
	err = c.Get(ctx, "/v1/mesh", &mesh)
	return mesh, err
}
