package lists

import (
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

func TestAListSaysWhoIsNoLongerRung(t *testing.T) {
	inOffice(t, func(o *office) {
		given := alerts.PushAddress{Hash: alerts.Hash{1}, Device: "ntfy:a", Since: time.Now(), Maker: o.id("田守业")}
		o.change("xinzhuang", api.PersonChange{ID: o.id("林晓"), AddPush: &[]alerts.PushAddress{given}})
		for row, want := range map[string]string{
			"田守业,xinzhuang,志愿者,":           "不再收到推送",
			"田守业,xinzhuang,村干部,2000-06-30": "角色到期后不再收到推送",
			"林晓,xinzhuang,民警,":             "不再收到推送",
		} {
			o.says(o.preview("姓名,站点,角色,截止\n"+row+"\n"), "-林晓（辛屯村站）："+want)
		}
	})
}
