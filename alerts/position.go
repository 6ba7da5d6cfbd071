package alerts

// A vague position excludes nobody. A station takes a position only if it Locates its person; otherwise the home counts. Every
// ring then asks mayBeWithin.

// maxVagueness is the accuracy, in metres, beyond which a device's position says less than its station does: it comes from the
// network's address, not from satellites or a radio cell.
const maxVagueness = 5_000

// Locates reports whether a position says where somebody is. One that is too vague, at 0, 0 or far from the county is no
// position. accuracy is in metres; 0: not given.
func (t *Territory) Locates(p Point, accuracy float64) bool {
	return accuracy <= maxVagueness && p != Point{} && !t.FarFromCounty(p)
}

// mayBeWithin reports whether the listener may be within so many metres of a place. The uncertainty of both widens the ring.
func (who *Listener) mayBeWithin(metres float64, of Place) bool {
	return who.At != nil && of.Point != nil && who.At.Distance(*of.Point) <= metres+of.Radius+who.Accuracy
}
