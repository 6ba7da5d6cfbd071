package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

type inputsCmd struct {
	List   inputsListCmd   `cmd:"" default:"withargs" help:"List the inputs, with their state and last signal. This is the default."`
	Add    inputsAddCmd    `cmd:"" help:"Add an input, and print the URL at which it raises its alert."`
	Edit   inputsEditCmd   `cmd:"" help:"Change an input's name, station, category, place, longest silence or topic."`
	Test   inputsTestCmd   `cmd:"" help:"Make an input raise drills instead of real alerts, for a while."`
	Pause  inputsPauseCmd  `cmd:"" help:"Make an input raise nothing for a while, for maintenance."`
	Resume inputsResumeCmd `cmd:"" help:"End a test or a pause now."`
	NewURL inputsNewURLCmd `cmd:"" name:"new-url" help:"Give an input a new URL. The old one stops working."`
	Revoke inputsRevokeCmd `cmd:"" help:"Revoke an input permanently."`
}

func (inputsCmd) Help() string {
	return `An input is a button, sensor, camera or program that raises alerts of one category at one station. An admin manages
inputs at a police post or centre (hive login):

    hive inputs add 门卫按钮 --station caojiawu-works --category fire --place 东门
    hive inputs test 门卫按钮                   # then press the button: it raises a drill
    hive inputs resume 门卫按钮                 # real alerts again
    hive inputs pause 门卫按钮 --for 3h         # ends by itself

Inputs, stations, categories and grids are given by id or name. /manual/inputs in the browser describes the devices.`
}

// inputsTimeout is for the county's names over an office's link, and a change that waits for the input's station.
const inputsTimeout = recordTimeout + peopleTimeout

// inputFlags are what every command of hive inputs takes.
type inputFlags struct {
	sessionFlags `embed:""`
	jsonFlag
}

// inputSession is a signed-in connection, with the names by which the user may give stations, categories and grids.
type inputSession struct {
	*remote
	names vocabulary
}

// within signs in and calls do, all within inputsTimeout.
func (f inputFlags) within(ctx context.Context, do func(context.Context, inputSession) error) error {
	ctx, cancel := context.WithTimeout(ctx, inputsTimeout)
	defer cancel()
	at, err := f.signIn(ctx)
	if err != nil {
		return err
	}
	names, err := at.vocabulary(ctx)
	if err != nil {
		return err
	}
	return do(ctx, inputSession{at, names})
}

// explainInputs is explain for the routes of inputs, which an older station lacks.
func (c *remote) explainInputs(err error) error {
	if p := (*api.Problem)(nil); errors.As(err, &p) && (p.Code == "no_route" || p.Status == http.StatusMethodNotAllowed) {
		return alerts.Mistakef("%s 的程序较旧，还不能接入设备。请先升级它", "%s runs an older program, which knows no inputs; upgrade it first", c.url)
	}
	return explainProblem(c.explain(err))
}

// list returns the inputs of the station with this id or name, or ("") of all.
func (s inputSession) list(ctx context.Context, station string) (api.InputList, error) {
	var unknown error
	if station != "" {
		var found api.StationView
		found, unknown = s.names.stations.find(station)
		station = or(string(found.ID), station) // a station that has left the county may still have inputs
	}
	list, err := s.client().Inputs(ctx, alerts.StationID(station))
	if unknown != nil && len(list.Inputs) == 0 {
		return list, unknown
	}
	return list, s.explainInputs(err)
}

// inputArg names the input that a command changes.
type inputArg struct {
	Input   string `arg:"" name:"name" help:"The input's name or id."`
	Station string `help:"Its station, if several inputs have this name." placeholder:"STATION"`
}

