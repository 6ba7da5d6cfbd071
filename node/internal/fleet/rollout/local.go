package rollout

import (
	"context"
	"errors"
	"io"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/node/release"
)

const (
	// settleTime is how long a new version must be in reach without a break before it is called healthy.
	settleTime = 10 * time.Second
	// drainTime bounds the wait for others to take over. A kiosk that reaches no other station never leaves.
	drainTime = 10 * time.Second
	// installerTime is how long the installer may leave a request lying before the box counts as having none. It waits a
	// quarter of an hour for dpkg, and then answers.
	installerTime = 16 * time.Minute
	// setbackTime is how long a station stands by the reason for which it gave up a turn.
	setbackTime = time.Minute
	// verifyEvery is how soon a key that was put on the box is noticed.
	verifyEvery = time.Minute
)

// local is this station's own way through a rollout.
type local struct {
	cfg      Config
	log      *zap.Logger
	post     *messenger
	packages *packages

	installer    release.State
	inReachSince time.Time // in trial

	attempt    uint64 // for which the next four hold
	verifiedAt time.Time
	manifest   release.Manifest
	unverified state
	unanswered bool // the installer left a request lying

	wasReady bool   // since this program started
	answered uint64 // see report.Wave
	asked    string // the request that the installer has not answered
	askedAt  time.Time
	drained  bool // for an installation
	filled   bool // the spool may have files

	setback      report
	setbackUntil time.Time
}

// recover takes back a request from before a restart: the situation in which it was made is over.
func (l *local) recover() {
	if l.cfg.Box.Spool == "" {
		return
	}
	l.filled = true
	l.withdraw()
}

// followInstaller reads the installer's state, ends a trial, and cleans up after the answer. It reports whether to go on looking.
func (l *local) followInstaller() bool {
	in, err := l.cfg.Box.installer()
	l.cfg.Mesh.AnnounceFormat(formatOf(in, err))
	if err != nil {
		l.log.Debug("installer's state not read", zap.Error(err))
		return true
	}
	if l.installer = in; in.Request == l.asked {
		l.asked = ""
	}
	if in.Phase == release.Trial && in.Version == l.cfg.Box.Version {
		l.endTrial()
	}
	busy := in.MayGoBack() || l.asked != ""
	if !busy {
		l.undrain()
	}
	return busy
}

func (l *local) endTrial() {
	switch {
	case !inReach(l.cfg.Records, l.cfg.Self):
		l.inReachSince = time.Time{}
	case l.inReachSince.IsZero():
		l.inReachSince = time.Now()
	case time.Since(l.inReachSince) >= settleTime:
		if err := l.cfg.Box.Spool.Healthy(l.cfg.Box.Version); err != nil {
			l.log.Warn("could not tell the installer that this version is healthy", zap.Error(err))
		}
	}
}

func (l *local) undrain() {
	if l.drained {
		l.drained = false
		l.cfg.Undrain()
	}
}

// clearSpool is not called after a withdrawal: an installer that is still preparing would take missing files for a failure.
func (l *local) clearSpool() {
	if !l.filled || l.installer.MayGoBack() || l.asked != "" {
		return
	}
	l.filled = false
	if err := l.cfg.Box.Spool.Clear(); err != nil {
		l.log.Warn("spool not cleared", zap.Error(err))
	}
}

// rest is takePart while no release is offered.
func (l *local) rest() {
	l.packages.want(nil)
	if l.asked != "" {
		l.withdraw()
	}
	l.clearSpool()
}

// takePart fetches what is needed, uses or passes this station's turn, and returns how it stands.
func (l *local) takePart(ctx context.Context, r *alerts.Rollout) report {
	l.verify(r)
	if l.asked != "" {
		l.reconsider(r)
	}
	s := l.situation(r)
	own := assess(s)
	l.wantPackages(r, own.State)
	if own.State.settled() {
		l.clearSpool()
	}
	if own.State == ready && time.Now().Before(l.setbackUntil) {
		own = l.setback
	}
	if slices.Contains(r.Wave, l.cfg.Self) && l.answered != r.WaveIndex {
		// A turn from before this program was first ready is passed: the program before it may have given that back already.
		if own.State == ready && l.wasReady {
			own = l.useTurn(ctx, r)
		}
		l.answered = r.WaveIndex
	}
	l.wasReady = l.wasReady || own.State == ready
	own.Attempt, own.Wave, own.Running = r.Attempt, l.answered, l.cfg.Box.Version
	for _, c := range s.cells {
		own.Votes = append(own.Votes, c.id)
	}
	return own.bounded()
}

func (l *local) verify(r *alerts.Rollout) {
	if l.attempt != r.Attempt {
		l.attempt, l.unanswered, l.verifiedAt = r.Attempt, false, time.Time{}
	}
	if l.verifiedAt.IsZero() || l.unverified != "" && time.Since(l.verifiedAt) >= verifyEvery {
		l.verifiedAt = time.Now()
		l.manifest, l.unverified = l.cfg.Box.verify(r)
	}
}

