package changes

import (
	"errors"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/office/rulesform"
	"hivemesh/node/internal/office/territoryfile"
)

// describeDocument says how a version of a document differs from the one before.
func (h *History) describeDocument(d *alerts.Directory, s step) []alerts.Text {
	if s.Event.Kind == alerts.KindListWordsSet {
		return []alerts.Text{alerts.Textf("记住了名单里表头或职务的含义", "the meaning of lists' headers or job titles was remembered")}
	}
	if lines, known := h.compared.Load(s.Event.ID); known {
		return lines.([]alerts.Text)
	}
	before, after, err := h.texts(d, s)
	var lines []alerts.Text
	if err == nil {
		lines, err = differences(s.Event.Kind, before, after)
	}
	if err != nil {
		return []alerts.Text{alerts.Textf("本站的程序读不了这个版本，请升级后再看", "this station's program cannot read this version; upgrade it")}
	}
	h.compared.Store(s.Event.ID, lines)
	return lines
}

// texts returns the document before and after a step. Before the first version, the station's own file was in force.
func (h *History) texts(d *alerts.Directory, s step) (before, after []byte, err error) {
	textOf := func(b alerts.Body) ([]byte, error) {
		if set, recorded := b.(*alerts.ConfigSet); recorded {
			return d.ConfigText(alerts.ConfigVersion{Digest: set.Digest, Parts: set.Parts})
		}
		return h.county.OwnText(s.Event.Kind)
	}
	if before, err = textOf(s.previous); err != nil {
		return nil, nil, err
	}
	after, err = textOf(s.Event.Body)
	return before, after, err
}

func differences(which alerts.Kind, before, after []byte) ([]alerts.Text, error) {
	switch which {
	case alerts.KindRulesSet:
		return compare(before, after, func(text []byte) (*alerts.Rules, error) { return config.ParseRules(text, true) }, rulesform.Differences)
	case alerts.KindTerritorySet:
		return compare(before, after, alerts.ParseTerritory, territoryfile.Differences)
	}
	return compare(before, after, alerts.ParseStations, func(was, now *alerts.StationList) []alerts.Text {
		return alerts.Differences(was.Stations, now.Stations)
	})
}

func compare[T any](before, after []byte, parse func([]byte) (T, error), differ func(before, after T) []alerts.Text) ([]alerts.Text, error) {
	was, errBefore := parse(before)
	now, errAfter := parse(after)
	if err := errors.Join(errBefore, errAfter); err != nil {
		return nil, err
	}
	return orNoDifference(differ(was, now)), nil
}

func orNoDifference(lines []alerts.Text) []alerts.Text {
	if len(lines) > 0 {
		return lines
	}
	return []alerts.Text{alerts.Textf("重新保存，内容没有变", "saved again without a difference")}
}

// renumbered returns an earlier text as an edit of the version in force.
func (h *History) renumbered(which alerts.Kind, text []byte, inForce uint64) ([]byte, error) {
	switch which {
	case alerts.KindRulesSet:
		return config.WithVersion(text, inForce), nil
	case alerts.KindTerritorySet:
		t, err := alerts.ParseTerritory(text)
		if err != nil {
			return nil, err
		}
		t.Version = inForce
		for k := range t.Areas { // an area's own workers may have been deleted since
			t.Areas[k].People = slices.DeleteFunc(t.Areas[k].People, func(id alerts.PersonID) bool {
				_, known := h.people.Person(id)
				return !known
			})
		}
		return t.GeoJSON()
	}
	list, err := alerts.ParseStations(text)
	if err != nil {
		return nil, err
	}
	list.Version = inForce
	return list.JSON()
}
