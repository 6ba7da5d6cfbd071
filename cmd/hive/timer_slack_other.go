//go:build !linux

package main

// relaxTimers does nothing here: timer slack is Linux's.
func relaxTimers() {}
