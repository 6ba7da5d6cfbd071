package changes

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// backPrefix begins the client id of a step back, by which the history knows it.
const backPrefix = "back/"

func (s step) isBack() bool { return strings.HasPrefix(s.Event.Client, backPrefix) }

func (s step) canUndo() bool {
	return s.latest && slices.Contains([]alerts.Kind{alerts.KindRulesSet, alerts.KindTerritorySet, alerts.KindStationsSet, alerts.KindMapSet}, s.Event.Kind)
}

// toUndo returns the step at an index, unless it cannot be taken back.
func toUndo(d *alerts.Directory, index uint64) (step, error) {
	all := steps(d)
	k := slices.IndexFunc(all, func(s step) bool { return s.Index == index })
	if k < 0 || !all[k].canUndo() {
		return step{}, api.NewProblem(http.StatusConflict, "no_undo",
			"only the latest change of the rules, the territory, the stations or the base map can be taken back; somebody may have made another, so list the changes again", "")
	}
	return all[k], nil
}

// PreviewUndo says what Undo would do, and changes nothing.
func (h *History) PreviewUndo(by alerts.Subject, index uint64) (api.UndoPreview, error) {
	d := h.peer.Directory()
	s, err := toUndo(d, index)
	if err != nil {
		return api.UndoPreview{}, err
	}
	if now, isMap := s.Event.Body.(*alerts.MapSet); isMap {
		before, _ := s.previous.(*alerts.MapSet)
		return api.UndoPreview{What: []alerts.Text{describeMap(now, before)}, Losses: []api.Loss{}}, nil
	}
	inForce, back, err := h.textBack(d, s)
	if err != nil {
		return api.UndoPreview{}, err
	}
	lost, err := h.office.ConfigLosses(by, s.Event.Kind, back)
	if err != nil {
		return api.UndoPreview{}, err
	}
	if s.Event.Kind == alerts.KindStationsSet {
		what, err := h.county.ListDifferences(back)
		return api.UndoPreview{What: shorten(orNoDifference(what)), Losses: lost.Losses, Confirm: lost.Confirm}, err
	}
	what, err := differences(s.Event.Kind, inForce, back)
	return api.UndoPreview{What: shorten(what), Losses: lost.Losses, Confirm: lost.Confirm}, err
}

// Undo puts back what was in force before the change at an index. It does not ask what that takes away: callers do, with
// PreviewUndo.
func (h *History) Undo(ctx context.Context, by alerts.Subject, clientID string, index uint64) (api.Submitted, error) {
	d := h.peer.Directory()
	s, err := toUndo(d, index)
	if err != nil {
		return api.Submitted{}, err
	}
	if s.Event.Kind == alerts.KindMapSet {
		return h.maps.RestoreMap(ctx, by, backPrefix+clientID, d.Map.Version)
	}
	_, back, err := h.textBack(d, s)
	if err != nil {
		return api.Submitted{}, err
	}
	return h.office.SetConfig(ctx, by, backPrefix+clientID, s.Event.Kind, back)
}

// textBack returns the text that a step has put in force, and the text that takes it back.
func (h *History) textBack(d *alerts.Directory, s step) (inForce, back []byte, err error) {
	before, inForce, err := h.texts(d, s)
	if err == nil {
		back, err = h.renumbered(s.Event.Kind, before, s.Event.Body.(*alerts.ConfigSet).Version)
	}
	if err != nil {
		return nil, nil, api.NewConfigError(alerts.Mistakef("本站的程序读不了上一个版本，请升级后再试（%v）", "this station's program cannot read the previous version; upgrade it (%v)", err))
	}
	return inForce, back, nil
}
