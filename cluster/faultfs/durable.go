//go:build linux

package faultfs

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"
)

const (
	page   = 4096
	sector = 512 // written by a disk as a whole or not at all
)

type inode struct{ dev, ino uint64 }

// content tracks a file whose content is not all durable.
type content struct {
	file  *os.File // in the mirrored folder; stays valid when the file is renamed
	size  int64    // durable size
	pages map[int64]*savedPage
}

// savedPage is the durable content of a page that was changed since.
type savedPage struct {
	original []byte // shorter than a page at the end of the file
	lost     bool   // an fsync failed since the change: a later one does not save it
}

// nameChange is a name that was created, moved or removed in folders that were not fsynced since.
type nameChange struct {
	dirs []string // relative to the mount
	undo func() error
}

// contentLocked returns the state of an open file.
func (f *FS) contentLocked(file *os.File) (*content, error) {
	var st syscall.Stat_t
	if err := syscall.Fstat(int(file.Fd()), &st); err != nil {
		return nil, err
	}
	id := inode{st.Dev, st.Ino}
	if c := f.files[id]; c != nil {
		return c, nil
	}
	own, err := os.OpenFile("/proc/self/fd/"+strconv.Itoa(int(file.Fd())), os.O_RDWR, 0)
	if err != nil {
		return nil, err
	}
	c := &content{file: own, size: st.Size, pages: map[int64]*savedPage{}}
	f.files[id] = c
	return c, nil
}

// saveOriginal saves the durable content of a range that is about to change.
func (c *content) saveOriginal(from, upto int64) error {
	for p := from / page; p*page < upto; p++ {
		if s := c.pages[p]; s != nil {
			s.lost = false
			continue
		}
		was := make([]byte, page)
		n, err := c.file.ReadAt(was, p*page)
		if err != nil && !errors.Is(err, io.EOF) {
			return err
		}
		c.pages[p] = &savedPage{original: was[:n]}
	}
	return nil
}

// markSynced makes the file's content durable, as a successful fsync does.
func (c *content) markSynced() error {
	i, err := c.file.Stat()
	if err != nil {
		return err
	}
	c.size = i.Size()
	for p, s := range c.pages {
		if !s.lost {
			delete(c.pages, p)
		}
	}
	return nil
}

// markSyncFailed loses the changed pages: after a failed fsync the kernel marks them clean and never writes them.
func (c *content) markSyncFailed() {
	for _, s := range c.pages {
		s.lost = true
	}
}

// cutPowerLocked changes the mirrored folder to what a power cut would leave.
func (f *FS) cutPowerLocked() error {
	if f.powerOff {
		return nil
	}
	f.powerOff = true
	var errs []error
	for _, c := range f.files {
		errs = append(errs, f.revert(c))
	}
	for _, n := range slices.Backward(f.nameChanges) {
		errs = append(errs, n.undo())
	}
	f.nameChanges = nil
	return errors.Join(errs...)
}

// revert restores a file's durable content. If writes are torn, some sectors keep the new content.
func (f *FS) revert(c *content) error {
	if len(c.pages) == 0 && f.tearRand == nil {
		return c.file.Truncate(c.size)
	}
	size := c.size
	if i, err := c.file.Stat(); err == nil && f.tearRand != nil && f.tearRand.IntN(2) == 0 {
		size = max(size, i.Size()) // the size is metadata and may have been written first
	}
	var order []int64
	for p := range c.pages {
		order = append(order, p)
	}
	slices.Sort(order) // the same seed must tear the same sectors
	for _, p := range order {
		s := c.pages[p]
		for at := 0; at < page; at += sector {
			if !s.lost && f.tearRand != nil && f.tearRand.IntN(2) == 0 {
				continue
			}
			was := make([]byte, sector)
			if at < len(s.original) {
				copy(was, s.original[at:])
			}
			if _, err := c.file.WriteAt(was, p*page+int64(at)); err != nil {
				return err
			}
		}
	}
	return c.file.Truncate(size)
}

// noteNameChange records a change of names and how to undo it.
func (f *FS) noteNameChange(undo func() error, paths ...string) {
	var dirs []string
	for _, p := range paths {
		dirs = append(dirs, filepath.Dir(p))
	}
	f.nameChanges = append(f.nameChanges, nameChange{dirs, undo})
}

// syncNames makes the names in a folder durable. A move between two folders becomes durable with the first of them,
// as in a journaling file system.
func (f *FS) syncNames(dir string) {
	f.nameChanges = slices.DeleteFunc(f.nameChanges, func(c nameChange) bool { return slices.Contains(c.dirs, dir) })
}

// unlessFolderGone is the result of undoing the creation or removal of a file. If its path is gone, the renaming or
// removal of its folder was fsynced: a journal that keeps that keeps what was done in the folder before.
func unlessFolderGone(err error) error {
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	return err
}

// hide links a file that is about to lose its name elsewhere, and returns the function that restores it.
func (f *FS) hide(path string) (back func() error, err error) {
	f.tmp++
	aside, real := filepath.Join(f.trash, strconv.Itoa(f.tmp)), filepath.Join(f.dir, path)
	if err := os.Link(real, aside); errors.Is(err, os.ErrNotExist) {
		return func() error { return nil }, nil
	} else if err != nil {
		return nil, err
	}
	return func() error { return unlessFolderGone(os.Rename(aside, real)) }, nil
}
