package lists

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
)

func asJSON(t *testing.T, values ...any) string {
	t.Helper()
	text, err := json.Marshal(values)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func (o *office) remembers() glossary {
	all, _ := o.remembered()
	return all["people"]
}

func (o *office) refuses(file string, c api.ListChoices, want error) {
	o.t.Helper()
	before := len(o.cluster.Directory().Log)
	if _, err := o.send(file, c); !errors.Is(err, want) || len(o.cluster.Directory().Log) != before {
		o.t.Errorf("%v, want %v and no change", err, want)
	}
}

func TestAListDoesWhatItsPreviewShowedOrNothing(t *testing.T) {
	const file = "姓名,站点,角色\n赵春梅,张永,志愿者\n林晓,辛屯,网格员\n"
	inOffice(t, func(o *office) {
		o.bring("姓名,站点,角色\n钱大海,张永,志愿者\n")
		seen := api.ListChoices{Confirm: o.preview(file).Confirm}
		o.refuses(file, seen, api.ErrListLosses)
		o.refuses(file, api.ListChoices{Accept: true}, api.ErrListChanged)
		seen.Accept = true
		o.refuses(strings.Replace(file, "网格员", "民警", 1), seen, api.ErrListChanged)
		o.refuses(file+"周建华,辛屯,厨师\n", seen, api.ErrListChanged)

		o.change(roomtest.Box, api.PersonChange{ID: o.id("林晓"), Phone: new("13800138000")}) // another admin
		o.refuses(file, seen, api.ErrListChanged)

		seen.Confirm = o.preview(file).Confirm
		o.change(roomtest.Box, api.PersonChange{ID: o.id("高原"), Phone: new("13800138001")}) // he is not on the list
		if last, err := o.send(file, seen); err != nil || !last.Finished || last.Done != 2 {
			o.t.Fatalf("%+v, %v", last, err)
		}
		o.refuses(file, seen, api.ErrListChanged) // a second click
		o.has("赵春梅", "zhangyong volunteer")
	})
}

func TestAListWithoutAMajorityIsPendingAndAddsNobodyTwice(t *testing.T) {
	const file = "姓名,站点,角色\n赵春梅,张永,志愿者\n钱大海,辛屯,志愿者\n"
	inOffice(t, func(o *office) {
		o.cluster.cut = true
		seen := api.ListChoices{Confirm: o.preview(file).Confirm}
		if last, err := o.send(file, seen); err != nil || last.Pending != 2 {
			o.t.Fatalf("%+v, %v", last, err)
		}
		if last, err := o.send(file, seen); err != nil || last.Done != 0 || last.Failed == nil || !strings.Contains(last.Failed.Zh, "还在等待记入县记录") {
			o.t.Fatalf("sent again: %+v, %v", last, err)
		}
		o.has("赵春梅")
		o.cluster.Commit()
		o.counts(o.preview(file), api.ListCounts{Same: 2})
		o.has("赵春梅", "zhangyong volunteer")
	})
}

const ownWords = "户主,住处,干啥的,特长\n赵春梅,老辛庄,楼长,唱歌\n钱大海,老辛庄,厨师,\n"

var ownAnswers = api.ListChoices{
	Columns: map[string]string{"户主": "姓名", "住处": colHome, "干啥的": colTitle, "特长": ""},
	Words:   []api.ListWord{{Word: "老辛庄", Means: "xinzhuang"}, {Column: colRoles, Word: "楼长", Means: "网格员"}, {Word: "厨师", Means: api.NoMeaning}},
}

func TestHeadersAndWordsAreAskedOnce(t *testing.T) {
	inOffice(t, func(o *office) {
		if p := o.preview(ownWords); !slices.Equal(p.Missing, []string{colName}) || p.Confirm != "" {
			o.t.Errorf("%+v", p)
		}
		p := o.preview(ownWords, api.ListChoices{Columns: ownAnswers.Columns, Words: []api.ListWord{{Word: "楼长", Means: "楼管"}}})
		if o.says(p, "“楼管”不存在"); len(p.Questions) != 3 || p.Questions[0].Rows != 2 || p.Confirm != "" {
			o.t.Errorf("asked: %+v", p.Questions)
		}
		o.preview(ownWords, ownAnswers)
		if g := o.remembers(); g.size() > 0 {
			o.t.Errorf("a preview left %+v", g)
		}
		o.counts(o.bring(ownWords, ownAnswers), api.ListCounts{Added: 1, Skipped: 1})

		next := strings.Replace(ownWords, "赵春梅", "孙立军", 1)
		if p := o.bring(next); len(p.Meanings) != 3 {
			o.t.Errorf("the preview does not show what is remembered: %+v", p.Meanings)
		}
		o.has("孙立军", "xinzhuang grid_worker")

		o.bring(next, api.ListChoices{Words: []api.ListWord{{Word: "楼长", Means: "informant"}}}) // she corrects it
		o.says(o.preview(ownWords), "赵春梅 changed +角色：信息员")
	})
}

// Nothing can be erased from the record.
func TestNoNameOrNumberIsRemembered(t *testing.T) {
	inOffice(t, func(o *office) {
		var c api.ListChoices
		for _, word := range []string{"赵春梅的助手", "接替林晓", "值班13800138000", "楼长"} {
			c.Words = append(c.Words, api.ListWord{Word: word, Means: "volunteer"})
		}
		o.bring("姓名,村,职务\n赵春梅,辛屯,楼长\n钱大海,辛屯,赵春梅的助手\n孙立军,辛屯,接替林晓\n李建国,辛屯,值班13800138000\n", c)
		if got := asJSON(o.t, o.remembers()); got != `[{"words":{"roles":{"楼长":"volunteer"}}}]` {
			o.t.Error(got)
		}
	})
}

func TestBesideAnOlderStationAListIsAppliedAndNothingRemembered(t *testing.T) {
	inOffice(t, func(o *office) {
		o.cluster.older = []alerts.StationID{roomtest.OtherBox}
		c := ownAnswers
		c.Confirm = o.preview(ownWords, c).Confirm
		last, err := o.send(ownWords, c)
		if g := o.remembers(); err != nil || last.Note == nil || g.size() > 0 {
			o.t.Errorf("%v, %+v, remembered %+v", err, last, g)
		}
		o.has("赵春梅", "xinzhuang grid_worker")
	})
}
