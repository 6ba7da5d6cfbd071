package textfile

import (
	"errors"
	"io/fs"
	"path/filepath"
	"strings"
	"testing"

	"hivemesh/alerts"
)

func TestMistakesInYAMLAreSaidInChinese(t *testing.T) {
	for text, want := range map[string]string{
		"id: 1\nwait: 720":             "第 2 行：720 缺少单位。请写成 720秒、720分钟、720小时 或 720天\n",
		"wait: 一会儿":                    "第 1 行：“一会儿”不是时长",
		"at: 中午":                       "第 1 行：“中午”不是时刻",
		"at: 25:00":                    "第 1 行：没有 25:00 这个时刻",
		"id: 1\nnmae: 东村":              "第 2 行：没有“nmae”这个项目",
		"id: 1\nid: 2":                 "第 2 行：“id”写了两次",
		"id: 1\ncount: 很多":             "第 2 行：这里应填数字\n   1 | id: 1\n>  2 | count: 很多",
		"on: 是":                        "第 1 行：这里应填 true（是）或 false（否）",
		"list: 甲":                      "第 1 行：这里应填一个列表",
		"people: [甲]":                  "第 1 行：这里应填若干个“项目: 值”",
		"list: [1, 2":                  "第 1 行：格式有误",
		"id: 1\nname：联合县\nlon: 1":      "第 2 行的“：”是中文输入法的全角符号",
		"姓名,手机号\n王某,138\n":             "这是表格文件（CSV），而这里需要 YAML 文件",
		"list: &a [*a]":                "到第 1 行为止，引用（*名称）展开后超过 1 MiB",
		strings.Repeat("[", 40):        "第 1 行的嵌套超过 32 层",
		strings.Repeat(" ", maxRun+1):  "第 1 行有连续 1000 个以上的空格",
		strings.Repeat("a", maxYAML+1): "最多只能有 4 MiB",
	} {
		err := YAML([]byte(text), &example{})
		if err == nil {
			t.Errorf("%.40q was taken", text)
		} else if got := alerts.TextOf(err); !strings.Contains(got.Zh, want) || strings.Contains(got.Zh+got.En, "%!") {
			t.Errorf("%.40q: %s, want %q", text, got, want)
		}
	}
}

func TestEveryKindOfFileHasAChineseName(t *testing.T) {
	kinds := []string{zipKind(nil), zipKind([]byte("word/")), zipKind([]byte(".shp")), zipKind([]byte(".kml"))}
	for _, s := range signatures {
		kinds = append(kinds, s.is)
	}
	for _, s := range offsetSignatures {
		kinds = append(kinds, s.is)
	}
	for _, kind := range kinds {
		if chineseKinds[kind] == "" {
			t.Errorf("%q has none", kind)
		}
	}
}

func TestAMissingFileIsNamedInBothLanguages(t *testing.T) {
	path := filepath.Join(t.TempDir(), "rules.yaml")
	_, err := Read(path)
	if !errors.Is(err, fs.ErrNotExist) {
		t.Fatal(err)
	}
	if got := alerts.TextOf(err); !strings.HasPrefix(got.Zh, "找不到文件 "+path) || !strings.HasPrefix(got.En, "open "+path) {
		t.Error(got)
	}
}
