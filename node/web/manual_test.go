package web

import (
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

func getPage(s *Server, path string) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	s.Handler().ServeHTTP(w, httptest.NewRequest(http.MethodGet, "http://127.0.0.1:8080"+path, nil))
	return w
}

// New pages of the manual are served and listed in the index, links between pages work, and pages cannot run scripts.
func TestTheManual(t *testing.T) {
	s := New(Config{Station: newCounty().at("xinzhuang"), Manual: fstest.MapFS{
		"index.md":    {Data: []byte("# 手册 Manual\n\n[Kiosk](kiosk.md)\n")},
		"index.zh.md": {Data: []byte("# 手册\n")},
		"kiosk.md":    {Data: []byte("# The kiosk\n\n## 上报 Raise an alert\n\n## 上报 Raise an alert\n\n| a | b |\n|---|---|\n| 1 | 2 |\n\n<script>alert(1)</script> [x](javascript:alert(1))\n")},
		"kiosk.zh.md": {Data: []byte("# 站点屏\n")},
		"long.md":     {Data: []byte("# Long\n\n## `hive top`\n\n### Deep\n\n## 二\n\n## c\n\n## d\n\n## e\n")},
		"modem.md":    {Data: []byte("# Not merged yet\n")},
		"new.md":      {Data: []byte("# A <b>new</b> page\n")},
		"shot.png":    {Data: []byte("\x89PNG\r\n\x1a\n")},
		"shot.webp":   {Data: []byte("RIFF")},
	}})
	defer s.Close()
	for _, c := range []struct {
		path, kind string
		has, lacks []string
	}{
		{"/manual/", "text/html", []string{`<html lang="en">`, `<a href="kiosk.md">`, `<a href="new.md">`}, []string{`href="kiosk.zh.md"`, "<b>"}},
		{"/manual/kiosk.md", "text/html", []string{`id="上报-raise-an-alert"`, `id="上报-raise-an-alert-1"`, "<td>1</td>", `href="/manual/kiosk.zh"`}, []string{"<nav>", "<script>", "alert(", "javascript:"}},
		{"/manual/kiosk.zh", "text/html", []string{`<html lang="zh-CN">`, `href="/manual/kiosk.md"`}, nil},
		{"/manual/index.zh.md", "text/html", []string{`<a href="kiosk.zh.md">站点屏`}, []string{`href="kiosk.md"`, `href="new.md"`}},
		{"/manual/long", "text/html", []string{`<a href="#hive-top">hive top</a>`, `<a href="#%e4%ba%8c">二</a>`}, []string{`href="#deep"`}},
		{"/manual/modem", "text/html", []string{"Not merged yet"}, nil},
		{"/manual/shot.png", "image/png", nil, nil},
		{"/manual/shot.webp", "image/webp", nil, nil},
		{"/manual/page.css", "text/css", nil, nil},
	} {
		a := getPage(s, c.path)
		if a.Code != http.StatusOK || !strings.HasPrefix(a.Header().Get("Content-Type"), c.kind) {
			t.Errorf("%s: %d %s", c.path, a.Code, a.Header().Get("Content-Type"))
		}
		for _, want := range c.has {
			if !strings.Contains(a.Body.String(), want) {
				t.Errorf("%s lacks %s:\n%s", c.path, want, a.Body.String())
			}
		}
		for _, bad := range c.lacks {
			if strings.Contains(a.Body.String(), bad) {
				t.Errorf("%s holds %s", c.path, bad)
			}
		}
	}
	if a := getPage(s, "/manual"); a.Code != http.StatusMovedPermanently || a.Header().Get("Location") != "/manual/" {
		t.Errorf("/manual: %d %v", a.Code, a.Header())
	}
	for path, want := range map[string]string{
		"/manual/report": "/manual/kiosk", "/manual/report.md": "/manual/kiosk.md", "/manual/report.zh": "/manual/kiosk.zh",
		"/manual/affairs.zh.md": "/manual/kiosk.zh.md", "/manual/live": "/docs#live", "/manual/live.zh.md": "/docs#live",
		"/manual/figures.md": "/manual/promises.md", "/manual/figures.zh.md": "/manual/promises.zh.md",
	} {
		if a := getPage(s, path); a.Code != http.StatusFound || a.Header().Get("Location") != want {
			t.Errorf("%s: %d to %q, want %s", path, a.Code, a.Header().Get("Location"), want)
		}
	}
	for _, path := range []string{"/manual/none", "/manual/../page.html", "/manual/page.html"} {
		if a := getPage(s, path); a.Code == http.StatusOK {
			t.Errorf("%s: %d", path, a.Code)
		}
	}
}

