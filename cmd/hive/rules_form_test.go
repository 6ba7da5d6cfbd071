package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/configs"
)

// An admin changes single values in Chinese, and asks who would hear a fire before and after.
func TestRulesAreChangedAndTriedByName(t *testing.T) {
	ownCounty(t)
	t.Setenv("LC_ALL", "zh_CN.UTF-8")
	shipped := "../../configs/rules.yaml"
	for _, c := range []struct {
		args    string
		refused bool
		says    []string
	}{
		{"people add 林晓 --home lianhe-post --role volunteer", false, nil},
		{"people add 石永电 --home lianhe-post --role power", false, nil},
		{"rules change", false, []string{"categories.fire", "保存期限"}},
		{"rules hear 火情 联合派出所", false, []string{"第一圈 1 公里：登记 1 人，【现在没有人能听到】", "志愿者：登记 1 人"}},
		{"rules change 火情 报警范围=5公里，3公里", true, []string{"火情 · 报警范围：第二圈必须比第一圈大"}},
		{"rules change 火情 颜色=红", true, []string{"没有“颜色”这一项"}},
		{"rules change 火灾 wanted=6", true, []string{"规则中没有“火灾”"}},
		{"rules change 火情 需要人数=9 --dry-run", false, []string{"需要人数 5 → 9", "未更改"}},
		{"rules change 火情 告警范围=1.5公里，全县 叫醒谁=网格员、民警 需要人数＝６", false, []string{"需要人数 5 → 6", "不再叫醒", "已生效"}},
		{"rules change fire", false, []string{"报警范围：1.5 公里、全县", "需要人数：6"}},
		{"rules change fire wanted=6", false, []string{"没有改动"}},
		{"rules hear fire lianhe-post --file " + shipped, false, []string{"第一圈 1.5 公里：登记 0 人", "第一圈 1 公里：登记 1 人"}},
		{"rules set " + shipped, true, []string{"已有人保存了更新的版本"}},
		{"rules hear 火情 乌有村", true, []string{"没有叫“乌有村”的"}},
		{"rules change 突发紧急 --add 溺水 发生了什么=有人落水", false, []string{"新增类别：溺水", "已生效"}},
		{"rules change 溺水 新增问题=几个人落水 删除问题=现在是什么情况 办结结果1=已救上岸", false, []string{"新增问题“几个人落水”", "改写为“已救上岸”", "已生效"}},
		{"rules change 溺水", false, []string{"问题2：“几个人落水”"}},
		{"rules hear 溺水 联合派出所", false, []string{"志愿者：登记 1 人"}},
		{"rules offers", false, []string{"路灯坏了直接转供电所", "还没有人属于“供水公司”"}},
		{"rules offers --take settle", true, []string{"现在没有“settle”"}},
		{"rules offers --take lamps --print", false, []string{"answer: lamp, to: power", "# of the county itself"}},
		{"rules offers --take lamps", true, []string{"不再先交给村里办"}},
		{"rules offers --take lamps --decline water --yes", false, []string{"“什么坏了：路灯、电线”直接转给供电所", "以后不再提醒", "已生效"}},
		{"rules offers --json", false, []string{`"state": "declined"`}},
		{"rules change 公共设施 refers.about.lamp.instructions=当天修好", false, []string{"给部门的话：当天修好", "已生效"}},
		{"rules explain 公共设施", false, []string{"什么坏了：路灯、电线", "当天修好"}},
		{"rules explain 矛盾纠纷", false, []string{"答“家里人打人”：改为“家庭暴力”，保密，马上呼叫民警"}},
		{"rules change 交通事故 删除问题=有没有人受伤", true, []string{"“交通事故”不再按这个回答自动升级"}},
		{"rules --json", false, []string{`"instructions": "当天修好"`}},
		{"rules change 供电所 --remove", true, []string{"角色“供电所”被删除", "石永电"}},
		{"rules change 供电所 --remove --yes", false, []string{"已生效"}},
		{"rules", false, []string{"有人落水", "# of the county itself"}},
	} {
		out, err := hive(t, strings.Fields(c.args)...)
		if err != nil {
			out += inLanguage(alerts.TextOf(err))
		}
		if (err != nil) != c.refused {
			t.Errorf("hive %s: error %v\n%s", c.args, err, out)
		}
		for _, want := range c.says {
			if !strings.Contains(out, want) {
				t.Errorf("hive %s does not say %q:\n%.2000s", c.args, want, out)
			}
		}
	}
}

// {zh: 火情，en: Fire} is valid YAML, and once gave the category the name "火情，en: Fire".
func TestAWideCommaBetweenKeysIsRefused(t *testing.T) {
	for name, refused := range map[string]bool{
		"{zh: 火情，en: Fire}":          true,
		"{zh: 火情， en：Fire}":          true,
		"{en: Fire、zh: 火情}":          true,
		"{zh: 火情，火警, en: Fire}":      false,
		`{zh: "火情，en: x", en: Fire}`: false,
	} {
		file := filepath.Join(t.TempDir(), "rules.yaml")
		if err := os.WriteFile(file, []byte(strings.Replace(string(configs.Rules), "{zh: 火情, en: Fire}", name, 1)), 0o600); err != nil {
			t.Fatal(err)
		}
		_, err := hive(t, "rules", "check", file)
		if (err != nil) != refused || refused && !strings.Contains(alerts.TextOf(err).Zh, "是中文标点") {
			t.Errorf("%s: %v", name, err)
		}
	}
}
