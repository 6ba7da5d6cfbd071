package people

import "hivemesh/alerts"

// Named returns those of People who have a name, whatever its blanks.
func (r *Registry) Named(name string) (out []alerts.Person) {
	now := r.current.Load()
	for _, k := range now.byName()[alerts.NameKey(name)] {
		out = append(out, r.withHome(now.all[k]))
	}
	return out
}

func (p *snapshot) indexNames() map[string][]int {
	byName := map[string][]int{}
	for k, who := range p.all {
		if key := alerts.NameKey(who.Name); key != "" {
			byName[key] = append(byName[key], k)
		}
	}
	return byName
}
