package rulesform

import (
	"cmp"
	"fmt"
	"math"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"hivemesh/alerts"
	"hivemesh/node/textfile"
)

// kind is how a field is typed, written and shown.
type kind string

const (
	text      kind = "text"
	number    kind = "number"
	duration  kind = "duration"
	timeOfDay kind = "time"
	rings     kind = "rings"
	one       kind = "one"
	several   kind = "several"
	flag      kind = "flag"
	list      kind = "list" // of items that have fields of their own
)

const (
	day = 24 * time.Hour
	// maxRings is as many as stations forecast.
	maxRings = 16
	// leastRing is the narrowest ring that new rules may have, in metres.
	leastRing = 50
	// wholeCounty is the ring that reaches everybody.
	wholeCounty = "county"
)

// unit is one in which lengths of time are shown.
type unit struct {
	length time.Duration
	letter string
	name   alerts.Text
}

var units = []unit{{day, "d", say("天", "d")}, {time.Hour, "h", say("小时", "h")}, {time.Minute, "m", say("分钟", "min")}, {time.Second, "s", say("秒", "s")}}

// inUnits returns a length of time in the largest unit that divides it.
func inUnits(d time.Duration, of []unit) (string, unit) {
	k := slices.IndexFunc(of, func(u unit) bool { return d%u.length == 0 || u.length == time.Second })
	return decimal(float64(d) / float64(of[k].length)), of[k]
}

func decimal(n float64) string { return strconv.FormatFloat(n, 'f', -1, 64) }

// ringIn returns a ring as a field has it, and in words.
func ringIn(metres float64) (string, alerts.Text) {
	switch {
	case metres >= alerts.CountyRing:
		return wholeCounty, say("全县", "the whole county")
	case metres >= 1000:
		return decimal(metres/1000) + "km", alerts.Textf("%s 公里", "%s km", decimal(metres/1000))
	}
	return decimal(metres) + "m", alerts.Textf("%s 米", "%s m", decimal(metres))
}

// format returns a value as api.RuleField.Value has it.
func (k kind) format(v reflect.Value) string {
	var items []string
	switch {
	case k == timeOfDay:
		return time.Time{}.Add(time.Duration(v.Int())).Format("15:04")
	case v.IsZero():
		return ""
	case k == duration:
		n, u := inUnits(time.Duration(v.Int()), units)
		return n + u.letter
	case k == rings:
		for _, metres := range v.Interface().([]float64) {
			ring, _ := ringIn(metres)
			items = append(items, ring)
		}
	case k == list:
		items = idsOf(namesOf(v))
	case k == several:
		for n := range v.Len() {
			items = append(items, v.Index(n).String())
		}
	default:
		return fmt.Sprint(v.Interface())
	}
	return strings.Join(items, ",")
}

func split(value string) []string {
	return strings.FieldsFunc(value, func(r rune) bool { return strings.ContainsRune(",，、;；", r) })
}

func joined(list []alerts.Text) (out alerts.Text) {
	for k, t := range list {
		if k > 0 {
			t = alerts.Textf("%s、%s", "%s, %s", out, t)
		}
		out = t
	}
	return out
}

// unnamed stands for an id that nothing has any more.
var unnamed = say("（名称不详）", "(unknown)")

// shown returns a field's value in words.
func (f field) shown(r row, names map[string][]alerts.Coded) alerts.Text {
	value, v := f.of(r), f.in(reflect.ValueOf(r.value))
	var items []alerts.Text
	switch {
	case value == "":
		return cmp.Or(f.none, say("（空）", "(empty)"))
	case f.kind == text:
		return alerts.Textf("“%s”", "“%s”", value)
	case f.kind == duration:
		n, u := inUnits(time.Duration(v.Int()), units)
		return alerts.Textf("%s %s", "%s %s", n, u.name)
	case f.kind == rings:
		for _, metres := range v.Interface().([]float64) {
			_, name := ringIn(metres)
			items = append(items, name)
		}
	case f.kind == flag:
		return yes
	case f.kind == list:
		for _, item := range f.own {
			items = append(items, alerts.Textf("“%s”", "“%s”", item.Name))
		}
	case f.choices != "":
		items = named(split(value), f.among(names))
	default:
		return say(value, value)
	}
	return joined(items)
}

func named(ids []string, names []alerts.Coded) (out []alerts.Text) {
	for _, id := range ids {
		name, _ := nameIn(names, id)
		out = append(out, cmp.Or(name, unnamed))
	}
	return out
}

func oneLine(typed string) string { return strings.Join(strings.Fields(typed), " ") }

// parse returns what somebody typed as a value for the YAML; nil: the key is left out. Errors are alerts.Mistakes.
func (f field) parse(typed string, names []alerts.Coded) (any, error) {
	typed = oneLine(typed)
	narrow := strings.ToLower(norm.NFKC.String(typed))
	switch {
	case typed == "" && (f.required || f.kind == timeOfDay):
		return nil, errRequired
	case typed == "":
		return nil, nil
	}
	switch f.kind {
	case number:
		n, err := strconv.Atoi(strings.TrimRight(narrow, " 人年天分钟"))
		if least := f.least(); err != nil || n < least || n > f.most {
			return nil, alerts.Mistakef("请填 %d 到 %d 之间的整数", "give a whole number from %d to %d", least, f.most)
		}
		return n, nil
	case duration, timeOfDay:
		return parseTime(narrow, f.kind == timeOfDay)
	case rings:
		return parseRings(narrow)
	case flag:
		return parseFlag(narrow)
	case one, several:
		return f.parseChoices(typed, names)
	}
	if n := utf8.RuneCountInString(typed); n > f.most {
		return nil, alerts.Mistakef("最多 %d 个字，现在有 %d 个", "at most %d characters; this has %d", f.most, n)
	}
	return typed, nil
}

