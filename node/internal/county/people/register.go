package people

import (
	"cmp"
	"crypto/rand"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/documents"
	"hivemesh/cluster/wire"
	"hivemesh/node/internal/host/config"
)

// saltBytes is the length of a document's salt, which prevents finding a person by hashing a known name.
const saltBytes = 16

// register lists the people of one station as known here. Each part is ordered by id.
type register struct {
	set      alerts.RegisterSet // version 0 is from county.yaml
	at       time.Time          // when the version was recorded
	members  alerts.Register
	contacts alerts.Contacts
	secrets  alerts.Secrets
	complete bool // has all parts that this station may hold
}

// decodeDocument ignores unknown fields written by a newer program: roles are needed all the same.
func decodeDocument(doc []byte, into any) error { return wire.Tolerant.Unmarshal(doc, into) }

func (r *register) contact(id alerts.PersonID) alerts.Contact {
	c, _ := byID(r.contacts.People, id, func(c alerts.Contact) alerts.PersonID { return c.ID })
	return c
}

func (r *register) secret(id alerts.PersonID) (alerts.Secret, bool) {
	return byID(r.secrets.People, id, func(s alerts.Secret) alerts.PersonID { return s.ID })
}

func (r *register) member(id alerts.PersonID) (alerts.Member, bool) {
	return byID(r.members.People, id, func(m alerts.Member) alerts.PersonID { return m.ID })
}

func byID[T any](list []T, id alerts.PersonID, of func(T) alerts.PersonID) (found T, ok bool) {
	k, ok := slices.BinarySearchFunc(list, id, func(x T, id alerts.PersonID) int { return cmp.Compare(of(x), id) })
	if ok {
		found = list[k]
	}
	return found, ok
}

// firstRegisters returns version 0 of the registers, from county.yaml.
func firstRegisters(c *config.County) map[alerts.StationID]*register {
	all := map[alerts.StationID]*register{}
	for _, p := range c.People {
		r := all[p.Home]
		if r == nil {
			r = &register{complete: true, set: alerts.RegisterSet{Station: p.Home}}
			all[p.Home] = r
		}
		m := alerts.Member{ID: p.ID, Skills: p.Skills}
		for _, role := range p.Roles {
			m.Grants = append(m.Grants, alerts.Grant{Role: role})
		}
		r.members.People = append(r.members.People, m)
		r.contacts.People = append(r.contacts.People, alerts.Contact{ID: p.ID, Name: p.Name})
	}
	for _, r := range all {
		r.sort()
	}
	return all
}

func (r *register) sort() {
	slices.SortFunc(r.members.People, func(a, b alerts.Member) int { return cmp.Compare(a.ID, b.ID) })
	slices.SortFunc(r.contacts.People, func(a, b alerts.Contact) int { return cmp.Compare(a.ID, b.ID) })
	slices.SortFunc(r.secrets.People, func(a, b alerts.Secret) int { return cmp.Compare(a.ID, b.ID) })
}

// documents encodes the three parts, each with a new salt.
func (r *register) documents() (map[documents.Part][]byte, error) {
	r.sort()
	salt := func() []byte {
		b := make([]byte, saltBytes)
		rand.Read(b) // never fails
		return b
	}
	r.members.Salt, r.contacts.Salt, r.secrets.Salt = salt(), salt(), salt()
	r.contacts.Station, r.secrets.Station = r.members.Station, r.members.Station
	out := map[documents.Part][]byte{}
	for part, v := range map[documents.Part]any{documents.Register: r.members, documents.Contacts: r.contacts, documents.Secrets: r.secrets} {
		doc, err := wire.Canonical.Marshal(v)
		if err != nil {
			return nil, err
		}
		if len(doc) > documents.MaxDocument {
			return nil, alerts.Mistakef("这个村或站点的人员资料有 %[2]d 字节，最多只能有 %[3]d 字节。请把一部分人登记到别处",
				"%v: %d bytes, at most %d are taken", documents.ErrTooLong, len(doc), documents.MaxDocument)
		}
		out[part] = doc
	}
	return out, nil
}
