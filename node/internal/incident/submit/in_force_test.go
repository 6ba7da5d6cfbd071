package submit

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
)

const (
	admin      alerts.PersonID = "admin-yu"
	commitTime                 = 333 * time.Millisecond
)

// slowPost runs f at a post whose county and people never catch up by themselves, and whose view is busy for a second with each
// change.
func slowPost(t *testing.T, f func(t *testing.T, d *Door, c *roomtest.Cluster)) {
	synctest.Test(t, func(t *testing.T) {
		d, c := doorAt(t, roomtest.Post)
		c.OnRecorded = func(cell alerts.CellID, change alerts.Change) {
			if change.Directory == nil {
				d.view.EntryRecorded(cell, change)
			}
			d.Recorded(change.Entry)
		}
		d.view.Watch(func(api.Change) { time.Sleep(time.Second) })
		d.view.Start()
		defer d.view.Close()
		f(t, d, c)
	})
}

func TestWhatIsInForceIsReadBack(t *testing.T) {
	slowPost(t, func(t *testing.T, d *Door, c *roomtest.Cluster) {
		await := func(taken api.Submitted, err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
			time.AfterFunc(commitTime, c.Commit)
			if kept, err := d.AwaitInForce(t.Context(), taken, time.Minute); !kept.Counts() || err != nil {
				t.Fatalf("%+v, %v", kept, err)
			}
		}
		ground := d.county.Territory().Indexed()
		ground.Version++
		text, _ := ground.GeoJSON()
		await(d.PutConfig(t.Context(), c.Subject(admin), "ground", alerts.KindTerritorySet, ground.Version, text))
		if got := d.county.Territory().Version; got != ground.Version {
			t.Errorf("territory %d is in force, want %d", got, ground.Version)
		}

		await(d.people.Change(t.Context(), d, c.Subject(admin), "name", roomtest.Box, []api.PersonChange{{ID: volunteer, Name: new("林小")}}))
		if p, _ := d.people.Person(volunteer); p.Name != "林小" {
			t.Errorf("she is called %s", p.Name)
		}

		fire := raiseFire(t, d, c)
		await(fire, nil)
		await(d.Do(t.Context(), c.Subject(roomtest.Dispatcher), fire.Incident, "", nil, &alerts.Cancelled{Reason: "误报"}))
		if h, _ := d.view.Header(fire.Incident); h.Status != alerts.StatusCancelled || h.Provisional {
			t.Errorf("the incident is listed as %+v", h)
		}
	})
}

func TestAWaitEndsWithItsTimeOrWithTheReasonsOfARefusal(t *testing.T) {
	slowPost(t, func(t *testing.T, d *Door, c *roomtest.Cluster) {
		in, desk := raiseFire(t, d, c).Incident, c.Subject(roomtest.Dispatcher)
		c.Commit()
		late, err := d.Do(t.Context(), desk, in, "late", nil, &alerts.Graded{Grade: alerts.Grade2})
		if err != nil {
			t.Fatal(err)
		}
		began := time.Now()
		if kept, err := d.AwaitInForce(t.Context(), late, 3*time.Second); kept.Recorded || !kept.Here || err != nil || time.Since(began) != 3*time.Second {
			t.Errorf("without a record: %+v, %v after %v", kept, err, time.Since(began))
		}
		first := c.Record(roomtest.OtherPost, roomtest.Dispatcher, in, &alerts.Graded{Grade: alerts.Grade3})
		c.Commit()
		var refusal *api.Refusal
		if _, err := d.AwaitInForce(t.Context(), late, time.Minute); !errors.As(err, &refusal) || refusal.Lost == nil || refusal.Lost.Event != first.ID {
			t.Errorf("refused before the wait began: %v", err)
		}
	})
}

func TestAChangeOfPeopleGetsItsTurnWhenTheEarlierOneIsRecorded(t *testing.T) {
	slowPost(t, func(t *testing.T, d *Door, c *roomtest.Cluster) {
		began := time.Now()
		time.AfterFunc(commitTime, c.Commit)
		for _, name := range []string{"林小", "林大"} {
			if _, err := d.people.Change(t.Context(), d, c.Subject(admin), name, roomtest.Box, []api.PersonChange{{ID: volunteer, Name: &name}}); err != nil {
				t.Fatal(err)
			}
		}
		if took := time.Since(began); took != commitTime {
			t.Errorf("the second was taken after %v, want %v", took, commitTime)
		}
	})
}
