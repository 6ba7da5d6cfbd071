package web

import (
	"bytes"
	"embed"
	"fmt"
	"html/template"
	"io/fs"
	"net/http"
	"strings"
	"sync"
	"unicode"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"go.uber.org/zap"
)

const (
	// manualIndex is the page at /manual. Pages that it does not link are listed at its end.
	manualIndex = "index"
	// inChinese ends the name of a page's Chinese version.
	inChinese = ".zh"
)

//go:embed manual
var manualFiles embed.FS

var manualShell = template.Must(template.ParseFS(manualFiles, "manual/page.html"))

// manual serves the manual: Markdown pages and pictures, built into the program for villages without an uplink. Pages
// link each other as "name.md", which also works where the files themselves are read.
func (s *pageServer) manual(to *router, files fs.FS) {
	if files == nil {
		return
	}
	pages := sync.OnceValue(func() map[string][]byte { // rendered on first use: small stations start without it
		all, err := manualPages(files)
		if err != nil {
			s.log.Error("cannot read the manual", zap.Error(err))
		}
		return all
	})
	for _, pattern := range []string{"GET /manual", "GET /manual/{name...}", "GET /manual/page.css"} {
		to.plainHTTP[pattern] = true // it explains how to get to HTTPS
	}
	to.mux.Handle("GET /manual", http.RedirectHandler("/manual/", http.StatusMovedPermanently))
	to.mux.HandleFunc("GET /manual/{name...}", func(w http.ResponseWriter, r *http.Request) {
		name := r.PathValue("name")
		if name == "" {
			name = manualIndex
		}
		if page := pages()[strings.TrimSuffix(name, ".md")]; page != nil {
			s.files.serveBytes(w, r, "page.html", page)
			return
		}
		if body, err := fs.ReadFile(files, name); err == nil { // a picture
			s.files.serveBytes(w, r, name, body)
			return
		}
		pageNotFound(w)
	})
	to.mux.HandleFunc("GET /manual/page.css", func(w http.ResponseWriter, r *http.Request) {
		http.ServeFileFS(w, r, manualFiles, "manual/page.css")
	})
}

// manualPages renders all pages, by name without extension.
func manualPages(files fs.FS) (map[string][]byte, error) {
	names, err := fs.Glob(files, "*.md")
	if err != nil {
		return nil, err
	}
	sources, titles := map[string][]byte{}, map[string]string{}
	for _, name := range names {
		source, err := fs.ReadFile(files, name)
		if err != nil {
			return nil, err
		}
		name = strings.TrimSuffix(name, ".md")
		sources[name], titles[name] = source, title(source, name)
	}
	sources[manualIndex] = append(bytes.Clone(sources[manualIndex]), unlisted(sources[manualIndex], names, titles)...)
	pages := make(map[string][]byte, len(sources))
	for name, source := range sources {
		if pages[name], err = manualPage(name, source, titles); err != nil {
			return nil, fmt.Errorf("%s.md: %w", name, err)
		}
	}
	return pages, nil
}

// title is the text of a page's first line.
func title(source []byte, name string) string {
	first, _, _ := bytes.Cut(source, []byte("\n"))
	if t := strings.TrimSpace(strings.TrimLeft(string(first), "# ")); t != "" {
		return t
	}
	return name
}

// unlisted is a list of the pages that the index does not link.
func unlisted(index []byte, names []string, titles map[string]string) (more []byte) {
	for _, file := range names {
		name := strings.TrimSuffix(file, ".md")
		_, translated := titles[strings.TrimSuffix(name, inChinese)]
		if name == manualIndex || strings.HasSuffix(name, inChinese) && translated || bytes.Contains(index, []byte("("+file+")")) {
			continue
		}
		more = fmt.Appendf(more, "- [%s](%s)\n", titles[name], file)
	}
	if more == nil {
		return nil
	}
	return append([]byte("\n\n## 更多 More\n\n"), more...)
}

// manualPage renders one page. It drops raw HTML.
func manualPage(name string, source []byte, titles map[string]string) ([]byte, error) {
	md := goldmark.New(goldmark.WithExtensions(extension.Table), goldmark.WithParserOptions(parser.WithAutoHeadingID()))
	doc := md.Parser().Parse(text.NewReader(source), parser.WithContext(parser.NewContext(parser.WithIDs(anchors{}))))
	var body bytes.Buffer
	if err := md.Renderer().Render(&body, source, doc); err != nil {
		return nil, err
	}
	page := struct {
		Title, Lang string
		Other       string // the page in the other language; empty: there is none
		Body        template.HTML
	}{Title: titles[name], Lang: "en", Other: name + inChinese, Body: template.HTML(body.String())}
	if other, is := strings.CutSuffix(name, inChinese); is {
		page.Lang, page.Other = "zh-CN", other
	}
	if titles[page.Other] == "" {
		page.Other = ""
	}
	var out bytes.Buffer
	err := manualShell.Execute(&out, page)
	return out.Bytes(), err
}

// anchors generates the ids of headings as code hosts do, so that links work in both places. goldmark's own ids drop
// Chinese characters.
type anchors map[string]bool

// Generate implements parser.IDs.
func (a anchors) Generate(heading []byte, _ ast.NodeKind) []byte {
	name := strings.Map(func(r rune) rune {
		switch {
		case r == ' ':
			return '-'
		case r == '-' || r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r):
			return unicode.ToLower(r)
		}
		return -1
	}, strings.TrimSpace(string(heading)))
	unique := name
	for n := 1; a[unique]; n++ {
		unique = fmt.Sprintf("%s-%d", name, n)
	}
	a[unique] = true
	return []byte(unique)
}

// Put implements parser.IDs.
func (a anchors) Put(name []byte) { a[string(name)] = true }