// wantPackages has posts and centres hold all packages, for others. A box holds its own, from when the rollout comes to it until
// it has no more use for them. The manifest is empty unless this station has checked its signature.
func (l *local) wantPackages(r *alerts.Rollout, st state) {
	switch {
	case l.cfg.Records.IsPost(l.cfg.Self):
		l.packages.want(names(r, l.manifest, l.manifest.Packages))
	case st == queued:
		l.packages.pause(names(r, l.manifest, l.manifest.For(l.cfg.Box.Arch)))
	case st.settled():
		l.packages.want(nil)
	default:
		l.packages.want(names(r, l.manifest, l.manifest.For(l.cfg.Box.Arch)))
	}
}

func (l *local) situation(r *alerts.Rollout) situation {
	records, self, box := l.cfg.Records, l.cfg.Self, l.cfg.Box
	own := l.manifest.For(box.Arch)
	s := situation{
		self: self, rollout: r, running: box.Version, installer: l.installer, asked: l.asked != "", unable: l.unverified,
		packages: l.packages.lack(names(r, l.manifest, own)), inReach: inReach(records, self), drained: records.Draining() && !l.drained,
		up: map[alerts.StationID]bool{},
	}
	switch {
	case s.unable != "":
	case box.Spool == "" || box.Version == "" || l.unanswered:
		s.unable = noInstaller
	case len(own) == 0:
		s.unable = noPackage
	}
	if _, over := r.Outcomes[self]; over && box.Version == r.Version {
		return s // nothing else matters, and this goes on for months
	}
	s.open = l.cfg.Guard.At(self)
	members := records.Members()
	needsRelays := slices.ContainsFunc(members, gossip.Member.Relayed)
	for _, m := range members {
		s.up[m.Station] = m.Alive
		if needsRelays && m.Kind.Trusted() && !m.Relayed() && records.IsPost(m.Station) {
			s.relays = append(s.relays, m)
		}
	}
	for _, id := range records.KnownCells() {
		if status, _ := records.Status(id); slices.Contains(status.Voters, self) && records.Directory().CurrentCell(id) == id {
			s.cells = append(s.cells, cell{id, status.Voters})
		}
	}
	return s
}

// useTurn hands the release to the installer, unless something speaks against it at the last moment.
func (l *local) useTurn(ctx context.Context, r *alerts.Rollout) report {
	own := l.handOver(ctx, r)
	if own.State != installing {
		l.log.Info("turn to upgrade passed", zap.String("why", string(own.State)))
		l.setback, l.setbackUntil = own, time.Now().Add(setbackTime)
		l.undrain()
	}
	return own
}

func (l *local) handOver(ctx context.Context, r *alerts.Rollout) report {
	spool := l.cfg.Box.Spool
	l.filled = true
	err := spool.Put(signed(r), l.cfg.Box.Arch, func(p release.Package) (io.ReadCloser, error) { return l.cfg.Mesh.Packages().Open(hashOf(p)) })
	if err != nil {
		return l.spoolFailed(err)
	}
	l.drained = true
	l.cfg.Drain(ctx, drainTime)
	confirmed := l.post.confirmVoters(ctx, l.situation(r).cells)
	now := l.cfg.Records.Directory().Offered()
	if ctx.Err() != nil || now == nil || now.WaveIndex != r.WaveIndex || !slices.Contains(now.Wave, l.cfg.Self) {
		return report{State: queued}
	}
	s := l.situation(now)
	for _, c := range s.cells {
		for _, v := range c.voters {
			s.up[v] = s.up[v] && slices.Contains(confirmed[v], c.id)
		}
	}
	if own := assess(s); own.State != ready {
		return own
	}
	id := requestID(now)
	if err := spool.Request(release.Request{ID: id, Version: r.Version}); err != nil {
		return l.spoolFailed(err)
	}
	l.log.Info("release handed to the installer", zap.String("version", r.Version))
	l.asked, l.askedAt = id, time.Now()
	return report{State: installing}
}

func (l *local) spoolFailed(err error) report {
	l.log.Warn("release not put into the spool", zap.Error(err))
	if errors.Is(err, release.ErrDamaged) {
		l.packages.doubt()
		return report{State: fetching}
	}
	return report{State: noRoom}
}

// reconsider withdraws a request that the installer has not taken yet, if the station would not make it now.
func (l *local) reconsider(r *alerts.Rollout) {
	s := l.situation(r)
	s.asked = false
	late := time.Since(l.askedAt) > installerTime
	if st := assess(s).State; !late && (st == ready || st.busy()) {
		return
	}
	if l.withdraw() {
		l.unanswered = late
	}
}

func (l *local) withdraw() bool {
	withdrawn, err := l.cfg.Box.Spool.Withdraw()
	if err != nil {
		l.log.Warn("request to the installer not withdrawn", zap.Error(err))
	}
	if withdrawn {
		l.asked = ""
		l.undrain()
	}
	return withdrawn
}
