package documents

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

const smallJournal = 256 << 10

// texts is a store of attachments in a folder of its own.
type texts struct {
	*Attachments
	t   *testing.T
	dir string
}

func openTexts(t *testing.T, dir string, faults disk.Faults) texts {
	faults.Journal = smallJournal
	s := texts{OpenAttachments(disk.WithFaults(&faults), dir, zap.NewNop()), t, dir}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	return s
}

func (s texts) put(of, words string) {
	s.t.Helper()
	if _, err := s.Put(of, []byte(words)); err != nil {
		s.t.Fatal(err)
	}
}

func nameOfText(words string) alerts.Hash { return sha256.Sum256([]byte(words)) }

// has asks in all three ways, which must agree.
func (s texts) has(of, words string) bool {
	s.t.Helper()
	_, one := s.Document(of, nameOfText(words))
	list, err := s.Of(of)
	_, listed := list[nameOfText(words)]
	if err != nil || one != listed || one && !slices.Contains(s.Incidents(), of) {
		s.t.Errorf("%.20q: Document says %v, Of %v (%v), Incidents %v", words, one, listed, err, s.Incidents())
	}
	return one
}

// killed returns a copy of the files, as a process leaves them that is killed now.
func (s texts) killed() (dir string) {
	s.t.Helper()
	dir = s.t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(s.dir)); err != nil {
		s.t.Fatal(err)
	}
	return dir
}

func readFile(t *testing.T, dir, name string) []byte {
	t.Helper()
	b, err := os.ReadFile(filepath.Join(dir, name))
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func writeFile(t *testing.T, dir, name string, b []byte) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(dir, name), b, 0o600); err != nil {
		t.Fatal(err)
	}
}

// contentOf returns the bytes of all files in a folder.
func contentOf(t *testing.T, dir string) (all []byte) {
	t.Helper()
	files, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		all = append(all, readFile(t, dir, f.Name())...)
	}
	return all
}

func pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func TestATextCostsOneWriteAndNoTransaction(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var writes, transactions atomic.Int64
		s := openTexts(t, t.TempDir(), disk.Faults{
			Before: func(op disk.Op) error {
				if op.Kind == disk.OpWrite {
					writes.Add(1)
				}
				return nil
			},
			Committed: func(disk.Op) error { transactions.Add(1); return nil },
		})
		pass(time.Minute)
		writes.Store(0)
		transactions.Store(0)
		for k := range 20 {
			s.put(fmt.Sprint("incident ", k), "a text")
		}
		if w, x := writes.Load(), transactions.Load(); w != 20 || x != 0 {
			t.Errorf("20 texts took %d writes, %d of them transactions", w, x)
		}
		pass(time.Hour)
		if w, x := writes.Load(), transactions.Load(); w != 21 || x != 1 {
			t.Errorf("an hour later there were %d writes, %d of them transactions; want one more", w, x)
		}
	})
}

// Texts are written and deleted at random, while writes fail, fail although they took effect, and the journal runs full.
func TestWhatWasPutOutlivesAKillAndWhatWasDeletedLeavesTheFiles(t *testing.T) {
	for seed := range uint64(6) {
		synctest.Test(t, func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 0))
			var failing, doubting atomic.Bool
			failIf := func(b *atomic.Bool) func(disk.Op) error {
				return func(op disk.Op) error {
					if op.Kind == disk.OpWrite && b.Swap(false) {
						return syscall.EIO
					}
					return nil
				}
			}
			s := openTexts(t, t.TempDir(), disk.Faults{Before: failIf(&failing), Committed: failIf(&doubting)})
			type text struct{ of, mark, words string }
			var kept, deleted []text
			for step := range 300 {
				failing.Store(r.IntN(10) == 0)
				doubting.Store(r.IntN(5) == 0)
				switch n := r.IntN(20); {
				case n < 15 || len(kept) == 0:
					mark := fmt.Sprintf("<text %d>", step)
					x := text{fmt.Sprint("incident ", r.IntN(40)), mark, string(bytes.Repeat([]byte(mark), 1+r.IntN(1<<r.IntN(11))))}
					if _, err := s.Put(x.of, []byte(x.words)); err == nil {
						kept = append(kept, x)
					}
				case n < 18:
					k := r.IntN(len(kept))
					x := kept[k]
					if kept = slices.Delete(kept, k, k+1); s.Delete(x.of, nameOfText(x.words)) == nil {
						deleted = append(deleted, x)
					}
				case n < 19:
					failing.Store(false)
					doubting.Store(false)
					pass(20 * time.Second)
					all := contentOf(t, s.dir)
					for _, x := range deleted {
						if bytes.Contains(all, []byte(x.mark)) {
							t.Fatalf("seed %d, step %d: %s is still in a file", seed, step, x.mark)
						}
					}
				default:
					for _, store := range []texts{s, openTexts(t, s.killed(), disk.Faults{})} {
						for _, x := range slices.Concat(kept, deleted) {
							if want := slices.Contains(kept, x); store.has(x.of, x.words) != want {
								t.Fatalf("seed %d, step %d: %s is there: %v", seed, step, x.mark, !want)
							}
						}
					}
				}
			}
		})
	}
}

