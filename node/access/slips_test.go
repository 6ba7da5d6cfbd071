package access

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"hivemesh/alerts"
)

// A print that the disk or the limit refuses leaves the earlier slips as they were.
func TestARefusedPrintVoidsNothing(t *testing.T) {
	var disk error
	v, _ := OpenInvitations(t.TempDir(), func(string, []byte) error { return disk })
	now := time.Date(2027, 3, 1, 0, 0, 0, 0, time.UTC)
	people := make([]alerts.PersonID, maxSlips+1)
	for k := range people {
		people[k] = alerts.PersonID(fmt.Sprint(k))
	}
	issue := func(people []alerts.PersonID) ([]Codes, error) {
		return v.IssueSlips(people, "admin", now, now.Add(MaxSlipLife))
	}
	codes, err := issue(people[:maxSlips])
	if err != nil {
		t.Fatal(err)
	}
	if _, err := issue(people); !errors.Is(err, ErrSlipsFull) {
		t.Errorf("one more than the limit: %v", err)
	}
	disk = errors.New("disk full")
	if _, err := issue(people[:1]); !errors.Is(err, disk) {
		t.Errorf("on a full disk: %v", err)
	}
	if i, err := v.Find(codes[0].Link, now); err != nil || i.Person != people[0] {
		t.Errorf("the first slip: %+v, %v", i, err)
	}
	disk = nil
	if _, err := v.Invite("an officer", "admin", now); err != nil {
		t.Errorf("slips have used up the room for other invitations: %v", err)
	}
}
