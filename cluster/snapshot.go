package cluster

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"crypto/x509"
	"encoding/binary"
	"errors"
	"fmt"
	"hash"
	"io"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/documents"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
)

// A snapshot is one station's copy of its county in one file: the records of the cells it follows, the pending events,
// the county's configuration, the registers and attachments that the station may hold, certificates and revocations. It is a
// sequence of CBOR frames: a head; for each cell its entries and its pending events, in pages; the registers' documents; the
// attachments; and a seal, which is the hash of all before it with the station's signature. It contains no secret key.

// ErrSnapshot says that a file is no snapshot, or damaged.
var ErrSnapshot = alerts.Mistakef("快照不能用", "snapshot")

const (
	snapshotVersion = 1
	pageEvents      = 128 // pending events in a page: the longest fit a frame
)

// SnapshotHead is a snapshot's first frame.
type SnapshotHead struct {
	Version     uint64           `cbor:"1,keyasint"`
	Root        []byte           `cbor:"2,keyasint"` // the county authority's certificate
	By          alerts.StationID `cbor:"3,keyasint"`
	At          int64            `cbor:"4,keyasint"` // Unix milliseconds, by the clock of the station that made it
	Certs       [][]byte         `cbor:"5,keyasint"`
	Revocations [][]byte         `cbor:"6,keyasint,omitempty"`
	County      []byte           `cbor:"7,keyasint"` // county.yaml
	Rules       []byte           `cbor:"8,keyasint"` // rules.yaml
	Cells       []SnapshotCell   `cbor:"9,keyasint"`
	People      bool             `cbor:"10,keyasint,omitempty"` // documents follow the cells; an empty one ends them
	Texts       bool             `cbor:"11,keyasint,omitempty"` // then attachments follow, likewise
}

// SnapshotCell describes one cell in a snapshot.
type SnapshotCell struct {
	Cell     alerts.CellID      `cbor:"1,keyasint"`
	Era      []byte             `cbor:"2,keyasint,omitempty"`
	Index    uint64             `cbor:"3,keyasint"`
	Chain    alerts.Hash        `cbor:"4,keyasint"`
	Founders []alerts.StationID `cbor:"5,keyasint,omitempty"`
	Pending  uint64             `cbor:"6,keyasint"`
}

// Copy returns where the cell's record ends.
func (c SnapshotCell) Copy() record.Copy {
	return record.Copy{Cell: c.Cell, Epoch: c.Era, Index: c.Index, Chain: c.Chain}
}

// seal is a snapshot's last frame.
type seal struct {
	Hash []byte `cbor:"1,keyasint"` // SHA-256 of all bytes before it
	Sig  []byte `cbor:"2,keyasint"`
}

// forSnapshot separates this signature from a station's others.
const forSnapshot = "hivemesh snapshot\x00"

// SnapshotSource is a cell to be written into a snapshot. Pending must be read before Copy: then an event recorded in
// between is in both, not in neither.
type SnapshotSource struct {
	Cell     alerts.CellID
	Founders []alerts.StationID
	Pending  []alerts.Event
	Copy     record.Copy
	Pages    func(upto uint64, page func(entries [][]byte) error) error
}

// WriteSnapshot writes a snapshot of the cells, of the registers in the station's folder dir, and of its attachments. h comes without
// cells.
func WriteSnapshot(to io.Writer, id *trust.Identity, h SnapshotHead, cells []SnapshotSource, dir string, texts *documents.Attachments) error {
	return writeSnapshot(to, id, h, cells, dir, texts, nil)
}

