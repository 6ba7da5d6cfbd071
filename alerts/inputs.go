package alerts

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
)

// Buttons, sensors and other programs raise alerts through the county's table of inputs. The table is in the directory, so that
// a station that is cut off knows its own. It holds only the hash of each secret.

// Limits of the table of inputs.
const (
	// MaxInputs limits a county's inputs that are not revoked: every station holds the whole table.
	MaxInputs = 5000
	// MaxStationInputs limits those of one station.
	MaxStationInputs = 200
	// MaxInputName limits a name, in characters.
	MaxInputName = 40
	// MaxInputSilence limits how long an input may be allowed to stay silent.
	MaxInputSilence = 90 * 24 * time.Hour
	// MaxInputTest limits a test, during which a real emergency is only a drill.
	MaxInputTest = time.Hour
	// MaxInputPause limits a pause. It always ends by itself, because people forget.
	MaxInputPause = 7 * 24 * time.Hour
)

// The sources of incidents that inputs raise.
const (
	FromInput      Source = "input"
	FromInputFault Source = "input_fault" // the device itself needs attention
)

// InputID names an input for good.
type InputID string

var inputText = regexp.MustCompile(`^[a-z0-9-]{1,40}$`)

// inputPrefix begins the id under which an input acts. No register has it, so that it can raise and nothing else.
const inputPrefix = "input:"

// Person returns the id under which the input raises.
func (id InputID) Person() PersonID { return PersonID(inputPrefix + id) }

// IsInput reports whether p is an input, not a person.
func (p PersonID) IsInput() bool { return strings.HasPrefix(string(p), inputPrefix) }

// InputMode says what an input's signals do.
type InputMode string

// The modes of an input. A test and a pause end by themselves; a revocation never does.
const (
	InputOn      InputMode = "on"
	InputTesting InputMode = "testing" // it raises drills
	InputPaused  InputMode = "paused"  // it raises nothing
	InputRevoked InputMode = "revoked"
)

// InputSettings is what an admin says about an input.
type InputSettings struct {
	Name     string    `cbor:"1,keyasint" json:"name"`
	Station  StationID `cbor:"2,keyasint" json:"station" doc:"the only station that takes its signals"`
	Category string    `cbor:"3,keyasint" json:"category"`
	Place    *Place    `cbor:"4,keyasint,omitempty" json:"place,omitempty" doc:"none, or only words: at its station"`
	Silence  int       `cbor:"5,keyasint,omitempty" json:"silent_minutes,omitempty" doc:"how long it may be silent; 0: for ever"`
	Topic    string    `cbor:"6,keyasint,omitempty" json:"topic,omitempty" doc:"MQTT topic at the station's broker, such as zigbee2mqtt/gate"`
}

// Check returns what is wrong with the settings by themselves, as Mistakes.
func (s InputSettings) Check() error {
	var p problems
	s.check(&p)
	return errors.Join(p...)
}

func (s InputSettings) check(p *problems) {
	p.mistake(strings.TrimSpace(s.Name) == "", "请填写设备名称", "the name is missing")
	p.mistake(utf8.RuneCountInString(s.Name) > MaxInputName || !oneLine(s.Name),
		fmt.Sprintf("名称请写成一行，最多 %d 个字", MaxInputName), "write the name as one line of at most %d characters", MaxInputName)
	p.mistake(!stationText.MatchString(string(s.Station)), "请选择设备所在的站点", "station %.70q is no station's id", s.Station)
	p.mistake(s.Category == "" || len(s.Category) > maxID, "请选择报警类别", "category %.40q is no category's id", s.Category)
	p.place("place", s.Place)
	p.mistake(s.Silence < 0 || s.Silence > int(MaxInputSilence/time.Minute),
		"最长静默时间要在 1 分钟到 90 天之间，也可以不填", "the longest silence must be from 1 minute to 90 days, or left out")
	p.mistake(len(s.Topic) > maxLine || strings.ContainsAny(s.Topic, "#+") || !oneLine(s.Topic),
		"MQTT 主题要写一台设备的完整主题，例如 zigbee2mqtt/gate，不能带 # 或 +，最长 200 字节",
		"topic %.40q: give one device's whole topic, such as zigbee2mqtt/gate, in at most 200 bytes and without # or +", s.Topic)
}

func oneLine(s string) bool {
	return utf8.ValidString(s) && !strings.ContainsFunc(s, unicode.IsControl)
}

// InputSet adds an input, or replaces all that is known of it.
type InputSet struct {
	ID       InputID       `cbor:"1,keyasint" json:"id"`
	Version  uint64        `cbor:"2,keyasint" json:"version"` // one more than that in force; a revocation counts whatever it is
	Settings InputSettings `cbor:"3,keyasint" json:"settings"`
	Secret   Hash          `cbor:"4,keyasint" json:"secret_sha256"`
	Mode     InputMode     `cbor:"5,keyasint" json:"mode"`
	From     int64         `cbor:"6,keyasint,omitempty" json:"from,omitempty"`    // Unix time at which a test or pause began
	Minutes  int           `cbor:"7,keyasint,omitempty" json:"minutes,omitempty"` // how long it lasts
}

