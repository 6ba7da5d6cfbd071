package node

import (
	"context"
	"os"
	"path/filepath"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/host/config"
)

// leaveReadyTimeout is how long a station that was started only to leave waits until it has found the others.
const leaveReadyTimeout = 15 * time.Second

// ErrLeft is delivered by Done after the station has left its county for good. The caller then closes it.
var ErrLeft = alerts.Mistakef("本站已永久退出本县", "this station has left the county for good")

// Leave takes this station out of its county for good: its pending events are handed to others, it gives up its
// votes, and no station waits for it any more. Done then delivers ErrLeft; the station cannot be opened again. After
// an error the station continues as before, and Leave can be retried.
func (n *Node) Leave(ctx context.Context) error {
	if _, err := os.Stat(filepath.Join(n.cfg.Dir, config.AuthorityDir)); err == nil {
		return alerts.Mistakef("本站存有本县的根密钥，没有它就不能加入或清退站点。请先把它转走（hive authority export，再到另一个站点运行 hive authority restore），然后删除 %s",
			"this station holds the county's authority, without which no station can join or be expelled. Move it first (hive authority export, hive authority restore at another station), then remove %s",
			filepath.Join(n.cfg.Dir, config.AuthorityDir))
	}
	for begin := time.Now(); n.peer.Ready() != nil && time.Since(begin) < leaveReadyTimeout; {
		select {
		case <-ctx.Done():
			return alerts.Mistakef("等到超时也没有联系上其他站点：%v", "the station found no other station before the timeout: %v", n.peer.Ready())
		case <-time.After(100 * time.Millisecond):
		}
	}
	if err := n.peer.Leave(ctx, func() { n.door.SetLeaving(true) }); err != nil {
		if n.checkNotLeft() == nil { // otherwise its departure is announced already, and only Leave can be retried
			n.door.SetLeaving(false)
		}
		return alerts.Mistakef("站点 %s 没有退出：%v", "station %s has not left: %v", n.identity.Station, err)
	}
	n.done <- ErrLeft
	return nil
}

// LeaveRequest asks the station to leave the county for good.
type LeaveRequest struct {
	Wait time.Duration `json:"wait"` // how long to try, in nanoseconds
}

// LeaveResult names the station that left.
type LeaveResult struct {
	Station alerts.StationID `json:"station"`
}

// checkNotLeft returns an error if this station has left the county for good.
func (n *Node) checkNotLeft() error {
	if notice, gone := n.keyring.Revocation(n.identity.Station); gone && notice.Reason == trust.Left {
		return alerts.Mistakef("站点 %s 已永久退出本县。要重新加入，请用新的令牌，并换一个目录",
			"station %s has left the county for good; to come back, join in another directory with a new token", n.identity.Station)
	}
	return nil
}

// InputsAt returns the names of the inputs that can raise nothing without a station; "" is this one.
func (n *Node) InputsAt(s alerts.StationID) (names []string) {
	if s == "" {
		s = n.identity.Station
	}
	for _, in := range n.county.Inputs() {
		if n.county.CurrentHome(in.Settings.Station) == s {
			names = append(names, in.Settings.Name)
		}
	}
	return names
}
