package textfile

import (
	"errors"
	"fmt"
	"io"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/printer"
	"github.com/goccy/go-yaml/token"

	"hivemesh/alerts"
)

// YAML decodes a document strictly into what v points to: unknown keys and wrong types are errors that show the line with a
// caret. b may have any encoding that Decode knows. A time.Duration with "clock" in its yaml tag is a time of the day.
//
// Where the type is text, the value stays as it was written. YAML itself would read 012345 as octal 5349 and 3.10 as 3.1,
// which changes ids and telephone numbers.
//
// A text beyond the limits of size, nesting or aliases is refused before it costs much time or memory.
func YAML(b []byte, v any) error {
	text, err := Decode(b)
	if err != nil {
		return err
	}
	return decodeYAML(cleanPasted(text), v, true)
}

// PlainYAML decodes UTF-8 strictly and within the same limits as YAML, but as the library alone reads it. Earlier
// programs read rules that way.
func PlainYAML(b []byte, v any) error { return decodeYAML(string(b), v, false) }

func decodeYAML(text string, v any, coerce bool) (err error) {
	// The library panics on a few damaged documents, such as a tag without a value. No file may stop a station.
	defer func() {
		if recover() != nil {
			err = alerts.Mistakef("这不是有效的 YAML 文件。请对照 configs 文件夹里的示例检查", "this is not valid YAML: compare it with the example in configs")
		}
	}()
	file, err := parse(text)
	if err != nil {
		return err
	}
	body := first(file)
	if body == nil {
		return nil
	}
	if coerce {
		m := coercer{}
		if body = m.coerce(body, reflect.TypeOf(v).Elem(), false); m.err != nil {
			return explain(text, m.err)
		}
	}
	if err := yaml.NewDecoder(strings.NewReader(""), yaml.Strict()).DecodeFromNode(body, v); err != nil && !errors.Is(err, io.EOF) {
		return explain(text, err)
	}
	return nil
}

// cleanPasted removes what is copied along from pages and chats: non-breaking blanks, which YAML takes for letters, and the
// fence around a block of code. Line numbers do not change.
func cleanPasted(text string) string {
	text = strings.ReplaceAll(text, "\u00A0", " ")
	if fenced, ok := strings.CutPrefix(text, "```"); ok {
		_, rest, _ := strings.Cut(fenced, "\n")
		text = "\n" + strings.TrimSuffix(strings.TrimRight(rest, "\n "), "```")
	}
	return text
}

// first returns the first document of a file; any others are ignored.
func first(file *ast.File) ast.Node {
	for _, d := range file.Docs {
		if d.Body != nil && d.Body.Type() != ast.DirectiveType && d.Body.Type() != ast.CommentType && d.Body.Type() != ast.CommentGroupType {
			return d.Body
		}
	}
	return nil
}

// explain formats an error with its line and a caret, and adds the likely cause.
func explain(text string, err error) error {
	if wrong := (*yaml.TypeError)(nil); errors.As(err, &wrong) {
		at, want := wrong.Token.Position, typeInWords(wrong.DstType)
		return mistake(alerts.Textf("第 %[1]d 行：这里应填%[3]s%[4]s", "[%d:%d] this must be %s%s", at.Line, at.Column, want, excerpt(text, wrong.Token)), alerts.Text{})
	}
	if wrong := (*yaml.UnexpectedNodeTypeError)(nil); errors.As(err, &wrong) {
		if is := Kind(text); is != "" && is != JSON {
			return alerts.Mistakef("%s，而这里需要 YAML 文件", "%s, not YAML", &FormatError{is})
		}
	}
	if wrong := yaml.Error(nil); errors.As(err, &wrong) && wrong.GetToken() != nil {
		line := wrong.GetToken().Position.Line
		return mistake(alerts.Text{
			Zh: fmt.Sprintf("第 %d 行：%s%s", line, inChinese(wrong), excerpt(text, wrong.GetToken())),
			En: yaml.FormatError(err, false, printable(text, line)),
		}, hint(text, line))
	}
	return mistake(alerts.Text{Zh: alerts.TextOf(err).Zh, En: yaml.FormatError(err, false, false)}, alerts.Text{})
}

