package pairing

import (
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"encoding/json"
	"html/template"
	"net/http"
)

// The page comes in one answer: a box that wipes itself may close its port between two requests, and a page without its script
// would stand for ever.
var (
	//go:embed box_page.html
	markup string
	//go:embed box_page.css
	style template.CSS
	//go:embed box_page.js
	script template.JS
)

// inline returns the source by which a content security policy allows this text in the page.
func inline(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}

// BoxPage serves the box's status at every path, since the kiosk's browser may open any.
func BoxPage(status func() *BoxStatus) http.Handler {
	html := template.Must(template.New("page").Funcs(template.FuncMap{
		"style": func() template.CSS { return style }, "script": func() template.JS { return script },
	}).Parse(markup))
	policy := "default-src 'self' " + inline(string(style)) + " " + inline(string(script)) + "; img-src data:; frame-ancestors 'none'"
	mux := http.NewServeMux()
	mux.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) {
		_ = html.Execute(w, status()) // fails only when the browser has gone
	})
	mux.HandleFunc("/pairing.json", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(status())
	})
	mux.HandleFunc("POST /pairing/forget", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Clear-Site-Data", `"cache", "storage"`)
	})
	mux.HandleFunc("/v1/kiosk/heartbeat", func(w http.ResponseWriter, _ *http.Request) { // sends a kiosk that is still open to this page
		http.Error(w, "this box is no station any more", http.StatusGone)
	})
	for _, ofAStation := range []string{"/readyz", "/v1/"} {
		mux.HandleFunc(ofAStation, func(w http.ResponseWriter, _ *http.Request) {
			http.Error(w, "this box is not paired yet", http.StatusServiceUnavailable)
		})
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "no-store")
		w.Header().Set("Content-Security-Policy", policy)
		mux.ServeHTTP(w, r)
	})
}
