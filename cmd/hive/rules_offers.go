package main

import (
	"context"
	"fmt"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

type rulesOffersCmd struct {
	sessionFlags `embed:""`
	lossFlags
	jsonFlag
	Take    []string `placeholder:"ID,…" help:"Apply these changes to the current rules."`
	Decline []string `placeholder:"ID,…" help:"Do not offer these changes again. You can still apply them with --take."`
	Print   bool     `help:"Print the rules that --take and --decline would produce, for 'hive rules set', and change nothing."`
}

func (rulesOffersCmd) Help() string {
	return `An upgrade does not change a county's rules. This command lists the changes that the new release offers and the rules do not
have yet. None is applied automatically, and the county's own values and comments are kept.

    hive rules offers
    hive rules offers --take settle,errands --dry-run
    hive rules offers --take settle --print > rules.yaml
    hive rules offers --decline water`
}

func (c rulesOffersCmd) Run(ctx context.Context, to console) error {
	asking, cancel := context.WithTimeout(ctx, recordTimeout+statusWait)
	defer cancel()
	listing := len(c.Take)+len(c.Decline) == 0
	if c.JSON && !listing || c.Print && listing {
		return alerts.Mistakef("--json 只用于列出新办法；--print 要和 --take 或 --decline 一起用", "--json is for the list of offers, and --print needs --take or --decline")
	}
	signIn := func(ctx context.Context) (*remote, error) { return c.signInForChange(ctx, to) }
	if listing || c.DryRun || c.Print {
		signIn = c.signIn
	}
	at, err := signIn(asking)
	if err != nil {
		return err
	}
	var list api.RuleOffers
	if err := at.get(asking, "/v1/rules/offers", &list); err != nil {
		return err
	}
	if listing {
		return c.print(to, list, func() { printOffers(to, list.Offers) })
	}
	edits, err := c.edits(list.Offers)
	if err != nil {
		return err
	}
	edited, err := editRules(asking, at, api.RulesFormRequest{Edits: edits})
	if err != nil {
		return err
	}
	if c.Print {
		fmt.Fprint(to.file(), edited.Text)
		return nil
	}
	return c.saveRules(ctx, to, at, c.lossFlags, edited)
}

func (c rulesOffersCmd) edits(offers []api.RuleOffer) (out []api.RuleEdit, err error) {
	for k, id := range slices.Concat(c.Take, c.Decline) {
		if !slices.ContainsFunc(offers, func(o api.RuleOffer) bool { return o.ID == id }) {
			return nil, alerts.Mistakef("现在没有“%s”这项新办法：可能已经采用，或不适用于本县。运行 hive rules offers 可查看各项",
				"%q is not on offer: the rules already have it, or it does not fit them; 'hive rules offers' lists the offers", id)
		}
		edit := api.RuleEdit{Do: "take", Section: "offers", Row: id}
		if k >= len(c.Take) {
			edit.Do = "decline"
		}
		out = append(out, edit)
	}
	return out, nil
}

func printOffers(to console, offers []api.RuleOffer) {
	if len(offers) == 0 {
		fmt.Fprintln(to.out, say("没有可以采用的新办法。", "Nothing is on offer."))
		return
	}
	for _, o := range offers {
		if o.State == api.OfferDeclined {
			fmt.Fprintf(to.out, "%-10s %s\n", o.ID, say("%s（已选择不采用）", "%s (declined)", o.Title))
			continue
		}
		fmt.Fprintf(to.out, "%-10s %s\n", o.ID, inLanguage(o.Title))
		if o.Warning != nil {
			o.Does = append(o.Does, *o.Warning)
		}
		for _, line := range o.Does {
			fmt.Fprintf(to.out, "%-10s %s\n", "", inLanguage(line))
		}
	}
	fmt.Fprintln(to.out, say("\n要采用，运行 hive rules offers --take 第一列的编号；不想再看到，用 --decline。", "\nTake one with 'hive rules offers --take ID', or decline it with --decline ID."))
}

// explainRoutes says what these categories send to a department by themselves.
func explainRoutes(to console, r *alerts.Rules, categories ...string) {
	rows := [][]string{headings("类别,哪些事,转给,给部门的话", "CATEGORY,WHICH,GOES TO,INSTRUCTIONS")}
	for _, id := range categories {
		c := r.Categories[id]
		for k, row := range c.Refers {
			which := say("全部", "all")
			if k > 0 {
				which = say("其余的", "all others")
			}
			for _, q := range c.Asks {
				if n := slices.IndexFunc(q.Choices, func(o alerts.Coded) bool { return o.ID == row.Answer }); n >= 0 && q.ID == row.Question {
					which = say("%s：%s", "%s: %s", q.Name, q.Choices[n].Name)
				}
			}
			rows = append(rows, []string{nameOrID(c.Name.Zh, id), which, roleList(r, row.To), row.Instructions})
		}
	}
	if len(rows) > 1 {
		fmt.Fprintln(to.out, say("\n直接转给部门的事（按先符合的一条）：", "\nWhat goes straight to a department (the first row that fits counts):"))
		table(to.out, rows)
	}
}
