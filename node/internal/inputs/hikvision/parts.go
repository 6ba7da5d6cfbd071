package hikvision

import (
	"bytes"
	"cmp"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"strings"

	"hivemesh/node/internal/inputs/signal"
)

// maxParts limits the parts that are looked at. A camera sends one message and a few pictures.
const maxParts = 64

// ReadParts returns the signal of a multipart body. It returns at the first alarm, which must not wait for its pictures. The
// caller limits the size of the body.
//
// The body is Foreign only if it is an ordinary form: it has a plain field, and nothing that may be a camera's message. form
// then has its fields.
func ReadParts(parts *multipart.Reader) (s signal.Signal, is Kind, form url.Values) {
	form = url.Values{}
	for range maxParts {
		part, err := parts.NextPart() // discards the rest of the last one
		if err != nil {
			break
		}
		kind := strings.ToLower(part.Header.Get("Content-Type"))
		if strings.HasPrefix(kind, "image/") {
			continue
		}
		content, err := io.ReadAll(io.LimitReader(part, MaxMessage)) // a message counts even if the last boundary is missing
		said, partIs := Parse(content)
		said.Tamper = cmp.Or(said.Tamper, s.Tamper)
		if s = said; s.Alarm == signal.Once {
			return s, Understood, nil
		}
		switch {
		case partIs != Foreign || strings.Contains(kind, "xml") || strings.Contains(kind, "json") || bytes.HasPrefix(content, []byte("<?xml")):
			is = max(is, partIs, Unreadable)
		case err == nil && part.FileName() == "" && strings.HasPrefix(cmp.Or(kind, http.DetectContentType(content)), "text/plain"):
			form.Add(part.FormName(), string(content))
		}
	}
	if is != Foreign || len(form) == 0 {
		return s, max(is, Unreadable), nil
	}
	return s, Foreign, form
}
