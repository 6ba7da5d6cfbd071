package web

import (
	"io/fs"
	"net/http"
	"path"
	"strings"

	"go.uber.org/zap"

	"hivemesh/node/api"
)

// gallery shows the user interface's components to developers, in the demo only.
const gallery = "gallery.html"

// brotliSuffix ends the name of a file's compressed twin, which the build makes of the larger text files.
const brotliSuffix = ".br"

// pageServer serves the user interface and the manual.
type pageServer struct {
	files    *staticFiles
	demo     bool
	ui       fs.FS
	manualFS fs.FS
	log      *zap.Logger
}

func newPageServer(p *parts) *pageServer {
	return &pageServer{files: p.files, demo: p.demo, ui: p.ui, manualFS: p.manualFS, log: p.log}
}

func (s *pageServer) routes(r *router) {
	s.pages(r)
	s.manual(r, s.manualFS)
}

// pages serves the user interface. It keeps no list of pages: NAME.html is served at /NAME, unless a route has that path.
func (s *pageServer) pages(to *router) {
	to.mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, r *http.Request) { s.serveFile(w, r, "index.html") })
	to.mux.HandleFunc("GET /theme.js", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Del("Content-Security-Policy") // as for a page's other scripts: see markAsset
		s.serveFile(w, r, "theme.js")
	})
	to.plainHTTP["GET /theme.js"] = true // the manual loads it as well
	to.mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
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
func (s *pageServer) pageAt(address string) (file string, ok bool) {
	name := strings.TrimPrefix(address, "/")
	if name == "index" || strings.Contains(name, "/") {
		return "", false
	}
	file = name + ".html"
	return file, s.hasFile(file)
}

// hasFile reports whether the user interface has a file that this station serves.
func (s *pageServer) hasFile(name string) bool {
	if s.ui == nil || !fs.ValidPath(name) || strings.HasSuffix(name, brotliSuffix) {
		return false
	}
	if name == gallery && !s.demo {
		return false
	}
	info, err := fs.Stat(s.ui, name)
	return err == nil && !info.IsDir()
}

// serveFile serves a file of the user interface. Names under assets contain a hash and are cached forever; pages are
// revalidated on every request.
func (s *pageServer) serveFile(w http.ResponseWriter, r *http.Request, name string) {
	if !s.hasFile(name) {
		pageNotFound(w)
		return
	}
	body, err := fs.ReadFile(s.ui, name)
	if err != nil {
		pageNotFound(w)
		return
	}
	brotli, err := fs.ReadFile(s.ui, name+brotliSuffix)
	if err != nil { // small files and pictures have none
		brotli = nil
	}
	s.files.serve(w, r, name, body, brotli)
}

func pageNotFound(w http.ResponseWriter) {
	api.NewProblem(http.StatusNotFound, "no_page", "there is no such page", "start at /").At("path").Write(w)
}
