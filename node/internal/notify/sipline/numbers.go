package sipline

import (
	"strings"

	"github.com/emiago/sipgo/sip"

	"hivemesh/node/sheet"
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

// digits returns the keys that dial a text, or "" if it is not a number.
func digits(text string) string {
	keys := strings.NewReplacer(" ", "", "-", "").Replace(text)
	bare, international := strings.CutPrefix(keys, "+")
	switch {
	case bare == "" || len(bare) > 32 || strings.Trim(bare, "0123456789") != "":
		return ""
	case international:
		return "00" + bare
	}
	return bare
}

// dialled returns the keys that call a telephone from within China, or "".
func dialled(number string) string { return digits(sheet.PlainPhone(number)) }

// ownNumber returns the line's number for its requests. Gateways know an account by it, so bare digits stay as they are written.
func (cfg Config) ownNumber() string {
	if strings.Contains(cfg.Number, "+") {
		return dialled(cfg.Number)
	}
	return digits(cfg.Number)
}