var errRequired = alerts.Mistakef("这一项必须填写", "this must be filled in")

func parseFlag(typed string) (any, error) {
	switch typed {
	case "true", yes.Zh, yes.En:
		return true, nil
	case "false", no.Zh, no.En:
		return nil, nil
	}
	return nil, alerts.Mistakef("请填“是”或“否”", "give yes or no")
}

// least is the smallest number. 0 years or days would silently mean something else.
func (f field) least() int {
	switch f.id {
	case "wanted", "order":
		return 0
	case "idle_minutes":
		return 2
	}
	return 1
}

// parseTime writes hours, not days, which older programs cannot read.
func parseTime(typed string, ofDay bool) (any, error) {
	d, err := textfile.Duration(typed, ofDay)
	switch {
	case ofDay && (err != nil || d < 0 || d >= day):
		return nil, alerts.Mistakef("请填一天中的时刻，如 08:00", "give a time of day, such as 08:00")
	case !ofDay && (err != nil || d < time.Second || d > 365*day):
		return nil, alerts.Mistakef("请填 1 秒到 365 天之间的时长，如 15 秒、10 分钟、3 天", "give a time from 1 second to 365 days, such as 15s, 10m or 3d")
	}
	n, u := inUnits(d.Round(time.Second), units[1:])
	return n + u.letter, nil
}

var distance = regexp.MustCompile(`^(\d+(?:\.\d+)?) ?(?:(km|公里|千米)|m|米)?$`)

func parseRings(typed string) (any, error) {
	out, before := []any{}, 0.0
	for k, item := range split(typed) {
		item, metres := strings.TrimSpace(item), float64(alerts.CountyRing)
		if found := distance.FindStringSubmatch(item); found != nil {
			if metres, _ = strconv.ParseFloat(found[1], 64); found[2] != "" {
				metres *= 1000
			}
		} else if item != wholeCounty && item != "全县" {
			return nil, alerts.Mistakef("%s：请填距离，如 800 米、3 公里，或选“全县”", "%s: give a distance such as 800m or 3km, or county", ringName(k))
		}
		switch metres = math.Round(metres); {
		case k >= maxRings:
			return nil, alerts.Mistakef("最多 %d 圈", "at most %d rings", maxRings)
		case metres < leastRing:
			return nil, alerts.Mistakef("%s：不到 %d 米，叫不到任何人。单位是不是应为公里？", "%s: less than %d metres reaches nobody; did you mean kilometres?", ringName(k), leastRing)
		case metres > alerts.CountyRing:
			return nil, alerts.Mistakef("%s：比全县还大。单位是不是应为米？", "%s: wider than the county; did you mean metres?", ringName(k))
		case metres <= before:
			return nil, alerts.Mistakef("%s必须比%s大", "%s must be wider than %s", ringName(k), ringName(k-1))
		}
		out, before = append(out, int(metres)), metres
	}
	return out, nil
}

// ringName returns the name of the ring with this index.
func ringName(k int) alerts.Text {
	zh := fmt.Sprintf(" %d ", k+1)
	if numerals := []rune("一二三四五六七八九十"); k < len(numerals) {
		zh = string(numerals[k])
	}
	return say("第"+zh+"圈", fmt.Sprint("ring ", k+1))
}

// parseChoices takes ids and names. An id that is not among the names is left to the check of the rules: an earlier edit may
// have added it.
func (f field) parseChoices(typed string, names []alerts.Coded) (any, error) {
	items := []string{typed}
	if f.kind == several {
		items = split(typed)
	}
	out := []any{}
	for _, item := range items {
		item = strings.TrimSpace(item)
		found := slices.DeleteFunc(slices.Clone(names), func(c alerts.Coded) bool {
			return c.Name.Zh != item && !slices.Contains(strings.Fields(c.Name.Zh), item) && !strings.EqualFold(c.Name.En, item)
		})
		switch _, isID := nameIn(names, item); {
		case isID, len(found) == 0 && alerts.Role(item).WellFormed() && slices.Contains([]string{"woken", "turns", "tasks", departments}, f.choices):
		case len(found) == 1:
			item = found[0].ID
		case len(found) > 1:
			return nil, alerts.Mistakef("有 %d 个都叫“%s”，请在管理页面中选择", "%d are called %q: give the id", len(found), item)
		default:
			return nil, alerts.Mistakef("没有“%.40s”，请从列出的当中选择", "there is no %.40q: choose one of those listed", item)
		}
		if item != "" && !slices.Contains(out, any(item)) {
			out = append(out, item)
		}
	}
	if len(out) == 0 {
		return nil, nil
	} else if f.choices == "grades" {
		return strconv.Atoi(out[0].(string))
	} else if f.kind == one {
		return out[0], nil
	}
	return out, nil
}
