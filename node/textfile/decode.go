package textfile

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"golang.org/x/text/encoding/simplifiedchinese"

	"hivemesh/alerts"
)

// byteOrderMark is what Windows programs write before UTF-8.
const byteOrderMark = "\uFEFF"

// Read reads a file with Decode.
func Read(path string) (string, error) { return read(path, Decode) }

// ReadStrict reads a file with Strict, for what a whole county will use at once.
func ReadStrict(path string) (string, error) { return read(path, Strict) }

func read(path string, decode func([]byte) (string, error)) (string, error) {
	b, err := os.ReadFile(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return "", alerts.Mistakef("找不到文件 %[1]s。请检查文件名和所在的文件夹", "%[2]s", path, err)
	case errors.Is(err, fs.ErrPermission):
		return "", alerts.Mistakef("没有权限读取文件 %[1]s", "%[2]s", path, err)
	case err != nil:
		return "", alerts.Mistakef("无法读取文件 %[1]s：%[2]s", "%[2]s", path, err)
	}
	text, err := decode(b)
	if err != nil {
		return "", fmt.Errorf("%s: %w", path, err)
	}
	return text, nil
}

// Decode converts text as editors and spreadsheets save it: UTF-8 and UTF-16, with or without a byte order mark, and
// GB18030, which is what "ANSI" and "CSV" mean on a Chinese Windows. Lines end with LF in the result. Other kinds of file
// are refused with a FormatError that names them.
func Decode(b []byte) (string, error) {
	text, err := decode(b)
	if err != nil {
		return "", err
	}
	text = strings.TrimSuffix(text, endOfFile)
	return strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text), nil
}

// endOfFile is what old Windows programs write last.
const endOfFile = "\x1a"

func decode(b []byte) (string, error) {
	if is := Signature(b); is != "" {
		return "", &FormatError{is}
	}
	switch {
	case bytes.HasPrefix(b, []byte(byteOrderMark)):
		b = b[len(byteOrderMark):]
	case bytes.HasPrefix(b, []byte{0xFF, 0xFE}):
		return fromUTF16(b[2:], 0)
	case bytes.HasPrefix(b, []byte{0xFE, 0xFF}):
		return fromUTF16(b[2:], 1)
	}
	if at := bytes.IndexByte(b, 0); at >= 0 {
		if low, ok := guessUTF16(b); ok {
			return fromUTF16(b, low)
		}
		return "", alerts.Mistakef("这不是文本文件：第 %d 行有无法显示的内容。请检查是否选对了文件", "this is not text: line %d has a zero byte", lineAt(b, at))
	}
	broken, damaged := broken(b)
	if broken < 0 {
		return string(b), nil
	}
	text, err := simplifiedchinese.GB18030.NewDecoder().Bytes(b)
	if damaged || err != nil || bytes.ContainsRune(text, utf8.RuneError) {
		return "", alerts.Mistakef("第 %d 行有乱码。请改正后另存为 UTF-8 编码",
			"line %d is damaged: neither UTF-8 nor GB18030; correct it, and save the file as UTF-8", lineAt(b, broken))
	}
	return string(text), nil
}

// broken returns where b stops being valid UTF-8, or -1, and whether it is nevertheless damaged UTF-8, which GB18030 would
// decode into wrong characters without an error. Damaged UTF-8 still has mostly whole Chinese characters of three bytes, and
// a third of its non-ASCII bytes lie from 80 to A0, where GB18030 has only rare characters.
func broken(b []byte) (at int, damaged bool) {
	at = -1
	whole, bad, low, high := 0, 0, 0, 0
	for k := 0; k < len(b); {
		c, size := utf8.DecodeRune(b[k:])
		switch {
		case c == utf8.RuneError && size == 1:
			if bad++; at < 0 {
				at = k
			}
		case size > 2:
			whole += size
		}
		k += size
	}
	for _, c := range b {
		if c > 0xA0 {
			high++
		} else if c >= 0x80 {
			low++
		}
	}
	return at, whole > bad && low > (low+high)/6
}

// leastPlain: at least one in so many characters of a UTF-16 text is ASCII: line ends, digits, signs.
const leastPlain = 16

// guessUTF16 recognises UTF-16 without a byte order mark: the high bytes of its ASCII characters are zero and all on one
// side, and the other characters are Chinese. UTF-8 text with a stray zero byte is not taken for it.
func guessUTF16(b []byte) (low int, ok bool) {
	var zeros [2]int
	for k, c := range b {
		if c == 0 {
			zeros[k%2]++
		}
	}
	if zeros[0] > zeros[1] {
		low = 1
	}
	if len(b)%2 != 0 || zeros[1-low]*leastPlain < len(b)/2 {
		return 0, false
	}
	foreign := 0
	for k := 0; k < len(b); k += 2 {
		c := rune(b[k+low]) | rune(b[k+1-low])<<8
		if c > unicode.MaxASCII && !unicode.Is(unicode.Han, c) && !unicode.IsPunct(c) && !unicode.IsSymbol(c) {
			foreign++
		}
	}
	return low, foreign*leastPlain <= len(b)/2
}

// fromUTF16 decodes pairs of bytes; low is the index of the low byte in each pair.
func fromUTF16(b []byte, low int) (string, error) {
	if len(b)%2 != 0 {
		return "", alerts.Mistakef("文件不完整，最后一个字只有一半。请重新另存为 UTF-8 编码", "the file ends in the middle of a character; save it again as UTF-8")
	}
	units := make([]uint16, len(b)/2)
	for k := range units {
		units[k] = uint16(b[2*k+low]) | uint16(b[2*k+1-low])<<8
	}
	text := string(utf16.Decode(units))
	if strings.ContainsRune(text, 0) || strings.ContainsRune(text, utf8.RuneError) {
		return "", alerts.Mistakef("这不是文本文件，或文件已损坏。请重新另存为 UTF-8 编码", "this is not text, or the file is damaged; save it again, as UTF-8")
	}
	return text, nil
}

func lineAt(b []byte, at int) int { return bytes.Count(b[:at], []byte("\n")) + 1 }

// Strict is Decode without guessing. It refuses GB18030, which cannot be recognised with certainty, and text that contains
// U+FFFD: a program that took GB18030 for UTF-8 has replaced characters that cannot be restored.
func Strict(b []byte) (string, error) {
	text, err := Decode(b)
	if err != nil {
		return "", err
	}
	if text != "" && !utf8.Valid(b) && !bytes.HasPrefix(b, []byte{0xFF, 0xFE}) && !bytes.HasPrefix(b, []byte{0xFE, 0xFF}) && bytes.IndexByte(b, 0) < 0 {
		return "", alerts.Mistakef("这个文件是 GBK（ANSI）编码。请另存为 UTF-8 编码，再使用新文件",
			"this file is not UTF-8 but GB18030 (GBK, ANSI), as a Chinese Windows saves it: save it as UTF-8 and use that file")
	}
	if at := strings.IndexRune(text, utf8.RuneError); at >= 0 {
		return "", alerts.Mistakef("第 %d 行有文字在保存或传送时丢失了。请把原文件另存为 UTF-8 编码，再使用新文件",
			"line %d: characters were lost when the file was saved or sent; save the original as UTF-8 and use that file", strings.Count(text[:at], "\n")+1)
	}
	return text, nil
}