func TestDeletedTextsLeaveTheFilesAtAStopAndAfterAKill(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		s := texts{OpenAttachments(nil, dir, zap.NewNop()), t, dir}
		s.put("a", "to be deleted")
		s.put("a", "this too")
		s.put("b", "to stay")
		if err := s.Delete("a"); err != nil {
			t.Fatal(err)
		}
		killed := s.killed()
		writeFile(t, killed, AttachmentsFile+copySuffix, []byte("to be deleted"))
		openTexts(t, killed, disk.Faults{})
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
		pass(20 * time.Second)
		for _, dir := range []string{dir, killed} {
			if all := contentOf(t, dir); bytes.Contains(all, []byte("to be deleted")) || bytes.Contains(all, []byte("this too")) {
				t.Error("a deleted text is in a file")
			}
			if !bytes.Contains(readFile(t, dir, AttachmentsFile), []byte("to stay")) {
				t.Error("an earlier program, which reads no journal, would not find the other text")
			}
		}
	})
}

func TestErasingATextChangesFewPagesOfALargeFile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := openTexts(t, t.TempDir(), disk.Faults{})
		var list []IncidentDocument
		for k := range 5000 {
			words := fmt.Sprintf("%400d", k)
			list = append(list, IncidentDocument{fmt.Sprint(k), nameOfText(words), []byte(words)})
		}
		if err := s.PutAll(list); err != nil {
			t.Fatal(err)
		}
		pass(time.Minute)
		before := readFile(t, s.dir, AttachmentsFile)
		if err := s.Delete("17"); err != nil {
			t.Fatal(err)
		}
		pass(time.Minute)
		after, changed, page := readFile(t, s.dir, AttachmentsFile), 0, os.Getpagesize()
		for at := 0; at < len(before); at += page {
			if !bytes.Equal(before[at:at+page], after[at:at+page]) {
				changed++
			}
		}
		if changed > 20 || bytes.Contains(after, list[17].Document) {
			t.Errorf("%d of %d pages changed; the text is still there: %v", changed, len(before)/page, bytes.Contains(after, list[17].Document))
		}
	})
}

func TestDamageCostsOnlyWhatItHits(t *testing.T) {
	flip := func(t *testing.T, dir, name, words string) {
		writeFile(t, dir, name, bytes.ReplaceAll(readFile(t, dir, name), []byte(words), bytes.ToUpper([]byte(words))))
	}
	for name, c := range map[string]struct {
		damage func(t *testing.T, dir string)
		lost   []string
	}{
		"a batch of the journal": {func(t *testing.T, dir string) { flip(t, dir, AttachmentsJournal, "second") }, []string{"second"}},
		"a text in the file":     {func(t *testing.T, dir string) { flip(t, dir, AttachmentsFile, "first") }, []string{"first"}},
		"the journal is gone":    {func(t *testing.T, dir string) { os.Remove(filepath.Join(dir, AttachmentsJournal)) }, []string{"second", "third"}},
		"the free list": {func(t *testing.T, dir string) {
			const kindAt, freeList = 8, 0x10
			b := readFile(t, dir, AttachmentsFile)
			for page := range slices.Chunk(b, os.Getpagesize()) {
				if page[kindAt] == freeList {
					page[kindAt] = 0
				}
			}
			writeFile(t, dir, AttachmentsFile, b)
		}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := openTexts(t, t.TempDir(), disk.Faults{})
				s.put("a", "first")
				pass(time.Minute)
				s.put("a", "second")
				s.put("a", "third")
				dir := s.killed()
				c.damage(t, dir)
				s = openTexts(t, dir, disk.Faults{})
				for _, words := range []string{"first", "second", "third"} {
					if want := !slices.Contains(c.lost, words); s.has("a", words) != want {
						t.Errorf("%s is there: %v", words, !want)
					}
					s.put("a", words) // as when it is fetched from another station
				}
				pass(time.Minute)
				if list, err := s.Of("a"); err != nil || len(list) != 3 {
					t.Errorf("%d texts after all three were put again: %v", len(list), err)
				}
			})
		})
	}
}

func TestTextsAreKeptWhereNoJournalCanBeMade(t *testing.T) {
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, AttachmentsJournal+".new"), 0o700); err != nil { // in its way
		t.Fatal(err)
	}
	s := openTexts(t, dir, disk.Faults{})
	s.put("a", "a text")
	if !s.has("a", "a text") || !bytes.Contains(readFile(t, dir, AttachmentsFile), []byte("a text")) {
		t.Error("the text is not in the file")
	}
}

// A snapshot is written from Each. If it passed over a disk that fails, the snapshot would lack every text and look whole.
func TestEachReportsADiskThatFails(t *testing.T) {
	var bad disk.FaultInjector
	s := openTexts(t, t.TempDir(), *bad.Faults())
	s.put("an incident", "a text")
	bad.Fail(syscall.EIO, func(op disk.Op) bool { return op.Kind == disk.OpRead })
	if err := s.Each(func([]byte) error { return nil }); !errors.Is(err, syscall.EIO) {
		t.Errorf("got %v, want the disk's error", err)
	}
}
