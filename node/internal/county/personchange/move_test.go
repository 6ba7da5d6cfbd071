package personchange

import (
	"reflect"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

type entry struct{}

func (entry) Contact(alerts.PersonID) (alerts.Contact, bool) {
	return alerts.Contact{Name: "韩梅", Phone: "13800000001", Bell: &alerts.Bell{}}, true
}
func (entry) Grants(alerts.PersonID) []alerts.Grant               { return nil }
func (entry) CredentialsOf(alerts.PersonID) (alerts.Secret, bool) { return alerts.Secret{}, true }

// A field that is added to api.PersonChange and forgotten in Move would be lost by everybody who moves.
func TestAMoveCarriesEveryField(t *testing.T) {
	in, _ := Move(entry{}, alerts.Person{ID: "han"}, api.PersonChange{ID: "han", Name: new("韩小梅")})
	for field, value := range reflect.ValueOf(in).Fields() {
		if value.Kind() == reflect.Pointer && value.IsNil() {
			t.Fatalf("%s stays behind", field.Name)
		}
	}
	if *in.Name != "韩小梅" || *in.Phone != "13800000001" {
		t.Errorf("arrives as %s, %s", *in.Name, *in.Phone)
	}
}
