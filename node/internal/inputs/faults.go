package inputs

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"maps"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/intake"
	"hivemesh/node/internal/inputs/signal"
)

const (
	lookEvery = 10 * time.Second
	// stuckAfter is how long a device may go on signalling after its incident has ended. Meanwhile it can raise no new one.
	stuckAfter = 10 * time.Minute
	// brokerAfter is how long the broker may be away: longer than a restart of its machine.
	brokerAfter = 10 * time.Minute
	// faultEvery is the least time between two small matters about one fault, which may flap.
	faultEvery = time.Hour
	// faultAgain is when a fault that lasts is raised again, although people have closed its small matter.
	faultAgain = 7 * 24 * time.Hour
)

// fault is something that can be wrong with a device.
type fault struct {
	name api.InputFault
	of   func(*memory) *condition
	note string // of its small matter; takes the input's name
}

var faults = []fault{
	{api.InputTampered, func(m *memory) *condition { return &m.Tampered }, "设备“%s”被拆动或遮挡了。请到现场查看，并把它装好。"},
	{api.InputStuck, func(m *memory) *condition { return &m.Stuck }, "设备“%s”在警情结束后仍在报警，复位之前发不出新的报警。请到现场确认安全，再把它复位。"},
	{api.InputSilent, func(m *memory) *condition { return &m.Silent }, "设备“%s”很久没有信号，出事时可能报不了警。请看看它的电池、电源和网线。"},
	{api.InputLowBattery, func(m *memory) *condition { return &m.LowBattery }, "设备“%s”电池快没电了，请更换电池。"},
	{api.InputNoBroker, func(m *memory) *condition { return &m.NoBroker }, "站点连不上传感器网关，“%s”等无线设备都报不了警。请看看网关的电源和网线。"},
	{api.InputBroken, func(m *memory) *condition { return &m.Broken }, "设备“%s”报告自身有故障或已到使用期限，出事时可能报不了警。请照它的说明书检查，必要时更换。"},
	{api.InputUnlisted, func(m *memory) *condition { return &m.Unlisted }, "网关里找不到设备“%s”，它现在报不了警，多半是被改名或删除了。请告诉管理员，在“设备接入”里改正它的 MQTT 主题，或重新配对。"},
	{api.InputNoAlarm, func(m *memory) *condition { return &m.NoAlarm }, "设备“%s”发来的消息里没有本站认得的报警内容，它报不了警。请告诉管理员，在“设备接入”里核对设置并测试，不行就换一个型号。"},
	{api.InputNoCategory, func(m *memory) *condition { return &m.NoCategory }, "设备“%s”的报警类别已不在规则中，它报警时可能叫不到该去的人。请告诉管理员，在“设备接入”里给它另选类别。"},
}

// faultCard stands for the card of the small matter's category, which is about something else.
var faultCard = alerts.Card{What: "报警设备需要检修", Do: "到现场看看设备，照说明处理", Dont: "不要按报警按钮；要试，先请管理员开始测试"}

// watch looks at this station's devices from time to time, and when one has said something new.
func (rc *Receiver) watch(ctx context.Context) {
	tick := time.NewTicker(lookEvery)
	defer tick.Stop()
	looked, brokerSeen := time.Now(), time.Now()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		case <-rc.look:
		}
		passed := time.Since(looked)
		looked = time.Now()
		has, up := rc.cfg.Broker()
		if up || !has {
			brokerSeen = looked
		}
		own := rc.own()
		speaker := "" // one input speaks for all that have lost the broker
		for _, id := range slices.Sorted(maps.Keys(own)) {
			in, d := own[id], rc.device(id)
			deaf := has && !up && in.Settings.Topic != ""
			mode := rc.modeOf(in, d)
			if deaf && speaker == "" && mode == alerts.InputOn {
				speaker = string(id)
			}
			rc.remember(d, func(m *memory) {
				m.follow(rc.topicOf(id))
				m.NoCategory.set(rc.lostCategory(in))
				if !deaf && mode != alerts.InputPaused {
					m.Quiet += passed
				}
				allowed := time.Duration(in.Settings.Silence) * time.Minute
				m.Silent.set(m.Offline || allowed > 0 && m.Quiet > allowed)
				m.NoBroker.set(speaker == string(id) && looked.Sub(brokerSeen) >= brokerAfter)
			})
			rc.raiseDue(ctx, id, d)
		}
	}
}

