//go:build !unix

package config

import "os"

// GiveOpen does nothing on a system without Unix owners.
func GiveOpen(string, *os.File) error { return nil }

// GiveTo does nothing on a system without Unix owners.
func GiveTo(string, ...string) error { return nil }

// Seize does nothing on a system without Unix owners.
func Seize(string) (give func(file string) error, release func() error, err error) {
	return func(string) error { return nil }, func() error { return nil }, nil
}
