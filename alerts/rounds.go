package alerts

import (
	"fmt"
	"strings"
	"time"
)

// Round is a regular inspection of a place. Each one becomes an incident with a result. It is about the place, never
// about who was where.
type Round struct {
	ID       string        `yaml:"id"`
	Category string        `yaml:"category"`
	Grid     string        `yaml:"grid"`     // the place to inspect
	Words    string        `yaml:"words"`    // what to inspect
	Every    int           `yaml:"every"`    // interval in days
	On       []Weekday     `yaml:"on"`       // or days of the week
	At       time.Duration `yaml:"at,clock"` // time of day
	Roster   StationID     `yaml:"roster"`   // whoever is on duty there goes
	Turn     []Role        `yaml:"turn"`     // or the grid's people of these roles, by turn

	Township string `yaml:"township"` // instead of Grid: the name of a township, each of whose villages gets an incident
	PerGrid  bool   `yaml:"per_grid"` // with Township: each grid gets one instead
}

// FromRound is the source of incidents raised by a round.
const FromRound Source = "round"

// maxEvery is the longest interval: once a year.
const maxEvery = 366

// DueRound is a round due on one day. Its name is equal at every station, so that all of them raise the same
// incident.
type DueRound struct {
	Round
	Name string // the round's id and the day
	Nth  int    // counts its days, so that people take turns
}

// RoundsDue returns the rounds of the present day whose time has come. A round is skipped if no station was running
// on that day.
func (r *Rules) RoundsDue(now time.Time) (out []DueRound) {
	local := now.In(ChinaTime)
	midnight := time.Date(local.Year(), local.Month(), local.Day(), 0, 0, 0, 0, ChinaTime)
	day := int(midnight.Add(12*time.Hour).Unix() / (24 * 60 * 60))
	for _, round := range r.Rounds {
		if nth, today := round.turn(day); today && local.Sub(midnight) >= round.At {
			out = append(out, DueRound{round, round.ID + "/" + midnight.Format(time.DateOnly), nth})
		}
	}
	return out
}

// Raised returns the body of the event that raises the round's incident.
func (d DueRound) Raised(r *Rules, at Place) *Raised {
	c := r.Categories[d.Category]
	b := &Raised{
		Category: d.Category, Grade: c.Grade, Place: at, Note: d.Words, Source: FromRound, Wanted: c.Wanted, Card: c.Card, Round: d.Name,
	}
	if c.Test {
		b.Drill, b.Ring = true, c.Rings[0]
	}
	return b
}

// ofRound reports whether a station may raise this incident automatically: it must be one of the rounds, and without
// an alarm unless it is a communication test.
func (r *Rules) ofRound(b *Raised) bool {
	if test := r.Categories[b.Category].Test && b.Drill; b.Ring > 0 && !test || b.Source != FromRound {
		return false
	}
	for _, round := range r.Rounds {
		if day, ok := strings.CutPrefix(b.Round, round.ID+"/"); ok && b.Category == round.Category {
			_, err := time.Parse(time.DateOnly, day)
			return err == nil
		}
	}
	return false
}

func (p *problems) rounds(r *Rules) {
	seen := map[string]bool{}
	for _, round := range r.Rounds {
		at := fmt.Sprintf("rounds.%s", round.ID)
		c, known := r.Categories[round.Category]
		p.required(at+".id", round.ID, maxID/2)
		p.refuse(seen[round.ID], "两项定期任务的编号相同，请换一个",
			"%s: is there twice", at)
		p.refuse(!known, "所选类别已删除。请另选类别，或删除这项任务",
			"%s.category: there is no category %.40q", at, round.Category)
		p.refuse(known && len(c.Rings) > 0 && !c.Test, "所选类别会发出报警，不能用于定期任务",
			"%s.category: %s sounds an alarm, which a round must not do", at, round.Category)
		p.roundPlace(at, round, c)
		p.required(at+".words", round.Words, maxWords)
		p.whoGoes(r, at, round)
		p.refuse(len(round.On) == 0 && (round.Every < 1 || round.Every > maxEvery), "请填写每隔几天（1 到 366），或选择每周哪几天",
			"%s.every: %d is not within 1 to %d days", at, round.Every, maxEvery)
		p.refuse(round.At < 0 || round.At >= 24*time.Hour, "时刻应在 00:00 到 23:59 之间",
			"%s.at: %v is not within a day", at, round.At)
		seen[round.ID] = true
	}
}

func (p *problems) roundPlace(at string, round Round, c Category) {
	p.text(at+".grid", round.Grid, maxID)
	p.text(at+".township", round.Township, maxID)
	p.refuse(strings.TrimSpace(round.Grid+round.Township) == "", "请选一个地点，或选一个乡镇",
		"%s.grid: is missing; name a grid or village, or give township", at)
	p.refuse(round.Grid != "" && round.Township != "", "地点和乡镇只能选一项",
		"%s: give grid (one place) or township (each of its villages), not both", at)
	p.refuse(round.PerGrid && round.Township == "", "选了乡镇才能按网格分开发。请选乡镇，或取消勾选",
		"%s.per_grid: needs township", at)
	p.refuse(round.Township != "" && c.Test, "通信测试会让附近的手机都响，不能每个村各发一次。请改选一个地点",
		"%s.township: a communication test would sound once for each village; give grid", at)
}
