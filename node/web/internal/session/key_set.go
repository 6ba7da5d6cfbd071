package session

// maxKeys bounds a keySet.
const maxKeys = 10_000

// keySet remembers the latest sessions of some kind. It cannot forget by age, since no token ends by it.
type keySet struct {
	has   map[Key]bool
	order []Key // the oldest first
}

// add reports whether k is new.
func (ks *keySet) add(k Key) bool {
	if ks.has[k] {
		return false
	}
	if ks.has == nil {
		ks.has = map[Key]bool{}
	}
	if len(ks.order) == maxKeys {
		delete(ks.has, ks.order[0])
		ks.order = ks.order[1:]
	}
	ks.has[k], ks.order = true, append(ks.order, k)
	return true
}
