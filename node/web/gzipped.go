package web

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"mime"
	"net/http"
	"path"
	"strings"
	"sync"
	"time"

	"hivemesh/alerts"
)

const (
	// minGzipSize is the size from which compression saves a packet.
	minGzipSize = 1400
	// maxGzipped bounds the cached files. The program has about a hundred; a user interface under development adds new
	// versions.
	maxGzipped = 1000
)

// gzipped caches compressed text files. A page loads three times as fast over a village's modem.
type gzipped struct {
	mu    sync.Mutex
	files map[alerts.Hash][]byte
}

// compress returns a compressed file; nil if that saves nothing.
func (g *gzipped) compress(name string, body []byte) []byte {
	if len(body) < minGzipSize || !isText(name) {
		return nil
	}
	sum := alerts.Hash(sha256.Sum256(body))
	g.mu.Lock()
	small, there := g.files[sum]
	g.mu.Unlock()
	if there {
		return small
	}
	if small = gzipOf(body); len(small) >= len(body) {
		small = nil
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.files == nil || len(g.files) >= maxGzipped {
		g.files = map[alerts.Hash][]byte{}
	}
	g.files[sum] = small
	return small
}

func gzipOf(body []byte) []byte {
	var b bytes.Buffer
	w, err := gzip.NewWriterLevel(&b, gzip.BestCompression)
	if err != nil {
		return body
	}
	if _, err := w.Write(body); err != nil || w.Close() != nil {
		return body
	}
	return b.Bytes()
}

func isText(name string) bool {
	kind, _, _ := mime.ParseMediaType(mime.TypeByExtension(path.Ext(name)))
	return strings.HasPrefix(kind, "text/") || kind == "image/svg+xml" || kind == "application/json" || strings.HasSuffix(kind, "javascript")
}

// acceptsGzip reports whether the client accepts gzip. Ranges refer to the uncompressed file.
func acceptsGzip(r *http.Request) bool {
	if r.Header.Get("Range") != "" {
		return false
	}
	for _, list := range r.Header.Values("Accept-Encoding") {
		for way := range strings.SplitSeq(list, ",") {
			name, weight, _ := strings.Cut(strings.ReplaceAll(way, " ", ""), ";")
			if strings.EqualFold(name, "gzip") {
				return strings.Trim(weight, "q=0.") != "" || weight == ""
			}
		}
	}
	return false
}

// staticFiles serves the files of pages and documents.
type staticFiles struct {
	gzipped gzipped
}

func (f *staticFiles) serveBytes(w http.ResponseWriter, r *http.Request, name string, body []byte) {
	h := w.Header()
	tag := ""
	if strings.HasPrefix(name, "assets/") {
		h.Set("Cache-Control", "public, max-age=31536000, immutable")
	} else {
		sum := sha256.Sum256(body)
		tag = hex.EncodeToString(sum[:12])
		h.Set("Cache-Control", "no-cache")
	}
	h.Add("Vary", "Accept-Encoding")
	if small := f.gzipped.compress(name, body); small != nil && acceptsGzip(r) {
		h.Set("Content-Encoding", "gzip")
		if h.Get("Content-Type") == "" { // otherwise it would be detected from the compressed bytes
			h.Set("Content-Type", mime.TypeByExtension(path.Ext(name)))
		}
		body = small
		if tag != "" {
			tag += "-gzip"
		}
	}
	if tag != "" {
		h.Set("ETag", `"`+tag+`"`)
	}
	http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(body))
}
