package alerts

import (
	"fmt"
	"slices"
	"strings"
)

// A station that stays silent becomes a small matter, raised by a post or centre. It uses categories that every county's
// stored rules have, and says on its own card what to do.

// FromSilence is the source of incidents about stations that cannot be reached.
const FromSilence Source = "silence"

const (
	categoryFacility = "public_facility" // a village settles it
	categoryOther    = "other"           // the township's desk gets it

	maxNamedSilent = 20 // stations that the note of an outage names
)

// SilentStation returns the incident for one silent station, for its village or else for the desk; nil: the rules have no
// category for it.
func (r *Rules) SilentStation(name string, at Place, inVillage bool) *Raised {
	card := Card{
		What: "站点失联，请看看电源插头",
		Do:   "看设备和路由器的插头、指示灯；都有电，就拔掉插头再插上",
		Dont: "不要拆开设备。恢复联系后，这件事会自动结束",
	}
	note := name + "联系不上了，在那里报警可能传不出来。请看看设备的电源插头和路由器。"
	if b := r.silence(categoryFacility, at, note, card); b != nil && inVillage {
		return b
	}
	return r.silence(categoryOther, at, note, card)
}

// Outage returns the one incident for many stations that fell silent together; nil: the rules have no category for it.
func (r *Rules) Outage(names []string, at Place) *Raised {
	card := Card{
		What: "多个站点同时失联",
		Do:   "向供电所、通信运营商询问是否停电或断网",
		Dont: "不必逐村派人。恢复联系后，这件事会自动结束",
	}
	named := strings.Join(names[:min(len(names), maxNamedSilent)], "、")
	if len(names) > maxNamedSilent {
		named += "等"
	}
	return r.silence(categoryOther, at, fmt.Sprintf("%d 个站点同时联系不上，可能是停电或断网：%s。", len(names), named), card)
}

func (r *Rules) silence(category string, at Place, note string, card Card) *Raised {
	c := r.Categories[category]
	b := &Raised{Category: category, Grade: c.Grade, Place: at, Note: note, Source: FromSilence, Wanted: c.Wanted, Card: card}
	if !r.ofSilence(b) {
		return nil
	}
	return b
}

// ofSilence reports whether a station may raise this incident by itself: never with an alarm.
func (r *Rules) ofSilence(b *Raised) bool {
	c, known := r.Categories[b.Category]
	return b.Source == FromSilence && slices.Contains([]string{categoryFacility, categoryOther}, b.Category) &&
		known && len(c.Rings) == 0 && b.Ring == 0
}

// AboutSilence reports whether a station raised the incident because another was silent.
func (i *Incident) AboutSilence() bool { return i.RaisedBy == "" && i.Raised.Source == FromSilence }

// EndsWithSilence reports whether a station may cancel the incident when the silence is over. It may not once people have made
// more of it: by a merge, a correction, an alarm or a referral, or by opening it again.
func (i *Incident) EndsWithSilence() bool {
	return i.AboutSilence() && i.routine() && len(i.MergedIncidents) == 0 && len(i.Corrections) == 0 && !i.withDepartment()
}

// SilenceOver returns the body that cancels such an incident.
func SilenceOver() *Cancelled { return &Cancelled{Reason: "站点已恢复联系，不用再去了"} }
