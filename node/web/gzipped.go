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

// accepts reports whether the client accepts an encoding. Ranges refer to the uncompressed file.
func accepts(r *http.Request, encoding string) bool {
	if r.Header.Get("Range") != "" {
		return false
	}
	for _, list := range r.Header.Values("Accept-Encoding") {
		for way := range strings.SplitSeq(list, ",") {
			name, weight, _ := strings.Cut(strings.ReplaceAll(way, " ", ""), ";")
			if strings.EqualFold(name, encoding) {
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
	f.serve(w, r, name, body, nil)
}

// smallest returns the smallest form of a file that the client accepts, and its encoding; none for the file itself.
func (f *staticFiles) smallest(r *http.Request, name string, body, brotli []byte) (form []byte, encoding string) {
	if brotli != nil && accepts(r, "br") {
		return brotli, "br"
	}
	if !accepts(r, "gzip") {
		return body, ""
	}
	if small := f.gzipped.compress(name, body); small != nil {
		return small, "gzip"
	}
	return body, ""
}

// serve serves a file. brotli is the same file as the build has compressed it, or nil.
func (f *staticFiles) serve(w http.ResponseWriter, r *http.Request, name string, body, brotli []byte) {
	h := w.Header()
	tag := ""
	if strings.HasPrefix(name, "assets/") {
		markAsset(h, name)
	} else {
		sum := sha256.Sum256(body)
		tag = hex.EncodeToString(sum[:12])
		h.Set("Cache-Control", "no-cache")
	}
	h.Add("Vary", "Accept-Encoding")
	body, encoding := f.smallest(r, name, body, brotli)
	if encoding != "" {
		h.Set("Content-Encoding", encoding)
		if h.Get("Content-Type") == "" { // otherwise it would be detected from the compressed bytes
			h.Set("Content-Type", mime.TypeByExtension(path.Ext(name)))
		}
		if tag != "" {
			tag += "-" + encoding
		}
	}
	if tag != "" {
		h.Set("ETag", `"`+tag+`"`)
	}
	http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(body))
}

// markAsset sets the headers of a file whose name contains a hash of its content.
func markAsset(h http.Header, name string) {
	h.Set("Cache-Control", "public, max-age=31536000, immutable")
	// It is for this station's pages alone. A page fetches a script ahead without Origin and imports it with one:
	// if the answer varied by that, the browser would download it twice.
	h.Del("Vary")
	h.Del("Access-Control-Allow-Origin")
	// Browsers heed the policy of the page that loads these, and with its list of stations it outweighs a small file.
	if kind := path.Ext(name); kind == ".js" || kind == ".css" {
		h.Del("Content-Security-Policy")
	}
}

// serveJSON compresses the answer of a handler. It is for large answers that seldom change, since they are cached, and
// that hold no secret, since the length of a compressed answer says something of its content.
func (f *staticFiles) serveJSON(w http.ResponseWriter, r *http.Request, next http.Handler) {
	w.Header().Add("Vary", "Accept-Encoding")
	held := &heldAnswer{ResponseWriter: w, status: http.StatusOK}
	next.ServeHTTP(held, r)
	body, encoding := f.smallest(r, "answer.json", held.body.Bytes(), nil)
	if encoding != "" {
		w.Header().Set("Content-Encoding", encoding)
	}
	w.WriteHeader(held.status)
	_, _ = w.Write(body)
}

// heldAnswer keeps status and body back from the client.
type heldAnswer struct {
	http.ResponseWriter
	status int
	body   bytes.Buffer
}

func (a *heldAnswer) WriteHeader(status int) { a.status = status }

func (a *heldAnswer) Write(b []byte) (int, error) { return a.body.Write(b) }