func TestTheManualIsInTheBrowsersLanguage(t *testing.T) {
	page := &fstest.MapFile{Data: []byte("# A page\n")}
	s := New(Config{Station: newCounty().at("xinzhuang"), Manual: fstest.MapFS{
		"index.md": page, "index.zh.md": page, "kiosk.md": page, "kiosk.zh.md": page, "new.md": page,
	}})
	defer s.Close()
	for _, c := range []struct {
		path, accepts, want string
		varies              bool
	}{
		{"/manual/", "zh-CN,zh;q=0.9,en;q=0.8", "zh-CN", true},
		{"/manual/kiosk", "zh-TW", "zh-CN", true},
		{"/manual/kiosk", "en-US,en;q=0.9,zh-CN;q=0.8", "en", true},
		{"/manual/kiosk", "en;q=0.5,zh", "zh-CN", true},
		{"/manual/kiosk", "mn", "zh-CN", true},
		{"/manual/kiosk", "", "en", true},
		{"/manual/kiosk", ";;q=", "en", true},
		{"/manual/kiosk.md", "zh-CN", "en", false},
		{"/manual/kiosk.zh", "en", "zh-CN", false},
		{"/manual/new", "zh-CN", "en", false},
	} {
		r, a := httptest.NewRequest(http.MethodGet, "http://127.0.0.1:8080"+c.path, nil), httptest.NewRecorder()
		r.Header.Set("Accept-Language", c.accepts)
		s.Handler().ServeHTTP(a, r)
		vary := a.Header().Values("Vary")
		if !strings.Contains(a.Body.String(), `<html lang="`+c.want+`">`) || slices.Contains(vary, "Accept-Language") != c.varies {
			t.Errorf("%s for %q is not in %s, or its Vary is wrong: %v\n%.60s", c.path, c.accepts, c.want, vary, a.Body)
		}
	}
}

// releasedPages are the pages of the manual that a release has had.
const releasedPages = `access-log affairs assessment backup begin bell boxes cells check-in clocks course desk disk figures first-township glossary
history https image index inputs kiosk kiosk-box limits line live loudspeaker map modem nearby networks office people phone
promises release-key repair report rules sealed search sheet-desk sheet-kiosk sheet-phone sign-in station streets upgrade
village warnings watching`

func TestEveryReleasedPageOfTheManualKeepsItsAddress(t *testing.T) {
	s := New(Config{Station: newCounty().at("xinzhuang"), Manual: os.DirFS("../../ui/manual")})
	defer s.Close()
	for page := range strings.FieldsSeq(releasedPages) {
		for _, ending := range []string{"", ".md", ".zh", ".zh.md"} {
			a := getPage(s, "/manual/"+page+ending)
			switch target, _, _ := strings.Cut(a.Header().Get("Location"), "#"); {
			case a.Code != http.StatusFound:
			case strings.HasPrefix(target, "/manual/"):
				a = getPage(s, target)
			default: // like the API that it describes, /docs needs HTTPS
				a = httptest.NewRecorder()
				s.Handler().ServeHTTP(a, httptest.NewRequest(http.MethodGet, "https://127.0.0.1:8080"+target, nil))
			}
			if a.Code != http.StatusOK {
				t.Errorf("/manual/%s%s: %d; movedPages must lead from it to a page that exists", page, ending, a.Code)
			}
		}
	}
}
