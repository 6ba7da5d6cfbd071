package backup

import (
	"bufio"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"filippo.io/age"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

const (
	// bytesPerSecond limits how fast a backup is written and checked: alarms share the disk and the processor.
	bytesPerSecond = 16 << 20
	// stride is how much is read or written between two pauses. Each stride is flushed, so that an alarm's fsync never
	// waits behind gigabytes of a backup.
	stride = 1 << 20
)

// seal writes an encrypted file under a temporary name, reads it back through check, and then names it. It can read
// the file because it adds a recipient whose key exists only during the call.
func (f folder) seal(ctx context.Context, name string, to []age.Recipient, write func(io.Writer) error, check func(io.Reader) error) error {
	//lint:ignore SA1019 the county's keys are X25519, and age refuses a post-quantum recipient beside them
	own, err := age.GenerateX25519Identity()
	if err != nil {
		return err
	}
	path := filepath.Join(f.dir, name)
	_ = os.Remove(path + partialSuffix) // left by a crash
	file, err := os.OpenFile(path+partialSuffix, os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	defer os.Remove(file.Name()) // fails after the rename, as it should
	defer file.Close()
	if err := encrypt(&paced{ctx: ctx, file: file}, append(slices.Clip(to), own.Recipient()), write); err != nil {
		return err
	}
	if err := file.Sync(); err != nil {
		return err
	}
	dropFromCache(file)
	if _, err := file.Seek(0, io.SeekStart); err != nil {
		return err
	}
	if err := decrypt(&paced{ctx: ctx, file: file}, []age.Identity{own}, check); err != nil {
		return alerts.Mistakef("文件读出来和写入的不一样，请检查备份盘：%v", "the file does not read back as it was written; check the folder's disk: %v", err)
	}
	if err := file.Close(); err != nil {
		return err
	}
	return disk.Rename(file.Name(), path)
}

func encrypt(to io.Writer, recipients []age.Recipient, write func(io.Writer) error) error {
	w, err := age.Encrypt(to, recipients...)
	if err != nil {
		return err
	}
	if err := write(w); err != nil {
		return err
	}
	return w.Close()
}

// decrypt has read take the plain text, and then reads to the end: only there does age notice that a file was cut.
func decrypt(from io.Reader, keys []age.Identity, read func(io.Reader) error) error {
	r, err := age.Decrypt(bufio.NewReader(from), keys...)
	if err != nil {
		return err
	}
	if err := read(r); err != nil {
		return err
	}
	_, err = io.Copy(io.Discard, r)
	return err
}

// isWrongKey reports whether a file is encrypted for other keys.
func isWrongKey(err error) bool {
	_, is := errors.AsType[*age.NoIdentityMatchError](err)
	return is
}

// paced reads or writes a file at bytesPerSecond at most, until ctx ends.
type paced struct {
	ctx  context.Context
	file *os.File
	owed int // bytes since the last pause
}

func (p *paced) Read(b []byte) (int, error) {
	n, err := p.file.Read(b)
	if p.owed += n; err != nil || p.owed < stride {
		return n, err
	}
	return n, p.pause()
}

func (p *paced) Write(b []byte) (int, error) {
	n, err := p.file.Write(b)
	if p.owed += n; err != nil || p.owed < stride {
		return n, err
	}
	if err := p.file.Sync(); err != nil {
		return n, err
	}
	return n, p.pause()
}

func (p *paced) pause() error {
	wait := time.Duration(p.owed) * time.Second / bytesPerSecond
	p.owed = 0
	select {
	case <-p.ctx.Done():
		return p.ctx.Err()
	case <-time.After(wait):
		return nil
	}
}
