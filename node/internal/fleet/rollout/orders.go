package rollout

import (
	"context"
	"errors"
	"io"
	"net/http"
	"os"
	"slices"
	"syscall"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/cluster/mapfile"
	"hivemesh/node/api"
	"hivemesh/node/release"
)

func problem(status int, code string, text alerts.Text) *api.Problem {
	return api.NewProblem(status, code, text.En, "").InChinese(text.Zh)
}

func conflict(code, zh, en string, args ...any) *api.Problem {
	return problem(http.StatusConflict, code, alerts.Textf(zh, en, args...))
}

// Upload checks a release file, stores its packages and offers it to the county. Nothing is stored unless all of it is good.
func (u *Upgrader) Upload(ctx context.Context, by alerts.Subject, file io.Reader) (api.Submitted, error) {
	key, err := u.cfg.Box.keyFor(u.cfg.Records.Directory().Offered())
	if err != nil {
		return api.Submitted{}, problem(http.StatusConflict, "upgrades_off", alerts.TextOf(err))
	}
	if err := u.mayReplace(); err != nil {
		return api.Submitted{}, err
	}
	if !u.packages.uploading.TryLock() {
		return api.Submitted{}, api.NewProblem(http.StatusConflict, "upload_busy", "this station is receiving another release; try again when that is finished", "")
	}
	defer u.packages.uploading.Unlock()
	set, err := u.store(file, key)
	if err != nil {
		return api.Submitted{}, uploadProblem(err)
	}
	if err := u.mayReplace(); err != nil { // an upload takes minutes
		return api.Submitted{}, err
	}
	return u.cfg.Door.Govern(ctx, by, uuid.NewString(), set)
}

func (u *Upgrader) mayReplace() error {
	if err := u.noWave(); err != nil {
		return err
	}
	if older := u.cfg.County.OlderStations(alerts.FormatRollout); len(older) > 0 {
		return conflict("older_stations", "有 %d 个站点的程序太旧，还不支持远程升级，如 %s。请技术人员先手动升级它们",
			"%d stations run a version that knows no upgrades over the mesh, such as %s; upgrade them by hand first", len(older), u.names().of(older[:min(len(older), 10)]))
	}
	return nil
}

func (u *Upgrader) noWave() error {
	if r := u.cfg.Records.Directory().Offered(); r != nil && len(r.Wave) > 0 {
		return conflict("upgrade_running", "%s 正在安装 %s。请先暂停升级，等它们装完再试", "%s are installing %s; stop the upgrade, and try again when they have finished",
			u.names().of(r.Wave), r.Version)
	}
	return nil
}

