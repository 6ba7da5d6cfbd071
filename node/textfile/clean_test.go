package textfile

import "testing"

func TestCleanKeepsWhatCanBeSeen(t *testing.T) {
	const family, mongolian = "👨\u200D👩\u200D👧❤\uFE0F", "ᠬᠠᠷ\u180Eᠠ"
	for typed, want := range map[string]string{
		" \u3000\n": "", "\u200D": "", "\u3164\uFE0F": "", "\u2800": "", "\u00AD": "",
		"\x1b[2J快\x1a撤\u009b\x00": "[2J快撤", "\u202E快\u2066撤\u061C": "快撤", "\uFEFF快\u200B撤": "快撤",
		"一\r\n二\r三\u2028四\t五 ": "一\n二\n三\n四\t五 ", family: family, mongolian: mongolian,
	} {
		if got := Clean(typed); got != want {
			t.Errorf("%q became %q, want %q", typed, got, want)
		}
	}
}
