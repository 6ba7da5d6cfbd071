package node

import (
	"bytes"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/api"
)

// The daily communication test starts by itself, sounds as a drill, and ends after ten minutes. Every station, also
// one that was cut off, has the same sheet: who answered, who was only reached, who was not.
func TestTheCommunicationTestOfTheDay(t *testing.T) {
	rules := bytes.Replace(configs.Rules, []byte("rounds: []"), []byte("rounds: [{id: net, category: test, grid: hancun, every: 1, at: 8h10m, words: 每日通信测试}]"), 1)
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.foundOn(LinksMixed, Tables{County: configs.County, Rules: rules})
		defer m.end()
		m.startCounty(postAndBoxes)
		lin, gao := m.screen("vol-lin", xinzhuang, nil), m.screen("vol-gao", xinzhuang, nil)
		var id alerts.IncidentID
		m.eventually(15*time.Minute, "the test is there", func() bool {
			for _, i := range m.nodes[xinzhuang].view.Open() {
				if i.Raised.Category == "test" && i.Raised.Drill {
					id = i.ID
				}
			}
			return id != ""
		})
		lin.hears(string(id), 5*time.Second)
		gao.hears(string(id), 5*time.Second)
		for person, state := range map[*screen]string{lin: "opened", gao: "reached"} {
			if err := person.conn.WriteJSON(map[string]any{"type": "receipt", "incident": id, "wave": 1, "state": state}); err != nil {
				t.Fatal(err)
			}
		}
		time.Sleep(time.Minute)
		m.net.Split([]string{xinzhuang}, []string{post, zhangyong})
		time.Sleep(alerts.TestDuration + 2*time.Minute)
		if err := lin.conn.WriteJSON(map[string]any{"type": "receipt", "incident": id, "wave": 1, "state": "released"}); err != nil {
			t.Fatal(err) // confirming the end is not an answer and removes none
		}
		m.net.Heal()
		for _, s := range m.stations {
			m.eventually(time.Minute, s+" has the sheet", func() bool {
				i, ok := m.nodes[s].Incident(id)
				if !ok || i.AlarmOpen() {
					return false
				}
				rows := map[alerts.PersonID]alerts.TestRow{}
				for _, row := range m.nodes[s].TestSheet(i) {
					rows[row.Person] = row
				}
				_, kiosk := rows[api.KioskPerson(alerts.StationID(zhangyong))]
				_, reporter := rows["villager-ren"]
				return i.Heard["vol-lin"] && rows["vol-lin"].Answered && rows["vol-gao"].Reached && !rows["vol-gao"].Answered && !rows["vol-xu"].Reached && rows["vol-xu"].Home == alerts.StationID(zhangyong) && kiosk && !reporter
			})
		}
	})
}
