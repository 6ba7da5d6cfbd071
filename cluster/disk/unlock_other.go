//go:build !unix

package disk

import "os"

// unlock leaves the lock to the file's closing.
func unlock(*os.File) error { return nil }
