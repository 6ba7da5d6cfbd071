package release

import (
	"archive/tar"
	"errors"
	"io"

	"hivemesh/alerts"
)

// The names of manifest and signature, in a release file and in the spool.
const (
	ManifestFile  = "manifest.json"
	SignatureFile = ManifestFile + ".minisig"
)

// Source opens a package of a release.
type Source func(Package) (io.ReadCloser, error)

func (open Source) copy(to io.Writer, p Package) error {
	from, err := open(p)
	if err != nil {
		return err
	}
	defer from.Close()
	return p.Copy(to, from)
}

// Write writes a release file: a tar of the manifest, the signature, and the packages in the manifest's order.
func Write(w io.Writer, s Signed, open Source) error {
	m, err := parseManifest(s.Manifest)
	if err != nil {
		return err
	}
	t := tar.NewWriter(w)
	begin := func(name string, size int64) error {
		return t.WriteHeader(&tar.Header{Name: name, Size: size, Mode: 0o644, Format: tar.FormatUSTAR})
	}
	small := func(name string, b []byte) error {
		if err := begin(name, int64(len(b))); err != nil {
			return err
		}
		_, err := t.Write(b)
		return err
	}
	if err := errors.Join(small(ManifestFile, s.Manifest), small(SignatureFile, s.Signature)); err != nil {
		return err
	}
	for _, p := range m.Packages {
		if err := begin(p.File(), p.Size); err != nil {
			return err
		}
		if err := open.copy(t, p); err != nil {
			return err
		}
	}
	return t.Close()
}

// Read reads a release file as a stream, at most MaxFile bytes of it. Once the signature is verified it calls take for each
// package, with a reader that ends in ErrDamaged unless the bytes are the signed ones. If Read fails, discard all that take got.
func Read(r io.Reader, key Key, take func(Package, io.Reader) error) (Signed, Manifest, error) {
	t := tar.NewReader(io.LimitReader(r, MaxFile))
	s, err := readSigned(t)
	if err != nil {
		return Signed{}, Manifest{}, err
	}
	m, err := key.Verify(s)
	if err != nil {
		return Signed{}, Manifest{}, err
	}
	for _, p := range m.Packages {
		if err := readPackage(t, p, take); err != nil {
			return Signed{}, Manifest{}, err
		}
	}
	if _, err := t.Next(); err != io.EOF {
		return Signed{}, Manifest{}, causeOr(err, ErrDamaged)
	}
	return s, m, nil
}

func readSigned(t *tar.Reader) (s Signed, err error) {
	if s.Manifest, err = readSmall(t, ManifestFile); err == nil {
		s.Signature, err = readSmall(t, SignatureFile)
	}
	return s, err
}

func readSmall(t *tar.Reader, name string) ([]byte, error) {
	h, err := t.Next()
	if err != nil || h.Name != name || h.Size > MaxManifest {
		return nil, causeOr(err, ErrUnsigned)
	}
	b, err := io.ReadAll(t)
	if err != nil {
		return nil, causeOr(err, ErrDamaged)
	}
	return b, nil
}

func readPackage(t *tar.Reader, p Package, take func(Package, io.Reader) error) error {
	if h, err := t.Next(); err != nil || h.Name != p.File() {
		return alerts.Mistakef("%s：%v", "%s: %v", p.File(), causeOr(err, ErrDamaged))
	}
	body := p.checked(t)
	if err := take(p, body); err != nil {
		return err
	}
	_, err := io.Copy(io.Discard, body) // what take left unread is checked too
	return err
}

// causeOr returns err if reading failed, and mistake if the contents are at fault.
func causeOr(err, mistake error) error {
	if err == nil || err == io.EOF || err == io.ErrUnexpectedEOF || errors.Is(err, tar.ErrHeader) {
		return mistake
	}
	return err
}
