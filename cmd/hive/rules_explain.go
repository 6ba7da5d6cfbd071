package main

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node"
	"hivemesh/node/api"
)

type rulesExplainCmd struct {
	endpointFlags `embed:""`
	jsonFlag
	File     string `type:"existingfile" help:"Explain the rules in this file, without a station."`
	Category string `arg:"" optional:"" help:"One category, in full."`
}

func (rulesExplainCmd) Help() string {
	return `Everything is worked out from the rules in force, by the same functions that decide it at the stations.`
}

func (c rulesExplainCmd) Run(ctx context.Context, to console) error {
	r, err := c.rules(ctx)
	if err != nil {
		return err
	}
	all := slices.Sorted(maps.Keys(r.Categories))
	if c.Category == "" {
		return c.print(to, explanations(r, all), func() { explainCategories(to, r) })
	}
	if k := slices.IndexFunc(all, func(id string) bool { return r.Categories[id].Name.Zh == c.Category }); k >= 0 {
		c.Category = all[k]
	}
	if !slices.Contains(all, c.Category) {
		return fmt.Errorf("there is no category %q; there are %s", c.Category, strings.Join(all, ", "))
	}
	return c.print(to, explanations(r, []string{c.Category}), func() { explainCategory(to, r, c.Category) })
}

// explanation is what --json prints of a category.
type explanation struct {
	Category string                    `json:"category"`
	Keep     int                       `json:"keep"` // years after it was archived
	Texts    map[string]alerts.Holders `json:"texts"`
	Roles    []alerts.RoleSight        `json:"roles"`
}

func explanations(r *alerts.Rules, categories []string) (out []explanation) {
	for _, id := range categories {
		e := explanation{id, r.YearsKept(id), map[string]alerts.Holders{}, r.RoleSights(id)}
		for _, f := range alerts.TextFields() {
			e.Texts[f.Name] = r.TextHolders(id, f)
		}
		out = append(out, e)
	}
	return out
}

func (c rulesExplainCmd) rules(ctx context.Context) (*alerts.Rules, error) {
	if c.File != "" {
		return node.LoadRules(c.File)
	}
	ctx, cancel := context.WithTimeout(ctx, statusWait)
	defer cancel()
	at, err := c.open()
	if err != nil {
		return nil, err
	}
	var p api.ConfigView
	if err := at.get(ctx, "/v1/rules/text", &p); err != nil {
		return nil, at.noAnswer("rules", err)
	}
	return node.ParseRules(p.Text)
}

// heldBy says which stations keep the texts of each class.
var heldBy = []struct {
	held alerts.Holders
	by   string
}{
	{alerts.HeldEverywhere, "every station while the alarm is open, afterwards the incident's own village, police posts and centres"},
	{alerts.HeldByVillage, "stations of the incident's own village, police posts and centres"},
	{alerts.HeldByPosts, "police posts and centres only"},
}

// explainCategories prints a line for each category, and who holds which field where a category does not say otherwise.
func explainCategories(to console, r *alerts.Rules) {
	rows := [][]string{{"CATEGORY", "", "TEXTS HELD BY", "KEPT"}}
	for _, id := range slices.Sorted(maps.Keys(r.Categories)) {
		c := r.Categories[id]
		held := "by field, as below"
		switch {
		case c.Texts != "":
			held = string(c.Texts)
		case c.Sealed:
			held = string(alerts.HeldByPosts) + " (sealed)"
		}
		rows = append(rows, []string{id, c.Name.Zh, held, years(r.YearsKept(id))})
	}
	table(to.out, rows)
	fmt.Fprintln(to.out, "\nWhat people write is deleted so long after its incident was archived, at every station.")
	explainFields(to, r, "")
	if len(r.Roles) > 0 {
		fmt.Fprintln(to.out, "\nRoles of the county's own:")
		rows := [][]string{{"ROLE", "", "MAY DO AND SEE WHAT MAY"}}
		for _, id := range slices.Sorted(maps.Keys(r.Roles)) {
			rows = append(rows, []string{string(id), r.Roles[id].Name.Zh, string(r.Roles[id].As)})
		}
		table(to.out, rows)
	}
	if len(r.Rounds) > 0 {
		fmt.Fprintln(to.out, "\nRounds that come again:")
		var rounds [][]string
		for _, d := range r.Rounds {
			rounds = append(rounds, []string{d.ID, d.Category, d.Describe()})
		}
		table(to.out, rounds)
	}
	fmt.Fprintln(to.out, "\nhive rules explain CATEGORY also says what each role sees.")
}

