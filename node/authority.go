package node

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/config"
)

// notifyTimeout limits how long a command waits for the stations it notifies. The others learn the decision from
// those that were reached.
const notifyTimeout = 15 * time.Second

// aliveTimeout limits the search for a station that is to be replaced. A live one answers at once.
const aliveTimeout = 3 * time.Second

// Notified lists the stations that received a decision and the addresses that did not answer.
type Notified struct {
	Stations []alerts.StationID
	Missed   []string
}

// openAuthority opens the authority in a station's directory and adds the certificates and keys that the station has
// learned.
func openAuthority(dir string) (*trust.Authority, error) {
	a, err := trust.OpenAuthority(filepath.Join(dir, config.AuthorityDir))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s holds no authority; this is done where `hive init` was run, or where the authority was restored", dir)
	}
	if err != nil {
		return nil, err
	}
	_, keyring, keys, err := credentials(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return a, nil // a restored authority without a station
	}
	if err != nil {
		return nil, err
	}
	return a, a.CatchUp(keyring, keys)
}

// credentials loads the identity, keyring and gossip keys of the station in dir.
func credentials(dir string) (*trust.Identity, *trust.Keyring, *trust.GossipKeys, error) {
	id, err := trust.LoadIdentity(filepath.Join(dir, config.IdentityDir))
	if err != nil {
		return nil, nil, nil, err
	}
	keyring, err := trust.NewKeyring(id.Root, filepath.Join(dir, config.KeyringDir))
	if err != nil {
		return nil, nil, nil, err
	}
	keys, err := trust.OpenGossipKeys(id, filepath.Join(dir, config.IdentityDir))
	return id, keyring, keys, err
}

// Expel revokes a station's certificate with the authority in dir and changes the gossip key, which that station has.
// Stations that are not reached now learn it from others.
func Expel(ctx context.Context, dir string, s alerts.StationID) (Notified, error) {
	return ExpelOn(ctx, trust.OS(), dir, s)
}

// ExpelOn is Expel over a given network.
func ExpelOn(ctx context.Context, nw trust.Network, dir string, s alerts.StationID) (Notified, error) {
	a, err := openAuthority(dir)
	if err != nil {
		return Notified{}, err
	}
	if id, err := trust.LoadIdentity(filepath.Join(dir, config.IdentityDir)); err == nil && id.Station == s {
		return Notified{}, fmt.Errorf("%s is this very station, which holds the authority: move that first (hive authority export, hive authority restore)", s)
	}
	notice, err := a.Revoke(s, trust.Expelled)
	if err != nil {
		return Notified{}, err
	}
	key, _, err := a.RotateKey(true)
	if err != nil {
		return Notified{}, err
	}
	return notifyFrom(ctx, nw, dir, notice, key)
}

// Replace retires the id of a station whose disk is lost. No station waits for it any more; its signatures stay
// valid.
func Replace(ctx context.Context, dir string, s alerts.StationID) (Notified, error) {
	return ReplaceOn(ctx, trust.OS(), dir, s)
}

// ReplaceOn is Replace over a given network.
func ReplaceOn(ctx context.Context, nw trust.Network, dir string, s alerts.StationID) (Notified, error) {
	a, err := openAuthority(dir)
	if err != nil {
		return Notified{}, err
	}
	aliveCtx, cancel := context.WithTimeout(ctx, aliveTimeout)
	answering, err := notifyFrom(aliveCtx, nw, dir, nil, nil)
	cancel()
	if err != nil {
		return Notified{}, err
	}
	if err := checkSilent(answering, s); err != nil {
		return Notified{}, err
	}
	notice, err := a.Revoke(s, trust.Replaced)
	if err != nil {
		return Notified{}, err
	}
	return notifyFrom(ctx, nw, dir, notice, nil)
}

// checkSilent refuses to retire a station that answers.
func checkSilent(answering Notified, s alerts.StationID) error {
	if !slices.Contains(answering.Stations, s) {
		return nil
	}
	return fmt.Errorf("%s answers: it is alive. If it is to go, run hive leave there; if it was stolen, hive expel %s", s, s)
}

