package main

import (
	"fmt"
	"io"
	"os"
	"strings"
	"unicode"

	"golang.org/x/term"
)

// console is where a command writes; tests pass their own.
//
// Commands print what strangers wrote, and a terminal obeys control characters. So run gives every command a console that
// escapes them; only file and terminal lead past it.
type console struct{ out, err io.Writer }

// escaping returns a console on which all that is written stays text.
func (c console) escaping() console { return console{textWriter{c.out}, textWriter{c.err}} }

// terminal returns standard output if it is a terminal, for a command that draws on it.
func (c console) terminal() (*os.File, bool) {
	w, _ := c.out.(textWriter)
	f, is := w.to.(*os.File)
	return f, is && term.IsTerminal(int(f.Fd()))
}

// file returns standard output for a document that people save and read in again: unchanged, except on a terminal.
func (c console) file() io.Writer {
	w, escapes := c.out.(textWriter)
	if _, shown := c.terminal(); shown || !escapes {
		return c.out
	}
	return w.to
}

// textWriter escapes what is written. Each write must consist of whole characters.
type textWriter struct{ to io.Writer }

// Write implements io.Writer.
func (w textWriter) Write(b []byte) (int, error) {
	if _, err := io.WriteString(w.to, asText(string(b))); err != nil {
		return 0, err
	}
	return len(b), nil
}

// asText escapes what a terminal would obey: control characters other than line ends and tabs, and those that change the
// direction of text. The escapes are those of JSON, which therefore keeps its value. Invalid bytes become U+FFFD.
func asText(s string) string {
	var b strings.Builder
	for k, r := range s {
		layout := r == '\n' || r == '\t' || strings.HasPrefix(s[k:], "\r\n")
		if !layout && unicode.In(r, unicode.Cc, unicode.Bidi_Control, unicode.Zl, unicode.Zp) {
			fmt.Fprintf(&b, `\u%04x`, r)
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}

// asLine is asText for a value within a line, which must not pass for further lines or columns.
func asLine(s string) string { return asText(lineBreaks.Replace(s)) }

var lineBreaks = strings.NewReplacer("\r\n", `\n`, "\n", `\n`, "\t", `\t`)
