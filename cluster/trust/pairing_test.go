package trust_test

import (
	"errors"
	"net"
	"strings"
	"testing"
	"testing/synctest"

	"hivemesh/alerts"
	"hivemesh/cluster/memnet"
	"hivemesh/cluster/trust"
)

func TestABoxShowsOnlyACodeThatTheAuthoritySignedForItsRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, other, nw := county(t, "yongqing"), county(t, "yongqing"), memnet.New(1)
		id, addr := station(t, a, "post", alerts.PolicePost), nw.Host("post").Addr(7000)
		post := port(t, nw.Host("post"), addr, id, ring(t, a))
		defer post.Close()
		prepared, err := trust.NewPreparation(a.Root, []string{addr})
		if err != nil {
			t.Fatal(err)
		}
		code := trust.BoxAnswer{Code: "123456789"}
		for name, c := range map[string]struct {
			signer *trust.Authority
			change func(*trust.BoxRequest)
			want   error
		}{
			"as it should be":   {a, func(*trust.BoxRequest) {}, nil},
			"another authority": {other, func(*trust.BoxRequest) {}, trust.ErrSignature},
			"for another box":   {a, func(r *trust.BoxRequest) { r.Key = pub(1) }, trust.ErrSignature},
			"an earlier answer": {a, func(r *trust.BoxRequest) { r.Nonce = []byte("earlier") }, trust.ErrSignature},
		} {
			post.HandleBoxes(func(conn net.Conn) {
				trust.ServePairing(conn, func(raw []byte) ([]byte, error) {
					if _, err := trust.OpenBoxRequest(raw, "another-post"); err == nil {
						t.Error("a post can pass on what was sent to another")
					}
					r, err := trust.OpenBoxRequest(raw, "post")
					if err != nil {
						return nil, err
					}
					c.change(&r)
					return c.signer.AnswerBox(r, code)
				})
			})
			box, err := trust.NewApplicant(prepared, t.TempDir())
			if err != nil {
				t.Fatal(err)
			}
			if got, err := box.Ask(t.Context(), nw.Host("box"), addr); !errors.Is(err, c.want) || (got.Code == code.Code) != (c.want == nil) {
				t.Errorf("%s: code %q, %v", name, got.Code, err)
			}
		}
	})
}

func TestMistakesInAPreparationAreNamed(t *testing.T) {
	p, err := trust.NewPreparation(county(t, "yongqing").Root, []string{"post.example:9080"})
	if err != nil {
		t.Fatal(err)
	}
	good := string(p.JSON())
	if _, err := trust.ParsePreparation(strings.Replace(good, "{", `{"later": 1,`, 1)); err != nil {
		t.Errorf("a newer file: %v", err)
	}
	for text, want := range map[string]string{
		"": "not a JSON object", good[:40]: "not a JSON object", "{}": "addresses: there are 0",
		strings.Replace(good, p.Fingerprint, p.Fingerprint[2:], 1): "fingerprint",
		strings.Replace(good, ":9080", "", 1):                      `"post.example" is not a host:port`,
		strings.Replace(good, "post.example", "0.0.0.0", 1):        "that a box can dial",
	} {
		if _, err := trust.ParsePreparation(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %s", text, err, want)
		}
	}
}
