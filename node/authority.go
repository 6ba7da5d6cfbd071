package node

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/host/config"
)

// openAuthority opens the authority in a station's directory and adds the certificates and keys that the station has
// learned.
func openAuthority(dir string) (*trust.Authority, error) {
	a, err := trust.OpenAuthority(filepath.Join(dir, config.AuthorityDir))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, alerts.Mistakef("%s 里没有根密钥。请到运行过 hive init 或恢复了根密钥的站点上运行这条命令",
			"%s holds no authority; run this command where `hive init` was run, or where the authority was restored", dir)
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
		err = alerts.Mistakef("%s 里的站点和 %s 里的根密钥不属于同一个县", "the station in %s belongs to a different county than the authority in %s", dir, file)
	}
	if err != nil {
		return "", errors.Join(err, os.RemoveAll(into))
	}
	return a.County, nil
}

// WebAuthority returns the county's authority for browser certificates. With a domain it creates one. With anew it
// replaces the present one, and keeps its domain unless another is given. Without any it returns fs.ErrNotExist.
func WebAuthority(dir, domain string, anew bool) (*trust.WebAuthority, error) {
	a, err := openAuthority(dir)
	if err != nil {
		return nil, err
	}
	if domain == "" {
		old, err := a.WebAuthority()
		if err != nil || !anew {
			return old, err
		}
		domain = old.Domain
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
