package alerts

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// Limits of events about handling an incident, and of templates.
const (
	maxEvidence = 20 // items in one event: a set of pictures
	maxAnswers  = 20 // guided questions of a category: nobody answers more in an emergency
	maxCalls    = 10 // follow-up calls before the caller may give up
	maxClock    = 365 * 24 * time.Hour
)

func (p *problems) required(field, s string, most int) {
	if s == "" {
		p.mistake(true, field+"：这一项不能空着", "%s is empty", field)
	}
	p.text(field, s, most)
}

func (p *problems) time(field string, t *time.Time) {
	if t == nil {
		return
	}
	p.bad(t.IsZero(), "%s is missing", field)
	p.year(field, *t)
}

func (p *problems) evidence(list []Evidence) {
	p.bad(len(list) > maxEvidence, "evidence has %d pieces, at most %d are taken", len(list), maxEvidence)
	for k, e := range list {
		p.bad(!e.Kind.Valid(), "evidence.%d.kind %.20q is not words, photo, document, agreement, receipt or voice", k, e.Kind)
		p.text(fmt.Sprintf("evidence.%d.words", k), e.Words, maxWords)
		p.bad(e.Words == "" && e.SHA256 == nil, "evidence.%d: give words, or the sha256 of a file", k)
		p.bad(e.Kind == EvidencePhoto && e.SHA256 == nil, "evidence.%d: a photo is named by its sha256", k)
		p.bad(e.Kind == EvidenceVoice && e.SHA256 == nil, "evidence.%d: a voice message is named by its sha256", k)
	}
}

func (p *problems) answers(list map[string]string) {
	p.bad(len(list) > maxAnswers, "answers has %d, at most %d are taken", len(list), maxAnswers)
	for q, a := range list {
		p.text("answers", q, maxID)
		p.text("answers."+q, a, maxLine)
	}
}

// called returns the Chinese name of a row in quotation marks, or its id if it has none.
func called(id string, name Text) string { return fmt.Sprintf("“%.40s”", cmp.Or(name.Zh, id)) }

// template refuses steps, codes and questions that refer to something missing.
func (p *problems) template(where string, t Template) {
	p.refuse(t.Level != "" && !t.Level.Valid(), "没有“"+string(t.Level)+"”这个办理层级",
		"%s.level: there is no level %q", where, t.Level)
	p.refuse(len(t.Asks) > maxAnswers, fmt.Sprintf("上报时最多只能问 %d 个问题", maxAnswers),
		"%s.asks: %d questions, at most %d", where, len(t.Asks), maxAnswers)
	var ids []string
	for _, q := range t.Asks {
		question := "问题" + called(q.ID, q.Name)
		p.coded(where+".asks", Coded{q.ID, q.Name}, &ids)
		p.list(where+".asks."+q.ID+".choices", q.Choices)
		for _, c := range q.Post {
			p.refuse(!hasCode(q.Choices, c), question+"没有“"+c+"”这个选项，不能按它直接报给派出所",
				"%s.asks.%s.post: %q is none of its choices", where, q.ID, c)
			p.refuse(q.Public, question+"的回答是公开的，不能按它直接报给派出所",
				"%s.asks.%s: a public question has no post", where, q.ID) // its answer is in no record
		}
	}
	ids = nil
	for _, c := range t.Codes {
		outcome := "办结结果" + called(c.ID, c.Name)
		p.coded(where+".codes", c.Coded, &ids)
		for _, need := range c.Needs {
			id, results := splitNeed(need)
			row := t.step(id)
			step := called(id, cmp.Or(row, &StepRow{}).Name)
			p.refuse(row == nil, outcome+"要求先完成的步骤"+step+"不存在",
				"%s.codes.%s.needs: there is no step %q", where, c.ID, id)
			for _, r := range results {
				p.refuse(row != nil && !hasCode(row.Results, r), outcome+"要求步骤"+step+"的结果是“"+r+"”，但该步骤没有这个结果",
					"%s.codes.%s.needs: step %s has no result %q", where, c.ID, id, r)
			}
		}
	}
	for _, k := range t.Evidence {
		p.refuse(!k.CanBeRequired(), "办结时不能要求“"+string(k)+"”这种凭证",
			"%s.evidence: there is no kind %q that can be required", where, k)
	}
	ids = nil
	for _, row := range t.Steps {
		at, step := where+".steps."+row.ID, "步骤"+called(row.ID, row.Name)
		p.refuse(row.After != "" && !slices.Contains(ids, row.After), step+"要在“"+row.After+"”之后做，但它前面没有这个步骤",
			"%s.after: no step %q stands before it", at, row.After)
		p.coded(where+".steps", Coded{row.ID, row.Name}, &ids)
		p.list(at+".results", row.Results)
		p.refuse(row.Within < 0 || row.Within > maxClock, step+"的时限应在 0 到 365 天之间",
			"%s.within: %v is not within 0 to %v", at, row.Within, maxClock)
		p.refuse(row.Within > 0 && row.After == "", step+"有时限，请写明从哪个步骤之后算起",
			"%s.within: after which step?", at)
		for _, k := range row.Evidence {
			p.refuse(!k.CanBeRequired(), step+"不能要求“"+string(k)+"”这种凭证",
				"%s.evidence: there is no kind %q that can be required", at, k)
		}
		for _, pass := range row.Passes {
			p.refuse(!hasCode(row.Results, pass), step+"没有“"+pass+"”这个结果，不能把它算作通过",
				"%s.passes: %q is none of its results", at, pass)
		}
	}
	p.clocks(where+".clocks", t.Clocks)
}

func (p *problems) list(where string, list []Coded) {
	var ids []string
	for _, c := range list {
		p.coded(where, c, &ids)
	}
}

func (p *problems) coded(where string, c Coded, ids *[]string) {
	p.refuse(c.ID == "", called("", c.Name)+"缺少编号",
		"%s: an id is empty", where)
	p.text(where, c.ID, maxID)
	p.refuse(slices.Contains(*ids, c.ID), called(c.ID, c.Name)+"的编号与前面的一项相同，请换一个",
		"%s: %q is there twice", where, c.ID)
	p.refuse(c.Name.Zh == "" || c.Name.En == "", "请填写"+called(c.ID, c.Name)+"的中文和英文名称",
		"%s.%s.name: give zh and en", where, c.ID)
	*ids = append(*ids, c.ID)
}

func (p *problems) clocks(where string, c Clocks) {
	for _, d := range []struct {
		name, zh string
		d        time.Duration
	}{
		{"answer", "应答", c.Answer}, {"dispatch", "派警", c.Dispatch}, {"arrive", "到场", c.Arrive}, {"feedback", "反馈", c.Feedback},
		{"close", "办结", c.Close}, {"verify", "核查", c.Verify}, {"follow_up", "回访", c.FollowUp}, {"department", "部门答复", c.Department},
	} {
		p.refuse(d.d < 0 || d.d > maxClock, d.zh+"时限应在 0 到 365 天之间",
			"%s.%s: %v is not within 0 to %v", where, d.name, d.d, maxClock)
	}
}
