package main

import (
	"context"
	"encoding/json"
)

// jsonFlag is part of every command that shows something.
type jsonFlag struct {
	JSON bool `name:"json" help:"Print JSON, for programs."`
}

// print writes v as JSON if --json is set, else calls text.
func (f jsonFlag) print(to console, v any, text func()) error {
	if !f.JSON {
		text()
		return nil
	}
	enc := json.NewEncoder(to.out)
	enc.SetIndent("", "  ")
	enc.SetEscapeHTML(false)
	return enc.Encode(v)
}

// printAnswer prints what a station answers at path, with all fields that it sends.
func (f jsonFlag) printAnswer(ctx context.Context, to console, at *remote, path string) error {
	var answer json.RawMessage
	if err := at.get(ctx, path, &answer); err != nil {
		return explainProblem(err)
	}
	return f.print(to, answer, nil)
}
