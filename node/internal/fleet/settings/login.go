package settings

import (
	"encoding/json"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

const (
	loginTopic = "broker-login"
	loginFile  = "broker-login.json"
	// askAgain lets three tries fit into one request.
	askAgain = 2 * time.Second
)

// login is the user and password for one broker, on the mesh and on the disk of the station that uses it.
type login struct {
	Broker   string          `cbor:"1,keyasint" json:"broker"` // no other broker is ever sent the password
	User     string          `cbor:"2,keyasint" json:"user"`
	Password string          `cbor:"3,keyasint" json:"password"`
	By       alerts.PersonID `cbor:"4,keyasint" json:"-"`
	At       int64           `cbor:"5,keyasint" json:"-"` // Unix time
}

// loginLasts is how long a login may be on its way. One that comes later could replace a newer one.
const loginLasts = time.Minute

type loginAnswer struct {
	Saved bool `cbor:"1,keyasint"`
}

func (f *Follower) loginPath() string { return filepath.Join(f.cfg.File.Dir, loginFile) }

func (f *Follower) takeLogin(l login, reply func(loginAnswer)) {
	admin, _ := f.cfg.Person(l.By)
	if !slices.Contains(admin.Roles, alerts.Admin) || f.cfg.Peer.Now().Sub(time.Unix(l.At, 0)) > loginLasts {
		reply(loginAnswer{})
		return
	}
	if !f.saving.TryLock() { // the asker repeats it
		return
	}
	go func() {
		defer f.saving.Unlock()
		b, _ := json.Marshal(l) // only strings
		reply(loginAnswer{Saved: disk.WriteFile(f.loginPath(), b, 0o600) == nil})
		f.Changed()
	}()
}

// withLogin adds the saved login to a broker's address. Without one the broker refuses, and that trouble asks for it.
func (f *Follower) withLogin(broker string) string {
	at, err := url.Parse(broker)
	if broker == "" || err != nil {
		return broker
	}
	var l login
	if b, err := os.ReadFile(f.loginPath()); err == nil && json.Unmarshal(b, &l) == nil && l.Broker == broker && l.User != "" {
		at.User = url.UserPassword(l.User, l.Password)
	}
	return at.String()
}