// HasIssued reports whether the authority in dir has issued the id, also if it was revoked later.
func HasIssued(dir string, s alerts.StationID) (bool, error) {
	a, err := openAuthority(dir)
	return err == nil && a.HasIssued(s), err
}

// CertifiedAs returns what a station's certificate says, as known to the station in dir.
func CertifiedAs(dir string, s alerts.StationID) (trust.Who, error) {
	_, keyring, _, err := credentials(dir)
	if err != nil {
		return trust.Who{}, err
	}
	who, known := keyring.Who(s)
	if !known {
		return who, fmt.Errorf("%w: %s", trust.ErrNeverIssued, s)
	}
	return who, nil
}

// SuccessorID returns the first free id for the successor of a station: OLD-2, OLD-3, …
func SuccessorID(dir string, old alerts.StationID) (alerts.StationID, error) {
	a, err := openAuthority(dir)
	if err != nil {
		return "", err
	}
	if !a.HasIssued(old) {
		return "", fmt.Errorf("%w: %s", trust.ErrNeverIssued, old)
	}
	base := old
	if first := config.SuccessorOf(old); a.HasIssued(first) { // old is itself a successor; an original station named village-3 is not
		base = first
	}
	for n := 2; ; n++ {
		if id := alerts.StationID(fmt.Sprintf("%s-%d", base, n)); !a.HasIssued(id) {
			return id, nil
		}
	}
}

// RotateKeys changes the gossip key with the authority in dir. Stations switch when all live ones have the new key,
// or at once if urgent.
func RotateKeys(ctx context.Context, dir string, urgent bool) (generation uint64, _ Notified, err error) {
	return RotateKeysOn(ctx, trust.OS(), dir, urgent)
}

// RotateKeysOn is RotateKeys over a given network.
func RotateKeysOn(ctx context.Context, nw trust.Network, dir string, urgent bool) (generation uint64, _ Notified, err error) {
	a, err := openAuthority(dir)
	if err != nil {
		return 0, Notified{}, err
	}
	key, generation, err := a.RotateKey(urgent)
	if err != nil {
		return 0, Notified{}, err
	}
	notified, err := notifyFrom(ctx, nw, dir, nil, key)
	return generation, notified, err
}

// notifyFrom sends a revocation notice and a gossip key, either of which may be nil, to the station in dir and to all
// stations it knows. The station in dir may be stopped.
func notifyFrom(ctx context.Context, nw trust.Network, dir string, notice, key []byte) (Notified, error) {
	cfg, err := LoadConfig(filepath.Join(dir, ConfigFile))
	if err != nil {
		return Notified{}, err
	}
	cfg.Dir = dir // the config's dir is relative to where hive serve is started
	return notifyStations(ctx, nw, cfg, notice, key)
}

func notifyStations(ctx context.Context, nw trust.Network, cfg Config, notice, key []byte) (_ Notified, err error) {
	ctx, cancel := context.WithTimeout(ctx, notifyTimeout)
	defer cancel()
	dir := cfg.Dir
	id, keyring, keys, err := credentials(dir)
	if err != nil {
		return Notified{}, err
	}
	if notice != nil {
		if _, err := keyring.ApplyRevocation(notice); err != nil {
			return Notified{}, err
		}
	}
	if key != nil {
		isNew, err := keys.Apply(key)
		if err == nil && !isNew {
			err = errors.New("the county has a later gossip key than this authority: is there a second authority?")
		}
		if err != nil {
			return Notified{}, err
		}
	}
	port, err := trust.OpenPort(nw, "127.0.0.1:0", id, keyring, zap.NewNop())
	if err != nil {
		return Notified{}, err
	}
	news := trust.OpenRevocationExchange(port, keys, nil, zap.NewNop())
	defer func() { err = errors.Join(err, news.Close(), port.Close()) }()
	known, err := cluster.RouteCommand(port, dir, dialable(cfg.Mesh))
	if err != nil {
		return Notified{}, err
	}
	return connectAll(ctx, news, slices.Concat([]string{dialable(cfg.Mesh)}, known, cfg.Seeds)), nil
}

