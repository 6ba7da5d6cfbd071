package live

import (
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
)

// A person's devices are told of one that was let in after them, so that she can end one that is not hers. A station tells of
// the devices that enrolled or signed in there: lists of devices do not travel.

// newDeviceFor is how long a device counts as new: a phone may be switched off for weeks.
const newDeviceFor = 30 * 24 * time.Hour

// TellOfNewDevices tells a person's connected devices of those that are newer than they are.
func (h *Hub) TellOfNewDevices(who alerts.PersonID, devices []access.Device) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, s := range h.people[who] {
		h.tellOfNewDevicesLocked(s, devices)
	}
}

func (h *Hub) tellOfNewDevicesLocked(s *socket, devices []access.Device) {
	w := s.who
	if w.Method != api.AuthCard || w.Kiosk || w.ShutOut {
		return
	}
	for _, d := range devices {
		if d.ID != w.Device && d.Issued.After(w.ProvenAt) && h.now().Sub(d.Issued) < newDeviceFor && h.county.Admits(w.Person, d.ID, d.Issued) {
			s.push(newItem("new_device", api.NewDeviceFrame{Type: "new_device", Device: d.ID, Name: d.Name, LetIn: alerts.Stamp(d.Issued)}))
		}
	}
}
