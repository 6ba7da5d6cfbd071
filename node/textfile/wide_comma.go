package textfile

import (
	"regexp"

	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/token"

	"hivemesh/alerts"
)

var swallowedKey = regexp.MustCompile(`([，、；])\s*([a-z_]+)(: |：)`)

// CheckWideCommas refuses YAML in which a full-width comma stands between two keys in braces. YAML takes the second key and
// its value for more text of the first, so that {what: 火情，do: 快跑} is valid and has no do. It is a check for new files: those in
// force stay readable.
func CheckWideCommas(text string) error {
	if err := checkSize(text); err != nil {
		return err
	}
	braces := 0
	for _, tk := range lexer.Tokenize(text) {
		switch tk.Type {
		case token.MappingStartType:
			braces++
		case token.MappingEndType:
			braces--
		case token.StringType:
			if found := swallowedKey.FindStringSubmatch(tk.Value); found != nil && braces > 0 {
				return alerts.Mistakef("第 %d 行：%s 前面的“%s”是中文标点，请改成英文逗号和空格；如果它是正文的一部分，请给整段文字加上英文引号",
					"line %d: before %s stands %q, a wide sign of a Chinese keyboard: write a narrow comma, or put the text in quotation marks",
					tk.Position.Line, found[2], found[1])
			}
		}
	}
	return nil
}