// connectAll exchanges revocations and keys with every address that answers. Each station is listed once.
func connectAll(ctx context.Context, news *trust.RevocationExchange, addrs []string) Notified {
	slices.Sort(addrs)
	var (
		mu       sync.Mutex
		notified Notified
		wg       sync.WaitGroup
		room     = make(chan struct{}, 32) // 2,000 TLS handshakes at once would exceed the timeout
	)
	for _, addr := range slices.Compact(addrs) {
		wg.Go(func() {
			room <- struct{}{}
			defer func() { <-room }()
			s, err := news.SyncWith(ctx, addr)
			mu.Lock()
			defer mu.Unlock()
			switch {
			case err != nil:
				notified.Missed = append(notified.Missed, addr)
			case !slices.Contains(notified.Stations, s):
				notified.Stations = append(notified.Stations, s)
			}
		})
	}
	wg.Wait()
	slices.Sort(notified.Stations)
	slices.Sort(notified.Missed)
	return notified
}

// dialable replaces a wildcard listen address by loopback.
func dialable(addr string) string {
	host, port, err := net.SplitHostPort(addr)
	if ip := net.ParseIP(host); err == nil && (host == "" || ip != nil && ip.IsUnspecified()) {
		return net.JoinHostPort("127.0.0.1", port)
	}
	return addr
}

// ExportAuthority writes the county's authority with its private key to a new file that only its owner can read.
func ExportAuthority(dir, file, passphrase string) error {
	a, err := openAuthority(dir)
	if err != nil {
		return err
	}
	b, err := a.Export(passphrase)
	if err != nil {
		return err
	}
	f, err := os.OpenFile(file, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(b)
	return errors.Join(err, f.Sync(), f.Close())
}

// RestoreAuthority restores an exported authority into a station's directory that has none, and returns its county.
// The station there must belong to the same county.
func RestoreAuthority(file, dir, passphrase string) (county string, err error) {
	b, err := os.ReadFile(file)
	if err != nil {
		return "", err
	}
	into := filepath.Join(dir, config.AuthorityDir)
	a, err := trust.RestoreAuthority(b, passphrase, into)
	if err != nil {
		return "", err
	}
	id, err := trust.LoadIdentity(filepath.Join(dir, config.IdentityDir))
	if errors.Is(err, fs.ErrNotExist) {
		return a.County, nil
	}
	if err == nil && trust.Fingerprint(id.Root) != trust.Fingerprint(a.Root) {
		err = fmt.Errorf("the station in %s is of another county than the authority in %s", dir, file)
	}
	if err != nil {
		return "", errors.Join(err, os.RemoveAll(into))
	}
	return a.County, nil
}

// WebAuthority returns the county's authority for browser certificates. With a domain it creates one, or replaces one
// for another domain if anew is set. Without any it returns fs.ErrNotExist.
func WebAuthority(dir, domain string, anew bool) (*trust.WebAuthority, error) {
	a, err := openAuthority(dir)
	if err != nil {
		return nil, err
	}
	if domain == "" {
		return a.WebAuthority()
	}
	return a.CreateWebAuthority(domain, anew)
}

// SignWarrant signs a warrant with the authority in a station's directory or in an exported file.
func SignWarrant(authority, passphrase string, w Warrant) (sig []byte, err error) {
	info, err := os.Stat(authority)
	if err != nil {
		return nil, err
	}
	if info.IsDir() {
		a, err := openAuthority(authority)
		if err != nil {
			return nil, err
		}
		return a.SignBytes(w.Bytes), nil
	}
	b, err := os.ReadFile(authority)
	if err != nil {
		return nil, err
	}
	s, err := trust.OpenExport(b, passphrase)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", authority, err)
	}
	return s.SignBytes(w.Bytes), nil
}
