package main

import (
	"context"
	"fmt"
	"net"
	"net/url"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
	"hivemesh/node/textfile"
)

// settingFlags are the optional settings of an input. Nil: the flag was not given.
type settingFlags struct {
	Place       *string `help:"Where it is, in words for responders, such as 东门门卫室." placeholder:"WORDS"`
	At          *string `help:"Its longitude and latitude in WGS-84. Without --at and --grid, it is at its station." placeholder:"LON,LAT"`
	Grid        *string `help:"The grid in which it is." placeholder:"GRID"`
	SilentAfter *string `help:"Report a fault if it sends nothing for this long, such as 90m, 26h or 3d. By default it may stay silent." placeholder:"TIME"`
	Topic       *string `help:"Its MQTT topic at the station's broker, such as zigbee2mqtt/gate." placeholder:"TOPIC"`
}

// apply changes the settings whose flags were given.
func (f settingFlags) apply(s *alerts.InputSettings, names vocabulary) (err error) {
	if f.Topic != nil {
		s.Topic = *f.Topic
	}
	if text := orZero(f.SilentAfter); text == "0" {
		s.Silence = 0
	} else if f.SilentAfter != nil {
		if s.Silence, err = parseMinutes("--silent-after", text); err != nil {
			return err
		}
	}
	place := orZero(s.Place)
	if f.Place != nil {
		place.Words = *f.Place
	}
	if f.At != nil || f.Grid != nil { // the station derived one from the other, so neither may outlast a move
		place = alerts.Place{Words: place.Words}
	}
	if text := orZero(f.At); text != "" {
		point, _, err := sheet.Place(text)
		if err != nil {
			return alerts.Mistakef("--at：%v", "--at: %v", err)
		}
		place.Point = &point
	}
	if text := orZero(f.Grid); text != "" {
		if place.Grid, err = lookUp(anArea, text, names.areas); err != nil {
			return err
		}
	}
	if s.Place = nil; place != (alerts.Place{}) {
		s.Place = &place
	}
	return nil
}

// parseMinutes reads the length of time of a flag. Only an empty text gives 0, which a station takes for its default.
func parseMinutes(flag, text string) (int, error) {
	if text == "" {
		return 0, nil
	}
	d, err := textfile.Duration(text, false)
	if err != nil {
		return 0, alerts.Mistakef("%s：%v", "%s: %v", flag, err)
	}
	if d < time.Minute || d%time.Minute != 0 {
		return 0, alerts.Mistakef("%s %s：请写整分钟，至少 1 分钟，例如 90分钟、26小时 或 3天", "%s %s: give whole minutes, at least one, such as 90m, 26h or 3d", flag, text)
	}
	return int(d / time.Minute), nil
}

// assign gives an input a station and a category, each by id or name. Nil leaves it as it is.
func assign(s *alerts.InputSettings, names vocabulary, station, category *string) (err error) {
	if station != nil {
		found, err := names.stations.find(*station)
		if err != nil {
			return err
		}
		s.Station = found.ID
	}
	if category != nil {
		s.Category, err = lookUp(aCategory, *category, names.categories)
	}
	return err
}

type inputsAddCmd struct {
	inputFlags   `embed:""`
	Name         string `arg:"" help:"Its name, which the desk sees, such as 门卫按钮."`
	Station      string `required:"" help:"The station that takes its signals." placeholder:"STATION"`
	Category     string `required:"" help:"The category of its alerts, such as fire or 火情." placeholder:"CATEGORY"`
	settingFlags `embed:""`
}

func (c inputsAddCmd) Run(ctx context.Context, to console) error {
	return c.within(ctx, func(ctx context.Context, s inputSession) error {
		settings := alerts.InputSettings{Name: c.Name}
		if err := assign(&settings, s.names, &c.Station, &c.Category); err != nil {
			return err
		}
		if err := c.apply(&settings, s.names); err != nil {
			return err
		}
		c.announce(ctx, to, s)
		added, err := s.client().AddInput(ctx, settings)
		if err != nil {
			return s.explainInputs(err)
		}
		return c.print(to, added, func() {
			s.printOutcome(to, added, say("已添加", "added"))
			fmt.Fprintln(to.out, say("\n下一步：hive inputs test %s", "\nnext:  hive inputs test %s", added.ID))
		})
	})
}

// announce says which county is changed, except to a program, which may read both outputs as one.
func (f inputFlags) announce(ctx context.Context, to console, s inputSession) {
	if !f.JSON {
		s.announceChange(ctx, to)
	}
}

