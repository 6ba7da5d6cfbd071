package main

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/alecthomas/kong"
)

// completeCmd answers the shell when somebody presses Tab: configs/package/completion has it called. Bash gives the
// line in its environment.
type completeCmd struct {
	Words []string `arg:"" optional:"" passthrough:"" help:"The arguments that bash adds: the command, the word to complete and the previous word."`
}

func (completeCmd) Run(k *kong.Context, to console) error {
	line := os.Getenv("COMP_LINE")
	if at, err := strconv.Atoi(os.Getenv("COMP_POINT")); err == nil && at >= 0 && at < len(line) {
		line = line[:at]
	}
	for _, c := range complete(k.Model.Node, line) {
		fmt.Fprintln(to.out, c)
	}
	return nil
}

// complete returns the commands, flags or values with which the last word of a line may go on. With none, bash offers
// files.
func complete(at *kong.Node, line string) (out []string) {
	words := strings.Split(line, " ")
	last := words[len(words)-1]
	var open *kong.Flag // wants the next word as its value
	for _, w := range words[min(1, len(words)-1) : len(words)-1] {
		if w == "" {
			continue
		}
		if open != nil {
			open = nil
			continue
		}
		if strings.HasPrefix(w, "-") {
			if f := flagNamed(at, w); f != nil && !f.IsBool() && !f.IsCounter() {
				open = f
			}
			continue
		}
		if k := slices.IndexFunc(at.Children, func(c *kong.Node) bool { return c.Name == w }); k >= 0 {
			at = at.Children[k]
		}
	}
	if name, value, is := strings.Cut(last, "="); is && strings.HasPrefix(name, "-") { // to bash, = begins a word
		open, last = flagNamed(at, name), value
	}
	switch {
	case open != nil && open.Enum != "":
		out = open.EnumSlice()
	case open != nil:
	case strings.HasPrefix(last, "-"):
		for _, f := range flagsOf(at) {
			out = append(out, "--"+f.Name)
		}
	default:
		for _, c := range at.Children {
			if !c.Hidden {
				out = append(out, c.Name)
			}
		}
	}
	return slices.DeleteFunc(out, func(s string) bool { return s == "" || !strings.HasPrefix(s, last) })
}

// flagsOf returns the flags that a command takes, with those of the command that it runs when none is named.
func flagsOf(at *kong.Node) []*kong.Flag {
	flags := slices.Concat(at.AllFlags(true)...)
	if at.DefaultCmd != nil {
		flags = append(flags, slices.DeleteFunc(slices.Clone(at.DefaultCmd.Flags), func(f *kong.Flag) bool { return f.Hidden })...)
	}
	return flags
}

func flagNamed(at *kong.Node, word string) *kong.Flag {
	for _, f := range flagsOf(at) {
		if word == "--"+f.Name || f.Short != 0 && word == "-"+string(f.Short) {
			return f
		}
	}
	return nil
}
