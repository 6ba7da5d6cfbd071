package access

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
)

const (
	devicesFile = "devices.json"
	// maxDevices and maxDevicesPerPerson bound how many devices a station remembers; the one seen longest ago is dropped
	// first. A post lets in the people of every village that has no box. A full list takes some 9 MB on disk.
	maxDevices          = 50_000
	maxDevicesPerPerson = 20
	// seenResolution is how exactly the time of a device's last sign-in is kept: to the hour, so that the list is no record
	// of anybody's movements, and the disk is not written at every sign-in.
	seenResolution = time.Hour
	// saveSeenEvery is how often the list is written for nothing but later sign-ins. Each write is of the whole list, so a
	// write for every device in every hour would grow with the square of their number.
	saveSeenEvery = 10 * time.Minute
	// retryWriteAfter is how long writes pause after the disk failed, so that sign-ins do not wait for it each time.
	retryWriteAfter = 10 * time.Minute
	// maxDeviceName bounds the name that a person gives a device.
	maxDeviceName = 60
)

// Device is a person's device that enrolled or signed in at this station.
type Device struct {
	Person alerts.PersonID `json:"person"`
	ID     string          `json:"device"`
	Name   string          `json:"name,omitempty"`
	Issued time.Time       `json:"issued"`
	Seen   time.Time       `json:"seen_at"`
	Page   string          `json:"page,omitempty"` // the origin of its pages, under which its key is stored; empty: unknown
}

// Devices is the list of devices that a station has seen, for people who look up their own and to tell who has joined.
// Nothing is authorized by it: the cards decide, and revocations are in the county's record.
type Devices struct {
	path  string
	write Write

	mu       sync.Mutex
	all      []Device  // ordered by Seen, the latest last
	unsaved  bool      // the file lacks changes
	writing  bool      // somebody is writing the file
	savedAt  time.Time // when writing last succeeded
	failedAt time.Time // when writing last failed
}

// OpenDevices reads the list of the station in dir. With an error it starts empty.
func OpenDevices(dir string, write Write) (*Devices, error) {
	d := &Devices{path: filepath.Join(dir, devicesFile), write: write}
	b, err := os.ReadFile(d.path)
	if errors.Is(err, fs.ErrNotExist) {
		return d, nil
	}
	if err == nil {
		err = json.Unmarshal(b, &d.all)
	}
	if err != nil {
		d.all = nil
		return d, fmt.Errorf("the list of devices cannot be read and starts empty: %w", err)
	}
	return d, nil
}

// MarkSeen notes that a card's device signed in here, under the name that the person gave it; an empty name leaves the
// stored one. An error means that the list was not saved. Nobody waits for a write that another call has begun: after a
// power cut all phones of a village sign in at once, and a memory card takes only a few writes a second.
func (d *Devices) MarkSeen(who alerts.PersonID, c Card, name string, now time.Time) error {
	return d.MarkSeenFrom("", who, c, name, now)
}

// MarkSeenFrom is MarkSeen for a page whose origin is known.
func (d *Devices) MarkSeenFrom(page string, who alerts.PersonID, c Card, name string, now time.Time) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	is := Device{Person: who, ID: c.Device, Name: truncateName(name), Page: page, Issued: c.LetIn().UTC(), Seen: now.UTC().Truncate(seenResolution)}
	if is.Seen.Before(is.Issued) {
		is.Seen = is.Issued
	}
	k := slices.IndexFunc(d.all, func(o Device) bool { return o.Person == is.Person && o.ID == is.ID })
	canWait := false
	if k >= 0 {
		was := d.all[k]
		is.Name, is.Page = cmp.Or(is.Name, was.Name), cmp.Or(is.Page, was.Page)
		if is == was && !d.unsaved {
			return nil
		}
		canWait = is.Name == was.Name && is.Issued.Equal(was.Issued) && now.Sub(d.savedAt) < saveSeenEvery
		d.all = slices.Delete(d.all, k, k+1)
	}
	d.all = append(d.all, is)
	d.trimLocked(is.Person)
	d.unsaved = d.unsaved || !canWait
	if !d.unsaved || d.writing || now.Sub(d.failedAt) < retryWriteAfter {
		return nil
	}
	for range 2 { // a second time for changes made during the first write; later ones are saved with the next call
		if err := d.saveLocked(); err != nil {
			d.failedAt = now
			return fmt.Errorf("save the list of devices: %w", err)
		}
		d.savedAt = now
		if !d.unsaved {
			break
		}
	}
	return nil
}

// saveLocked writes the list. It releases the lock while the list is encoded and the disk is busy.
func (d *Devices) saveLocked() error {
	all := slices.Clone(d.all)
	d.unsaved, d.writing = false, true
	d.mu.Unlock()
	b, err := json.Marshal(all)
	if err == nil {
		err = d.write(d.path, b)
	}
	d.mu.Lock()
	d.unsaved, d.writing = d.unsaved || err != nil, false
	return err
}

// trimLocked drops the device seen longest ago, of the person or of all, where there are too many.
func (d *Devices) trimLocked(who alerts.PersonID) {
	own := 0
	for _, o := range d.all {
		if o.Person == who {
			own++
		}
	}
	if own > maxDevicesPerPerson {
		k := slices.IndexFunc(d.all, func(o Device) bool { return o.Person == who })
		d.all = slices.Delete(d.all, k, k+1)
	}
	if len(d.all) > maxDevices {
		d.all = slices.Delete(d.all, 0, len(d.all)-maxDevices)
	}
}

// Of returns a person's devices, the one seen last first.
func (d *Devices) Of(who alerts.PersonID) (out []Device) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, o := range slices.Backward(d.all) {
		if o.Person == who {
			out = append(out, o)
		}
	}
	return out
}

// All returns every device of the list, and whether it is full, so that some may have been dropped.
func (d *Devices) All() (all []Device, full bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clone(d.all), len(d.all) >= maxDevices
}

// truncateName cuts a name to maxDeviceName characters.
func truncateName(name string) string {
	if r := []rune(name); len(r) > maxDeviceName {
		return string(r[:maxDeviceName])
	}
	return name
}
