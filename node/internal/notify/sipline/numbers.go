package sipline

import (
	"strings"

	"github.com/emiago/sipgo/sip"
)

// caller returns the number that is calling, or "".
func caller(invite *sip.Request) string {
	uri := invite.From().Address
	if number, ok := strings.CutPrefix(uri.String(), "tel:"); ok {
		uri.User = number
	}
	number, _, _ := strings.Cut(uri.User, ";")
	if digits(number) == "" {
		return ""
	}
	return number
}

// digits returns a number as it is dialled in China, or "" if it is not a number.
func digits(number string) string {
	number = strings.NewReplacer(" ", "", "-", "").Replace(number)
	bare, international := strings.CutPrefix(number, "+")
	national, chinese := strings.CutPrefix(number, "+86")
	switch {
	case bare == "" || len(bare) > 32 || strings.Trim(bare, "0123456789") != "":
		return ""
	case chinese && len(national) == 11 && national[0] == '1': // a mobile
		return national
	case chinese:
		return "0" + strings.TrimPrefix(national, "0")
	case international:
		return "00" + bare
	}
	return bare
}
