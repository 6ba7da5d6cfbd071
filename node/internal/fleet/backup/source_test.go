package backup

import (
	"fmt"
	"testing"

	"filippo.io/age"
)

func TestAPastedKeyIsRead(t *testing.T) {
	//lint:ignore SA1019 this is the kind of key that counties have
	key, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	keys, err := parseKeys("# from the safe\n  \n  " + key.String() + " \u00a0\r\n")
	if err != nil || len(keys) != 1 || fmt.Sprint(keys[0]) != key.String() {
		t.Errorf("%d keys: %v", len(keys), err)
	}
}
