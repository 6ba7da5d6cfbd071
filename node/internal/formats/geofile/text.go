package geofile

import (
	"bytes"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding/simplifiedchinese"
)

// decoder reads short texts that are UTF-8 or GBK. What a file says of its encoding is often missing or wrong, so it only
// decides for texts that could be either, and only until a text has settled it.
type decoder struct{ utf8, gbk bool }

// text decodes b. If full, b fills its field, and its last character may have been cut in two.
func (d *decoder) text(b []byte, full bool) string {
	if !bytes.ContainsFunc(b, func(c rune) bool { return c > unicode.MaxASCII }) {
		return string(b)
	}
	whole := b
	for cut := 1; full && cut < utf8.UTFMax && cut < len(b) && !utf8.Valid(whole); cut++ {
		whole = b[:len(b)-cut]
	}
	if !d.gbk && utf8.Valid(whole) && (d.utf8 && len(whole) == len(b) || bytes.ContainsFunc(whole, isHan)) {
		d.utf8 = true
		return string(whole)
	}
	d.gbk = d.gbk || !d.utf8 && !utf8.Valid(b)
	out, _ := simplifiedchinese.GB18030.NewDecoder().Bytes(b) // what is not GBK becomes U+FFFD
	if full {
		out = bytes.TrimSuffix(out, []byte("\uFFFD"))
	}
	return string(out)
}

func isHan(c rune) bool { return unicode.Is(unicode.Han, c) }

// Garbled reports whether a name was spoilt by a conversion with the wrong encoding. meant is the name as it was, if that can be
// told: Chinese that was read as Latin-1 has lost nothing.
func Garbled(name string) (meant string, is bool) {
	if strings.ContainsRune(name, utf8.RuneError) || strings.Contains(name, "锟斤拷") || strings.Contains(name, "??") {
		return "", true
	}
	var b []byte
	run, longest := 0, 0
	for _, c := range name {
		if c > unicode.MaxLatin1 {
			return "", false
		}
		if run++; c <= unicode.MaxASCII {
			run = 0
		}
		b, longest = append(b, byte(c)), max(longest, run)
	}
	if longest < 4 { // two Chinese characters; no European word has as many accents in a row
		return "", false
	}
	if meant = new(decoder).text(b, false); strings.ContainsRune(meant, utf8.RuneError) {
		meant = ""
	}
	return meant, true
}
