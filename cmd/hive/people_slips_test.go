package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"hivemesh/alerts"
)

// An admin prints slips from a shell, prints one again for somebody who has lost hers, and voids the rest.
func TestSlipsFromTheCommandLine(t *testing.T) {
	ownCounty(t, "--url", "https://alerts.lianhe.example")
	t.Setenv("LC_ALL", "zh_CN.UTF-8")
	dir := t.TempDir()
	for _, c := range []struct{ args, says string }{
		{"add 林晓 --home lianhe-post --role volunteer", "林晓"},
		{"add <b>郭平 --home lianhe-post --role grid_worker", "郭平"},
		{"add 王强 --home lianhe-post --role officer", "王强"},
		{"not-joined", "2 人还没加入"},
		{"slips", "请说明给谁"},
		{"slips --who 王强", "名单里没有“王强”"},
		{"slips --all --days 15 --to DIR/a.html", "1 到 14 天"},
		{"slips --township 联合镇 --to DIR/a.html", "2 张邀请条，共 1 页"},
		{"slips --village 联合派出所 --to DIR/b.html", "2 人已有邀请条，继续有效"},
		{"slips --who 林晓 --again --to DIR/a.html", "已经存在"},
		{"slips --who 林晓 --again --to DIR/b.html", "以前的 1 张邀请条已作废"},
		{"slips --all --void", "已作废 2 张"},
	} {
		out, err := hive(t, strings.Fields("people "+strings.ReplaceAll(c.args, "DIR", dir))...)
		if err != nil {
			out += inLanguage(alerts.TextOf(err))
		}
		if !strings.Contains(out, c.says) {
			t.Errorf("hive people %s: no %q in\n%s", c.args, c.says, out)
		}
	}
	b, err := os.ReadFile(filepath.Join(dir, "a.html"))
	if page := string(b); err != nil || strings.Count(page, `data-link="https://alerts.lianhe.example/enrol#`) != 2 || !strings.Contains(page, "&lt;b&gt;郭平") {
		t.Errorf("the sheet: %v\n%s", err, page)
	}
}