// find returns the input with an id, or with a name that only one has.
func (s inputSession) find(ctx context.Context, arg inputArg) (api.InputView, error) {
	list, err := s.list(ctx, arg.Station)
	if err != nil {
		return api.InputView{}, err
	}
	if k := slices.IndexFunc(list.Inputs, func(in api.InputView) bool { return string(in.ID) == arg.Input }); k >= 0 {
		return list.Inputs[k], nil
	}
	same := slices.DeleteFunc(list.Inputs, func(in api.InputView) bool { return in.Name != arg.Input })
	switch {
	case len(same) == 1:
		return same[0], nil
	case len(same) == 0 && arg.Station != "":
		return api.InputView{}, alerts.Mistakef("站点 %s 没有叫“%s”的设备。hive inputs 会列出全部", "station %s has no input called %q; hive inputs lists them", arg.Station, arg.Input)
	case len(same) == 0:
		return api.InputView{}, alerts.Mistakef("没有叫“%s”的设备。hive inputs 会列出全部", "there is no input called %q; hive inputs lists them", arg.Input)
	}
	var which []string
	for _, in := range same {
		which = append(which, say("%s（%s）", "%s (%s)", in.ID, s.stationName(in)))
	}
	return api.InputView{}, alerts.Mistakef("有 %d 台设备叫“%s”，请加上 --station，或改用编号：%s", "%d inputs are called %q; add --station, or use the id: %s",
		len(same), arg.Input, alerts.SomeStations(which))
}

func (s inputSession) stationName(in api.InputView) string {
	return nameOrID(s.names.stations.name(in.Station), in.Station)
}

func (s inputSession) categoryName(in api.InputView) string {
	return nameOrID(nameOf(s.names.categories, in.Category), in.Category)
}

type inputsListCmd struct {
	inputFlags `embed:""`
	Station    string `help:"Only the inputs of this station." placeholder:"STATION"`
}

func (c inputsListCmd) Run(ctx context.Context, to console) error {
	return c.within(ctx, func(ctx context.Context, s inputSession) error {
		list, err := s.list(ctx, c.Station)
		if err != nil {
			return err
		}
		return c.print(to, list, func() { s.printList(to, list) })
	})
}

func (s inputSession) printList(to console, list api.InputList) {
	rows := [][]string{headings("名称,站点,类别,位置,状态,最近信号,最长静默时间,编号", "name,station,category,place,state,last signal,silent after,id")}
	for _, in := range list.Inputs {
		heard := "-"
		if in.State != nil && in.State.Heard != nil {
			heard = formatTime(*in.State.Heard)
		}
		rows = append(rows, []string{in.Name, s.stationName(in), s.categoryName(in), s.placeName(in), describeInputState(in), heard, formatSilence(in.Silence), string(in.ID)})
	}
	if len(list.Inputs) == 0 {
		fmt.Fprintln(to.out, say("还没有设备。可以用 hive inputs add 添加", "there are no inputs; hive inputs add adds one"))
	} else {
		table(to.out, rows)
	}
	for _, in := range list.Inputs {
		for _, advice := range adviceOn(in) {
			fmt.Fprintln(to.out, asLine(say("%s（%s）：%s", "%s (%s): %s", in.Name, in.ID, advice)))
		}
	}
	if len(list.Older) > 0 {
		fmt.Fprintln(to.out, say("站点 %s 的程序较旧，升级后才能添加或更改设备", "stations %s run an older program; upgrade them before you add or change an input",
			(&api.OlderStationsError{Stations: list.Older}).Names()))
	}
}

// placeName says where an input's alerts are placed.
func (s inputSession) placeName(in api.InputView) string {
	p := orZero(in.Place)
	var parts []string
	if p.Words != "" {
		parts = append(parts, p.Words)
	}
	if p.Grid != "" {
		parts = append(parts, nameOrID(nameOf(s.names.areas, p.Grid), p.Grid))
	}
	if p.Point != nil {
		parts = append(parts, fmt.Sprintf("%.5f,%.5f", p.Point.Lon, p.Point.Lat))
	}
	return or(listed(parts), say("站点所在地", "at its station"))
}

