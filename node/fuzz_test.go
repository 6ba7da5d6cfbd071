package node

import (
	"testing"

	"hivemesh/cluster/wire"
)

// FuzzWelcome: the reply to a new station decodes to the same value or is refused.
func FuzzWelcome(f *testing.F) {
	b, err := wire.Canonical.Marshal(joinReply{Founders: []string{"post"}, County: []byte("c"), Rules: []byte("r"), Links: LinksLAN, Demo: true, Seeds: []string{"10.0.0.1:9080"}})
	if err != nil {
		f.Fatal(err)
	}
	f.Add(b)
	f.Fuzz(func(t *testing.T, b []byte) {
		var w, again joinReply
		if wire.Tolerant.Unmarshal(b, &w) != nil {
			return
		}
		said, err := wire.Canonical.Marshal(w)
		if err == nil {
			err = wire.Strict.Unmarshal(said, &again)
		}
		if twice, e := wire.Canonical.Marshal(again); err != nil || e != nil || string(twice) != string(said) {
			t.Fatalf("%+v became %+v, %v", w, again, err)
		}
	})
}
