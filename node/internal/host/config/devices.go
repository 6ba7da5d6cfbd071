package config

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"github.com/goccy/go-yaml"

	"hivemesh/cluster/disk"
)

// DevicesFile holds the Devices of a box that is no station. Pairing takes them into station.yaml, and deletes the file.
const DevicesFile = "devices.yaml"

// FormerCountyFile is the county's file that a box writes for itself before it is wiped. Pairing deletes it too.
const FormerCountyFile = "former-county.json"

// Devices are the keys of station.yaml that describe the machine and what is plugged into it, and nothing of a village.
type Devices struct {
	HTTP      string `yaml:"http,omitempty"`
	Mesh      string `yaml:"mesh,omitempty"`
	Kiosk     string `yaml:"kiosk,omitempty"`
	Power     string `yaml:"power,omitempty"`
	Log       string `yaml:"log,omitempty"`
	Notifiers struct {
		SMS         string   `yaml:"sms,omitempty"`
		SMSPerDay   *int     `yaml:"sms_per_day,omitempty"`
		PerWarning  *int     `yaml:"per_warning,omitempty"`
		CallsPerDay *int     `yaml:"calls_per_day,omitempty"`
		Loudspeaker []string `yaml:"loudspeaker,omitempty"`
	} `yaml:"carriers,omitempty"`
}

// DevicesOf returns the settings of c that stay with the machine.
func DevicesOf(c Station) Devices {
	d := Devices{HTTP: c.HTTP, Mesh: c.Mesh, Kiosk: c.Kiosk, Power: c.Power, Log: c.Log}
	to, from := &d.Notifiers, c.Notifiers
	to.SMS, to.SMSPerDay, to.CallsPerDay, to.Loudspeaker = from.SMS, from.SMSPerDay, from.CallsPerDay, from.Loudspeaker
	to.PerWarning = from.PerWarning
	return d
}

// Save writes the DevicesFile of a directory.
func (d Devices) Save(dir string) error {
	b, err := yaml.Marshal(d)
	if err != nil {
		return err
	}
	return disk.WriteFile(filepath.Join(dir, DevicesFile), b, 0o600)
}

// WithDevices returns c with the keys that the DevicesFile in its directory sets, if there is one.
func WithDevices(c Station) (Station, error) {
	var d Devices
	path := filepath.Join(c.Dir, DevicesFile)
	if err := LoadYAML(path, nil, &d); errors.Is(err, fs.ErrNotExist) {
		return c, nil
	} else if err != nil {
		return c, err
	}
	c.HTTP, c.Mesh, c.Kiosk = cmp.Or(d.HTTP, c.HTTP), cmp.Or(d.Mesh, c.Mesh), cmp.Or(d.Kiosk, c.Kiosk)
	c.Power, c.Log = cmp.Or(d.Power, c.Power), cmp.Or(d.Log, c.Log)
	to, from := &c.Notifiers, d.Notifiers
	to.SMS, to.SMSPerDay, to.CallsPerDay = cmp.Or(from.SMS, to.SMS), cmp.Or(from.SMSPerDay, to.SMSPerDay), cmp.Or(from.CallsPerDay, to.CallsPerDay)
	to.PerWarning = cmp.Or(from.PerWarning, to.PerWarning)
	if len(from.Loudspeaker) > 0 {
		to.Loudspeaker = from.Loudspeaker
	}
	if err := c.WithDefaults().Check(); err != nil {
		return c, fmt.Errorf("%s: %w", path, withSourceLines(path, err))
	}
	return c, nil
}