// Kind names the body's kind.
func (*InputSet) Kind() Kind { return KindInputSet }

func (*InputSet) contents() contents { return contents{} }

func (*InputSet) owner() StationID { return "" }

// Check returns what is wrong with the change by itself; what an admin can have caused is a Mistake.
func (b *InputSet) Check() error {
	var p problems
	b.check(&p)
	return errors.Join(p...)
}

func (b *InputSet) check(p *problems) {
	p.bad(!inputText.MatchString(string(b.ID)), "id %.40q: want 1 to 40 of a-z 0-9 -", b.ID)
	b.Settings.check(p)
	p.bad(b.Secret.IsZero(), "the secret is missing")
	switch b.Mode {
	case InputOn, InputRevoked:
	case InputTesting:
		p.mistake(b.Minutes < 1 || b.Minutes > int(MaxInputTest/time.Minute), "测试时间要在 1 到 60 分钟之间", "a test lasts from 1 to 60 minutes")
	case InputPaused:
		p.mistake(b.Minutes < 1 || b.Minutes > int(MaxInputPause/time.Minute), "暂停时间要在 1 分钟到 7 天之间", "a pause lasts from 1 minute to 7 days")
	default:
		p.bad(true, "there is no mode %.40q", b.Mode)
	}
}

func (b *InputSet) change(d *Directory, _ Line, _ Ref) {
	d.Inputs = cloned(d.Inputs)
	d.Inputs[b.ID] = *b
}

// Lasts returns how long a test or pause lasts.
func (b InputSet) Lasts() time.Duration { return time.Duration(b.Minutes) * time.Minute }

// Until returns when a test or pause ends.
func (b InputSet) Until() time.Time { return time.Unix(b.From, 0).Add(b.Lasts()) }

// ModeAt returns the mode at a time. For a clock that is far behind, a test or pause is over: the input raises real alarms.
func (b InputSet) ModeAt(now time.Time) InputMode {
	if b.Mode == InputRevoked || now.Before(b.Until()) && now.After(time.Unix(b.From, 0).Add(-maxClockAhead)) {
		return b.Mode
	}
	return InputOn
}

// judgeInput refuses a change that was made without knowing the one before. Nothing brings a revoked input back.
func (d *Directory) judgeInput(body Body) Code {
	b, ok := body.(*InputSet)
	switch {
	case !ok:
		return Accepted
	case d.Inputs[b.ID].Mode == InputRevoked:
		return Ended
	case b.Mode != InputRevoked && b.Version != d.Inputs[b.ID].Version+1:
		return Stale
	}
	return Accepted
}

// InputTable returns a copy of the table of inputs, with those that were revoked.
func (d *Directory) InputTable() map[InputID]InputSet {
	if d == nil {
		return map[InputID]InputSet{}
	}
	return cloned(d.Inputs)
}

// InputCategory returns the category of an input's alerts: its own or, if the rules have lost that, an unsealed one that calls
// the police alone. The lost one may have been kept from the village, so rules without such a category give a sealed one rather
// than one that wakes the village.
func (r *Rules) InputCategory(own string) string {
	if c, known := r.Categories[own]; known && !c.Test {
		return own
	}
	all := slices.Concat([]string{"panic", "security"}, slices.Sorted(maps.Keys(r.Categories)))
	callsPolice := func(c Category) bool {
		return len(c.Rings) > 0 && c.WakesPoliceOnly() && hasAnyRole(c.Wakes, policeRoles)
	}
	return cmp.Or(
		r.firstCategory(all, func(c Category) bool { return callsPolice(c) && !c.Sealed }),
		r.firstCategory(all, callsPolice),
		r.firstCategory(all, func(c Category) bool { return len(c.Rings) > 0 }), own)
}

// InputFaultCategory returns the category of a small matter about a device; empty: the rules have none. It goes to the desk if
// the device is at a post or centre, or if the village is not to know of it: that somebody has a panic button is a secret.
func (r *Rules) InputFaultCategory(own string, at StationKind) string {
	wanted := []string{categoryFacility, categoryOther}
	if at.Trusted() || r.InputCategory(own) != own || r.Categories[own].PoliceOnly() {
		wanted = wanted[1:]
	}
	return r.firstCategory(wanted, func(c Category) bool { return len(c.Rings) == 0 })
}

func (r *Rules) firstCategory(ids []string, fits func(Category) bool) string {
	for _, id := range ids {
		if c, known := r.Categories[id]; known && !c.Test && fits(c) {
			return id
		}
	}
	return ""
}

// hasReporter reports whether there is somebody to call for a verdict. A scheduled round and a device's fault have nobody.
func (i *Incident) hasReporter() bool { return i.RaisedBy != "" && i.Raised.Source != FromInputFault }

// ResolutionCode returns the code with which the incident stands resolved, or "".
func (i *Incident) ResolutionCode() string {
	if l := i.Line(i.Latest[FieldOutcome].Event); l != nil {
		if b, ok := l.Event.Body.(*Resolved); ok {
			return b.Code
		}
	}
	return ""
}
