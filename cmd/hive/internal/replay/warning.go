package replay

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"hivemesh/node/api"
	"hivemesh/node/client"
)

// The steps of a story about a warning. Their bodies name villages, and the player puts in the ids.
const (
	doPhone   = "phone"   // an admin enters the number of a simulated telephone: the demo's people have none
	doWarn    = "warn"    // reads the forecast and passes on the warning of the following steps; the body is its terms
	doAnswer  = "answer"  // a person's own, or a desk's by hand
	doNumbers = "numbers" // a village's three
	doEnd     = "end"
)

const (
	warningsPath = "/v1/warnings"
	// warningLasts is real time. It takes the warning of an interrupted replay off the screens.
	warningLasts = 2 * time.Hour
)

func (st step) isOfWarning() bool {
	return slices.Contains([]string{doPhone, doWarn, doAnswer, doNumbers, doEnd}, st.Do)
}

// playedWarning is the warning of a story.
type playedWarning struct {
	api.WarningView
	desk     *client.Client    // that passed it on
	villages map[string]string // ids by name
}

func (w *playedWarning) path(rest string) string { return warningsPath + "/" + w.ID + rest }

// warningStep returns an error only if the story cannot go on.
func (p *player) warningStep(ctx context.Context, k int, st step) error {
	c, err := p.actor(ctx, st)
	if err != nil {
		return err
	}
	switch st.Do {
	case doPhone:
		err = p.enterPhone(ctx, c, st)
	case doWarn:
		err = p.warn(ctx, c, k, st)
	default:
		p.followWarning(ctx, c, k, st)
	}
	if err != nil {
		return fmt.Errorf("step %d: %w", k+1, err)
	}
	if st.Do != doPhone {
		p.awaitRoll(ctx, st)
	}
	return ctx.Err()
}

// enterPhone refuses a station with a real modem, which would ring whoever has the invented number.
func (p *player) enterPhone(ctx context.Context, c *client.Client, st step) error {
	if err := c.Get(ctx, fmt.Sprint("/v1/demo/phones/", st.Body["phone"]), nil); err != nil {
		return fmt.Errorf("%s needs the demo's simulated modem: %w", st.Station, err)
	}
	path := fmt.Sprint("/v1/people/", st.Body["person"])
	if err := c.Post(ctx, path, map[string]any{"phone": st.Body["phone"]}, nil); err != nil {
		return err
	}
	// The station may answer before its own register has the change.
	var entry struct{ Phone string }
	if !p.eventually(ctx, catchUpTimeout, func() bool { return c.Get(ctx, path, &entry) == nil && entry.Phone == st.Body["phone"] }) {
		return fmt.Errorf("the register does not have the number after %s", catchUpTimeout)
	}
	return nil
}

func (p *player) warn(ctx context.Context, c *client.Client, k int, st step) error {
	var list struct{ Villages []api.WarningVillage }
	if err := c.Get(ctx, warningsPath+"/villages", &list); err != nil {
		return err
	}
	w := &playedWarning{desk: c, villages: map[string]string{}}
	for _, v := range list.Villages {
		w.villages[v.Name] = v.ID
	}
	var ids []string
	names, _ := st.Body["villages"].([]any)
	for _, name := range names {
		id, known := w.villages[fmt.Sprint(name)]
		if !known {
			return fmt.Errorf("the desk's area has no village %q", name)
		}
		ids = append(ids, id)
	}
	terms := map[string]any{"until": time.Now().Add(warningLasts).Unix()}
	maps.Copy(terms, st.Body)
	terms["villages"] = ids
	draft := map[string]any{"id": fmt.Sprintf("%s-%d", p.run, k+1), "terms": terms}
	var f api.WarningForecast
	if err := c.Post(ctx, warningsPath+"/forecast", draft, &f); err != nil {
		return err
	}
	p.line("forecast", fmt.Sprintf("%d people in %d villages, by %s; first tries take %d s; villages with nobody to call: %d",
		f.People, f.Villages, f.Way, f.Seconds, len(f.Nobody)))
	if err := c.Post(ctx, warningsPath, draft, &w.WarningView); err != nil {
		return err
	}
	p.warning = w
	p.line("watch", fmt.Sprintf("the roll at %s/dispatch, as %s", p.stations[st.Station].URL, p.people[st.By].Name))
	return nil
}

// followWarning sends an answer, numbers or the end, again for a while if the step's station does not have the warning yet.
func (p *player) followWarning(ctx context.Context, c *client.Client, k int, st step) {
	w, form := p.warning, map[string]any{}
	maps.Copy(form, st.Body)
	if name, is := form["village"].(string); is {
		form["village"] = w.villages[name]
	}
	path := w.path("/numbers")
	switch st.Do {
	case doAnswer:
		path, form["version"] = w.path("/answers"), w.Version
	case doEnd:
		path, form["version"], form["step"] = w.path("/steps"), w.Version, "end"
	}
	var err error
	p.eventually(ctx, catchUpTimeout, func() bool {
		err = c.Post(ctx, path, form, nil)
		refusal, refused := errors.AsType[*api.Problem](err)
		return !refused || refusal.Code != "unknown_warning"
	})
	if err != nil {
		p.fail("step %d: %v", k+1, err)
	}
}

// awaitRoll waits until the desk's roll is as the step expects, and prints it.
func (p *player) awaitRoll(ctx context.Context, st step) {
	var shown map[string]string
	var lines []string
	fits := p.eventually(ctx, st.Expect.limit(), func() bool {
		var roll api.WarningRoll
		if p.warning.desk.Get(ctx, p.warning.path("/roll"), &roll) != nil {
			return false
		}
		shown, lines = map[string]string{}, nil
		for _, row := range roll.Rows {
			shown[row.Village.Name] = describeRow(row)
			lines = append(lines, row.Village.Name+" "+describeRow(row))
		}
		for village, want := range st.Expect.Roll {
			if shown[village] != want {
				return false
			}
		}
		return st.Expect.Status == "" || st.Expect.Status == roll.Warning.State
	})
	p.line("roll", strings.Join(lines, "; "))
	if !fits {
		p.fail("the roll is %v after %s; expected %v %s", shown, st.Expect.limit(), st.Expect.Roll, st.Expect.Status)
	}
}

func describeRow(row api.WarningRow) string {
	text := row.State
	switch {
	case row.Answer != nil:
		text += " by " + row.Answer.Way
	case !row.SentToDoor.IsZero():
		text += ", somebody sent"
	case slices.ContainsFunc(row.People, func(p api.WarningPerson) bool { return p.Answer == "away" }):
		text += ", somebody away"
	}
	if n := row.Numbers; n != nil {
		text += fmt.Sprintf(", %d of %d moved, %d need help", n.Moved, n.ToMove, n.NeedHelp)
	}
	return text
}
