package main

import (
	_ "embed"
	"html/template"
	"io"
	"strings"

	"hivemesh/alerts"
)

//go:embed page.html
var pageTemplate string

// maxShown mistakes fit on a small screen.
const maxShown = 3

// page renders what printMistakes printed, since the text console has no Chinese font. That of a later boot soon gives way to the kiosk.
func page(to io.Writer, mistakes io.Reader, later bool) error {
	printed, err := io.ReadAll(mistakes)
	if err != nil {
		return err
	}
	var all []alerts.Text
	for paragraph := range strings.SplitSeq(strings.TrimSpace(string(printed)), "\n\n") {
		zh, en, _ := strings.Cut(paragraph, "\n")
		all = append(all, alerts.Text{Zh: zh, En: en})
	}
	shown := min(len(all), maxShown)
	return template.Must(template.New("").Parse(pageTemplate)).Execute(to, map[string]any{"Mistakes": all[:shown], "More": len(all) - shown, "Later": later})
}