func years(n int) string {
	if n == 1 {
		return "1 year"
	}
	return fmt.Sprint(n, " years")
}

// explainFields prints the fields in which people write under who holds them.
func explainFields(to console, r *alerts.Rules, category string) {
	for _, h := range heldBy {
		kinds, fields := []string{}, map[string][]string{}
		for _, f := range alerts.TextFields() {
			if r.TextHolders(category, f) != h.held {
				continue
			}
			kind, field, _ := strings.Cut(f.Name, ".")
			if fields[kind] == nil {
				kinds = append(kinds, kind)
			}
			fields[kind] = append(fields[kind], field)
		}
		if len(kinds) == 0 {
			continue
		}
		fmt.Fprintf(to.out, "\n%s: %s\n", h.held, h.by)
		var rows [][]string
		for _, kind := range kinds {
			rows = append(rows, []string{kind, strings.Join(fields[kind], ", ")})
		}
		table(to.out, rows)
	}
}

func explainCategory(to console, r *alerts.Rules, id string) {
	c := r.Categories[id]
	fmt.Fprintf(to.out, "%s %s, %s\n", id, c.Name.Zh, c.Name.En)
	if c.Sealed {
		fmt.Fprintln(to.out, "Sealed: the public side learns nothing of it.")
	}
	explainVillage(to, r, c)
	fmt.Fprintf(to.out, "\nWhat people write, photos and voice messages are deleted %s after the incident was archived, at every station.\n", years(r.YearsKept(id)))
	explainFields(to, r, id)
	var public []string
	for _, q := range c.Asks {
		if q.Public {
			public = append(public, q.Name.Zh)
		}
	}
	if len(public) > 0 {
		fmt.Fprintf(to.out, "\nuntil the alarm ends, at every station: a photo of who is searched for, and the answers to\n  %s\n", strings.Join(public, "\n  "))
	}
	fmt.Fprintln(to.out, "\nuntil it is archived, at posts, centres and where it was reported: the reporter's name and number")
	explainSights(to, r, id)
}

// explainVillage says who in the village is asked to settle an incident, and from when on.
func explainVillage(to console, r *alerts.Rules, c alerts.Category) {
	if len(c.Village) == 0 {
		return
	}
	fmt.Fprintln(to.out, "\nIts own village settles it first. All of these see it and may take it at once; it is asked of")
	var rows [][]string
	var after time.Duration
	for _, tier := range c.Village {
		rows = append(rows, []string{afterText(after), roleIDs(tier.Tell)})
		after += tier.Within
	}
	if limit := r.VillageTime(c); limit > 0 {
		rows = append(rows, []string{afterText(limit), "the township, if nobody has taken it"})
	}
	table(to.out, rows)
	for _, q := range c.Asks {
		if q.Chooses != "" {
			fmt.Fprintf(to.out, "Whoever reports may choose a %s, who is asked first, alone for %s; the others so much later.\n", q.Chooses, strings.TrimPrefix(afterText(c.Village[0].Within), "after "))
		}
		if len(q.Post) > 0 {
			fmt.Fprintf(to.out, "The village is not told before %s is answered, nor if the answer is %s.\n", q.ID, strings.Join(q.Post, " or "))
		}
	}
}

// afterText writes a time as the rules file does: 1h, not 1h0m0s.
func afterText(d time.Duration) string {
	if d == 0 {
		return "at once"
	}
	s := d.String()
	if strings.HasSuffix(s, "m0s") {
		s = strings.TrimSuffix(s, "0s")
	}
	if strings.HasSuffix(s, "h0m") {
		s = strings.TrimSuffix(s, "0m")
	}
	return "after " + s
}

func roleIDs(roles []alerts.Role) string {
	names := make([]string, len(roles))
	for k, r := range roles {
		names[k] = string(r)
	}
	return strings.Join(names, ", ")
}

func explainSights(to console, r *alerts.Rules, category string) {
	fmt.Fprintln(to.out, "\nWhat each role sees, within its area:")
	rows := [][]string{{"ROLE", "WHILE OPEN", "IF SENT THERE", "ONCE CLOSED"}}
	for _, s := range r.RoleSights(category) {
		rows = append(rows, []string{string(s.Role), string(s.Open), string(s.Sent), string(s.Done)})
	}
	table(to.out, rows)
	fmt.Fprint(to.out, `
card: the clue card, the place, and whom to look for while the alarm is open
report: also what was reported, and the steps to take
all: also the whole history, with what everybody wrote
Whoever raised an incident sees its card and what they wrote themselves.
`)
}
