package web

import (
	"fmt"
	"net/http"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// keepOutdatedAnswers turns answers that a correction has overtaken into a note: what somebody typed is not lost.
func (s *actionServer) keepOutdatedAnswers(i *alerts.Incident, d *action) {
	var note *alerts.Note
	switch b := d.body.(type) {
	case *alerts.Asked:
		note = s.county.Rules().AnswersAsNote(i, b.Answers)
	case *alerts.Described:
		if note = s.county.Rules().AnswersAsNote(i, b.Answers); note != nil && b.Photo != nil && !b.Photo.IsZero() {
			note.Photo = b.Photo
		}
	}
	if note != nil {
		d.Kind, d.body = alerts.KindNote, note
	}
}

// splitPublicAnswers separates answers to public questions from the others. They become a description, which is never
// recorded. If nothing else remains, the action itself becomes the description and the result is nil.
func (s *actionServer) splitPublicAnswers(i *alerts.Incident, d *action) (beside *alerts.Described) {
	asked, ok := d.body.(*alerts.Asked)
	if !ok {
		return nil
	}
	public, others := s.county.Rules().Categories[i.Raised.Category].SplitPublic(asked.Answers)
	switch {
	case len(public) == 0:
		return nil
	case len(others) == 0:
		d.Kind, d.body = alerts.KindDescribed, &alerts.Described{Answers: public}
		return nil
	}
	d.body = &alerts.Asked{Answers: others}
	return &alerts.Described{Answers: public}
}

// checkDescription refuses a description that nobody could see, or answers that the category does not have.
func (s *actionServer) checkDescription(i *alerts.Incident, b *alerts.Described) error {
	rules := s.county.Rules()
	category := rules.CategoryOf(i)
	if !category.Describes() {
		return api.NewProblem(http.StatusUnprocessableEntity, "not_public", "the public is never called to incidents of this category, so there is no public description",
			"add a note instead").At("body.kind")
	}
	if !mergeTarget(s.incidents, i).AlarmOpen() {
		return api.NewProblem(http.StatusConflict, "alarm_over", "the alarm is over, and takes no more descriptions",
			"add a note instead; if the search continues with a new wave, descriptions are possible again").At("body.kind")
	}
	if missing := category.InvalidAnswers(b.Answers); len(missing) > 0 {
		p := api.NewProblem(http.StatusUnprocessableEntity, "invalid", "these are not public questions of the category: "+strings.Join(missing, "; "),
			"answer the public questions of GET /v1/rules").At("body.answers")
		p.Missing = missing
		return p
	}
	if n := len(rules.Attachments(i)); n >= alerts.MaxDescriptions {
		return api.NewProblem(http.StatusConflict, "too_many", fmt.Sprintf("the incident has %d descriptions already, and every station stores them", n),
			"put the change on the clue card").At("body.kind").InChinese(fmt.Sprintf("这件事的描述已经有 %d 份，不能再改。请把新情况写在线索卡上", n))
	}
	return nil
}
