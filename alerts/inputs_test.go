package alerts

import "testing"

func TestADevicesFaultEndsWithItsCheck(t *testing.T) {
	for from, want := range map[Source]bool{FromInputFault: true, FromInput: false} {
		i := &Incident{RaisedBy: InputID("gate").Person(), Raised: Raised{Source: from}, Status: StatusVerified}
		if _, over := i.finishedAt(); over != want {
			t.Errorf("from %s it is over once checked: %v", from, over)
		}
	}
}

func TestALostCategoryIsReplacedByAnUnsealedAlarmForThePoliceAlone(t *testing.T) {
	ring := []float64{1000}
	police, village := Category{Rings: ring, Wakes: []Role{Officer, Dispatcher}}, Category{Rings: ring, Wakes: []Role{Officer, Guard}}
	sealed, deskAlone := police, Category{Rings: ring, Wakes: []Role{Dispatcher}}
	sealed.Sealed = true
	for want, categories := range map[string]map[string]Category{
		"panic":    {"abuse": sealed, "brawl": police, "panic": police, "security": police},
		"security": {"abuse": sealed, "brawl": police, "panic": village, "security": police},
		"theft":    {"abuse": sealed, "desk": deskAlone, "panic": sealed, "security": village, "theft": police},
		"threat":   {"fire": village, "threat": sealed}, // rather than tell the village
		"fire":     {"fire": village},
	} {
		if got := (&Rules{Categories: categories}).InputCategory("gone"); got != want {
			t.Errorf("it is replaced by %s, want %s", got, want)
		}
	}
}
