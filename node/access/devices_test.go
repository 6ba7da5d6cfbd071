package access

import (
	"fmt"
	"testing"
	"time"

	"hivemesh/alerts"
)

// postWith returns the list of a post that let in a phone of each of n people at a time.
func postWith(n int, at time.Time, write Write) *Devices {
	d := &Devices{write: write}
	for k := range n {
		d.all = append(d.all, Device{Person: alerts.PersonID(fmt.Sprintf("p-%020d", k)), ID: "phone", Issued: at, Seen: at})
	}
	return d
}

// While its villages have no box, a whole county signs in at one post. Nobody may drop off the list, or he would count as not
// joined; and the list must not be written once for each of them.
func TestAWholeCountySignsInAtOnePost(t *testing.T) {
	joined, writes := time.Date(2027, 3, 1, 0, 0, 0, 0, time.UTC), 0
	d := postWith(6000, joined, func(string, []byte) error { writes++; return nil })
	signIn := func(who alerts.PersonID, device, name string, at time.Time, wantWrites int) {
		t.Helper()
		if err := d.MarkSeen(who, Card{Device: device, Issued: joined.UnixMilli()}, name, at); err != nil || writes != wantWrites {
			t.Fatalf("%s of %s: %d writes, want %d; %v", device, who, writes, wantWrites, err)
		}
	}
	morning := joined.Add(24 * time.Hour)
	people, _ := d.All()
	for _, p := range people[:500] {
		signIn(p.Person, "phone", "", morning, 1)
	}
	if seen := d.Of(people[499].Person)[0].Seen; !seen.Equal(morning) {
		t.Errorf("last seen at %v", seen)
	}
	signIn(people[0].Person, "tablet", "", morning, 2)
	signIn(people[0].Person, "tablet", "平板", morning, 3)
	signIn(people[500].Person, "phone", "", morning.Add(saveSeenEvery), 4)
	if all, full := d.All(); len(all) != 6001 || full {
		t.Errorf("%d devices; full: %v", len(all), full)
	}
}

func BenchmarkMarkSeen(b *testing.B) {
	joined := time.Date(2027, 3, 1, 0, 0, 0, 0, time.UTC)
	for _, n := range []int{maxDevices / 10, maxDevices} {
		d := postWith(n, joined, func(string, []byte) error { return nil })
		b.Run(fmt.Sprint("new among ", n), func(b *testing.B) {
			for b.Loop() {
				who := d.all[0].Person
				d.all = d.all[1:]
				_ = d.MarkSeen(who, Card{Device: "phone", Issued: joined.UnixMilli()}, "", joined)
			}
		})
		b.Run(fmt.Sprint("known among ", n), func(b *testing.B) {
			for b.Loop() {
				d.all[n/2].Seen = joined
				_ = d.MarkSeen(d.all[n/2].Person, Card{Device: "phone", Issued: joined.UnixMilli()}, "", joined.Add(time.Hour))
			}
		})
	}
}
