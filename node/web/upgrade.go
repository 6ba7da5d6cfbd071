package web

import (
	"context"
	"errors"
	"io"
	"net/http"
	"os"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/release"
)

const (
	upgradePath = "/v1/upgrade"
	releasePath = upgradePath + "/release"
)

// Upgrades rolls releases out over the mesh. Its changes fail with an *api.Problem, or like Governor.Govern.
type Upgrades interface {
	Progress(context.Context) api.Upgrade
	// Upload also returns the errors of file.
	Upload(ctx context.Context, by alerts.Subject, file io.Reader) (api.Submitted, error)
	Withdraw(ctx context.Context, by alerts.Subject) (api.Submitted, error)
	Order(ctx context.Context, by alerts.Subject, o api.UpgradeOrder) (api.Submitted, error)
}

type upgradeServer struct {
	upgrades Upgrades // nil: this station has no part in them
	tracker  eventTracker
}

func (s upgradeServer) routes(r *router) {
	const who = "Requires an admin at a police post or centre. "
	add(r, signedIn, withDoc(get(upgradePath, "get-upgrade", "Get the progress of an upgrade", "county"), who+"Lists every station, trouble first."), s.progress)
	add(r, signedIn, withDoc(post(upgradePath, "order-upgrade", "Start, stop or resume an upgrade", 202, "county"),
		who+"A stop does not interrupt installations that have begun."), s.order)
	upload := withDoc(post(releasePath, "upload-release", "Upload a release", 202, "county"),
		who+"The body is the file that `hive release sign` writes. It replaces the release before; nothing is installed before the order start.")
	upload.MaxBodyBytes = release.MaxFile
	add(r, signedIn, upload, s.upload)
	r.api.OpenAPI().Paths[releasePath].Post.RequestBody = &huma.RequestBody{Required: true, Content: map[string]*huma.MediaType{ // after registration, or huma would read the body
		"application/octet-stream": {Schema: &huma.Schema{Type: huma.TypeString, Format: "binary"}}}}
	withdraw := withDoc(post(releasePath, "withdraw-release", "Withdraw the release", 202, "county"), who+"Stations that have installed it keep it.")
	withdraw.Method = http.MethodDelete
	add(r, signedIn, withdraw, s.withdraw)
}

func (s upgradeServer) admit(c *call) error {
	const zh = "只有管理员在派出所或中心才能管理升级"
	switch {
	case !c.who.Has(alerts.Admin):
		return needsAdmin("only an admin may see and order upgrades").InChinese(zh)
	case !c.who.Kind.Trusted():
		return postsOnly("upgrades are ordered at police posts and centres").InChinese(zh)
	case s.upgrades == nil:
		return api.NewProblem(http.StatusNotFound, "no_upgrades", "this station has no part in upgrades", "use another police post or centre")
	}
	return nil
}

type upgradeOutput struct {
	CacheControl string `header:"Cache-Control"`
	Body         api.Upgrade
}

func (s upgradeServer) progress(ctx context.Context, c *call, _ *struct{}) (*upgradeOutput, error) {
	if err := s.admit(c); err != nil {
		return nil, err
	}
	return &upgradeOutput{CacheControl: "no-store", Body: s.upgrades.Progress(ctx)}, nil
}

type upgradeOrderInput struct {
	Prefer string `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Body   api.UpgradeOrder
}

func (s upgradeServer) order(ctx context.Context, c *call, in *upgradeOrderInput) (*submittedOutput, error) {
	return s.change(ctx, c, in.Prefer, func() (api.Submitted, error) { return s.upgrades.Order(ctx, c.who.Subject, in.Body) })
}

func (s upgradeServer) withdraw(ctx context.Context, c *call, in *removeMapInput) (*submittedOutput, error) {
	return s.change(ctx, c, in.Prefer, func() (api.Submitted, error) { return s.upgrades.Withdraw(ctx, c.who.Subject) })
}

func (s upgradeServer) upload(ctx context.Context, c *call, in *setMapInput) (*submittedOutput, error) {
	return s.change(ctx, c, in.Prefer, func() (api.Submitted, error) {
		if err := in.ctx.SetReadDeadline(time.Now().Add(mapBodyTime)); err != nil && !errors.Is(err, http.ErrNotSupported) {
			return api.Submitted{}, err
		}
		r, _ := humago.Unwrap(in.ctx)
		t, err := s.upgrades.Upload(ctx, c.who.Subject, r.Body)
		if err != nil {
			_, _ = io.Copy(io.Discard, r.Body) // a browser that is cut off while it sends shows no answer
		}
		if errors.Is(err, os.ErrDeadlineExceeded) {
			err = api.NewProblem(http.StatusRequestTimeout, "too_slow", "the upload took too long", "upload it over a faster link").InChinese("网络太慢，没有传完。请换一个网络再传")
		}
		return t, err
	})
}

func (s upgradeServer) change(ctx context.Context, c *call, prefer string, submit func() (api.Submitted, error)) (*submittedOutput, error) {
	if err := s.admit(c); err != nil {
		return nil, err
	}
	t, err := submit()
	if err != nil {
		return nil, err
	}
	return s.tracker.respondAt(ctx, c, prefer, upgradePath, t)
}
