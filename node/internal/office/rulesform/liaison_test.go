package rulesform

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
)

func TestStoredRulesTakeTheLiaison(t *testing.T) {
	now, _ := Read(shipped)
	_, r := edited(t, released(t, "ca5fc7b"), take("liaison")...)
	if diff := cmp.Diff(now.Categories["assistance"].Village, r.Categories["assistance"].Village); diff != "" || r.IsDepartment("enforcement") {
		t.Errorf("the role is %+v; turns (-shipped +got)\n%s", r.Roles["enforcement"], diff)
	}
	for _, k := range []alerts.Kind{alerts.KindAccepted, alerts.KindStepped, alerts.KindFeedback, alerts.KindReturned} {
		if !slices.Contains(r.Moves[k].By, "enforcement") {
			t.Errorf("a liaison may not add %s", k)
		}
	}
}
