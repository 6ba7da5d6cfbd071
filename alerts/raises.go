package alerts

import (
	"fmt"
	"slices"
)

// Raise says what one answer makes of an incident: a higher grade, another category, or, with neither, that the desk hears of it.
type Raise struct {
	Question string `yaml:"question" json:"question"`
	Answer   string `yaml:"answer" json:"answer"`
	Grade    Grade  `yaml:"grade" json:"grade,omitempty"`
	Category string `yaml:"category" json:"category,omitempty"`
}

// usualRaises are the rows of the shipped rules. Where a county's category has none, these answers only sound at the desk.
var usualRaises = map[string][]Raise{
	"traffic": {{Question: askHurt, Answer: answerYes, Grade: Grade1}},
	"dispute": {
		{Question: "blows", Answer: "home", Category: "domestic_violence"},
		{Question: "blows", Answer: askHurt, Category: "violence"},
		{Question: "blows", Answer: answerYes},
		{Question: "blows", Answer: "child"},
	},
}

// Questions whose answers mean the same in every category that asks them.
const (
	askWhere  = "where"
	askHurt   = "hurt" // also the id of a choice of any other question
	askDanger = "danger"
	answerYes = "yes"
	answerNo  = "no"
)

// raisesOf returns the rows of a category, and whether they are the county's own.
func raisesOf(r *Rules, category string) (rows []Raise, own bool) {
	if rows = r.Categories[category].Raises; rows != nil {
		return rows, true
	}
	for _, row := range usualRaises[category] {
		if row.Category != "" && !callsPeople(r.Categories[row.Category]) {
			row.Category = ""
		}
		rows = append(rows, row)
	}
	return rows, false
}

func callsPeople(c Category) bool { return len(c.Rings) > 0 && !c.Test }

// RaisedAs returns the category and grade of a report that comes with these answers. The first row that leads to another category
// counts.
func RaisedAs(r *Rules, id string, answers map[string]string) (string, Grade) {
	grade := r.Categories[id].Grade
	for _, row := range r.Categories[id].Raises {
		switch {
		case answers[row.Question] != row.Answer:
		case row.Category != "":
			return row.Category, min(grade, r.Categories[row.Category].Grade)
		case row.Grade != 0:
			grade = min(grade, row.Grade)
		}
	}
	return id, grade
}

// raises refuses rows that would never apply, or would not raise anything.
func (p *problems) raises(r *Rules, id string, c Category) {
	for k, row := range c.Raises {
		at := fmt.Sprintf("categories.%s.raises.%d", id, k)
		asked := func(q Question) bool { return q.ID == row.Question && hasCode(q.Choices, row.Answer) }
		p.refuse(!slices.ContainsFunc(c.Asks, asked), "“按回答升级”用到的问题或选项不存在。请删除这一条，或另选一个",
			"%s: question %.40q has no choice %.40q", at, row.Question, row.Answer)
		p.refuse(row.Grade != 0 && !row.Grade.Valid(), "级别只能是 1 到 4", "%s.grade: %d is not 1 to 4", at, row.Grade)
		p.refuse(row.Grade != 0 && row.Category != "", "一个回答要么提高级别，要么改成别的类别，请只写一样", "%s: give grade or category, not both", at)
		p.refuse(row.Category != "" && (row.Category == id || !callsPeople(r.Categories[row.Category])), "回答只能改成另一个会报警的类别，“"+row.Category+"”不是",
			"%s.category: %.40q is no other category with an alarm", at, row.Category)
		same := func(o Raise) bool { return o.Question == row.Question && o.Answer == row.Answer }
		p.refuse(slices.ContainsFunc(c.Raises[:k], same), "同一个回答写了两条“按回答升级”，请删掉一条", "%s: an earlier row has the same answer", at)
	}
}

// Describe says what a row of category c does, for whoever keeps the rules.
func (row Raise) Describe(r *Rules, c Category) Text {
	question, answer := Text{Zh: row.Question, En: row.Question}, Text{Zh: row.Answer, En: row.Answer}
	for _, q := range c.Asks {
		if k := slices.IndexFunc(q.Choices, func(o Coded) bool { return o.ID == row.Answer }); k >= 0 && q.ID == row.Question {
			question, answer = q.Name, q.Choices[k].Name
		}
	}
	then := Textf("在调度台响一次", "sounds once at the desk")
	switch to := r.Categories[row.Category]; {
	case row.Grade != 0:
		then = Textf("升为 %d 级", "raises it to grade %d", row.Grade)
	case row.Category == "":
	case to.Sealed:
		then = Textf("改为“%s”，保密，马上呼叫民警", "makes it “%s”, seals it and rings the police at once", to.Name)
	case to.PoliceOnly():
		then = Textf("改为“%s”，马上呼叫民警", "makes it “%s” and rings the police at once", to.Name)
	default:
		then = Textf("改为“%s”，马上报警", "makes it “%s” and sounds its alarm at once", to.Name)
	}
	return Textf("问“%[1]s”，答“%[2]s”：%[3]s", "the answer “%[2]s” to “%[1]s” %[3]s", question, answer, then)
}
