package web

import (
	"crypto/sha256"
	_ "embed"
	"encoding/pem"
	"fmt"
	"html/template"
	"net/http"
	"strings"

	"hivemesh/node/api"
)

// Anybody on the way can read and change plain HTTP from other machines. Only public information is served over it.

//go:embed clear/page.html
var clearPage string

//go:embed clear/page.css
var clearStyle string

var clearTemplate = template.Must(template.New("").Parse(clearPage))

// refusePlainHTTP says where to go instead: as a page for browsers, as a problem for programs.
func (rt *router) refusePlainHTTP(w http.ResponseWriter, r *http.Request) {
	there, do := "", "set up a certificate for this station (hive status says what is missing); its own kiosk works without one"
	if rt.site.hasHTTPS() {
		there = rt.site.url()
		do = "use " + there
	}
	if !strings.Contains(r.Header.Get("Accept"), "text/html") {
		api.NewProblem(http.StatusForbidden, "https_needed", "plain HTTP over the network is only for monitoring: anybody on the way could read along", do).Write(w)
		return
	}
	page := struct {
		Style       template.CSS
		Station     string
		There, Open string // the station's https address, and the requested page there
		Root        string
	}{Style: template.CSS(clearStyle), Station: rt.members.Self().Name, There: there, Root: fingerprint(rt.webRoot())}
	if there != "" && r.Method == http.MethodGet {
		page.Open = there + r.URL.EscapedPath()
	}
	servePlainPage(w, http.StatusForbidden, clearTemplate, clearStyle, page)
}

// asDER and asPEM encode the root certificate of the county's web authority. The SHA-256 of the DER file is the
// certificate's fingerprint, which every system can compute.
func asDER(der []byte) []byte { return der }

func asPEM(der []byte) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
}

// rootFile serves the root certificate of the county's web authority, to be installed on office PCs.
func (s *healthServer) rootFile(form func([]byte) []byte) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		der := s.webRoot()
		if der == nil {
			api.NewProblem(http.StatusNotFound, "no_web_authority", "the county has no web authority of its own, as far as this station knows",
				"stations with ordinary certificates need none; otherwise see hive authority web --help").Write(w)
			return
		}
		h := w.Header()
		h.Set("Content-Type", "application/x-x509-ca-cert")
		h.Set("Cache-Control", "no-cache")
		h.Set("Hive-Fingerprint", fingerprint(der))
		_, _ = w.Write(form(der))
	})
}

// fingerprint is the SHA-256 of a certificate in the usual notation; empty for none.
func fingerprint(der []byte) string {
	if der == nil {
		return ""
	}
	sum := sha256.Sum256(der)
	return strings.ReplaceAll(fmt.Sprintf("% X", sum), " ", ":")
}
