package node

import (
	"fmt"
	"net/http"
	"path/filepath"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// The post nearest to the fire texts, and the desk is at the other one.
func TestADeskAtAnotherPostReadsWhatIsHeldAndGoesOn(t *testing.T) {
	inPockets(t, LinksLAN, Notifiers{}, func(p *pockets) {
		for _, s := range []string{post, caojiawu} {
			cfg := p.configs[s]
			cfg.Demo, cfg.Notifiers.SMSPerDay = true, new(12)
			if err := cfg.Save(filepath.Join(cfg.Dir, ConfigFile)); err != nil {
				p.t.Fatal(err)
			}
			p.stop(s)
			p.configs[s] = cfg
			p.start(s)
			p.eventually(time.Minute, "every station follows a leader", p.settled)
		}
		time.Sleep(70 * time.Second) // until the stations have announced their modems again
		desk, in := p.signIn(caojiawu, map[string]any{"person": "disp-li"}), p.kioskRaises("fire")
		path := "/v1/incidents/" + string(in)
		reads := func(want string) {
			p.t.Helper()
			p.eventually(30*time.Second, "the desk reads "+want, func() bool {
				_, out := p.call(caojiawu, http.MethodGet, path+"/candidates", desk, nil)
				all, _ := out["costs"].([]any)
				return len(all) == 2 && fmt.Sprint(all[0]) == want // the modem's texts and calls
			})
		}
		reads("map[allowed:6 left:9 spent:0 station:hancun-post way:sms]")
		for range 3 {
			i, _ := p.nodes[caojiawu].Incident(in)
			p.must(http.StatusAccepted, caojiawu, path+"/events", desk, map[string]any{
				"kind": "wave", "wave": i.NextWave(), "ring": 1000, "to": []alerts.PersonID{"vol-lin", "vol-gao", "leader-zhang"},
			})
			time.Sleep(15 * time.Second)
		}
		const held = "map[allowed:0 held:true left:3 spent:6 station:hancun-post way:sms]"
		reads(held)

		goOn := map[string]any{"ways": []string{api.BySMS}}
		p.must(http.StatusForbidden, post, path+"/go-on", p.signIn(post, map[string]any{"person": "officer-wang"}), goOn)
		p.must(http.StatusUnprocessableEntity, caojiawu, path+"/go-on", desk, map[string]any{"ways": []string{"push"}})
		p.must(http.StatusNoContent, caojiawu, path+"/go-on", desk, map[string]any{"ways": []string{api.ByCall}})
		time.Sleep(5 * time.Second)
		reads(held)
		before := len(p.gao.Inbox())
		p.must(http.StatusNoContent, caojiawu, path+"/go-on", desk, goOn)
		p.eventually(10*time.Second, "the held text goes out", func() bool { return len(p.gao.Inbox()) > before })
	})
}
