package alerts

import (
	"bytes"
	"cmp"
	"compress/flate"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"slices"
)

// Versioned configuration (such as the rules and the territory) applies to the whole county and changes while stations run.
// A document is too large for one event. It is split into parts in the home cell's record, and one further event
// activates it. So it changes completely or not at all.

const (
	// MaxConfig limits a document, in bytes: it holds the outlines of a thousand grids.
	MaxConfig = 4 << 20
	// partBytes is the size of a part: with its envelope it stays below the 16 KiB of an event.
	partBytes = 12 << 10
	// maxParts is the number of predecessors that an event may name: the activating event names all parts.
	maxParts = maxPrev
)

// ErrConfig says that a document is too large or that parts of it are missing.
var ErrConfig = errors.New("the document cannot be used")

// ConfigPart is one part of a document.
type ConfigPart struct {
	Digest Hash   `cbor:"1,keyasint" json:"digest"` // SHA-256 of all parts together
	Part   int    `cbor:"2,keyasint" json:"part"`   // starting at 0
	Bytes  []byte `cbor:"3,keyasint" json:"bytes"`  // deflated
}

// Kind names the body's kind.
func (*ConfigPart) Kind() Kind { return KindConfigPart }

func (b *ConfigPart) check(p *problems) {
	p.bad(b.Part < 0 || b.Part >= maxParts, "part %d is not within 0 to %d", b.Part, maxParts-1)
	p.bad(len(b.Bytes) == 0 || len(b.Bytes) > partBytes, "bytes has %d, 1 to %d are taken", len(b.Bytes), partBytes)
}

func (*ConfigPart) contents() contents { return contents{} }

func (*ConfigPart) change(*Directory, Line, Ref) {} // Directory.ConfigText reads the parts from the record

func (*ConfigPart) owner() StationID { return "" }

// ConfigSet activates a document whose parts are in the record.
type ConfigSet struct {
	Config  Kind   `cbor:"1,keyasint" json:"-"` // which document: KindRulesSet, KindTerritorySet, KindStationsSet or KindListWordsSet
	Version uint64 `cbor:"2,keyasint" json:"version"`
	Digest  Hash   `cbor:"3,keyasint" json:"digest"`
	Parts   int    `cbor:"4,keyasint" json:"parts"`
}

// Kind names the body's kind.
func (b *ConfigSet) Kind() Kind { return cmp.Or(b.Config, KindRulesSet) }

func (b *ConfigSet) check(p *problems) {
	p.bad(b.Version == 0, "version is 0")
	p.bad(b.Parts < 1 || b.Parts > maxParts, "parts %d is not within 1 to %d", b.Parts, maxParts)
}

func (*ConfigSet) contents() contents { return contents{} }

func (b *ConfigSet) change(d *Directory, _ Line, ref Ref) {
	d.Configs = cloned(d.Configs)
	d.Configs[b.Config] = ConfigVersion{Version: b.Version, Digest: b.Digest, Parts: b.Parts, Ref: ref}
}

func (*ConfigSet) owner() StationID { return "" }

// ConfigVersion is an active document in the directory, with the event that activated it.
type ConfigVersion struct {
	Version uint64
	Digest  Hash
	Parts   int
	Ref     Ref
}

// SplitConfig compresses a document and splits it into parts for the record.
func SplitConfig(text []byte) (digest Hash, parts [][]byte, err error) {
	if len(text) > MaxConfig {
		return digest, nil, Mistakef("文件有 %[2]d 字节，最多只能有 %[3]d 字节。请删掉用不着的内容", "%v: it has %d bytes, at most %d are taken", ErrConfig, len(text), MaxConfig)
	}
	var b bytes.Buffer
	w, err := flate.NewWriter(&b, flate.BestCompression)
	if err != nil {
		return digest, nil, err
	}
	if _, err := w.Write(text); err != nil {
		return digest, nil, err
	}
	if err := w.Close(); err != nil {
		return digest, nil, err
	}
	parts = slices.Collect(slices.Chunk(b.Bytes(), partBytes))
	if len(parts) > maxParts {
		return digest, nil, Mistakef("文件压缩后还有 %[2]d 字节，最多只能有 %[3]d 字节。请删掉用不着的内容",
			"%v: compressed it has %d bytes, at most %d are taken", ErrConfig, b.Len(), maxParts*partBytes)
	}
	return sha256.Sum256(b.Bytes()), parts, nil
}

// Config returns the active version of a document, or false if the county never set one and stations use their own
// files.
func (d *Directory) Config(which Kind) (ConfigVersion, bool) {
	if d == nil {
		return ConfigVersion{}, false
	}
	p, ok := d.Configs[which]
	return p, ok
}

// ConfigText joins and decompresses the parts of a document.
func (d *Directory) ConfigText(p ConfigVersion) ([]byte, error) {
	parts := d.parts(p.Digest, p.Parts)
	whole := slices.Concat(parts...)
	if slices.ContainsFunc(parts, func(b []byte) bool { return b == nil }) || sha256.Sum256(whole) != p.Digest {
		return nil, fmt.Errorf("%w: parts of it are missing", ErrConfig)
	}
	text, err := io.ReadAll(io.LimitReader(flate.NewReader(bytes.NewReader(whole)), MaxConfig+1))
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrConfig, err)
	}
	if len(text) > MaxConfig {
		return nil, fmt.Errorf("%w: it decompresses to more than %d bytes", ErrConfig, MaxConfig)
	}
	return text, nil
}

// parts returns the parts with this digest; missing ones are nil.
func (d *Directory) parts(digest Hash, n int) [][]byte {
	out := make([][]byte, n)
	if d == nil {
		return out
	}
	for k := range d.Log {
		if b, ok := d.Log[k].Event.Body.(*ConfigPart); ok && d.Log[k].Verdict.Accepted() && b.Digest == digest && b.Part < n {
			out[b.Part] = b.Bytes
		}
	}
	return out
}

// judgeConfig refuses a repeated part and an outdated version. A ConfigSet whose parts are missing is parked, since
// parts may arrive later.
func (d *Directory) judgeConfig(body Body) Verdict {
	switch b := body.(type) {
	case *ConfigPart:
		if d.parts(b.Digest, b.Part+1)[b.Part] != nil {
			return Verdict{Code: Same}
		}
	case *ConfigSet:
		now, set := d.Config(b.Config)
		if set && b.Version <= now.Version {
			return Verdict{Code: Stale, Lost: &now.Ref} // based on a version that is no longer active
		}
		if slices.ContainsFunc(d.parts(b.Digest, b.Parts), func(p []byte) bool { return p == nil }) {
			return Verdict{Code: Parked}
		}
		if text, err := d.ConfigText(ConfigVersion{Digest: b.Digest, Parts: b.Parts}); err != nil {
			return Verdict{Code: NotOpen}
		} else if _, err := ParseTerritory(text); err != nil && b.Config == KindTerritorySet {
			return Verdict{Code: NotOpen}
		}
	}
	return Verdict{Code: Accepted}
}
