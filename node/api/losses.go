package api

import (
	"fmt"
	"strings"

	"hivemesh/alerts"
)

// Loss is one thing that a change takes away.
type Loss struct {
	Kind      string      `json:"kind" enum:"role,skill,action,category,question,seal,texts,keep,area,bounds,workers,township,station,round,orphaned,sealed,unchecked,sign_in,push"`
	ID        string      `json:"id,omitempty" doc:"of the role, category, area and so on"`
	What      alerts.Text `json:"what"`
	Do        alerts.Text `json:"do" doc:"how to avoid the loss"`
	People    []Loser     `json:"people,omitempty"`
	Incidents []string    `json:"incidents,omitempty" doc:"numbers of unfinished incidents; never of sealed ones"`
}

// Loser is a person who loses something.
type Loser struct {
	ID   alerts.PersonID `json:"id"`
	Name string          `json:"name,omitempty" doc:"for admins only"`
}

// Lines returns the loss as lines for people to read, with at most limit people and incidents; 0: all.
func (l Loss) Lines(limit int) alerts.Text {
	said := alerts.Textf("- %s", "- %s", l.What)
	if len(l.People) > 0 {
		said = alerts.Textf("%[1]s\n    人员：%[2]s", "%[1]s\n    people: %[3]s", said, shorten(l.names("%[1]s"), limit), shorten(l.names("%s (%s)"), limit))
	}
	if len(l.Incidents) > 0 {
		said = alerts.Textf("%s\n    警情：%s", "%s\n    incidents: %s", said, shorten(l.Incidents, limit))
	}
	return alerts.Textf("%s\n    → %s", "%s\n    → %s", said, l.Do)
}

// Describe is Lines in both languages at once, for a reader whose language is not known.
func (l Loss) Describe(limit int) string {
	lines := []string{"- " + l.What.Zh, "  " + l.What.En}
	if len(l.People) > 0 {
		lines = append(lines, "    人员 people: "+shorten(l.names("%s (%s)"), limit).En)
	}
	if len(l.Incidents) > 0 {
		lines = append(lines, "    警情 incidents: "+shorten(l.Incidents, limit).En)
	}
	return strings.Join(append(lines, "    → "+l.Do.Zh, "    → "+l.Do.En), "\n")
}

// names formats the name and id of each person; the id stands alone where the name is withheld.
func (l Loss) names(format string) []string {
	names := make([]string, len(l.People))
	for k, p := range l.People {
		names[k] = string(p.ID)
		if p.Name != "" {
			names[k] = fmt.Sprintf(format, p.Name, p.ID)
		}
	}
	return names
}

func shorten(list []string, limit int) alerts.Text {
	if limit == 0 || len(list) <= limit {
		return alerts.Text{Zh: strings.Join(list, "、"), En: strings.Join(list, ", ")}
	}
	return alerts.Textf("%s……（另有 %d 个）", "%s … (+%d)", shorten(list[:limit], 0), len(list)-limit)
}
