package county

import (
	"slices"

	"hivemesh/alerts"
)

// placeOfRemoved returns where a home was when it was last listed, or nil. A post that has not heard of a new person can remove
// that person's village: the record cannot refuse it, because it does not know who is in a register. Alarms near the village
// must still call its people.
func (c *County) placeOfRemoved(list *listVersion, home alerts.StationID) *alerts.Point {
	d := c.peer.Directory()
	if d == nil || d.Registers[home].Version == 0 {
		return nil
	}
	at, known := list.removed.Load(home)
	if !known {
		at = c.lastEntry(d, home).Place
		list.removed.Store(home, at)
	}
	return at.(*alerts.Point)
}

// lastEntry returns a station as the latest list that has it describes it.
func (c *County) lastEntry(d *alerts.Directory, id alerts.StationID) alerts.ListedStation {
	for _, l := range slices.Backward(d.Log) {
		b, ok := l.Event.Body.(*alerts.ConfigSet)
		if !ok || b.Kind() != alerts.KindStationsSet || !l.Verdict.Accepted() {
			continue
		}
		text, _ := d.ConfigText(alerts.ConfigVersion{Digest: b.Digest, Parts: b.Parts}) // empty after an error
		if list, err := alerts.ParseStations(text); err == nil {
			if k := slices.IndexFunc(list.Stations, func(s alerts.ListedStation) bool { return s.ID == id }); k >= 0 {
				return list.Stations[k]
			}
		}
	}
	return c.ownList.byID[id]
}
