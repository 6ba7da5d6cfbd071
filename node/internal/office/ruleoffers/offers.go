// Package ruleoffers offers a county what the shipped rules have gained since it was founded, and writes a change that its admin
// takes into the text of its rules. It saves nothing. The content of a change comes from the shipped rules.
//
// The rule not to break: an offer changes only what it says. The county's own values and comments stay.
package ruleoffers

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/api"
	"hivemesh/node/internal/formats/yamledit"
	"hivemesh/node/textfile"
)

// County is what decides an offer besides the rules. The zero value has no older station and no people.
type County struct {
	Older   func(format uint64) bool // some station cannot read this format
	Staffed []alerts.Role            // the roles that somebody has
}

// Reads reports whether every station can read a format.
func (c County) Reads(format uint64) bool { return c.Older == nil || !c.Older(format) }

// offer is one change that rules may lack.
type offer struct {
	id     string
	title  alerts.Text
	format uint64 // that every station must know
	// lacks reports whether the rules can take the change, and do not have it.
	lacks func(r *alerts.Rules) bool
	does  func(r *alerts.Rules) []alerts.Text
	write func(d draft)
	// needs returns the department without whose people the change does harm; it may be nil.
	needs func(r *alerts.Rules) (alerts.Role, alerts.Text)
}

// draft is a text of rules that takes an offer, with what it meant before.
type draft struct {
	*yamledit.Doc
	rules *alerts.Rules
}

// source is the shipped rules, as they are meant and as they are written.
type source struct {
	*alerts.Rules
	yamledit.Pairs
}

// shipped is read once. Nobody may change it.
var shipped = sync.OnceValue(func() source {
	s := source{Rules: &alerts.Rules{}}
	err := textfile.YAML(configs.Rules, s.Rules)
	if err == nil {
		s.Pairs, err = yamledit.Ordered(string(configs.Rules))
	}
	if err != nil {
		panic(err) // no station starts with such rules
	}
	return s
})

// List returns the offers for rules and their text, also those that were declined. taken are listed although the rules have them.
func (c County) List(r *alerts.Rules, text string, taken ...api.RuleOffer) []api.RuleOffer {
	out, done := []api.RuleOffer{}, answered(text)
	for _, o := range catalogue {
		if k := slices.IndexFunc(taken, func(t api.RuleOffer) bool { return t.ID == o.id }); k >= 0 && !o.lacks(r) {
			shown := taken[k]
			shown.State = api.OfferTaken
			out = append(out, shown)
		} else if o.lacks(r) && c.Reads(o.format) {
			shown := api.RuleOffer{ID: o.id, State: api.OfferOpen, Title: o.title, Does: o.does(r), Warning: c.warning(o, r)}
			if slices.Contains(done, o.id) {
				shown.State = api.OfferDeclined
			}
			out = append(out, shown)
		}
	}
	return out
}

func (c County) warning(o offer, r *alerts.Rules) *alerts.Text {
	if o.needs == nil {
		return nil
	}
	role, name := o.needs(r)
	if slices.Contains(c.Staffed, role) {
		return nil
	}
	return new(alerts.Textf("名册里还没有人属于“%s”，转过去也没有人接。请在“人员”里把这个角色给经办人。",
		"Nobody in the register belongs to “%s”, so nobody would take these. Give somebody that role under People.", name))
}

func find(id string) (offer, error) {
	if k := slices.IndexFunc(catalogue, func(o offer) bool { return o.id == id }); k >= 0 {
		return catalogue[k], nil
	}
	return offer{}, alerts.Mistakef("没有“%.40s”这项新办法", "there is no offer %.40q", id)
}

// Take writes an offer into doc, which means r. It does nothing if the rules have the change, or cannot take it.
func Take(doc *yamledit.Doc, r *alerts.Rules, id string) error {
	o, err := find(id)
	if err == nil && o.lacks(r) {
		o.write(draft{doc, r})
	}
	return err
}

// Known returns an alerts.Mistake if there is no such offer.
func Known(id string) error {
	_, err := find(id)
	return err
}

// The answers stand in a comment of the rules: so they hold for every admin at every station, and older programs can read them.
const answeredComment = "# Offers that were taken or declined, and are not made again:"

var answeredLine = regexp.MustCompile(`(?m)^` + answeredComment + `(.*)\n?`)

func answered(text string) (ids []string) {
	for _, line := range answeredLine.FindAllStringSubmatch(text, -1) {
		ids = append(ids, strings.Fields(line[1])...)
	}
	return ids
}

// Answer notes in the text of after that these offers are not to be made again, and neither those that would undo the change
// from before: whoever removes a group does not want it offered.
func Answer(text string, before, after *alerts.Rules, ids []string) string {
	had := answered(text)
	all := slices.Clone(had)
	for _, o := range catalogue {
		if !slices.Contains(all, o.id) && (slices.Contains(ids, o.id) || o.lacks(after) && !o.lacks(before)) {
			all = append(all, o.id)
		}
	}
	if len(all) == len(had) {
		return text
	}
	return strings.TrimSuffix(answeredLine.ReplaceAllString(text, ""), "\n") + "\n" + answeredComment + " " + strings.Join(all, " ") + "\n"
}
