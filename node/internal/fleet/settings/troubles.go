package settings

import (
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/monitor"
)

// troubles are the decisions that the county has yet to make. Each is the trouble of one post, however many boxes it affects.
func (f *Follower) troubles() (out []monitor.Trouble) {
	if f.cfg.File.Demo {
		return nil
	}
	if f.lacksDutyNumber() {
		out = append(out, monitor.Trouble{Code: "no_duty_number", Text: alerts.Text{
			Zh: "还没有填值班电话：村里的设备断网时，那里的报警传不到派出所。请在“站点”页点本站的“设置”，填上值班电话。",
			En: "No duty telephone is set, so the police hear of no alarm from a box that is cut off. On the stations page, press Settings at this post and give the number.",
		}})
	}
	for _, cell := range f.cfg.Peer.Cells() {
		if f.cfg.County.Leader(cell) == "" || !f.speaksFor(cell) { // without a leader the record has stopped, which is another trouble
			continue
		}
		for _, c := range f.votes().cells {
			if c.Cell == cell && c.Lacks > 0 {
				out = append(out, monitor.Trouble{Code: "few_voters", Text: f.fewVoters(c)})
			}
		}
	}
	return out
}

// lacksDutyNumber holds for a police post without one, and for a centre in a county without any.
func (f *Follower) lacksDutyNumber() bool {
	self := f.cfg.Self
	if !self.Kind.Trusted() || f.cfg.File.Notifiers.DutyNumber != "" || f.Of(self.Station).DutyNumber != "" ||
		!f.cfg.County.Understands(alerts.FormatSettings) {
		return false
	}
	return self.Kind == alerts.PolicePost || !slices.ContainsFunc(f.posts(f.cfg.County.Listed()), func(p post) bool {
		return p.number != "" || p.Kind == alerts.PolicePost && f.isPost(p.ID)
	})
}

func (f *Follower) fewVoters(c api.CellVotes) alerts.Text {
	remedy := alerts.Textf("请在“站点”页点“指定”，再选 %d 台常年开机的设备。", "On the stations page, press Name a box, and choose %d more among those that stay on.", c.Lacks)
	switch {
	case !f.cfg.County.Understands(alerts.FormatSettings):
		remedy = alerts.Textf("请先把全县的设备升级，再在“站点”页指定投票的设备。", "Upgrade every station, and then name a box on the stations page.")
	case len(c.Boxes) < c.Lacks:
		remedy = alerts.Textf("请再装好或接通 %d 个站点；是村里的设备，就在“站点”页点“指定”。",
			"Set up or reconnect %d more stations, and name the boxes among them on the stations page.", c.Lacks-len(c.Boxes))
	}
	return alerts.Textf("可靠的投票站点不足三个：再停一个，记录就可能中断。那时报警照常响，但人员和规则改不了，各项决定都显示“待入记录”。%s",
		"There are fewer than three voters to rely on: if one stops, the record may stop. Alarms would still ring, but people and rules could not be changed, and decisions would stay provisional. %s",
		remedy)
}
