// Command tiers chooses tests for make changed and .ci/run. It reads the paths of changed files from standard input, one
// a line and relative to the top of the tree, where it must run. It prints its choice, and never runs a test itself.
//
//	tiers tests         the arguments of one go test on each line
//	tiers searches DAY  shell variables: the part of the long searches for a day, counted from 1970
//	tiers searches all  the same for all of them
//
// The rule not to break: the days together play every search, whatever changes.
package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
)

func main() {
	if err := run(os.Args[1:], os.Stdin, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "tiers:", err)
		os.Exit(1)
	}
}

func run(args []string, in io.Reader, out io.Writer) error {
	text, err := io.ReadAll(in)
	if err != nil {
		return err
	}
	changed := strings.FieldsFunc(string(text), func(r rune) bool { return r == '\n' })
	t, err := loadTree(".")
	if err != nil {
		return err
	}
	switch {
	case len(args) == 1 && args[0] == "tests":
		for _, line := range t.testsFor(changed).commands() {
			fmt.Fprintln(out, line)
		}
	case len(args) == 2 && args[0] == "searches" && args[1] == "all":
		fmt.Fprint(out, t.allSearches())
	case len(args) == 2 && args[0] == "searches":
		day, err := strconv.ParseUint(args[1], 10, 31)
		if err != nil {
			return fmt.Errorf("the day %q is not a number of days since 1970", args[1])
		}
		fmt.Fprint(out, t.searchesFor(int(day), changed))
	default:
		return errors.New("usage: tiers tests | tiers searches DAY | tiers searches all")
	}
	return nil
}
