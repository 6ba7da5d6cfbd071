package main

import (
	"cmp"
	"os"
	"strings"

	"hivemesh/alerts"
)

// inLanguage returns the Chinese text if the locale of messages is Chinese, else the English one.
func inLanguage(t alerts.Text) string {
	if strings.HasPrefix(cmp.Or(os.Getenv("LC_ALL"), os.Getenv("LC_MESSAGES"), os.Getenv("LANG")), "zh") {
		return t.Zh
	}
	return t.En
}

// say formats a line for the user, in the language of the locale.
func say(zh, en string, args ...any) string { return inLanguage(alerts.Textf(zh, en, args...)) }
