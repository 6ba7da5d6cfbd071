package rulesform

import (
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/office/ruleoffers"
)

// offers is the section of the edits that take or decline an offer. It has no rows in the form.
const offers = "offers"

func (e *editor) answerOffer(edit api.RuleEdit) error {
	if edit.Section != offers || edit.Do != "take" && edit.Do != "decline" {
		return alerts.Mistakef("只有新办法可以采用或不采用，它也不能修改", "only an offer is taken or declined, and nothing else is done with one")
	}
	if err := ruleoffers.Known(edit.Row); err != nil {
		return err
	}
	e.answered = append(e.answered, edit.Row)
	if edit.Do == "decline" {
		return nil
	}
	text, err := e.doc.Text()
	if err != nil {
		return err
	}
	now, err := Read(text)
	if err != nil {
		return err
	}
	return ruleoffers.Take(e.doc, now, edit.Row)
}

// showOffers adds the offers to a form, and a line to its differences for each that it declines: that has to be saved too.
func (p Places) showOffers(form *api.RulesForm, inForce []api.RuleOffer, after *alerts.Rules, edits []api.RuleEdit) {
	taken := slices.DeleteFunc(slices.Clone(inForce), func(o api.RuleOffer) bool {
		return !slices.Contains(edits, api.RuleEdit{Do: "take", Section: offers, Row: o.ID})
	})
	form.Offers = p.County.List(after, form.Text, taken...)
	for _, o := range form.Offers {
		if o.State == api.OfferDeclined && slices.ContainsFunc(inForce, func(was api.RuleOffer) bool { return was.ID == o.ID && was.State == api.OfferOpen }) {
			form.Differences = append(form.Differences, alerts.Textf("不采用新办法“%s”，以后不再提醒", "the offer “%s” is declined, and not made again", o.Title))
		}
	}
}