// writeSnapshot is WriteSnapshot without the attachments in leftOut.
func writeSnapshot(to io.Writer, id *trust.Identity, h SnapshotHead, cells []SnapshotSource, dir string, texts *documents.Attachments, leftOut map[alerts.Hash]bool) error {
	sum := sha256.New()
	w := io.MultiWriter(to, sum)
	h.Version, h.Root, h.By, h.At, h.People = snapshotVersion, id.Root.Raw, id.Station, time.Now().UnixMilli(), documents.HasRegisters(dir)
	h.Texts = len(texts.Incidents()) > 0
	for _, c := range cells {
		h.Cells = append(h.Cells, SnapshotCell{
			Cell: c.Cell, Era: c.Copy.Epoch, Index: c.Copy.Index, Chain: c.Copy.Chain, Founders: c.Founders, Pending: uint64(len(c.Pending)),
		})
	}
	if err := wire.WriteFrame(w, h); err != nil {
		return err
	}
	for _, c := range cells {
		if err := c.Pages(c.Copy.Index, func(list [][]byte) error { return wire.WriteFrame(w, list) }); err != nil {
			return fmt.Errorf("cell %s: %w", c.Cell, err)
		}
		for list := c.Pending; len(list) > 0; list = list[min(pageEvents, len(list)):] {
			var page [][]byte
			for _, e := range list[:min(pageEvents, len(list))] {
				page = append(page, e.Raw)
			}
			if err := wire.WriteFrame(w, page); err != nil {
				return err
			}
		}
	}
	write := func(doc []byte) error { return wire.WriteFrame(w, doc) }
	if h.People {
		if err := errors.Join(documents.EachRegister(dir, write), write([]byte{})); err != nil {
			return fmt.Errorf("registers: %w", err)
		}
	}
	if h.Texts {
		writeText := func(doc []byte) error {
			if leftOut[sha256.Sum256(doc)] {
				return nil
			}
			return write(doc)
		}
		if err := errors.Join(texts.Each(writeText), write([]byte{})); err != nil {
			return fmt.Errorf("attachments: %w", err)
		}
	}
	s := seal{Hash: sum.Sum(nil)}
	s.Sig = id.SignBytes(append([]byte(forSnapshot), s.Hash...))
	return wire.WriteFrame(to, s)
}

// SnapshotReader receives a snapshot's contents. None of it may be trusted before ReadSnapshot has returned nil.
type SnapshotReader interface {
	Head(SnapshotHead) error
	Page(cell int, entries [][]byte) error // the next entries of Cells[cell]
	Pending(cell int, e alerts.Event) error
	Document(doc []byte) error   // of a register
	Attachment(doc []byte) error // what people wrote of an incident
}

// ReadSnapshot reads a snapshot and checks it: the hash, and the signature of a station whose certificate is inside and
// signed by the authority in the head. Errors wrap ErrSnapshot, except those of the reader.
func ReadSnapshot(from io.Reader, to SnapshotReader) error {
	r := snapshotFile{r: bufio.NewReader(from), sum: sha256.New()}
	var h SnapshotHead
	if err := r.frame("head", &h); err != nil {
		return err
	}
	if h.Version != snapshotVersion {
		return alerts.Mistakef("%v：它的版本是 %d，本程序只能读版本 %d", "%v of version %d: this program reads %d", ErrSnapshot, h.Version, snapshotVersion)
	}
	keyring, err := h.Keyring()
	if err != nil {
		return err
	}
	if err := to.Head(h); err != nil {
		return err
	}
	for i, c := range h.Cells {
		if err := r.readCell(i, c, keyring, to); err != nil {
			return err
		}
	}
	if err := r.documents("registers", h.People, to.Document); err != nil {
		return err
	}
	if err := r.documents("attachments", h.Texts, to.Attachment); err != nil {
		return err
	}
	return r.seal(keyring, h.By)
}

// documents reads documents up to the empty one that ends them.
func (f *snapshotFile) documents(what string, more bool, to func(doc []byte) error) error {
	for more {
		var doc []byte
		if err := f.frame(what, &doc); err != nil {
			return err
		}
		if more = len(doc) > 0; more {
			if err := to(doc); err != nil {
				return err
			}
		}
	}
	return nil
}

// Keyring returns a keyring of the certificates in the snapshot.
func (h SnapshotHead) Keyring() (*trust.Keyring, error) {
	root, err := x509.ParseCertificate(h.Root)
	if err != nil {
		return nil, fmt.Errorf("%w: authority's certificate: %w", ErrSnapshot, err)
	}
	keyring, err := trust.NewKeyring(root, "")
	if err != nil {
		return nil, fmt.Errorf("%w: authority's certificate: %w", ErrSnapshot, err)
	}
	for _, der := range h.Certs {
		if _, err := keyring.Add(der); err != nil {
			return nil, fmt.Errorf("%w: a station's certificate: %w", ErrSnapshot, err)
		}
	}
	return keyring, nil
}

// snapshotFile reads frames and hashes their bytes.
type snapshotFile struct {
	r   *bufio.Reader
	sum hash.Hash
}

// frame reads the next one; what names its content in errors.
func (f *snapshotFile) frame(what string, v any) error {
	_, err := f.raw(what, v)
	return err
}

