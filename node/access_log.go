package node

import (
	"path/filepath"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/host/accessline"
	"hivemesh/node/internal/host/accesslog"
	"hivemesh/node/internal/host/config"
)

// startAccessLog starts the log of access. A village's box keeps none: it can be stolen.
func (n *Node) startAccessLog(env Environment) {
	if !n.identity.Kind.Trusted() {
		if n.cfg.Syslog.To != "" {
			n.monitor.Warn(func() []alerts.Text {
				return []alerts.Text{{
					Zh: "设置了 syslog，但只有派出所和中心才有访问日志。请删去这一项",
					En: "syslog is set, but only posts and centres keep a log of access; remove the key",
				}}
			})
		}
		return
	}
	n.accessLog = accesslog.New(accesslog.Config{
		Self: n.identity.Station, Dir: n.cfg.Dir, Syslog: n.cfg.Syslog, Dial: env.Network.Dial, Now: n.peer.Now, Monitor: n.monitor,
		Agreed: n.peer.AgreedTime,
	})
	n.accessLog.Start()
	n.onClose(n.accessLog.Close)
}

// staffLog is the log of access as package web needs it.
type staffLog struct {
	*accesslog.Log
	*people.Registry
}

// NoteCommand adds to the log of access of the station in dir, running or stopped, that a command was run on its directory.
// command is its name without arguments. It does nothing unless dir holds a post or centre.
func NoteCommand(dir, command string, succeeded bool) error {
	if id, err := trust.LoadIdentity(filepath.Join(dir, config.IdentityDir)); err != nil || !id.Kind.Trusted() {
		return nil
	}
	if !succeeded {
		return accesslog.NoteCommand(dir, command, "failed")
	}
	return accesslog.NoteCommand(dir, command, accessline.OK)
}
