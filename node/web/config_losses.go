package web

import (
	"context"
	"net/http"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// ConfigChanges is a Station that knows what changes of the rules and the territory take away.
type ConfigChanges interface {
	// ConfigLosses says what SetConfig would take away with this text, and changes nothing. It refuses an invalid or stale
	// text as SetConfig does.
	ConfigLosses(by alerts.Subject, which alerts.Kind, text []byte) (api.ConfigLosses, error)
	// FormerNames are the categories (KindRulesSet) or areas (KindTerritorySet) that only earlier versions had.
	FormerNames(which alerts.Kind) []alerts.Coded
	// FormerWordings are the questions, steps and outcomes that were reworded or removed, by category and oldest first.
	FormerWordings() map[string][]api.FormerWording
}

// noConfigChanges stands in for a Station that is no ConfigChanges: nothing is ever taken away.
type noConfigChanges struct{}

func (noConfigChanges) ConfigLosses(alerts.Subject, alerts.Kind, []byte) (api.ConfigLosses, error) {
	return api.ConfigLosses{Losses: []api.Loss{}}, nil
}

func (noConfigChanges) FormerNames(alerts.Kind) []alerts.Coded { return nil }

func (noConfigChanges) FormerWordings() map[string][]api.FormerWording { return nil }

// namedInDetail is how many people and incidents of one loss the detail of a problem names.
const namedInDetail = 30

const lossesDoc = " A text that takes something away from people, stations, rounds or unfinished incidents is refused with 409 " +
	"`takes_away`, which lists the `losses`; send it again with that answer's `confirm` to accept them."

const checkConfigDoc = "Takes the same text as the route that replaces it, from the same people, and changes nothing."

// configLosses checks that the caller may make the change, and says what it takes away.
func (s *configServer) configLosses(c *call, which alerts.Kind, text string) (api.ConfigLosses, error) {
	if err := s.county.Rules().May(c.who.Subject, alerts.Action(which), nil); err != nil {
		return api.ConfigLosses{}, err
	}
	return s.changes.ConfigLosses(c.who.Subject, which, []byte(text))
}

type checkConfigInput struct{ Body api.CheckConfigRequest }

type checkConfigOutput struct{ Body api.ConfigLosses }

func (s *configServer) checkRules(_ context.Context, c *call, in *checkConfigInput) (*checkConfigOutput, error) {
	lost, err := s.configLosses(c, alerts.KindRulesSet, in.Body.Text)
	return &checkConfigOutput{lost}, err
}

func (s *configServer) checkTerritory(_ context.Context, c *call, in *checkConfigInput) (*checkConfigOutput, error) {
	lost, err := s.configLosses(c, alerts.KindTerritorySet, in.Body.Text)
	return &checkConfigOutput{lost}, err
}

// lossesProblem has the whole list in its detail too, because older programs print nothing else.
func lossesProblem(c api.ConfigLosses) *api.Problem {
	lines := []string{"未更改：这次更改会带来以下损失 · nothing was changed, because this change takes something away:"}
	for _, l := range c.Losses {
		lines = append(lines, l.Describe(namedInDetail))
	}
	const do = "correct the text; or accept the losses: send it again with confirm from this answer, or use --yes with a current hive"
	p := api.NewProblem(http.StatusConflict, api.CodeTakesAway, strings.Join(append(lines, do), "\n"), do).At("body.text")
	p.Losses, p.Confirm = c.Losses, c.Confirm
	return p
}