func (f *snapshotFile) raw(what string, v any) ([]byte, error) {
	var n [4]byte
	if _, err := io.ReadFull(f.r, n[:]); err != nil {
		return nil, alerts.Mistakef("%[1]v：文件不完整", "%v: it ends before its %s", ErrSnapshot, what)
	}
	size := binary.BigEndian.Uint32(n[:])
	if size > wire.MaxFrame {
		return nil, alerts.Mistakef("%[1]v：文件已损坏，或者不是快照", "%v: %s of %d bytes", ErrSnapshot, what, size)
	}
	var b bytes.Buffer
	if _, err := io.CopyN(&b, f.r, int64(size)); err != nil {
		return nil, alerts.Mistakef("%[1]v：文件不完整", "%v: it ends within its %s", ErrSnapshot, what)
	}
	if err := wire.Strict.Unmarshal(b.Bytes(), v); err != nil {
		return nil, fmt.Errorf("%w: %s: %w", ErrSnapshot, what, err)
	}
	if _, isSeal := v.(*seal); !isSeal {
		f.sum.Write(n[:])
		f.sum.Write(b.Bytes())
	}
	return b.Bytes(), nil
}

func (f *snapshotFile) readCell(i int, c SnapshotCell, keyring *trust.Keyring, to SnapshotReader) error {
	for left := c.Index; left > 0; {
		var page [][]byte
		if err := f.frame(fmt.Sprintf("entries of cell %s after %d", c.Cell, c.Index-left), &page); err != nil {
			return err
		}
		if len(page) == 0 || uint64(len(page)) > left {
			return fmt.Errorf("%w: cell %s after entry %d: a page of %d entries", ErrSnapshot, c.Cell, c.Index-left, len(page))
		}
		left -= uint64(len(page))
		if err := to.Page(i, page); err != nil {
			return err
		}
	}
	for left := c.Pending; left > 0; {
		var page [][]byte
		if err := f.frame(fmt.Sprintf("pending events of cell %s", c.Cell), &page); err != nil {
			return err
		}
		if len(page) == 0 || uint64(len(page)) > left {
			return fmt.Errorf("%w: pending events of cell %s: a page of %d", ErrSnapshot, c.Cell, len(page))
		}
		left -= uint64(len(page))
		for _, raw := range page {
			e, err := keyring.Check(raw)
			if err == nil && e.Cell != c.Cell {
				err = fmt.Errorf("it is of cell %s", e.Cell)
			}
			if err != nil {
				return fmt.Errorf("%w: a pending event of cell %s: %w", ErrSnapshot, c.Cell, err)
			}
			if err := to.Pending(i, e); err != nil {
				return err
			}
		}
	}
	return nil
}

func (f *snapshotFile) seal(keyring *trust.Keyring, by alerts.StationID) error {
	want := f.sum.Sum(nil)
	var s seal
	raw, err := f.raw("seal", &s)
	if err != nil {
		return err
	}
	if again, err := wire.Canonical.Marshal(s); err != nil || !bytes.Equal(again, raw) {
		return fmt.Errorf("%w: its seal is not deterministic CBOR", ErrSnapshot)
	}
	if !bytes.Equal(s.Hash, want) {
		return alerts.Mistakef("%v：内容与哈希不符，文件已损坏", "%v: its contents do not match the hash in its seal", ErrSnapshot)
	}
	if err := keyring.Verify(by, append([]byte(forSnapshot), s.Hash...), s.Sig); err != nil {
		return alerts.Mistakef("%v：%s 的签名有误：%v", "%v: signature of %s: %v", ErrSnapshot, by, err)
	}
	if _, err := f.r.ReadByte(); err != io.EOF {
		return alerts.Mistakef("%v：文件末尾有多余的数据", "%v: there is more data after its seal", ErrSnapshot)
	}
	return nil
}

// Snapshot writes a snapshot of all that this station has. h brings the county's configuration.
func (c *Peer) Snapshot(to io.Writer, h SnapshotHead) error { return c.SnapshotWithout(to, h, nil) }

// SnapshotWithout is Snapshot without the attachments in leftOut.
func (c *Peer) SnapshotWithout(to io.Writer, h SnapshotHead, leftOut map[alerts.Hash]bool) error {
	var cells []SnapshotSource
	for _, id := range c.recordCells() {
		r := c.record(id)
		if r == nil {
			continue // closed meanwhile
		}
		pending := c.set.List(id) // before the copy: see SnapshotSource
		cells = append(cells, SnapshotSource{Cell: id, Founders: c.founders(id), Pending: pending, Copy: r.Copy(), Pages: r.Pages})
	}
	h.Certs, h.Revocations = c.cfg.Keyring.Certs(), c.cfg.Keyring.SignedRevocations()
	return writeSnapshot(to, c.cfg.Identity, h, cells, c.cfg.Dir, c.attachments, leftOut)
}
