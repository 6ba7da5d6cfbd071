package main

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A dispute is raised, registered and assigned to its mediator. A refused step names who may take it.
func TestIncidentCommands(t *testing.T) {
	t.Parallel()
	url, _, _ := runDemo(t)
	testDemosModem(t, url) // before any alarm needs it
	matters := func(as string, args ...string) string {
		t.Helper()
		out, err := hive(t, slices.Concat([]string{"matters"}, args, []string{"--url", url, "--as", as})...)
		if err != nil {
			out += err.Error()
		}
		return out
	}
	raised := matters("disp-li", "raise", "dispute", "place.grid=xinzhuang", "note=为漏水争吵", `outside_number="110-7"`)
	number := regexp.MustCompile(`(?m)^\d{4} \d{4}`).FindString(raised)
	if !strings.Contains(raised, "changing ") || !strings.Contains(raised, url) {
		t.Errorf("it does not say which county is changed: %s", raised)
	}
	for _, c := range []struct {
		args []string
		says string
	}{
		{[]string{"do", number, "registered"}, "on the record"},
		{[]string{"do", number, "assigned", "person=vol-lin"}, "mediator"},
		{[]string{"list"}, number},
		{[]string{"show", number}, "为漏水争吵"},
		{[]string{"show", "0000 0000"}, "no incident"},
		{[]string{"show", "0216"}, "all eight digits"},
		{[]string{"list", "--token", "junk"}, "does not accept the token"},
		{[]string{"raise", "dispute", "here"}, "not in the form field=value"},
	} {
		if out := matters("disp-li", c.args...); !strings.Contains(out, c.says) {
			t.Errorf("%v: %q, want %q in it", c.args, out, c.says)
		}
	}
	drill := regexp.MustCompile(`(?m)^\d{4} \d{4}`).FindString(matters("disp-li", "raise", "fire", "place.grid=xinzhuang", "drill=true"))
	for _, out := range []string{matters("disp-li", "list"), matters("disp-li", "show", drill)} {
		if strings.Count(out, "(drill)") != 1 || !strings.Contains(out, "(drill) fire") {
			t.Errorf("only the fire is a drill: %q", out)
		}
	}
	if out := matters("vol-lin", "raise", "nothing"); !strings.Contains(out, "known are abduction") {
		t.Errorf("an unknown category: %q", out)
	}
	if out := matters("vol-lin", "raise", "fire", "place.grid=nowhere"); strings.Count(out, "known are xinzhuang") != 1 {
		t.Errorf("an unknown grid: %q", out)
	}
}
