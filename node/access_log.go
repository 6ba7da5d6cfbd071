package node

import (
	"context"
	"encoding/json"
	"path/filepath"
	"slices"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/host/accessline"
	"hivemesh/node/internal/host/accesslog"
	"hivemesh/node/internal/host/accessoutbox"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/monitor"
)

// startAccessLog starts the log of access. A village's box keeps none, since it can be stolen: it has an outbox.
func (n *Node) startAccessLog(env Environment) staffLog {
	if !n.identity.Kind.Trusted() {
		if n.cfg.Syslog.To != "" {
			n.monitor.Trouble(func() []monitor.Trouble {
				return []monitor.Trouble{monitor.Troublef("syslog_unused", "日志服务器收不到本站的日志：只有派出所和中心才有访问日志。请让设置它的技术人员从 station.yaml 里删去 syslog。",
					"The syslog collector gets nothing from here: only posts and centres keep a log of access. Have the technician who set syslog remove it from station.yaml.")}
			})
		}
		outbox := accessoutbox.Open(accessoutbox.Config{
			Path: filepath.Join(n.cfg.Dir, accessDir, "unsent-lines.json"), Save: writeWithTimeout, Send: n.passAccessLines, Now: n.peer.Now, Log: n.log,
		})
		n.onClose(outbox.Close)
		return staffLog{outbox, n.people}
	}
	n.accessLog = accesslog.New(accesslog.Config{
		Self: n.identity.Station, Dir: n.cfg.Dir, Syslog: n.cfg.Syslog, Dial: env.Network.Dial, Now: n.peer.Now, Monitor: n.monitor,
		Agreed: n.peer.AgreedTime,
	})
	n.accessLog.Start()
	n.onClose(n.accessLog.Close)
	return staffLog{n.accessLog, n.people}
}

// passAccessLines gives lines to the first post or centre that takes them. Any will do, because a search asks them all.
func (n *Node) passAccessLines(ctx context.Context, lines []accessline.Line) bool {
	request, _ := json.Marshal(accessline.Passed{Lines: lines}) // strings, numbers and times
	return slices.ContainsFunc(n.county.Stations(), func(st api.StationInfo) bool {
		if kind, _ := n.keyring.Kind(st.ID); !kind.Trusted() || !st.Alive || st.Format < alerts.FormatFacts {
			return false
		}
		var a accessline.Passed
		answer, err := n.peer.AskInviter(ctx, st.ID, request)
		return err == nil && json.Unmarshal(answer, &a) == nil && a.Taken
	})
}

// accessLines is a post's log or a box's outbox.
type accessLines interface {
	Write(accessline.Line)
	Search(context.Context, accessline.Query) (accessline.Found, error)
}

// staffLog is the log of access as package web needs it.
type staffLog struct {
	accessLines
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
