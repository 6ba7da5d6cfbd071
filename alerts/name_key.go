package alerts

import "strings"

// NameKey returns a person's name without blanks. People with the same key are namesakes: lists pad 王强 to 王　强.
func NameKey(name string) string { return strings.Join(strings.Fields(name), "") }
