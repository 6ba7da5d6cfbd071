package lists

import (
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

func TestAListGivesInformantsTheirStreets(t *testing.T) {
	inOffice(t, func(o *office) {
		ground := o.County.Territory().Indexed()
		for id, name := range map[string]string{"east": "东街", "west": "辛屯村西街"} {
			ground.Areas = append(ground.Areas, alerts.Area{ID: id, Name: name, Kind: alerts.AreaStreet, Parent: "xinzhuang", Centre: ground.Area("xinzhuang").Centre, Radius: 50})
		}
		ground.Version = 1
		text, _ := ground.GeoJSON()
		o.settle(o.Door.PutConfig(o.t.Context(), o.clerk, "streets", alerts.KindTerritorySet, 1, text))

		p := o.bring("姓名,村,职务,街巷\n赵春梅,辛屯,信息员、志愿者,东街\n钱大海,辛屯,信息员,辛屯村东街、西街\n孙立军,张永,信息员,东街\n李建国,辛屯,网格员,东街\n")
		o.says(p, "没有“东街”这条街", "只有信息员按街巷分")
		o.has("赵春梅", "xinzhuang informant/east volunteer")
		o.has("钱大海", "xinzhuang informant/east informant/west")
		o.has("孙立军", "zhangyong informant")
		o.has("李建国", "xinzhuang grid_worker")

		o.says(o.bring("姓名,村,街巷\n赵春梅,辛屯,西街\n", api.ListChoices{}), "-信息员：原为“辛屯村东街")
		o.has("赵春梅", "xinzhuang informant/west volunteer")
		o.bring("姓名,村,职务\n赵春梅,辛屯,信息员\n") // a missing column changes nothing
		o.has("赵春梅", "xinzhuang informant/west volunteer")
	})
}
