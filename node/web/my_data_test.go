package web

import (
	"strings"
	"testing"
)

// Whoever stands at the kiosk with an invitation's code sees what is held about him, without what would tell somebody who
// looks over his shoulder that he reported violence at home. On his own telephone it is all there.
func TestWhatIsHeldAboutMe(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		own := v.deskToken("xinzhuang", "volunteer")
		fire := v.raise("xinzhuang", own, `{"id":"a1","category":"dispute","note":"楼上漏水","place":{"grid":"xinzhuang-1"}}`)
		beaten := v.raise("xinzhuang", own, `{"id":"a2","category":"domestic_violence","place":{"grid":"xinzhuang-1"}}`)
		_, digits := v.invite("xinzhuang", "admin", "volunteer")
		for range 2 { // the code stays unspent
			a := v.post("xinzhuang", "/v1/held", "", map[string]any{"code": digits})
			if text := string(a.body); a.status != 200 || !strings.Contains(text, string(fire.Incident)) || strings.Contains(text, string(beaten.Incident)) || strings.Contains(text, "漏水") {
				t.Errorf("at the kiosk: %d %s", a.status, text)
			}
		}
		if a := v.post("xinzhuang", "/v1/held", "", map[string]any{"code": "00000000"}); a.status != 404 {
			t.Errorf("with a wrong code: %d %s", a.status, a.body)
		}
		a := v.ask("xinzhuang", request{method: "GET", path: "/v1/held", token: own})
		if text := string(a.body); a.status != 200 || !strings.Contains(text, string(beaten.Incident)) {
			t.Errorf("signed in: %d %s", a.status, text)
		}
	})
}
