//go:build !unix

package config

func GiveTo(string, ...string) error { return nil }
