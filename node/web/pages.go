package web

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"io/fs"
	"mime"
	"net/http"
	"path"
	"strings"
	"time"

	"hivemesh/node/api"
)

// gallery shows the user interface's components to developers, in the demo only.
const gallery = "gallery.html"

// pages serves the user interface. It keeps no list of pages: NAME.html is served at /NAME, unless a route has that path.
func (s *Server) pages(mux *http.ServeMux) {
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, r *http.Request) { s.serveFile(w, r, "index.html") })
	mux.HandleFunc("GET /board", s.serveBoardPage)
	s.plainHTTP["GET /board"] = true // figures for everybody
	mux.HandleFunc("GET /theme.js", func(w http.ResponseWriter, r *http.Request) { s.serveFile(w, r, "theme.js") })
	s.plainHTTP["GET /theme.js"] = true // the manual loads it as well
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet && r.Method != http.MethodHead {
			api.NewProblem(http.StatusMethodNotAllowed, "wrong_method", "pages are read-only", "the API is under /v1").Write(w)
			return
		}
		if file, ok := s.pageAt(r.URL.Path); ok {
			r.Pattern = "GET " + r.URL.Path // the request metrics count each page as a route
			s.serveFile(w, r, file)
			return
		}
		s.serveFile(w, r, strings.TrimPrefix(path.Clean(r.URL.Path), "/"))
	})
}

// pageAt returns the file of the page at an address, if the user interface has one. The start page is at / only.
func (s *Server) pageAt(address string) (file string, ok bool) {
	name := strings.TrimPrefix(address, "/")
	if name == "index" || strings.Contains(name, "/") {
		return "", false
	}
	file = name + ".html"
	return file, s.hasFile(file)
}

// hasFile reports whether the user interface has a file that this station serves.
func (s *Server) hasFile(name string) bool {
	if s.ui == nil || !fs.ValidPath(name) || name == gallery && !s.demo {
		return false
	}
	info, err := fs.Stat(s.ui, name)
	return err == nil && !info.IsDir()
}

// serveFile serves a file of the user interface. Names under assets contain a hash and are cached forever; pages are
// revalidated on every request.
func (s *Server) serveFile(w http.ResponseWriter, r *http.Request, name string) {
	if !s.hasFile(name) {
		s.pageNotFound(w)
		return
	}
	body, err := fs.ReadFile(s.ui, name)
	if err != nil {
		s.pageNotFound(w)
		return
	}
	s.serveBytes(w, r, name, body)
}

func (s *Server) serveBytes(w http.ResponseWriter, r *http.Request, name string, body []byte) {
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
	if small := s.gzipped.compress(name, body); small != nil && acceptsGzip(r) {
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

func (s *Server) pageNotFound(w http.ResponseWriter) {
	api.NewProblem(http.StatusNotFound, "no_page", "there is no such page", "start at /").At("path").Write(w)
}
