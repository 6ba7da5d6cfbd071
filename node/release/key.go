package release

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"

	"aead.dev/minisign"

	"hivemesh/alerts"
)

// KeyFile holds the county's public release key on a box. Without it, upgrades over the mesh are off.
const KeyFile = "/etc/hive/release.pub"

var (
	// ErrUnsigned means that the signature is missing, wrong, or another key's.
	ErrUnsigned = alerts.Mistakef("升级包没有本县发布密钥的签名；请使用 hive release sign 生成的文件",
		"the release is not signed with the county's release key; use the file that hive release sign writes")
	// ErrDamaged means that the bytes are not those that were signed.
	ErrDamaged = alerts.Mistakef("内容不完整，或与签名时不一致；请重新复制升级包",
		"the contents are incomplete or differ from what was signed; copy the release again")
)

// Signed is a manifest as it was signed, and its signature in minisign's format. Both travel unchanged.
type Signed struct {
	Manifest  []byte `json:"manifest"`
	Signature []byte `json:"signature"`
}

// Sign signs a manifest with the county's private key.
func Sign(m Manifest, key minisign.PrivateKey) (Signed, error) {
	if err := m.Check(); err != nil {
		return Signed{}, err
	}
	b, err := json.MarshalIndent(m, "", "  ")
	if err != nil {
		return Signed{}, err
	}
	b = append(b, '\n')
	r := minisign.NewReader(bytes.NewReader(b)) // signs the hash, as minisign itself does
	if _, err := io.Copy(io.Discard, r); err != nil {
		return Signed{}, err
	}
	return Signed{b, r.SignWithComments(key, "hive release "+m.Version, "signature of a hive release")}, nil
}

// Key is the public half of a county's release key.
type Key struct{ public minisign.PublicKey }

// ReadKey reads a public key in minisign's format. The error is fs.ErrNotExist if there is no such file.
func ReadKey(path string) (Key, error) {
	f, err := os.Open(path)
	if err != nil {
		return Key{}, err
	}
	defer f.Close()
	b, err := io.ReadAll(io.LimitReader(f, MaxManifest))
	if err != nil {
		return Key{}, err
	}
	k, err := ParseKey(b)
	if err != nil {
		return Key{}, alerts.Mistakef("%s 不是发布公钥；请换成本县现有的 release.pub",
			"%s is not a public release key; replace it with the county's existing release.pub", path)
	}
	return k, nil
}

// ParseKey reads the content of a key file, or its second line alone. It ignores the blanks that pasting adds.
func ParseKey(text []byte) (k Key, err error) {
	var lines [][]byte
	for line := range bytes.Lines(text) {
		if line = bytes.TrimSpace(line); len(line) > 0 {
			lines = append(lines, line)
		}
	}
	err = k.public.UnmarshalText(bytes.Join(lines, []byte("\n")))
	return k, err
}

// String returns the second line of the key's file.
func (k Key) String() string { return k.public.String() }

// ID returns the key's number, as minisign shows it.
func (k Key) ID() string { return fmt.Sprintf("%016X", k.public.ID()) }

// Verify returns the manifest if this key signed it, and otherwise ErrUnsigned.
func (k Key) Verify(s Signed) (Manifest, error) {
	// The zero key is a point of small order, for which anybody can make signatures.
	if k.public.Equal(minisign.PublicKey{}) || len(s.Manifest) > MaxManifest || len(s.Signature) > MaxManifest ||
		!minisign.Verify(k.public, s.Manifest, s.Signature) {
		return Manifest{}, ErrUnsigned
	}
	return parseManifest(s.Manifest)
}