var inputFaultNames = map[api.InputFault]alerts.Text{
	api.InputSilent:     {Zh: "长时间没有信号", En: "silent"},
	api.InputLowBattery: {Zh: "电量低", En: "low battery"},
	api.InputTampered:   {Zh: "被拆动", En: "tampered with"},
	api.InputStuck:      {Zh: "未复位", En: "stuck in alarm"},
	api.InputNoBroker:   {Zh: "连不上网关", En: "no broker"},

	api.InputBroken:     {Zh: "设备自报故障", En: "reports a defect"},
	api.InputUnlisted:   {Zh: "网关里找不到", En: "unknown to the gateway"},
	api.InputNoAlarm:    {Zh: "报不了警", En: "cannot raise an alarm"},
	api.InputNoCategory: {Zh: "类别已不在规则中", En: "category is gone"},
}

// inputFaultAdvice says what to do, where a fault's name does not. A lost category has the input's Problem.
var inputFaultAdvice = map[api.InputFault]alerts.Text{
	api.InputBroken: {Zh: "它报告自身有故障或已到使用期限。请照说明书检查或更换。", En: "It reports a defect, or the end of its life. Check it as its manual says, or replace it."},
	api.InputUnlisted: {
		Zh: "网关里没有这个主题的设备，它报不了警。改过名的，请用 hive inputs edit 名称 --topic 改正主题；否则请重新配对。",
		En: "The gateway has no device under its topic, so it can raise nothing. If it was renamed, correct the topic with hive inputs edit NAME --topic; otherwise pair it again.",
	},
	api.InputNoAlarm: {
		Zh: "它发来的消息里没有站点认得的报警内容。请核对主题或设置，用 hive inputs test 测试，不行就换一个型号。",
		En: "It sends no alarm that the station knows. Check its topic or settings and try it with hive inputs test, or use another model.",
	},
}

// adviceOn returns what the admin must do about an input.
func adviceOn(in api.InputView) (all []alerts.Text) {
	if in.Problem != nil {
		all = append(all, *in.Problem)
	}
	for _, f := range orZero(in.State).Faults {
		if advice, has := inputFaultAdvice[f]; has {
			all = append(all, advice)
		}
	}
	return all
}

// describeInputState gives an input's mode, and all that needs attention.
func describeInputState(in api.InputView) string {
	words := []string{say("启用", "on")}
	switch in.Mode {
	case alerts.InputTesting:
		words[0] = say("测试至 %s", "testing until %s", formatTime(orZero(in.Until)))
	case alerts.InputPaused:
		words[0] = say("暂停至 %s", "paused until %s", formatTime(orZero(in.Until)))
	}
	switch {
	case in.Waiting:
		words = append(words, say("更改尚未生效", "change not recorded yet"))
	case in.State == nil:
		words = append(words, say("站点没有答复", "no answer from its station"))
	case !in.State.Current:
		words = append(words, say("站点尚未确认更改", "change not confirmed by its station"))
	}
	state := orZero(in.State)
	if state.Alarm {
		words = append(words, say("正在报警", "IN ALARM"))
	}
	if in.Problem != nil && !slices.Contains(state.Faults, api.InputNoCategory) {
		words = append(words, say("设置有误", "set up wrongly"))
	}
	for _, f := range state.Faults {
		words = append(words, or(inLanguage(inputFaultNames[f]), string(f)))
	}
	return listed(words)
}

// formatSilence writes minutes as --silent-after takes them.
func formatSilence(minutes int) string {
	const day = 24 * time.Hour
	switch d := time.Duration(minutes) * time.Minute; {
	case d == 0:
		return "-"
	case d%day == 0:
		return say("%d天", "%dd", int(d/day))
	case d%time.Hour == 0:
		return say("%d小时", "%dh", int(d/time.Hour))
	}
	return say("%d分钟", "%dm", minutes)
}
