// Package numbers finds the telephone numbers in what a station sends, so that an answer with many is logged as an export.
//
// It reads the bytes that leave, and knows no route. What it returns is personal data: never log or store it.
package numbers

// Many is how many different numbers make an answer an export.
const Many = 20

// label stands before a number that counts whatever its form, such as a short one.
const label = `phone":"`

// In appends the numbers in a text, repeats included: mobile numbers, landlines with their area code, numbers that begin with +,
// and whatever a field calls a phone. Blanks and dashes may group the digits.
func In[T string | []byte](found []uint64, text T) []uint64 {
	for k := 0; k < len(text); k++ {
		if !isDigit(text[k]) {
			continue
		}
		start, n, digits := k, uint64(0), 0
		for ; k < len(text); k++ {
			if isDigit(text[k]) {
				n, digits = n*10+uint64(text[k]-'0'), digits+1
			} else if groups := text[k] == ' ' || text[k] == '-'; !groups || digits > 10 || !isDigit(text[k-1]) {
				break
			}
		}
		before := func(s string) bool { return start >= len(s) && string(text[start-len(s):start]) == s }
		mobile := digits == 11 && n >= 13e9 && n < 20e9 || digits == 13 && n/1e11 == 86
		landline := digits >= 10 && digits <= 12 && text[start] == '0'
		switch {
		case before(label), digits >= 8 && before("+"):
		case !mobile && !landline, before(`":`), before("."): // or a quantity, or its decimals
			continue
		case start > 0 && isHexLetter(text[start-1]), k < len(text) && isHexLetter(text[k]): // a part of a hash or an id
			continue
		}
		found = append(found, n%1e11)
	}
	return found
}

func isDigit(c byte) bool     { return c-'0' < 10 }
func isHexLetter(c byte) bool { return c-'a' < 6 }
