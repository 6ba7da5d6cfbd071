package disk

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"

	"go.etcd.io/bbolt"
)

func TestAWipeLeavesAReaderItsPages(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		must := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		path, bucket, key := filepath.Join(t.TempDir(), "file"), []byte("bucket"), []byte("key")
		value := bytes.Repeat([]byte("a text"), 1000)
		db, err := (*Disk)(nil).Open("test", "", path, bucket)
		must(err)
		defer db.Close()
		// A transaction that has to enlarge the file's memory map would wait for the reader.
		must(db.Update(func(tx *bbolt.Tx) error { return tx.Bucket(bucket).Put(key, make([]byte, 1<<20)) }))
		must(db.Update(func(tx *bbolt.Tx) error { return tx.Bucket(bucket).Put(key, value) }))
		goOn := make(chan struct{})
		go db.View(func(tx *bbolt.Tx) error {
			<-goOn
			if !bytes.Equal(tx.Bucket(bucket).Get(key), value) {
				t.Error("the reader has lost its value")
			}
			return nil
		})
		synctest.Wait()
		must(db.Update(func(tx *bbolt.Tx) error { return tx.Bucket(bucket).Delete(key) }))
		if db.WipeFreePages() == nil {
			t.Error("wiped beside a reader")
		}
		close(goOn)
		must(db.WipeFreePages())
		all, err := os.ReadFile(path)
		must(err)
		must(checkFile(path))
		if bytes.Contains(all, []byte("a text")) {
			t.Error("the value is still in the file")
		}
	})
}
