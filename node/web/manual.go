package web

import (
	"bytes"
	"cmp"
	"embed"
	"fmt"
	"html/template"
	"io/fs"
	"net/http"
	"strings"
	"sync"
	"unicode"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer/html"
	"go.uber.org/zap"
	"golang.org/x/text/language"
)

const (
	// manualIndex is the page at /manual. Pages that it does not link are listed at its end.
	manualIndex = "index"
	// inChinese ends the name of a page's Chinese version.
	inChinese = ".zh"
	// longPage is the number of sections from which a page begins with a list of them.
	longPage = 5
)

// movedPages says where the subject of a released page is once that page is gone. Its address is printed on sheets and sent in
// messages, so it keeps working. A target is a page of the manual, or a path.
var movedPages = map[string]string{
	"report": "kiosk", "affairs": "kiosk",
	"check-in": "phone", "nearby": "phone",
	"streets": "village",
	"sign-in": "people",
	"map":     "territory",
	"sealed":  "privacy", "access-log": "privacy",
	"image": "boxes", "kiosk-box": "boxes", "disk": "boxes",
	"clocks": "networks", "cells": "networks",
	"modem": "bell", "line": "bell", "loudspeaker": "bell",
	"station":     "watching",
	"release-key": "upgrade",
	"figures":     "promises",
	"live":        "/docs#live",
}

//go:embed manual
var manualFiles embed.FS

var manualShell = template.Must(template.ParseFS(manualFiles, "manual/page.html"))

// manual serves the manual: Markdown pages and pictures, built into the program for villages without an uplink. Pages
// link each other as "name.md" or "name.zh.md", which also works where the files themselves are read. A name without an ending
// is served in the browser's language.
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
		name := cmp.Or(r.PathValue("name"), manualIndex)
		if pages()[name+inChinese] != nil {
			w.Header().Add("Vary", "Accept-Language")
			if readsChinese(r) {
				name += inChinese
			}
		}
		if page := pages()[strings.TrimSuffix(name, ".md")]; page != nil {
			s.files.serveBytes(w, r, "page.html", page)
			return
		}
		if body, err := fs.ReadFile(files, name); err == nil { // a picture
			s.files.serveBytes(w, r, name, body)
			return
		}
		if target, moved := movedTo(name); moved { // not for good: a station may go back to a release that has the page
			http.Redirect(w, r, target, http.StatusFound)
			return
		}
		pageNotFound(w)
	})
	to.mux.HandleFunc("GET /manual/page.css", func(w http.ResponseWriter, r *http.Request) {
		http.ServeFileFS(w, r, manualFiles, "manual/page.css")
	})
}

// movedTo returns the path that stands for a page that is gone, in the language that its name asks for.
func movedTo(name string) (path string, moved bool) {
	page := strings.TrimSuffix(strings.TrimSuffix(name, ".md"), inChinese)
	target, moved := movedPages[page]
	if strings.HasPrefix(target, "/") {
		return target, moved
	}
	return "/manual/" + target + strings.TrimPrefix(name, page), moved
}

// readsChinese reports whether the browser does not prefer English to Chinese. A program that names no language gets English.
func readsChinese(r *http.Request) bool {
	preferred, _, _ := language.ParseAcceptLanguage(r.Header.Get("Accept-Language")) // a malformed list names none
	for _, tag := range preferred {
		if base, _ := tag.Base(); base.String() == "zh" || base.String() == "en" {
			return base.String() == "zh"
		}
	}
	return len(preferred) > 0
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
	for ending, heading := range map[string]string{"": "More", inChinese: "更多"} {
		if index, ok := sources[manualIndex+ending]; ok {
			if more := unlisted(index, ending, names, titles); more != nil {
				sources[manualIndex+ending] = fmt.Appendf(nil, "%s\n\n## %s\n\n%s", index, heading, more)
			}
		}
	}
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

// unlisted is a list of the pages that an index does not link, of those whose names have the ending of its language.
func unlisted(index []byte, ending string, names []string, titles map[string]string) (more []byte) {
	for _, file := range names {
		name := strings.TrimSuffix(file, ".md")
		if name == strings.TrimSuffix(name, inChinese)+ending && name != manualIndex+ending && !bytes.Contains(index, []byte("("+file+")")) {
			more = fmt.Appendf(more, "- [%s](%s)\n", titles[name], file)
		}
	}
	return more
}

// manualPage renders one page. It drops raw HTML.
func manualPage(name string, source []byte, titles map[string]string) ([]byte, error) {
	doc := parser.New(parser.WithExtensions(extension.NewTableParser()), parser.WithAutoHeadingID(), parser.WithIDGenerator(anchors{})).Parse(source)
	var body bytes.Buffer
	if err := html.New(html.WithExtensions(extension.NewTableHTMLRenderer())).Render(&body, source, doc); err != nil {
		return nil, err
	}
	page := struct {
		Title, Lang string
		Other       string // the page in the other language; empty: there is none
		Sheet       bool   // laid out to be printed on one sheet of paper
		Contents    []section
		Body        template.HTML
	}{Title: titles[name], Lang: "en", Other: name + inChinese, Sheet: strings.HasPrefix(name, "sheet-"), Body: template.HTML(body.String())}
	if all := sections(doc, source); len(all) >= longPage && !page.Sheet {
		page.Contents = all
	}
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

// section is an entry in a page's list of contents.
type section struct{ Title, Anchor string }

// sections returns a page's headings of the second level.
func sections(doc ast.Node, source []byte) (all []section) {
	for n := doc.FirstChild(); n != nil; n = n.NextSibling() {
		if h, is := n.(*ast.Heading); is && h.Level == 2 && len(h.Source()) > 0 {
			id, _ := h.Attribute("id")
			all = append(all, section{strings.ReplaceAll(string(h.Source()[0].Bytes(source)), "`", ""), id.Value(source)})
		}
	}
	return all
}

// anchors generates the ids of headings as code hosts do, so that links work in both places. goldmark's own ids drop
// Chinese characters.
type anchors struct{}

// Generate implements parser.IDGenerator.
func (anchors) Generate(heading []byte, _ ast.NodeKind) []byte {
	return bytes.Map(func(r rune) rune {
		switch {
		case r == ' ':
			return '-'
		case r == '-' || r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r):
			return unicode.ToLower(r)
		}
		return -1
	}, bytes.TrimSpace(heading))
}
