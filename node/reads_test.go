package node

import (
	"encoding/json"
	"maps"
	"net/http"
	"strings"
	"testing"
	"time"
)

// A dispatcher who opens a sealed incident twice stands once in the list of reads, with his reason, also after the incident
// left the screens; so does the admin who opened an entry, and the auditor who looked at the list.
func TestWhoReadWhatIsOnRecord(t *testing.T) {
	withHistory(t, postAndBox, nil, func(m *mesh) {
		t := m.t
		beaten, _, _ := m.raise(xinzhuang, map[string]any{"category": "domestic_violence", "place": map[string]any{"grid": "xinzhuang"}, "note": "家里打人"})
		quarrel, _, _ := m.raise(xinzhuang, map[string]any{"category": "dispute", "place": map[string]any{"grid": "xinzhuang"}, "note": "漏水"})
		m.known(post, beaten)
		m.known(post, quarrel)
		m.do(post, "disp-li", beaten, map[string]any{"kind": "stood_down", "reason": "已到场"})
		m.do(post, "disp-li", beaten, map[string]any{"kind": "note", "words": "已联系妇联"})
		get := func(person, path string) map[string]any {
			t.Helper()
			status, text := m.ask(post, person, path)
			var out map[string]any
			if err := json.Unmarshal([]byte(text), &out); err != nil || status != http.StatusOK {
				t.Fatalf("%s %s: %d %s", person, path, status, text)
			}
			return out
		}
		for range 2 {
			get("disp-zhao", "/v1/incidents/"+beaten+"?why=handling")
			get("disp-zhao", "/v1/incidents/"+quarrel)
			get("admin-yu", "/v1/people/disp-li")
		}
		reads := func() (list []string) {
			for _, r := range get("auditor-jin", "/v1/reads")["reads"].([]any) {
				r := r.(map[string]any)
				what, _ := r["incident"].(string)
				whose, _ := r["person"].(string)
				list = append(list, r["by"].(string)+" "+what+whose+" "+r["why"].(string))
			}
			return list
		}
		m.eventually(10*time.Second, "the reads are on record", func() bool { return len(reads()) == 3 })
		m.eventually(5*time.Second, "one record everywhere", m.agreed)
		list := strings.Join(reads(), "\n")
		for _, want := range []string{"disp-zhao " + beaten + " handling", "admin-yu disp-li maintain", "auditor-jin  audit"} {
			if strings.Count(list, want) != 1 {
				t.Errorf("%q does not stand once in\n%s", want, list)
			}
		}

		// A live screen and a list show the sealed incident with its texts: of each reader one line, however often he looked.
		m.screen("disp-li", post, nil)
		for range 3 {
			get("disp-zhao", "/v1/incidents")
			get("vol-lin", "/v1/incidents")
			m.do(post, "disp-li", beaten, map[string]any{"kind": "note", "words": "又去了一次"})
		}
		time.Sleep(16 * time.Minute) // lists are recorded after a quarter of an hour
		m.eventually(5*time.Second, "one record everywhere", m.agreed)
		listed := map[string]int{}
		for _, r := range get("auditor-jin", "/v1/reads")["reads"].([]any) {
			r := r.(map[string]any)
			list, _ := r["listed"].([]any)
			for _, one := range list {
				if one := one.(map[string]any); r["why"] == "listed" && one["incident"] == beaten {
					listed[r["by"].(string)]++
				} else {
					t.Errorf("%v is listed for %v", one, r["by"])
				}
			}
		}
		if want := map[string]int{"disp-li": 1, "disp-zhao": 1}; !maps.Equal(listed, want) {
			t.Errorf("in whose lists it stood: %v, want %v", listed, want)
		}

		held := get("disp-li", "/v1/held")
		text, err := json.Marshal(held)
		if err != nil {
			t.Fatal(err)
		}
		for _, want := range []string{"已联系妇联", `"by":"admin-yu"`, beaten} {
			if !strings.Contains(string(text), want) {
				t.Errorf("what is held lacks %q: %s", want, text)
			}
		}
		if strings.Contains(string(text), "家里打人") {
			t.Errorf("it tells what somebody else wrote: %s", text)
		}
	})
}
