package lists

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/node/api"
)

func TestAFileIsReadOnceWhileTheClerkAnswers(t *testing.T) {
	const file = "姓名,村,职务,联络号\n赵春梅,辛屯,楼长,13800138000\n钱大海,,楼长,\n11010519491231002X,辛屯,楼长,\n"
	inOffice(t, func(o *office) {
		o.counts(o.preview(file), api.ListCounts{Wrong: 3})
		first := o.reader.last.Load()
		if kept := asJSON(o.t, first, first.refused); strings.Contains(kept, "11010519491231002X") {
			o.t.Errorf("kept: %s", kept)
		}
		c := api.ListChoices{Words: []api.ListWord{{Word: "楼长", Means: "volunteer"}}, SkipWrong: true}
		if o.counts(o.preview(file, c), api.ListCounts{Added: 2, Wrong: 1}); o.reader.last.Load() != first {
			o.t.Error("the answer about a word had the file read again")
		}

		c.Columns = map[string]string{"联络号": colPhone}
		o.says(o.preview(file, c), "138 0013 8000")
		c.ForAll = map[string]string{colHome: "张永"}
		o.bring(file, c)
		o.has("钱大海", "zhangyong volunteer")
		if o.reader.last.Load() != nil {
			o.t.Error("a list that was applied is still in memory")
		}

		o.preview(file)
		time.Sleep(keepReading)
		if synctest.Wait(); o.reader.last.Load() != nil {
			o.t.Error("a list that was abandoned is still in memory")
		}
	})
}

// The station checks one file at a time, so the next preview waited for one that nobody would read.
func TestAPreviewStopsWhenItsClientHasLeft(t *testing.T) {
	const list = "姓名,村,职务\n赵春梅,辛屯,网格员"
	inOffice(t, func(o *office) {
		left, leave := context.WithCancel(o.t.Context())
		leave()
		stops := func(file string) bool {
			_, err := o.staff.Kind().check(left, &o.reader, o.clerk, []byte(file), api.ListChoices{}, glossary{})
			return errors.Is(err, context.Canceled)
		}
		for _, file := range []string{list, o.workbook("名单\n" + list)} {
			if !stops(file) || o.reader.last.Load() != nil {
				o.t.Error("the file was read")
			}
			o.counts(o.preview(file), api.ListCounts{Added: 1})
			if !stops(file) {
				o.t.Error("the rows in memory were planned")
			}
		}
	})
}
