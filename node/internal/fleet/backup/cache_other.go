//go:build !linux

package backup

import "os"

func dropFromCache(*os.File) {}
