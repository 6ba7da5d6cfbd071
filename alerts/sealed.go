package alerts

// Sealed reports whether i is hidden from the public side, and what is written of it kept at posts only.
func (r *Rules) Sealed(i *Incident) bool { return r.Categories[i.Raised.Category].Sealed }