// change finds an input, sends the change that makeChange returns for it, and prints the outcome.
func (f inputFlags) change(ctx context.Context, to console, arg inputArg, makeChange func(inputSession, api.InputView) (api.InputChange, error)) error {
	return f.within(ctx, func(ctx context.Context, s inputSession) error {
		before, err := s.find(ctx, arg)
		if err != nil {
			return err
		}
		change, err := makeChange(s, before)
		if err != nil {
			return err
		}
		f.announce(ctx, to, s)
		after, err := s.client().ChangeInput(ctx, before.ID, change)
		if err != nil {
			return s.explainInputs(err)
		}
		return f.print(to, after, func() {
			s.printOutcome(to, after, describeInputChange(change.Do, after.InputView))
			if after.Station != before.Station {
				fmt.Fprintln(to.out, say("原来的接入地址指向旧站点，不能再用。请用 hive inputs new-url %s 重新生成地址，并填到设备里",
					"Its URL names the old station, and no longer works. Run hive inputs new-url %s, and put the new URL into the device.", after.ID))
			}
			if change.Do == api.InputTest && confirmed(after.InputView) {
				fmt.Fprintln(to.out, say("现在请按下按钮，或触发设备。测试期间真的出事也只算演练，测完请运行 hive inputs resume %s",
					"Press the button now, or trigger the device. A real emergency is only a drill too, so end the test with hive inputs resume %s", after.ID))
			}
		})
	})
}

// do makes a change that does not depend on the input's settings. lasts is the text of --for.
func (f inputFlags) do(ctx context.Context, to console, arg inputArg, what, lasts string) error {
	minutes, err := parseMinutes("--for", lasts)
	if err != nil {
		return err
	}
	return f.change(ctx, to, arg, func(inputSession, api.InputView) (api.InputChange, error) {
		return api.InputChange{Do: what, Minutes: minutes}, nil
	})
}

type inputsEditCmd struct {
	inputFlags   `embed:""`
	inputArg     `embed:""`
	Name         *string `help:"Its new name." placeholder:"NAME"`
	MoveTo       *string `help:"The station that takes its signals from now on." placeholder:"STATION"`
	Category     *string `help:"The new category of its alerts." placeholder:"CATEGORY"`
	settingFlags `embed:""`
}

func (inputsEditCmd) Help() string {
	return `Settings that you do not give stay unchanged. An empty value clears a setting, as in --topic "". Either of --at and --grid
replaces the whole position, both point and grid.`
}

func (c inputsEditCmd) Run(ctx context.Context, to console) error {
	if c.Name == nil && c.MoveTo == nil && c.Category == nil && c.settingFlags == (settingFlags{}) {
		return alerts.Mistakef("没有说要改什么：请加上 --name、--move-to、--category、--place、--at、--grid、--silent-after 或 --topic",
			"nothing to change: use --name, --move-to, --category, --place, --at, --grid, --silent-after or --topic")
	}
	return c.change(ctx, to, c.inputArg, func(s inputSession, in api.InputView) (api.InputChange, error) {
		change := api.InputChange{Do: api.InputEdit, Version: in.Version, Settings: &in.InputSettings}
		if c.Name != nil {
			change.Settings.Name = *c.Name
		}
		if err := assign(change.Settings, s.names, c.MoveTo, c.Category); err != nil {
			return change, err
		}
		return change, c.apply(change.Settings, s.names)
	})
}

type inputsTestCmd struct {
	inputFlags `embed:""`
	inputArg   `embed:""`
	For        string `help:"How long the test lasts: 10m by default, 1h at most." placeholder:"TIME"`
}

func (c inputsTestCmd) Run(ctx context.Context, to console) error {
	return c.do(ctx, to, c.inputArg, api.InputTest, c.For)
}

type inputsPauseCmd struct {
	inputFlags `embed:""`
	inputArg   `embed:""`
	For        string `help:"How long the pause lasts, such as 90m, 26h or 3d: 2h by default, 7d at most." placeholder:"TIME"`
}

func (c inputsPauseCmd) Run(ctx context.Context, to console) error {
	return c.do(ctx, to, c.inputArg, api.InputPause, c.For)
}

type inputsResumeCmd struct {
	inputFlags `embed:""`
	inputArg   `embed:""`
}

func (c inputsResumeCmd) Run(ctx context.Context, to console) error {
	return c.do(ctx, to, c.inputArg, api.InputResume, "")
}

type inputsNewURLCmd struct {
	inputFlags `embed:""`
	inputArg   `embed:""`
}

func (c inputsNewURLCmd) Run(ctx context.Context, to console) error {
	return c.do(ctx, to, c.inputArg, api.InputNewSecret, "")
}

type inputsRevokeCmd struct {
	inputFlags `embed:""`
	inputArg   `embed:""`
	Yes        bool `help:"Do not ask. Without this flag, the command asks at a terminal and fails in a script."`
}