func (rc *Receiver) lostCategory(in alerts.InputSet) bool {
	return rc.cfg.County.Rules().InputCategory(in.Settings.Category) != in.Settings.Category
}

// raiseDue raises what a device's memory says is due. What fails is still due at the next look.
func (rc *Receiver) raiseDue(ctx context.Context, id alerts.InputID, d *device) {
	ctx, cancel := context.WithTimeout(ctx, api.KeepWait) // a signal may be waiting for the lock
	defer cancel()
	d.raising.Lock()
	defer d.raising.Unlock()
	in := rc.recorded().inputs[id] // only now: a test may have begun, and its drill may have made the alarm due
	if rc.modeOf(in, d) != alerts.InputOn {
		rc.remember(d, func(m *memory) { m.Tampered.Due = m.Tampered.Due && m.Tampered.On }) // somebody is working on it
		d.stuck = time.Time{}
		return
	}
	if m := d.remembered(); m.Alarm.Due {
		_, _ = rc.alarmLocked(ctx, in, d, signal.Signal{Alarm: signal.On, Noticed: cmp.Or(m.Noticed, "传感器仍在报警")}, false) // it logs a failure
	}
	rc.noteStuckLocked(in, d)
	for _, f := range faults {
		rc.tellLocked(ctx, in, d, f)
	}
}

// tellLocked raises the small matter about a fault, if one is due. The caller holds d.raising.
func (rc *Receiver) tellLocked(ctx context.Context, in alerts.InputSet, d *device, f fault) {
	c := *f.of(new(d.remembered()))
	if c.On && !c.Due && d.told[f.name].IsZero() { // it was raised before the station started
		d.told[f.name] = time.Now()
	}
	switch since := time.Since(d.told[f.name]); {
	case !c.Due && (!c.On || since < faultAgain):
		if c.Once && !rc.stillInHand(c.Matter) {
			rc.remember(d, func(m *memory) { f.of(m).Once = false })
		}
		return
	case rc.stillInHand(c.Matter):
	case since < faultEvery:
		return
	default:
		id, err := rc.raiseFault(ctx, in, fmt.Sprintf(f.note, in.Settings.Name))
		if err != nil {
			rc.log.Warn("fault of an input raised nothing", zap.String("input", string(in.ID)), zap.String("fault", string(f.name)), zap.Error(err))
			return
		}
		c.Matter, d.told[f.name] = id, time.Now()
	}
	rc.remember(d, func(m *memory) { f.of(m).Due, f.of(m).Matter = false, c.Matter })
}

// noteStuckLocked notices a device that goes on signalling after its incident has ended.
func (rc *Receiver) noteStuckLocked(in alerts.InputSet, d *device) {
	signals := d.remembered().Alarm.On || time.Since(d.active) < sameAlarm
	if signals {
		rc.recallLocked(in, d)
	}
	switch {
	case !signals || rc.stillInHand(d.last.id):
		d.stuck = time.Time{}
	case d.stuck.IsZero():
		d.stuck = time.Now()
	}
	rc.remember(d, func(m *memory) {
		m.Stuck.set(!d.stuck.IsZero() && (m.Stuck.On || time.Since(d.stuck) >= stuckAfter))
	})
}

func (rc *Receiver) raiseFault(ctx context.Context, in alerts.InputSet, note string) (alerts.IncidentID, error) {
	category := rc.cfg.County.Rules().InputFaultCategory(in.Settings.Category, rc.cfg.Self.Kind)
	t, err := rc.cfg.Intake.Raise(ctx, rc.subjectOf(in), rand.Text(), intake.Report{
		Category: category, Place: rc.placeOf(in), Note: note, Source: alerts.FromInputFault, Card: &faultCard,
	})
	return t.Incident, err
}
