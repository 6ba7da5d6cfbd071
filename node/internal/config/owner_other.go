//go:build !unix

package config

// GiveTo does nothing on a system without Unix owners.
func GiveTo(string, ...string) error { return nil }