func (c inputsRevokeCmd) Run(ctx context.Context, to console) error {
	if c.Yes {
		return c.do(ctx, to, c.inputArg, api.InputRevoke, "")
	}
	var id alerts.InputID
	err := c.within(ctx, func(ctx context.Context, s inputSession) error {
		in, err := s.find(ctx, c.inputArg)
		if id = in.ID; err == nil {
			fmt.Fprintln(to.err, asLine(say("%s的“%s”将不能再报警。停用后不能恢复，检修请用 hive inputs pause",
				"%[2]s at %[1]s will never raise an alert again. This cannot be undone; for maintenance, use hive inputs pause.", s.stationName(in), in.Name)))
		}
		return err
	})
	if err != nil {
		return err
	}
	if err := (lossFlags{}).consent(to); err != nil { // outside the timeout: the admin may think for long
		return err
	}
	return c.do(ctx, to, inputArg{Input: string(id)}, api.InputRevoke, "")
}

func describeInputChange(do string, in api.InputView) string {
	switch do {
	case api.InputTest:
		return say("测试中，%s 之前它的信号都是演练", "testing; its signals are drills until %s", formatTime(orZero(in.Until)))
	case api.InputPause:
		return say("已暂停，%s 之前不会报警，之后自动恢复", "paused; it raises nothing until %s, and then resumes by itself", formatTime(orZero(in.Until)))
	case api.InputResume:
		return say("已恢复，它的信号是真实报警", "resumed; its signals raise real alerts")
	case api.InputNewSecret:
		return say("已重新生成地址，原来的地址作废", "it has a new URL, which replaces the old one")
	case api.InputRevoke:
		return say("已停用", "revoked")
	}
	return say("已更改", "changed")
}

// confirmed reports whether an input's station is known to act on the last change.
func confirmed(in api.InputView) bool { return !in.Waiting && in.State != nil && in.State.Current }

// printOutcome prints what was done to an input, whether that is in force, and its URLs if they are new.
func (s inputSession) printOutcome(to console, in api.InputChanged, done string) {
	fmt.Fprintln(to.out, asLine(say("%s（%s）：%s", "%s (%s): %s", in.Name, in.ID, done)))
	if in.Mode != alerts.InputRevoked {
		fmt.Fprintln(to.out, asLine(say("站点：%s；类别：%s；位置：%s", "station: %s; category: %s; place: %s",
			s.stationName(in.InputView), s.categoryName(in.InputView), s.placeName(in.InputView))))
	}
	if in.Waiting {
		fmt.Fprintln(to.out, say("请留意：这次更改还在等待。%s", "note: the change is still waiting; %s", whenInForce(false)))
	} else if !confirmed(in.InputView) {
		fmt.Fprintln(to.out, asLine(say("请留意：站点 %s 还没有确认这次更改，收到之前仍按原样工作。可以用 hive inputs 查看",
			"note: station %s has not confirmed the change, and works as before until it has it; hive inputs shows when", s.stationName(in.InputView))))
	}
	if in.Mode == alerts.InputTesting && !confirmed(in.InputView) {
		fmt.Fprintln(to.out, say("先不要按按钮：现在按下可能发出真实报警", "Do not press the button yet: it may raise a real alarm."))
	}
	if in.Problem != nil {
		fmt.Fprintln(to.out, asLine(say("请留意：%s", "note: %s", *in.Problem)))
	}
	if in.URL != "" {
		printInputURLs(to, in)
	}
}

func printInputURLs(to console, in api.InputChanged) {
	rows := [][]string{{say("接入地址", "URL"), in.URL}}
	if in.LANURL != "" {
		rows = append(rows, []string{say("局域网地址", "LAN URL"), in.LANURL})
	}
	fmt.Fprintln(to.out)
	table(to.out, rows)
	fmt.Fprintln(to.out, say("\n向这个地址发 POST 请求就会报警。地址只显示这一次，请现在填到设备里；谁拿到它都能报警，请保密。",
		"\nA POST there raises the alert. The URL is shown only once: put it into the device now, and keep it secret."))
	switch {
	case reachesOthers(in.URL):
	case reachesOthers(in.LANURL):
		fmt.Fprintln(to.out, say("第一个地址只能在站点主机上使用，其他设备请用局域网地址。", "The first URL works only on the station's box itself. Give other devices the LAN URL."))
	default:
		fmt.Fprintln(to.out, say("这个地址只能在站点主机上使用。要让局域网里的设备连上，请在“站点”页点该站点的“设置”，把局域网端口（inputs.listen）设为主机的局域网地址（如 192.168.1.10:8071），再把 /in/ 前面的部分换成它。",
			"This URL works only on the station's box itself. For devices on its network, set inputs.listen under Settings on the stations page\n"+
				"to the box's LAN address, such as 192.168.1.10:8071, and put that address before /in/."))
	}
}

// reachesOthers reports whether a URL names a host that another machine could reach.
func reachesOthers(address string) bool {
	u, err := url.Parse(address)
	return err == nil && u.Hostname() != "" && !isLoopback(u.Host) && !net.ParseIP(u.Hostname()).IsUnspecified()
}
