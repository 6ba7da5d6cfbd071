package people

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

func TestNamedFollowsEveryChangeOfPeople(t *testing.T) {
	atPost(t, func(p post) {
		random, names := rand.New(rand.NewPCG(1, 2)), []string{"王强", "王 强", "韩梅"}
		for range 40 {
			c := api.PersonChange{ID: alerts.PersonID(fmt.Sprint("p-", random.IntN(6))), Name: &names[random.IntN(len(names))], Grants: granting(alerts.Volunteer)}
			if _, there := p.Person(c.ID); there && random.IntN(3) == 0 {
				c = api.PersonChange{ID: c.ID, Remove: true}
			}
			p.change(c)
			for _, name := range names {
				want := slices.DeleteFunc(slices.Clone(p.People()), func(o alerts.Person) bool { return alerts.NameKey(o.Name) != alerts.NameKey(name) })
				if diff := cmp.Diff(want, p.Named(name), cmpopts.EquateEmpty()); diff != "" {
					p.t.Fatal(diff)
				}
			}
		}
	})
}
