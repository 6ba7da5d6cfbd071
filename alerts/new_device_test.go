package alerts

import (
	"bytes"
	"testing"
	"time"
)

// A box knows the ids of its people's devices, and could try each against the mark of a report whose reporter it may not know.
func TestOnlyWhoKnowsAnAliasCanTestItsMark(t *testing.T) {
	hers, alias := Subject{Person: "she", OnDevice: "phone"}, &Attachment{Salt: []byte("salt"), Texts: []string{"she"}}
	e := Event{Incident: "first", Actor: hers.Person.AliasIn(Hash{1})}
	MarkDevice(&e, hers, alias)
	atPost, _ := DeviceMarkOf(e, func(Hash) *Attachment { return alias })
	atBox, _ := DeviceMarkOf(e, func(Hash) *Attachment { return nil })
	if !hers.Made(atPost) || hers.Made(atBox) {
		t.Errorf("the mark is hers at a post: %v, at a box: %v", hers.Made(atPost), hers.Made(atBox))
	}
	second := Event{Incident: "second"}
	if MarkDevice(&second, hers, alias); bytes.Equal(second.Sealed, e.Sealed) {
		t.Error("two reports have one mark")
	}
	if _, locked := (&Incident{Log: []Line{{Entry: Entry{Event: e}}}}).ReportLock(); locked {
		t.Error("an older program would take the mark for a kiosk's lock")
	}
}

func TestWhatANewDeviceIsShown(t *testing.T) {
	r, letIn := testRules(), time.Date(2026, 3, 1, 15, 0, 0, 0, time.UTC)
	report := func(by PersonID, category string, after time.Duration) *Incident {
		return &Incident{RaisedBy: by, RaisedAt: letIn.Add(after), Raised: Raised{Category: category}}
	}
	earlier, silent, wrongClock := report("she", "domestic", -time.Hour), report("she", "abduction", -time.Hour), report("she", "domestic", time.Hour)
	silent.Raised.Silent = true
	wrongClock.Log = make([]Line, 1)
	wrongClock.Log[0].At = letIn.Add(-time.Hour)
	on := func(device string, i *Incident) *Incident {
		i.Log = make([]Line, 1)
		MarkDevice(&i.Log[0].Event, Subject{OnDevice: device}, nil)
		return i
	}
	elsewhere := on("other", report("she", "domestic", time.Hour))
	with := func(i, merged *Incident) *Incident { return i.WithMerged([]*Incident{merged}) }
	for name, c := range map[string]struct {
		i    *Incident
		role Role
		kept bool
	}{
		"earlier and sealed":             {earlier, Volunteer, true},
		"earlier and silent":             {silent, Volunteer, true},
		"earlier by the leader's clock":  {wrongClock, Volunteer, true},
		"earlier and open":               {report("she", "abduction", -time.Hour), Volunteer, false},
		"made since":                     {report("she", "domestic", 0), Volunteer, false},
		"merged into a neighbour's":      {with(report("he", "abduction", time.Hour), silent), Volunteer, true},
		"merged into one made since":     {with(report("she", "domestic", time.Hour), earlier), Volunteer, false},
		"made since on another device":   {elsewhere, Volunteer, true},
		"open, on another device":        {on("other", report("she", "abduction", time.Hour)), Volunteer, false},
		"its own, whatever the dates":    {on("this", report("she", "domestic", -time.Hour)), Volunteer, false},
		"its own, with another's merged": {with(on("this", report("she", "domestic", time.Hour)), elsewhere), Volunteer, false},
		"an officer's other phone":       {elsewhere, Officer, false},
		"somebody else's":                {report("he", "domestic", -time.Hour), Volunteer, false},
		"a call that she took":           {earlier, Dispatcher, false},
	} {
		if got := r.KeptFromDevice(Subject{Person: "she", Roles: []Role{c.role}, LetIn: letIn, OnDevice: "this"}, c.i); got != c.kept {
			t.Errorf("%s: kept from the device: %v", name, got)
		}
	}
}
