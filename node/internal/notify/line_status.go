package notify

import (
	"context"
	"errors"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/internal/notify/sipline"
)

// Line returns the state of the SIP line, api.DeviceNone without one.
func (n *Notifier) Line() api.LineReport {
	set := n.cfg.Settings.SIP
	if set == nil {
		return api.LineReport{State: api.DeviceNone}
	}
	s := api.LineReport{State: deviceState(len(n.lineTroubles()) == 0), Lines: uint32(set.Lines)}
	if errors.Is(n.lineTrouble(), sipline.ErrStarting) {
		s.State = api.DeviceStarting
	}
	size, _ := n.sizeOf(byLine)
	n.mu.Lock()
	defer n.mu.Unlock()
	s.LeftToday = uint32(n.budget.Left(byLine, size))
	return s
}

// lineTrouble returns why the line that the settings name makes no calls, or nil. It holds no number and no secret.
func (n *Notifier) lineTrouble() error {
	switch {
	case n.line != nil:
		return n.line.Condition().Trouble
	case !n.bell.Self.Kind.Trusted():
		return alerts.Mistakef("只有派出所和中心能接电话线路。请删去 station.yaml 里的 sip", "only a post or centre can have one. Remove sip from station.yaml")
	}
	return alerts.Mistakef("读不出密码文件。请技术人员在本站运行 hive config check，改好后重启本站",
		"its password file cannot be read. Run hive config check on the box, correct the file and restart")
}

func (n *Notifier) lineTroubles() (out []monitor.Trouble) {
	if n.cfg.Settings.SIP == nil {
		return nil
	}
	if err := n.lineTrouble(); err != nil && !errors.Is(err, sipline.ErrStarting) {
		out = append(out, monitor.Troublef("line_fails", "电话线路有故障，打不了电话：%v。", "The telephone line does not work: %v.", err).With(n.faults(byLine)...))
	}
	if err := n.cfg.Voice.LacksForCalls(); err != nil && n.bell.Self.Kind.Trusted() {
		out = append(out, monitor.Troublef("line_lacks_phrases", "电话线路没有启用：%v。", "The telephone line is not used: %v.", err))
	}
	return out
}

// testCall calls a number by the line that the settings name, outside the budget, and asks for a key.
func (n *Notifier) testCall(ctx context.Context, number string, onState func(sipline.State)) (sipline.State, error) {
	if n.line == nil {
		return sipline.NoAnswer, n.lineTrouble()
	}
	voice := n.cfg.Voice
	if err := voice.LacksForCalls(); err != nil {
		return sipline.NoAnswer, err
	}
	return n.line.Call(ctx, number, sipline.Speech{
		Say: slices.Concat(voice.SayWord(phrases.Drill), voice.SayWord(phrases.Keys)), OnState: onState,
		OnKey: func(bool) []int16 { return nil },
	})
}
