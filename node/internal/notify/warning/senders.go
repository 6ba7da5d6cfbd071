package warning

import (
	"maps"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/presence"
)

// senders says which station tries a person. Lines call before modems. A village's own modem goes before those of posts, which
// would need an hour for a county's texts. Posts share the villages in proportion to their lines.
type senders struct {
	ways  map[alerts.StationID]presence.WarningWays
	posts []alerts.StationID // sorted
}

// anyLine stands for the lines at a box, which is not told who has one.
var anyLine = sender{way: ByLine}

func (r *Room) senders() senders {
	s := senders{ways: r.cfg.Presence.WarningWays()}
	s.posts = slices.DeleteFunc(slices.Sorted(maps.Keys(s.ways)), func(id alerts.StationID) bool { return !r.bell.Trusted(id) })
	return s
}

// budget returns how many tries a sender may make in one round.
func (s senders) budget(of sender) int {
	switch w := s.ways[of.station]; of.way {
	case ByLine:
		return int(w.LineCalls)
	case api.ByCall:
		return int(w.ModemCalls)
	default:
		return int(w.Texts)
	}
}

// order returns who tries a person of a warning's k-th village by a way, and who does if those before stay silent.
func (s senders) order(k int, p *person, way string) (out []sender) {
	if way == api.ByCall {
		out = s.shared(k, ByLine)
	}
	if own := (sender{p.home, way}); s.budget(own) > 0 && !slices.Contains(s.posts, p.home) {
		out = append(out, own)
	}
	return append(out, s.shared(k, way)...)
}

// shared returns the posts that have a way, beginning with the one whose share the k-th village is.
func (s senders) shared(k int, way string) (out []sender) {
	var shares []int // an index of out for each line or modem
	for _, post := range s.posts {
		if s.budget(sender{post, way}) == 0 {
			continue
		}
		weight := 1
		if way == ByLine {
			weight = max(int(s.ways[post].Lines), 1)
		} else if way != api.ByCall && s.ways[post].Platform {
			weight = platformSpeed
		}
		shares, out = append(shares, slices.Repeat([]int{len(out)}, weight)...), append(out, sender{post, way})
	}
	if len(out) == 0 {
		return nil
	}
	first := shares[k%len(shares)]
	return slices.Concat(out[first:], out[:first])
}
