package alerts

import (
	"fmt"
	"slices"
)

// Need is one requirement of a run card: so many people with one of these roles or skills. A person may meet several
// requirements.
type Need struct {
	Roles  []Role   `yaml:"roles" json:"roles,omitempty"`
	Skills []string `yaml:"skills" json:"skills,omitempty"`
	Count  int      `yaml:"n" json:"n"`
}

// maxSkills limits the skills in one wave.
const maxSkills = 10

func hasAnySkill(has, any []string) bool {
	return slices.ContainsFunc(has, func(s string) bool { return slices.Contains(any, s) })
}

func (n Need) filledBy(who Listener) bool {
	return hasAnyRole(who.Roles, n.Roles) || hasAnySkill(who.Skills, n.Skills)
}

// ofPolice reports whether only the police can fill the row.
func (n Need) ofPolice() bool {
	return len(n.Skills) == 0 && !slices.ContainsFunc(n.Roles, func(r Role) bool { return !slices.Contains(policeRoles, r) })
}

// What every red or orange alarm needs, whatever its category lists.
const (
	firstAid    = "first_aid"
	illCategory = "emergency" // somebody is ill or hurt without anybody being asked
)

// needsAt returns the category's rows for a grade. A grade without rows has those of the next lower one.
func (c Category) needsAt(grade Grade) []Need {
	for ; grade <= Grade4; grade++ {
		if rows, has := c.Needs[grade]; has {
			return rows
		}
	}
	return nil
}

// runCardOf is the one place that says whom i needs: the rows of its category, with those of the reports that were merged into it,
// since an abduction that is added to a search still needs its police. Of rows for the same people, the largest counts. A red or
// orange alarm always needs police, and first aid where somebody is hurt or ill, unless it is for the police alone.
func (r *Rules) runCardOf(i *Incident) []Need {
	rows, ill := r.Categories[i.Raised.Category].needsAt(i.Grade), i.Raised.Category == illCategory
	for _, m := range i.MergedIncidents {
		ill = ill || m.Raised.Category == illCategory
		for _, n := range r.Categories[m.Raised.Category].needsAt(max(i.Grade, m.Grade)) {
			rows = slices.Clone(rows)
			if k := slices.IndexFunc(rows, n.samePeople); k >= 0 {
				rows[k].Count = max(rows[k].Count, n.Count)
			} else {
				rows = append(rows, n)
			}
		}
	}
	if len(i.Waves) == 0 || i.Grade > Grade2 || r.IsTest(i) {
		return rows
	}
	if !slices.ContainsFunc(rows, Need.ofPolice) {
		rows = append(slices.Clip(rows), Need{Roles: []Role{Officer, AuxiliaryPolice}, Count: 1})
	}
	aids := func(n Need) bool { return slices.Contains(n.Skills, firstAid) }
	if _, known := r.Skills[firstAid]; !known || slices.ContainsFunc(rows, aids) || !r.CategoryOf(i).calls(publicRoles, i.wide()) {
		return rows
	}
	if _, injured := hurt(i); injured || ill {
		rows = append(slices.Clip(rows), Need{Skills: []string{firstAid}, Count: 1})
	}
	return rows
}

func (n Need) samePeople(o Need) bool {
	return slices.Equal(n.Roles, o.Roles) && slices.Equal(n.Skills, o.Skills)
}

// shownUnfilled returns the unfilled rows of an open alarm's run card.
func (r *Rules) shownUnfilled(i *Incident, of func(PersonID) ResponderInfo) []Need {
	if !i.AlarmOpen() || len(r.runCardOf(i)) == 0 {
		return nil
	}
	return r.unfilledNeeds(i, whoComes(i, of))
}

func whoComes(i *Incident, of func(PersonID) ResponderInfo) (coming []Candidate) {
	for who, a := range i.Answers {
		if a.Coming() {
			p := of(who)
			coming = append(coming, Candidate{Listener: Listener{Subject: Subject{Person: who, Roles: p.Roles}, At: p.At, Skills: p.Skills}, Seen: p.Seen})
		}
	}
	return coming
}

// unfilledNeeds returns the requirements for which too few people are coming, with the number missing.
func (r *Rules) unfilledNeeds(i *Incident, people []Candidate) (rows []Need) {
	for _, n := range r.runCardOf(i) {
		coming := 0
		for _, p := range people {
			if i.Answers[p.Person].Coming() && n.filledBy(p.Listener) {
				coming++
			}
		}
		if n.Count -= coming; n.Count > 0 {
			rows = append(rows, n)
		}
	}
	return rows
}

func fills(who Candidate, rows []Need) bool {
	return slices.ContainsFunc(rows, func(n Need) bool { return n.filledBy(who.Listener) })
}

// runCard refuses requirements that nobody can meet.
func (p *problems) runCard(id string, c Category) {
	for g, rows := range c.Needs {
		p.refuse(!g.Valid(), fmt.Sprintf("出动力量只分 1 到 4 级，没有 %d 级", g),
			"categories.%s.needs.%d: there is no such grade", id, g)
		for k, n := range rows {
			p.refuse(n.Count < 1 || n.Count > maxWanted, fmt.Sprintf("出动力量的人数应在 1 到 %d 之间", maxWanted),
				"categories.%s.needs.%d.%d.n: %d is not within 1 to %d", id, g, k, n.Count, maxWanted)
			p.refuse(len(n.Roles)+len(n.Skills) == 0, "出动力量的每一项都要写明角色或技能",
				"categories.%s.needs.%d.%d: give roles or skills", id, g, k)
		}
	}
}

// skillTable refuses skills without a name, and run cards with unknown skills.
func (p *problems) skillTable(r *Rules) {
	for id, name := range r.Skills {
		p.text("skills."+id, id, maxID)
		p.refuse(id == "" || name.Zh == "" || name.En == "", "技能"+called(id, name)+"要有编号、中文名称和英文名称",
			"skills.%s: give zh and en", id)
	}
	for id, c := range r.Categories {
		for _, rows := range c.Needs {
			for _, n := range rows {
				for _, s := range n.Skills {
					_, known := r.Skills[s]
					p.refuse(!known, "出动力量要求技能“"+s+"”，但没有这项技能",
						"categories.%s.needs: there is no skill %q", id, s)
				}
			}
		}
	}
}

func (p *problems) skills(list []string) {
	p.bad(len(list) > maxSkills, "skills names %d, at most %d are asked for at once", len(list), maxSkills)
	for _, s := range list {
		p.required("skills", s, maxID)
	}
}