func mistake(said, hint alerts.Text) error {
	return &alerts.Mistake{Text: alerts.Text{Zh: clipped(said.Zh) + hint.Zh, En: clipped(said.En) + hint.En}}
}

// excerpt returns the lines around a token with a caret, after a line end.
func excerpt(text string, at *token.Token) string {
	if !printable(text, at.Position.Line) {
		return ""
	}
	var lines printer.Printer
	return "\n" + lines.PrintErrorToken(at, false)
}

// valueError is a value that this package refuses, in the form of the library's errors.
type valueError struct {
	*yaml.SyntaxError
	zh string
}

// inChinese says what an error of the library means. Its many errors of syntax have few causes.
func inChinese(err yaml.Error) string {
	switch e := err.(type) {
	case *valueError:
		return e.zh
	case *yaml.UnknownFieldError:
		return fmt.Sprintf("没有“%.40s”这个项目。请检查拼写和缩进", e.Token.Value)
	case *yaml.OverflowError:
		return "这个数超出了允许的范围"
	case *yaml.UnexpectedNodeTypeError:
		if e.Expected == ast.SequenceType {
			return "这里应填" + aList.Zh
		}
		if e.Expected == ast.MappingType {
			return "这里应填" + aMapping.Zh
		}
	}
	if said := err.GetMessage(); strings.Contains(said, "already defined") || strings.HasPrefix(said, "duplicate key") {
		return fmt.Sprintf("“%.40s”写了两次。请只保留一处", err.GetToken().Value)
	}
	return "格式有误。请检查缩进（只能用空格）、冒号后的空格，以及引号和括号是否成对"
}

// maxQuoted bounds, in bytes, a line that an error shows, and the whole error: a value may be as long as the file.
const maxQuoted = 4000

func clipped(said string) string {
	if len(said) <= maxQuoted {
		return said
	}
	return strings.ToValidUTF8(said[:maxQuoted], "") + " …"
}

// printable reports whether the lines around a mistake are short enough to show. The library takes quadratic time to print one.
func printable(text string, line int) bool {
	const around = 4
	lines := strings.Split(text, "\n")
	near := lines[min(len(lines), max(0, line-around)):min(len(lines), line+around)]
	return !slices.ContainsFunc(near, func(l string) bool { return len(l) > maxQuoted })
}

var (
	aList    = alerts.Text{Zh: "一个列表，如 [甲, 乙]", En: "a list"}
	aMapping = alerts.Text{Zh: "若干个“项目: 值”", En: "keys with values"}
)

// typeInWords says in plain words what a value of a type looks like.
func typeInWords(t reflect.Type) alerts.Text {
	switch t.Kind() {
	case reflect.Bool:
		return alerts.Text{Zh: " true（是）或 false（否）", En: "true or false"}
	case reflect.String:
		return alerts.Text{Zh: "文字", En: "text"}
	case reflect.Slice, reflect.Array:
		return aList
	case reflect.Map, reflect.Struct:
		return aMapping
	}
	if t == reflect.TypeFor[time.Duration]() {
		return alerts.Text{Zh: "时长，如 15秒、10分钟、2小时 或 30天", En: "a length of time, as 15s, 10m, 2h or 30d"}
	}
	return alerts.Text{Zh: "数字", En: "a number"}
}

// wide matches full-width signs of a Chinese keyboard where YAML needs ASCII: a colon after a key, a comma before one,
// brackets and quotation marks around a value, a blank at the beginning of a line. Within text they are correct.
var wide = regexp.MustCompile(`^[\s-]*[\w"']+(：)|(，)\s*\w+: |[:-] ?([“”‘’｛［])|^\s*(\x{3000})`)

// hint points out a full-width sign near a mistake.
func hint(text string, line int) alerts.Text {
	lines := strings.Split(text, "\n")
	for k := max(0, line-2); k < min(line+1, len(lines)); k++ {
		if found := wide.FindStringSubmatch(lines[k]); found != nil {
			return alerts.Textf("\n第 %d 行的“%s”是中文输入法的全角符号。请改用英文半角符号，冒号后加一个空格",
				"\nline %d has %q, a wide sign of a Chinese keyboard: YAML knows the narrow one, and a blank behind : only", k+1, strings.Join(found[1:], ""))
		}
	}
	return alerts.Text{}
}
