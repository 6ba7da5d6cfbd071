package quota

import (
	"fmt"
	"testing"
	"time"

	"hivemesh/alerts"
)

const way = "sms"

// flood has a source send all that it may, and then five ends and replies for each message. It returns the former.
func flood(b *Budget, size int, from Source) (sent int) {
	for ; b.Left(way, size) > 0 && b.HasShare(way, size, from); sent++ {
		b.Spend(way, alerts.IncidentID(from.ID), from)
	}
	for range 5 * sent {
		b.Spend(way, alerts.IncidentID(from.ID), from)
	}
	return sent
}

func TestWhateverTheSourcesSpendEachKindAndConfirmedAlarmsKeepTheirPart(t *testing.T) {
	for size := 1; size <= 300; size++ {
		var b Budget
		for _, kind := range Kinds() {
			sum := 0
			for k := range 50 {
				sent := flood(&b, size, Source{kind, fmt.Sprint(kind, k)})
				if sum += sent; k == 0 && sent < min(size, 3) || k == 1 && size > 3 && sent == 0 || sent > max(size/10, 3) {
					t.Fatalf("of %d, source %d of the %s got %d", size, k, kind, sent)
				}
			}
			if sum > max(size/5, 6) {
				t.Fatalf("of %d, all %s got %d", size, kind, sum)
			}
		}
		if left, tasks := b.Left(way, size), b.LeftForTasks(way, size); left*100 < size*40 || tasks != left/2 {
			t.Fatalf("of %d, confirmed alarms have %d left and tasks %d", size, left, tasks)
		}
	}
}

func TestAShareComesBackWithAConfirmationAndAtMidnight(t *testing.T) {
	var b Budget
	evening, phone := time.Date(2026, 3, 1, 23, 59, 0, 0, alerts.ChinaTime), Source{Phones, "a"}
	b.Renew(evening)
	for range 20 {
		b.Spend(way, "true", phone)
	}
	b.Release(func(in alerts.IncidentID) bool { return in == "true" })
	if left, sent := b.Left(way, 200), flood(&b, 200, phone); left != 180 || sent != 20 {
		t.Errorf("after a true alarm %d are left, and its phone gets %d", left, sent)
	}
	if b.Renew(evening.Add(time.Minute)); !b.HasShare(way, 200, phone) {
		t.Error("yesterday's alarms count")
	}
}