func (u *Upgrader) store(file io.Reader, key release.Key) (*alerts.ReleaseSet, error) {
	store := u.cfg.Mesh.Packages()
	var files []*os.File
	defer func() {
		for _, f := range files {
			store.Discard(f)
		}
	}()
	s, m, err := release.Read(file, key, func(p release.Package, from io.Reader) error {
		if err := store.Room(p.Size); err != nil {
			return err
		}
		f, err := store.New()
		if err == nil {
			files = append(files, f)
			_, err = io.Copy(f, from)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	if err := u.checkNewer(m); err != nil {
		return nil, err
	}
	set := &alerts.ReleaseSet{Version: m.Version, Manifest: s.Manifest, Signature: s.Signature}
	for _, f := range files {
		name, err := store.Keep(f)
		if err != nil {
			return nil, err
		}
		set.Pieces = append(set.Pieces, name.Pieces)
	}
	return set, nil
}

// checkNewer takes the offered release again only where its packages are missing, as after a restore.
func (u *Upgrader) checkNewer(m release.Manifest) error {
	r := u.cfg.Records.Directory().Offered()
	lacks := slices.ContainsFunc(m.Packages, func(p release.Package) bool { return !u.cfg.Mesh.Packages().Has(hashOf(p)) })
	switch again := r != nil && r.Version == m.Version; {
	case again && !lacks:
		return conflict("not_newer", "版本 %s 已经上传过了。要修正问题，请发布版本号更高的升级包", "version %s is offered already; to correct it, release a higher version", m.Version)
	case !again && release.Compare(m.Version, u.cfg.Box.Version) <= 0:
		return conflict("not_newer", "这个升级包是 %s，不比本站现在的 %s 新。请上传版本号更高的升级包", "the release is %s, which is not newer than this station's %s; upload a higher version",
			m.Version, u.cfg.Box.Version)
	}
	return nil
}

// uploadProblem speaks to the clerk, who was handed one file and knows neither its parts nor how it was made.
func uploadProblem(err error) error {
	var mistake *alerts.Mistake
	switch {
	case errors.Is(err, mapfile.ErrNoRoom), errors.Is(err, syscall.ENOSPC):
		return problem(http.StatusInsufficientStorage, "no_room", alerts.Textf("本站的磁盘放不下升级包。请到另一个派出所或中心上传，或请技术人员腾出空间",
			"this station's disk has no room for the release; make room, or upload it at another post"))
	case errors.Is(err, release.ErrUnsigned):
		return api.NewProblem(http.StatusUnprocessableEntity, "unsigned_release",
			"this file is not signed with the county's release key; ask the technician for the signed .release file, and upload that", "").At("body")
	case errors.Is(err, release.ErrDamaged):
		return api.NewProblem(http.StatusUnprocessableEntity, "bad_release",
			"this file is incomplete or damaged; upload it again, and if that fails too, ask the technician for a new copy", "").At("body")
	case errors.As(err, &mistake):
		return problem(http.StatusUnprocessableEntity, "bad_release", alerts.Textf("这个升级包不能用。请把原因告诉技术人员：%s",
			"this release cannot be used; tell the technician why: %s", alerts.TextOf(err))).At("body")
	}
	return err
}

func errNoRelease() error {
	return api.NewProblem(http.StatusConflict, "no_release", "no release is offered; upload one first", "")
}

// Withdraw ends the rollout. Stations that have kept the release go on with it.
func (u *Upgrader) Withdraw(ctx context.Context, by alerts.Subject) (api.Submitted, error) {
	if u.cfg.Records.Directory().Offered() == nil {
		return api.Submitted{}, errNoRelease()
	}
	if err := u.noWave(); err != nil {
		return api.Submitted{}, err
	}
	return u.cfg.Door.Govern(ctx, by, uuid.NewString(), &alerts.ReleaseSet{})
}

// Order starts, stops or resumes the rollout.
func (u *Upgrader) Order(ctx context.Context, by alerts.Subject, o api.UpgradeOrder) (api.Submitted, error) {
	r := u.cfg.Records.Directory().Offered()
	if r == nil {
		return api.Submitted{}, errNoRelease()
	}
	o.First = slices.Compact(slices.Sorted(slices.Values(o.First)))
	if err := checkOrder(r, o, u.names()); err != nil {
		return api.Submitted{}, err
	}
	return u.cfg.Door.Govern(ctx, by, uuid.NewString(), &alerts.RolloutOrdered{Order: o.Order, After: r.Index, First: o.First, Hold: o.Hold})
}

func checkOrder(r *alerts.Rollout, o api.UpgradeOrder, known stationNames) error {
	invalid := func(zh, en string, args ...any) error {
		return problem(http.StatusUnprocessableEntity, "invalid", alerts.Textf(zh, en, args...)).At("body.first")
	}
	switch starts := o.Order == alerts.RolloutStart; {
	case o.Version != "" && o.Version != r.Version:
		return conflict("other_release", "现在的升级包是 %s，不是 %.96q。请刷新后再看", "the release that is offered is %s, not %.96q; look again", r.Version, o.Version)
	case starts && (len(o.First) == 0 || len(o.First) > alerts.MaxFirst):
		return invalid("请选 1 到 %d 个站点先升级", "name 1 to %d stations that go first", alerts.MaxFirst)
	case !starts && (len(o.First) > 0 || o.Hold):
		return invalid("只有开始升级时才能选先行站点", "first and hold belong to the order start")
	case !starts && len(r.First) == 0:
		return api.NewProblem(http.StatusConflict, "not_started", "the upgrade has not been started; choose the stations that go first", "")
	case o.Order == alerts.RolloutRest && r.Stopped:
		return api.NewProblem(http.StatusConflict, "upgrade_stopped", "the upgrade is stopped; resume or retry it first", "")
	case o.Order == alerts.RolloutRest && !anyKept(r):
		return api.NewProblem(http.StatusConflict, "none_kept", "no station has kept the release yet; wait for the first, or choose others", "")
	}
	for _, s := range o.First {
		if _, ok := known[s]; !ok {
			return invalid("本县没有已入网的站点 %.96q", "the county has no station %.96q that has joined; hive upgrade --all lists them", s)
		}
	}
	return nil
}
