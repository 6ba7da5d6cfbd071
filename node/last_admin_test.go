package node

import (
	"errors"
	"testing"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web"
)

// The only admin could take his own role away, and nobody could change people any more.
func TestTheLastAdminStays(t *testing.T) {
	inSmallCounty(t, postAlone, func(m *mesh) {
		n, me, tomorrow := m.nodes[post], m.admin().Person, time.Now().Add(24*time.Hour)
		p, _ := n.Person(me)
		change := func(home alerts.StationID, changes ...web.PersonChange) error {
			_, err := n.ChangePeople(m.t.Context(), m.admin(), uuid.NewString(), home, changes)
			return err
		}
		end := func(roles ...alerts.Role) error {
			_, err := n.EndAccess(m.t.Context(), m.admin(), uuid.NewString(), alerts.AccessEnded{Person: me, Roles: roles})
			return err
		}
		refused := func(when string) {
			m.t.Helper()
			for how, err := range map[string]error{
				"another role":     change(p.Home, api.PersonChange{ID: me, Grants: roles(alerts.Dispatcher)}),
				"removed":          change(p.Home, api.PersonChange{ID: me, Remove: true}),
				"until tomorrow":   change(p.Home, api.PersonChange{ID: me, Grants: &[]alerts.Grant{{Role: alerts.Admin, Until: tomorrow}}}),
				"from tomorrow":    change(p.Home, api.PersonChange{ID: me, Grants: &[]alerts.Grant{{Role: alerts.Admin, From: tomorrow}}}),
				"in a list":        change(p.Home, api.PersonChange{ID: "p-new", Grants: roles(alerts.Volunteer)}, api.PersonChange{ID: me, Grants: roles()}),
				"moved without it": change("zhangyong", api.PersonChange{ID: me, Grants: roles(alerts.Volunteer)}),
				"ended":            end(),
				"the role ended":   end(alerts.Admin),
			} {
				if !errors.Is(err, api.ErrLastAdmin) {
					m.t.Fatalf("%s, %s: %v", when, how, err)
				}
			}
		}
		second := func(until time.Time) {
			m.change(post, "xinzhuang", api.PersonChange{ID: "p-second", Grants: &[]alerts.Grant{{Role: alerts.Admin, Until: until}}})
			time.Sleep(5 * time.Second)
		}
		refused("alone")
		second(tomorrow)
		refused("beside an admin for a day")
		second(time.Time{})
		m.change(post, "xinzhuang", api.PersonChange{ID: "p-second", Remove: true})
		refused("just after he removed the other")
		time.Sleep(5 * time.Second)

		m.change(post, "zhangyong", api.PersonChange{ID: me, Grants: roles(alerts.Admin)}) // he may move
		m.change(post, p.Home, api.PersonChange{ID: me, Remove: true})
		second(time.Time{})
		if err := end(); err != nil {
			m.t.Errorf("beside another admin: %v", err)
		}
	})
}
