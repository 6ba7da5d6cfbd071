package backup

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"hivemesh/cluster"
	"hivemesh/node/internal/host/config"
)

// What a backup takes from a station's directory, besides the snapshot. The rest is made again from these, or holds
// texts that an erasure could not reach there, as the history does.
var (
	// keyFiles must not go back to last night: who was admitted or expelled, the gossip key, which invitations are used up.
	keyFiles = []string{config.IdentityDir, config.KeyringDir, config.AuthorityDir, "access/invitations.json", "access/slips.json"}
	// otherFiles are addresses of stations, certificates for browsers, the base map, the loudspeakers' phrases and the log of access.
	otherFiles = []string{config.CellFile, cluster.PeersFile, "reach.json", "access/devices.json", "acme", "web.pem", "web-root", "map", "phrases", config.AccessLogDir}
)

const (
	mediaDir = "media"
	// copiesDir holds the files that the config names and that lie elsewhere, such as a certificate in /etc.
	copiesDir = "restored-files"
)

// within reports whether a name is one of roots, or lies below one.
func within(name string, roots ...string) bool {
	return slices.ContainsFunc(roots, func(root string) bool { return name == root || strings.HasPrefix(name, root+"/") })
}

// find returns the files at or below roots in dir, without unfinished and damaged ones.
func find(dir string, roots ...string) (names []string, err error) {
	for _, root := range roots {
		err = errors.Join(err, fs.WalkDir(os.DirFS(dir), root, func(name string, d fs.DirEntry, err error) error {
			if errors.Is(err, fs.ErrNotExist) {
				return nil
			}
			if err == nil && !d.IsDir() && d.Name()[0] != '.' && !slices.Contains([]string{".part", ".damaged", ".bad"}, path.Ext(name)) {
				names = append(names, name)
			}
			return err
		}))
	}
	return names, err
}

// fingerprint changes when one of the files does.
func fingerprint(dir string, names []string) [sha256.Size]byte {
	sum := sha256.New()
	for _, name := range names {
		if info, err := os.Stat(filepath.Join(dir, name)); err == nil {
			fmt.Fprintln(sum, name, info.Size(), info.ModTime().UnixNano())
		}
	}
	return [sha256.Size]byte(sum.Sum(nil))
}

// pathsIn returns the keys of a config that name a file or a directory of files. Programs are not among them.
func pathsIn(c *config.Station) []*string {
	c.Notifiers.Robots = slices.Clone(c.Notifiers.Robots)
	all := []*string{
		&c.County, &c.Rules, &c.Certificate.Cert, &c.Certificate.Key, &c.Certificate.Others, &c.Certificate.ACMEBinding,
		&c.Notifiers.Contacts, &c.Notifiers.Secret, &c.Syslog.CA, &c.Syslog.Cert, &c.Syslog.Key,
	}
	if c.Notifiers.SIP != nil {
		c.Notifiers.SIP = new(*c.Notifiers.SIP)
		all = append(all, &c.Notifiers.SIP.Secret)
	}
	for k := range c.Notifiers.Robots {
		all = append(all, &c.Notifiers.Robots[k])
	}
	return slices.DeleteFunc(all, func(p *string) bool { return *p == "" })
}

// copiesOf returns the name in a backup of each path that the config has.
func copiesOf(c config.Station) map[string]string {
	out := map[string]string{}
	for k, p := range pathsIn(&c) {
		out[*p] = fmt.Sprintf("%s/%d-%s", copiesDir, k+1, filepath.Base(*p))
		for _, table := range []string{config.CountyFile, config.RulesFile} {
			if filepath.Clean(*p) == filepath.Join(c.Dir, table) {
				out[*p] = table // the snapshot has it
			}
		}
	}
	return out
}

// copies adds the files that the config names.
func (p packer) copies(of map[string]string) error {
	for from, name := range of {
		if !within(name, copiesDir) {
			continue
		}
		dir, base := filepath.Dir(filepath.Clean(from)), filepath.Base(from)
		found, err := find(dir, base)
		if err != nil {
			return err
		}
		for _, f := range found {
			if info, err := os.Stat(filepath.Join(dir, f)); err == nil && !info.Mode().IsRegular() {
				continue
			}
			if err := p.file(name+strings.TrimPrefix(f, base), filepath.Join(dir, f)); err != nil {
				return err
			}
		}
	}
	return nil
}
