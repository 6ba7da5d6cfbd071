package presence

import (
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/agreedtime"
)

// An officer left a tablet at the post. Its repeated position must not move him back there.
func TestWhereSomebodyIsSaysTheLatestDevice(t *testing.T) {
	p, now := newPositions(agreedtime.New(time.Now)), time.Now()
	road, post := alerts.Point{Lon: 116.52, Lat: 39.31}, alerts.Point{Lon: 116.5, Lat: 39.32}
	p.moved("officer", &api.Position{Person: "officer", Point: road, At: now})
	p.moved("officer", &api.Position{Person: "officer", Point: post, At: now.Add(-time.Minute), Step: alerts.KindOnScene})
	if at, _ := p.of("officer"); at.Point != road || at.Step != alerts.KindOnScene {
		t.Errorf("he is shown as %+v", at)
	}
	p.moved("officer", &api.Position{Person: "officer", Point: post, At: now.Add(20 * time.Second), Still: time.Hour})
	if at, _ := p.of("officer"); at.Point != road {
		t.Errorf("the tablet confirmed that it lies still, and he is shown as %+v", at)
	}
	p.moved("officer", &api.Position{Person: "officer", Point: post, At: now.Add(time.Minute), Still: time.Hour})
	if at, _ := p.of("officer"); at.Point != post {
		t.Errorf("his phone has fallen silent, and he is shown as %+v", at)
	}
}

// An older station shares whatever a phone says. The officer then counts at his home, and not where he was before.
func TestAVaguePositionFromAnotherStationIsNone(t *testing.T) {
	older, here := newPositions(agreedtime.New(time.Now)), newPositions(agreedtime.New(time.Now))
	for _, accuracy := range []int{10, 35_000} {
		older.moved("officer", &api.Position{Person: "officer", Point: alerts.Point{Lon: 116.68, Lat: 39.52}, At: time.Now(), Accuracy: accuracy})
		if err := here.merge(older.batch(alerts.FormatFixes)[0], &alerts.Territory{}); err != nil {
			t.Fatal(err)
		}
		if _, known := here.of("officer"); known != (accuracy == 10) {
			t.Errorf("good to %d m: known is %v", accuracy, known)
		}
	}
}

func TestAccuracyTravelsOnlyToStationsThatTakeIt(t *testing.T) {
	here, there := newPositions(agreedtime.New(time.Now)), newPositions(agreedtime.New(time.Now))
	at := api.Position{Person: "officer", Point: alerts.Point{Lon: 116.5, Lat: 39.32}, At: time.Now().Truncate(time.Second).UTC(), Accuracy: 800, ByHand: true, Still: time.Minute}
	here.moved(at.Person, &at)
	if err := there.merge(here.batch(alerts.FormatFixes)[0], &alerts.Territory{}); err != nil {
		t.Fatal(err)
	}
	got, _ := there.of(at.Person)
	if got.At.Sub(at.At).Abs() < 100*time.Millisecond { // each station converts it, and reads two clocks for that
		got.At = at.At
	}
	if got != at {
		t.Errorf("the other station has %+v", got)
	}

	here.moved(at.Person, &at)
	var older []struct {
		Person string  `cbor:"1,keyasint"`
		Lon    float64 `cbor:"2,keyasint"`
		Lat    float64 `cbor:"3,keyasint"`
		At     int64   `cbor:"4,keyasint"`
	}
	if err := wire.Strict.Unmarshal(here.batch(alerts.FormatFixes - 1)[0], &older); err != nil {
		t.Errorf("an older station drops the message: %v", err)
	}
}
