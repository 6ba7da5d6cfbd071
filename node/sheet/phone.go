package sheet

import (
	"regexp"
	"strings"
	"unicode"

	"hivemesh/alerts"
)

// Digits of numbers within China. A landline has its area code with the 0.
const mobileDigits, maxLandline = 11, 12

var (
	exponential = regexp.MustCompile(`^(\d)(?:\.(\d+))?[eE]\+?(\d{1,2})$`)
	noFraction  = regexp.MustCompile(`^(\d+)\.0{1,4}$|\.0$`)
	likeMobile  = regexp.MustCompile(`^(?:\+86|0086|86)(1[3-9]\d{7,})$|^(1[3-9]\d{5,})$`)
	likeLine    = regexp.MustCompile(`^0[1-9]\d{9,}$`)
	lostZero    = regexp.MustCompile(`^[2-9]\d{9,10}$`)
	runTogether = regexp.MustCompile(`^[1-9]\d{11,}$`)
	withCountry = regexp.MustCompile(`^86\d{10,11}$`)
	localNumber = regexp.MustCompile(`^[2-9]\d{6,7}$`)                 // a landline without its area code
	inThousands = regexp.MustCompile(`^1[3-9](?:,\d{3}){3}(?:\.0+)?$`) // a mobile number in a column formatted for money
	// A run of digits, with what people write within one number.
	numberRun = regexp.MustCompile(`[+(]*\d[\d\s().-]*`)
	digitRun  = regexp.MustCompile(`\d+`)

	chinaCode     = regexp.MustCompile(`^(?:\+|00)86(\d+)$|^86(\d{10,})$`) // a local number may begin with 86 too
	foreign       = regexp.MustCompile(`^00([1-9]\d{7,})$`)
	areaCode      = regexp.MustCompile(`^(?:10|[2-9]\d)\d{8,}$`)                    // a landline as it is dialled from abroad
	serviceNumber = regexp.MustCompile(`^(?:[13-9]00|95[06-9]|96|86|106[59]\d{7})`) // begins as no landline does
)

// Phone parses a telephone number as people type it and returns its digits, with a + where it begins with one. It refuses a
// number that a spreadsheet has rounded, and a Chinese mobile or landline number with digits that do not belong to it.
func Phone(text string) (string, error) {
	if IsIdentityNumber(text) {
		return "", errIdentityNumber()
	}
	number, err := Digits(text)
	if err != nil {
		return "", err
	}
	if m := likeMobile.FindStringSubmatch(number); m != nil && len(m[1]+m[2]) != mobileDigits {
		return "", alerts.Mistakef("“%s”有 %d 位数字，手机号应为 11 位。请核对号码，短号不要写在一起", "%q has %d digits; a mobile number has 11. Check it, and leave off a short number", shown(text), len(m[1]+m[2]))
	}
	if line := withinChina(number); likeLine.MatchString(line) && len(line) > maxLandline {
		return "", alerts.Mistakef("“%s”有 %d 位数字，座机号连区号最多 12 位。请核对号码，分机号不要写在一起", "%q has %d digits; a landline with its area code has at most 12. Check it, and leave off an extension", shown(text), len(line))
	}
	if runTogether.MatchString(number) && !withCountry.MatchString(number) {
		return "", alerts.Mistakef("“%s”有 %d 位数字，像是两个号码连在了一起。请只写一个；国外的号码请以 + 开头",
			"%q has %d digits, like two numbers run together; write one, and begin a foreign number with +", shown(text), len(number))
	}
	return number, nil
}

// Digits is Phone without its checks of Chinese numbers, for a part of a number or one that is in use already.
func Digits(text string) (string, error) {
	if isPlainMobile(text) {
		return text, nil
	}
	text = noFraction.ReplaceAllString(Narrow(text), "$1")
	if m := exponential.FindStringSubmatch(text); m != nil {
		if atoi(m[3]) != len(m[2]) {
			return "", alerts.Mistakef("号码 %s 被表格软件改成了科学计数法，后几位已丢失。请把这一列设为“文本”格式后重新输入",
				"the number %s was cut short by the spreadsheet; format that column as text, and type it again", shown(text))
		}
		text = m[1] + m[2]
	}
	var digits strings.Builder
	for _, c := range text {
		switch {
		case c >= '0' && c <= '9', c == '+' && digits.Len() == 0:
			digits.WriteRune(c)
		case strings.ContainsRune(".()", c), unicode.In(c, unicode.White_Space, unicode.Dash, unicode.Cf): // Cf: invisible, in what is copied from a phone's contacts
		default:
			return "", alerts.Mistakef("“%s”不是电话号码。请只写一个号码，只用数字", "%q is not a telephone number; write one number, in digits", shown(text))
		}
	}
	if n := len(strings.TrimPrefix(digits.String(), "+")); text != "" && (n < minDigits || n > maxDigits) {
		return "", alerts.Mistakef("“%s”有 %d 位数字，电话号码应为 %d 到 %d 位。请核对号码", "%q has %d digits; a telephone number has %d to %d", shown(text), n, minDigits, maxDigits)
	}
	return digits.String(), nil
}

