package layout

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// .ci/run repeats only what the quick tier has skipped or marked. A test that silently did less there would never run in full.
func TestWhatTheQuickTierLeavesOutIsSaid(t *testing.T) {
	asks := regexp.MustCompile(`.*testing\.Short\(\).*\n.*`)
	says := regexp.MustCompile(`\.Skip(f|Now)?\(|\.Attr\("tier", "both"\)`)
	err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case path == filepath.Join(root, "bin"), entry.Name() == "node_modules", entry.Name() == ".git":
			return filepath.SkipDir
		case !strings.HasSuffix(path, ".go"):
			return nil
		}
		source, err := os.ReadFile(path)
		for _, lines := range asks.FindAll(source, -1) {
			if !says.Match(lines) {
				t.Errorf(`%s: skip on the next line, or call t.Attr("tier", "both") there:`+"\n%s", path, lines)
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
