package release

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"hash"
	"io"
	"regexp"
	"slices"

	"pault.ag/go/debian/version"

	"hivemesh/alerts"
)

// The packages that a release may hold.
const (
	Station = "hive"
	Kiosk   = "hive-kiosk"
)

// Limits, in bytes.
const (
	MaxManifest = 16 << 10 // also of a signature and a key
	MaxPackage  = 128 << 20
	// MaxFile bounds a release file: both packages for both architectures, and room for the rest.
	MaxFile = 4*MaxPackage + 1<<20
)

// FormatField is the field in the control file of the package hive that holds its alerts.FormatCurrent.
const FormatField = "Hive-Format"

const anyArch = "all"

// Manifest says what a release consists of. Unknown fields are ignored, since the version before must read it.
type Manifest struct {
	Version  string    `json:"version"` // Debian's version of every package
	Format   int       `json:"format"`  // alerts.FormatCurrent of that version
	Packages []Package `json:"packages"`
}

// Package is one .deb of a release.
type Package struct {
	Name   string `json:"name"` // Station or Kiosk
	Arch   string `json:"arch"` // amd64 or arm64, as both Go and Debian name them; for Kiosk also all
	Size   int64  `json:"size"`
	SHA256 string `json:"sha256"` // lower-case hex
}

var (
	versionPattern = regexp.MustCompile(`^[0-9][0-9A-Za-z.+~:-]{0,63}$`)
	hashPattern    = regexp.MustCompile(`^[0-9a-f]{64}$`)
)

// Compare orders two versions as dpkg does, and returns -1, 0 or 1. What is no version is older than any version.
func Compare(a, b string) int {
	va, okA := parseVersion(a)
	vb, okB := parseVersion(b)
	switch {
	case okA && okB:
		return max(-1, min(1, version.Compare(va, vb)))
	case okA:
		return 1
	case okB:
		return -1
	}
	return 0
}

func parseVersion(s string) (version.Version, bool) {
	v, err := version.Parse(s)
	return v, err == nil && versionPattern.MatchString(s)
}

// For returns the packages for a box of that architecture, or none if the release has no station for it.
func (m Manifest) For(arch string) []Package {
	own := slices.DeleteFunc(slices.Clone(m.Packages), func(p Package) bool { return p.Arch != arch && p.Arch != anyArch })
	if !slices.ContainsFunc(own, func(p Package) bool { return p.Name == Station }) {
		return nil
	}
	return own
}

func parseManifest(b []byte) (Manifest, error) {
	var m Manifest
	if err := json.Unmarshal(b, &m); err != nil {
		return Manifest{}, alerts.Mistakef("升级包的清单无法读取：%v", "the release's manifest cannot be read: %v", err)
	}
	if err := m.Check(); err != nil {
		return Manifest{}, err
	}
	return m, nil
}

// Check reports what is wrong with a manifest. After it, every field is safe in a path and on a command line.
func (m Manifest) Check() error {
	if _, ok := parseVersion(m.Version); !ok {
		return alerts.Mistakef("%.80q 不是 Debian 软件包的版本号", "%.80q is not the version of a Debian package", m.Version)
	}
	for k, p := range m.Packages {
		if err := p.check(); err != nil {
			return err
		}
		if slices.ContainsFunc(m.Packages[:k], p.overlaps) {
			return alerts.Mistakef("升级包里 %s（%s）出现了两次", "the release has %s for %s twice", p.Name, p.Arch)
		}
	}
	if !slices.ContainsFunc(m.Packages, func(p Package) bool { return p.Name == Station }) {
		return alerts.Mistakef("升级包里没有软件包 hive", "the release lacks the package hive")
	}
	if m.Format < 1 {
		return alerts.Mistakef("升级包没有注明数据格式", "the release does not name its data format")
	}
	return nil
}

func (p Package) overlaps(q Package) bool {
	return p.Name == q.Name && (p.Arch == q.Arch || p.Arch == anyArch || q.Arch == anyArch)
}

func (p Package) check() error {
	switch {
	case p.Name != Station && p.Name != Kiosk:
		return alerts.Mistakef("升级包只能包含 hive 和 hive-kiosk，不能包含 %.80q", "a release holds only hive and hive-kiosk, not %.80q", p.Name)
	case p.Arch != "amd64" && p.Arch != "arm64" && (p.Arch != anyArch || p.Name != Kiosk):
		return alerts.Mistakef("%s 的架构是 %.80q，只支持 amd64 和 arm64", "%s is for %.80q; only amd64 and arm64 are supported", p.Name, p.Arch)
	case p.Size < 1 || p.Size > MaxPackage:
		return alerts.Mistakef("%s 有 %d 字节，应在 1 到 %d 之间", "%s has %d bytes; it must have 1 to %d", p.File(), p.Size, MaxPackage)
	case !hashPattern.MatchString(p.SHA256):
		return alerts.Mistakef("清单里没有 %s 的 SHA-256", "the manifest has no SHA-256 of %s", p.File())
	}
	return nil
}

// File returns the package's name in a release file and in the spool.
func (p Package) File() string { return p.Name + "_" + p.Arch + ".deb" }

// Copy copies the package, and fails unless from held exactly the signed bytes. After an error, discard what was written.
func (p Package) Copy(to io.Writer, from io.Reader) error {
	_, err := io.Copy(to, p.checked(from))
	return err
}

func (p Package) checked(r io.Reader) io.Reader {
	return &checkedReader{p: p, r: io.LimitReader(r, p.Size+1), sum: sha256.New()}
}

// checkedReader ends with ErrDamaged in place of io.EOF unless it has read the package.
type checkedReader struct {
	p   Package
	r   io.Reader
	sum hash.Hash
	n   int64
}

func (c *checkedReader) Read(b []byte) (int, error) {
	n, err := c.r.Read(b)
	c.sum.Write(b[:n])
	c.n += int64(n)
	if err == io.ErrUnexpectedEOF || err == io.EOF && (c.n != c.p.Size || hex.EncodeToString(c.sum.Sum(nil)) != c.p.SHA256) {
		err = alerts.Mistakef("%s：%v", "%s: %v", c.p.File(), ErrDamaged)
	}
	return n, err
}
