package textfile

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"hivemesh/alerts"
)

const day = 24 * time.Hour

// units are the names of units of time that people write.
var units = map[time.Duration][]string{
	time.Millisecond: {"ms", "毫秒"},
	time.Second:      {"s", "sec", "secs", "second", "seconds", "秒", "秒钟"},
	time.Minute:      {"m", "min", "mins", "minute", "minutes", "分", "分钟"},
	time.Hour:        {"h", "hr", "hrs", "hour", "hours", "时", "小时", "个小时", "钟头", "个钟头"},
	day:              {"d", "day", "days", "天", "日"},
	7 * day:          {"w", "week", "weeks", "周", "星期", "个星期"},
}

// unitOf returns the unit of a name; 0: unknown.
func unitOf(name string) time.Duration {
	for unit, names := range units {
		if slices.Contains(names, name) {
			return unit
		}
	}
	return 0
}

var (
	amount    = regexp.MustCompile(`^(\d+(?:\.\d+)?)\s*([a-z]+|\p{Han}+)\s*`)
	clockForm = regexp.MustCompile(`^(\d{1,2}):(\d{2})(?::(\d{2}))?$`)
	bareTime  = regexp.MustCompile(`^\d+(\.\d+)?$`)
)

// Duration parses a length of time as people write it: 15s, 1h30m, 30d, 15秒, 2 小时. With clock it parses a time of the day,
// such as 08:30; elsewhere 01:30 is refused, since it may mean minutes or hours.
func Duration(text string, clock bool) (time.Duration, error) {
	if d, err := time.ParseDuration(text); err == nil {
		return d, nil
	}
	rest := strings.ToLower(strings.TrimSpace(norm.NFKC.String(text)))
	if at := clockForm.FindStringSubmatch(rest); at != nil && (clock || at[3] != "") {
		return sinceMidnight(at, text)
	}
	if clock {
		rest = strings.NewReplacer("点半", "时30分", "点", "时").Replace(rest)
	}
	if bareTime.MatchString(rest) {
		return 0, alerts.Mistakef("%s 缺少单位。请写成 %[1]s秒、%[1]s分钟、%[1]s小时 或 %[1]s天",
			"%s of what? write %[1]ss, %[1]sm, %[1]sh or %[1]sd for seconds, minutes, hours or days", rest)
	}
	var sum time.Duration
	for rest != "" {
		part := amount.FindStringSubmatch(rest)
		if part == nil || unitOf(part[2]) == 0 {
			return 0, notATime(text, clock)
		}
		n, err := strconv.ParseFloat(part[1], 64)
		if err != nil || n*float64(unitOf(part[2])) > float64(1<<62) {
			return 0, notATime(text, clock)
		}
		sum += time.Duration(n * float64(unitOf(part[2])))
		rest = rest[len(part[0]):]
	}
	if text == "" || sum < 0 {
		return 0, notATime(text, clock)
	}
	return sum, nil
}

func notATime(text string, clock bool) error {
	if clock {
		return alerts.Mistakef("“%.40s”不是时刻。请写成 08:00 或 8点 这样", "%.40q is not a time of day; write it as 08:00 or 8h", text)
	}
	return alerts.Mistakef("“%.40s”不是时长。请写成 15秒、10分钟、2小时 或 30天 这样", "%.40q is not a length of time; write it as 15s, 10m, 2h or 30d", text)
}

func sinceMidnight(at []string, text string) (time.Duration, error) {
	var n [3]int
	for k := range n {
		n[k], _ = strconv.Atoi(at[k+1]) // digits, or empty
	}
	if n[0] > 24 || n[1] > 59 || n[2] > 59 {
		return 0, alerts.Mistakef("没有 %s 这个时刻。请写 00:00 到 24:00 之间的时刻", "there is no time %s", text)
	}
	return time.Duration(n[0])*time.Hour + time.Duration(n[1])*time.Minute + time.Duration(n[2])*time.Second, nil
}