// PhoneIn returns the telephone number in a cell of a list, as Phone does; none for a cell that is Empty. Of several numbers
// it takes the first mobile one, or else the first; a short number, an extension or a remark is left off. The note then says
// what was taken.
func PhoneIn(cell string) (phone string, note alerts.Text, err error) {
	if isPlainMobile(cell) {
		return cell, note, nil
	}
	if Empty(cell) {
		return "", note, nil
	}
	if IsIdentityNumber(cell) {
		return "", note, errIdentityNumber()
	}
	if failedFormula(cell) {
		return "", note, errFailedFormula(cell)
	}
	text := Narrow(cell)
	if inThousands.MatchString(text) {
		text = strings.ReplaceAll(text, ",", "")
	}
	phone, err = Phone(text)
	if err == nil && lostZero.MatchString(phone) && phone[1:3] != "00" { // 400 and 800 are service numbers
		return "", note, alerts.Mistakef("“%s”不是完整的号码，可能是区号前的 0 被表格软件去掉了。请写成 0316-1234567 这样",
			"%q is not a whole number; the spreadsheet may have dropped the 0 of its area code. Write it as 0316-1234567", shown(cell))
	}
	if err == nil || exponential.MatchString(text) {
		return phone, note, err
	}
	for _, run := range numberRun.FindAllString(text, maxNumbers) {
		for _, number := range numbersIn(run) {
			if phone == "" || isMobile(number) && !isMobile(phone) {
				phone = number
			}
		}
	}
	if phone == "" {
		return "", note, err
	}
	return phone, alerts.Textf("电话一栏写的是“%s”，只取 %s", "the telephone cell has %q; only %s is taken", shown(cell), FormatPhone(phone)), nil
}

// maxNumbers is how many numbers of a cell are looked at.
const maxNumbers = 8

// numbersIn returns the whole numbers in a run of digits. Short and local numbers may stand before them; the first local one
// is returned if there is nothing better.
func numbersIn(run string) []string {
	parts := digitRun.FindAllString(run, maxNumbers*maxDigits)
	if strings.HasPrefix(strings.TrimLeft(run, "("), "+") {
		parts[0] = "+" + parts[0]
	}
	for k, part := range parts {
		if out := wholeNumbers(parts[k:]); len(out) > 0 {
			return out
		}
		if len(part) < minDigits || part[0] < '2' { // the beginning of a number that is not whole
			break
		}
	}
	if localNumber.MatchString(parts[0]) && (len(parts) == 1 || len(parts[1]) >= minDigits) {
		return parts[:1]
	}
	return nil
}

// wholeNumbers returns the whole numbers with which groups of digits begin. A number ends only where the writer made a gap,
// and what follows it has at least the digits of a short number: 138 0013 8101 1 is a slip, and nobody knows where.
func wholeNumbers(parts []string) (out []string) {
	number := ""
	for k, part := range parts {
		number += part
		if plain := withinChina(number); isMobile(plain) || likeLine.MatchString(plain) && len(plain) <= maxLandline {
			if k+1 < len(parts) && len(parts[k+1]) < minDigits {
				break
			}
			out, number = append(out, plain), ""
		}
	}
	return out
}

func isMobile(number string) bool {
	return len(number) == mobileDigits && number[0] == '1' && number[1] >= '3'
}

// isPlainMobile reports whether a text is a mobile number and nothing else, as nearly every cell of a long list is.
func isPlainMobile(text string) bool { return isMobile(text) && strings.Trim(text, "0123456789") == "" }

// PlainPhone returns the one spelling of a telephone number: its digits as they are dialled within China, or a + and the digits
// of a foreign number. A mobile number has no 0 before it, and an area code has one. A number without an area code stays so, and
// a text that is no number is returned as it is. It takes numbers that Phone refuses, because registers may hold them.
func PlainPhone(text string) string {
	number, err := Digits(text)
	if err != nil {
		number = text // a prefix may have made it too long
	}
	// Ningxia's area codes begin as the 95 service numbers do, and Beijing's as the 10 ones, which lostZero leaves out.
	if lostZero.MatchString(number) && !serviceNumber.MatchString(number) && !strings.HasPrefix(number, "95") {
		return "0" + number
	}
	return foreign.ReplaceAllString(withinChina(number), "+$1")
}

// withinChina removes China's country code from a number, and the 0 that a landline dials before a distant mobile.
func withinChina(number string) string {
	if m := chinaCode.FindStringSubmatch(number); m != nil {
		number = m[1] + m[2]
		if areaCode.MatchString(number) && !serviceNumber.MatchString(number) {
			return "0" + number
		}
	}
	if rest, ok := strings.CutPrefix(number, "0"); ok && isPlainMobile(rest) {
		return rest
	}
	return number
}

// Short numbers within a county's own network have 3 digits; E.164 allows at most 15.
const minDigits, maxDigits = 3, 15

// FormatPhone groups the digits as people read them out. The blanks also keep a spreadsheet from taking the number for one
// and dropping its first 0.
func FormatPhone(phone string) string {
	switch {
	case len(phone) == 11 && phone[0] == '1':
		return phone[:3] + " " + phone[3:7] + " " + phone[7:]
	case len(phone) > 7 && phone[0] == '0' && phone[1] <= '2': // 010 and 02x are the area codes of big cities
		return phone[:3] + " " + phone[3:]
	case len(phone) > 7 && phone[0] == '0':
		return phone[:4] + " " + phone[4:]
	}
	return phone
}
