package pairing

import (
	"crypto/ed25519"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/harness/roomtest/lower"
)

// office is the authority's station, in a county that plans two villages whose ids look like a box and its successor.
type office struct {
	*registrar
	t       *testing.T
	demoted bool
}

func newOffice(t *testing.T) *office {
	c := roomtest.New(t, roomtest.Post)
	r := lower.Open(t, c, c)
	text, err := (&alerts.StationList{Version: 1, Stations: append(r.County.Listed(),
		alerts.ListedStation{ID: "shi", Name: "石村", Kind: "village"}, alerts.ListedStation{ID: "shi-2", Name: "石二村", Kind: "village"})}).JSON()
	if err == nil {
		_, err = r.Door.PutConfig(t.Context(), c.Subject("admin-yu"), "list", alerts.KindStationsSet, 1, text)
	}
	if err != nil {
		t.Fatal(err)
	}
	c.Commit()
	a, err := trust.NewAuthority("yongqing", t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	keyring, err := trust.NewKeyring(a.Root, "")
	if err != nil {
		t.Fatal(err)
	}
	o := &office{t: t}
	person := func(id alerts.PersonID) (alerts.Person, bool) {
		p, known := r.People.Person(id)
		return p, known && !o.demoted
	}
	o.registrar = newRegistrar(Config{Peer: directoryOf{c: c}, County: r.County, Person: person, Keyring: keyring, Authority: a, Log: zap.NewNop()})
	return o
}

type directoryOf struct {
	Peer
	c *roomtest.Cluster
}

func (d directoryOf) TimeDispute() (time.Time, bool) { return d.c.TimeDispute() }
func (d directoryOf) Directory() *alerts.Directory   { return d.c.Directory() }

func (o *office) boxAsks(box byte, kept bool) trust.BoxAnswer {
	o.t.Helper()
	key := make(ed25519.PublicKey, ed25519.PublicKeySize)
	key[0] = box
	answer, err := o.answerBox(trust.BoxRequest{Key: key, Kept: kept}, "source")
	if err != nil {
		o.t.Fatal(err)
	}
	return answer
}

// types checks the refusal's code, or else the id that the box is to get.
func (o *office) types(by alerts.PersonID, code string, s alerts.StationID, want string) {
	o.t.Helper()
	d := o.decide("other-post", request{By: by, Code: code, Station: s})
	got := string(d.Station)
	if d.Refusal != nil {
		got = d.Refusal.Code
	}
	if got != want {
		o.t.Fatalf("%s pairs %s: %s, want %s", by, s, got, want)
	}
}

func TestTheAuthorityChecksTheAdminItselfUntilTheLastMoment(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t)
		code := o.boxAsks(1, false).Code
		o.types("disp-li", code, "shi", "forbidden")
		o.types("", code, "shi", "forbidden")
		o.types("admin-yu", code, "shi", "shi")
		if a := o.boxAsks(1, false); !a.Approved || a.Cert != nil {
			t.Fatalf("before its key is on disk the box gets %+v", a)
		}
		o.demoted = true
		if a := o.boxAsks(1, true); a.Cert != nil || o.cfg.Authority.HasIssued("shi") {
			t.Error("the approval outlives its admin")
		}
	})
}

func TestGuessingCodesIsSlow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t)
		code := o.boxAsks(1, false).Code
		for range wrongCodes {
			o.types("admin-yu", "wrong", "shi", "unknown_code")
		}
		o.types("admin-yu", code, "shi", "too_many_tries")
		time.Sleep(wrongCodeEvery + time.Second)
		o.types("admin-yu", code, "shi", "shi")
	})
}

func TestAVillageIsFreeAgainWhenItsBoxNeverCameOrIsGone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t)
		o.types("admin-yu", o.boxAsks(1, false).Code, "shi", "shi")
		time.Sleep(absentAfter + time.Second)
		o.types("admin-yu", o.boxAsks(2, false).Code, "shi", "shi")
		if o.boxAsks(1, true).Cert != nil || o.boxAsks(2, true).Cert == nil || o.boxAsks(2, true).Cert == nil {
			t.Fatal("want a certificate for the second box only, also when it asks again")
		}
		o.types("admin-yu", o.boxAsks(3, false).Code, "shi", "has_box")

		notice, err := o.cfg.Authority.Revoke("shi", trust.Expelled)
		if err == nil {
			_, err = o.cfg.Keyring.ApplyRevocation(notice)
		}
		if err != nil {
			t.Fatal(err)
		}
		if o.boxAsks(2, true).Cert != nil {
			t.Error("an expelled box gets its certificate, and with it the new gossip key")
		}
		o.types("admin-yu", o.boxAsks(3, false).Code, "shi", "shi-3")
	})
}
