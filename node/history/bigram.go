package history

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// The index finds text by bigrams: a run of Chinese characters 走失老人 is stored as 走失 失老 老人 人, so that two or more of them in
// a row are found as a phrase, and a single one as the prefix of a bigram. Words and numbers in other scripts are stored
// whole, in lower case. SQLite's own trigram tokenizer finds nothing for a word of two characters.
//
// Number plates, telephone numbers and names are written in many ways: 冀R·Z1234 and 冀RZ1234, 138-0013-8000, 王 强. Parts that
// may belong together are therefore stored joined as well, and what contains a digit is found by any four characters of it
// in a row.

// narrow turns a full-width letter or digit of a Chinese keyboard into ASCII.
func narrow(c rune) rune {
	if c >= '！' && c <= '～' {
		return c - '！' + '!'
	}
	return c
}

// ideographic reports whether c belongs to a script that is written without spaces.
func ideographic(c rune) bool {
	return commonHan(c) || unicode.In(c, unicode.Han, unicode.Hiragana, unicode.Katakana)
}

// commonHan reports whether c is in the block of nearly all Chinese text, which spares the search in Unicode's tables.
func commonHan(c rune) bool { return c >= 0x4E00 && c <= 0x9FFF }

// textRun is a run of Chinese characters or a word of another script. Everything but letters and digits separates.
type textRun struct {
	chars   string
	chinese bool
}

// nextRun returns the first run of a text, what stands before it, and what follows it. Its chars are empty if there is none.
func nextRun(text string) (before string, run textRun, rest string) {
	start := strings.IndexFunc(text, inWord)
	if start < 0 {
		return text, run, ""
	}
	before, text = text[:start], text[start:]
	first, _ := utf8.DecodeRuneInString(text)
	run.chinese = ideographic(first)
	end := strings.IndexFunc(text, func(c rune) bool { return !inWord(c) || ideographic(c) != run.chinese })
	if end < 0 {
		end = len(text)
	}
	if run.chars = text[:end]; !run.chinese {
		run.chars = strings.Map(func(c rune) rune { return unicode.ToLower(narrow(c)) }, run.chars)
	}
	return before, run, text[end:]
}

// split returns the runs of a text, and in whole the same with runs joined that may belong together.
func split(text string) (parts, whole []textRun) {
	for {
		between, run, rest := nextRun(text)
		if run.chars == "" {
			return parts, whole
		}
		parts, text = append(parts, run), rest
		if last := len(whole) - 1; last >= 0 && whole[last].joins(run, between) {
			whole[last].chars += run.chars
		} else {
			whole = append(whole, run)
		}
	}
}

func inWord(c rune) bool {
	return commonHan(c) || unicode.IsLetter(narrow(c)) || unicode.IsDigit(narrow(c))
}

const (
	// joiners are the characters that people write within plates, numbers and names.
	joiners  = "-·•‧・∙.．－–—_/ \u00A0\u3000"
	blanks   = " \u00A0\u3000"
	brackets = "()（）" // join digits only, as in (0316)6221234
	// longestWhole bounds a joined run: a telephone number with its country code, or a long name.
	longestWhole = 40
)

// joins reports whether next may belong to k, given the text between them.
func (k textRun) joins(next textRun, between string) bool {
	if between == "" || k.chinese != next.chinese || len(k.chars)+len(next.chars) > longestWhole || utf8.RuneCountInString(between) > 3 {
		return false
	}
	allowed := joiners
	if !k.chinese && hasDigit(k.chars) && hasDigit(next.chars) {
		allowed = joiners + brackets
	}
	if strings.Trim(between, allowed) != "" {
		return false
	}
	if strings.Trim(between, blanks) != "" {
		return true
	}
	return !k.chinese && (hasDigit(k.chars) || hasDigit(next.chars))
}

// spacedNames returns pairs of Chinese characters with a blank between them, as names of two characters are often written.
func spacedNames(text string) (out []string) {
	var first, between rune
	for _, c := range text {
		if !commonHan(between) && strings.ContainsRune(blanks, between) && ideographic(first) && ideographic(c) {
			out = append(out, string([]rune{first, c}))
		}
		first, between = between, c
	}
	return out
}

func hasDigit(s string) bool { return strings.ContainsFunc(s, unicode.IsDigit) }

// partLength is how many characters of a number or plate are enough to find it: people remember the last four digits.
const partLength = 4

// tokens returns what is indexed of a text.
func tokens(text string) string {
	out := make([]string, 0, len(text)/3) // one for each Chinese character
	add := func(run textRun) {
		if !run.chinese {
			out = append(out, run.chars)
			return
		}
		for k, c := range run.chars {
			next := k + utf8.RuneLen(c)
			_, size := utf8.DecodeRuneInString(run.chars[next:])
			out = append(out, run.chars[k:next+size])
		}
	}
	parts, whole := split(text)
	for _, run := range parts {
		add(run)
	}
	for _, run := range whole {
		if !slices.Contains(parts, run) {
			add(run)
		}
		if !run.chinese && hasDigit(run.chars) {
			chars := []rune(run.chars)
			for k := 1; k+partLength <= min(len(chars), longestWhole); k++ {
				out = append(out, string(chars[k:]))
			}
		}
	}
	return strings.Join(append(out, spacedNames(text)...), " ")
}

// searchTerms translates a search text into queries for the full-text index: one for each of its runs as they stand, and as an
// alternative one for each when they are joined. It returns nothing where there is nothing to search for. Only letters and digits
// get into a query, within quotes, so that nobody can inject operators.
func searchTerms(text string) (alternatives [][]string) {
	parts, whole := split(text)
	switch {
	case len(parts) == 0:
		return nil
	case slices.Equal(parts, whole):
		return [][]string{termsOf(parts)}
	}
	return [][]string{termsOf(parts), termsOf(whole)}
}

// countryPrefix matches a Chinese mobile number with the country code.
var countryPrefix = regexp.MustCompile(`^(?:00)?86(1[3-9]\d{9})$`)

func termsOf(runs []textRun) (out []string) {
	for _, run := range runs {
		chars := []rune(run.chars)
		switch {
		case !run.chinese && len(chars) >= partLength && hasDigit(run.chars):
			out = append(out, `"`+countryPrefix.ReplaceAllString(run.chars, "$1")+`"*`)
		case !run.chinese:
			out = append(out, `"`+run.chars+`"`)
		case len(chars) == 1:
			out = append(out, `"`+run.chars+`"*`)
		default:
			var pairs []string
			for k := range chars[:len(chars)-1] {
				pairs = append(pairs, string(chars[k:k+2]))
			}
			out = append(out, `"`+strings.Join(pairs, " ")+`"`)
		}
	}
	return out
}
