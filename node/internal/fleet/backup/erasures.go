package backup

import (
	"crypto/sha256"

	"hivemesh/alerts"
)

// Erasures decides, while a snapshot is restored, which attachments and photos stay out. A nil one erases nothing.
type Erasures struct {
	Orders []alerts.Event

	directory alerts.Directory
	photos    map[alerts.Hash]bool // false: an incident that was not erased has it, too
}

// NewErasures takes events of the kind alerts.KindTextsErased.
func NewErasures(orders []alerts.Event) *Erasures {
	e := &Erasures{Orders: orders, photos: map[alerts.Hash]bool{}}
	e.directory.Erased = map[alerts.IncidentID][]alerts.Erasure{}
	for _, o := range orders {
		if b, ok := o.Body.(*alerts.TextsErased); ok {
			e.directory.Erased[b.Of] = append(e.directory.Erased[b.Of], alerts.Erasure{TextsErased: *b})
			for _, name := range b.Names {
				e.photos[name] = true
			}
		}
	}
	return e
}

// Widen makes an order that is later than the backup erase all that the backup has of its incident. Orders of earlier programs do
// not name what the stations had deleted by then, such as the description of a search that had ended.
func (e *Erasures) Widen(order alerts.Event) {
	if b, ok := order.Body.(*alerts.TextsErased); ok {
		e.directory.Erased[b.Of] = []alerts.Erasure{{TextsErased: alerts.TextsErased{Of: b.Of}}}
	}
}

// Erase reports whether an attachment, which doc encodes, was erased, and notes what becomes of its photo.
func (e *Erasures) Erase(doc []byte, w *alerts.Attachment) bool {
	if e == nil {
		return false
	}
	name, photo := alerts.Hash(sha256.Sum256(doc)), w.Photo
	if photo != nil {
		name = *photo
	} else if w.Described != nil {
		photo = w.Described.Photo
	}
	erased := e.directory.IsErased(w.Incident, name)
	if photo != nil {
		if _, noted := e.photos[*photo]; !noted || !erased {
			e.photos[*photo] = erased
		}
	}
	return erased
}

// Photos says of each photo whether it was erased, once all attachments have passed Erase.
func (e *Erasures) Photos() map[alerts.Hash]bool { return e.photos }
