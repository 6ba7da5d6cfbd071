package lists

import (
	"strings"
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

		o.says(o.bring("姓名,村,街道,职务\n蒋文秀,辛屯,西街,信息员\n沈国栋,辛屯,,信息员\n韩小满,辛屯,南街,信息员\n"), "“南街”没有采用")
		o.has("蒋文秀", "xinzhuang informant/west")
		o.has("沈国栋", "xinzhuang informant")

		o.says(o.bring("姓名,村,街巷\n赵春梅,辛屯,西街\n", api.ListChoices{}), "-信息员：原为“辛屯村东街")
		o.has("赵春梅", "xinzhuang informant/west volunteer")
		o.bring("姓名,村,职务\n赵春梅,辛屯,信息员\n") // a missing column changes nothing
		o.has("赵春梅", "xinzhuang informant/west volunteer")
	})
}

func TestAListAddsItsNewStreetsWhenAsked(t *testing.T) {
	const file = "姓名,村,职务,网格,街巷,电话\n赵春梅,东村,信息员,二网格,东街、后街,\n钱大海,东村,信息员,,东村东街,\n孙立军,辛屯,信息员,,东街,\n" +
		"李建国,远方村,信息员,,东街,\n蒋文秀,辛屯,信息员,,南街,1380013810\n沈国栋,辛屯,信息员,,13800138101,\n"
	inOffice(t, func(o *office) {
		o.addEastVillage()
		c, before := api.ListChoices{SkipWrong: true}, len(o.County.Territory().Areas)
		p := o.bring(file, c)
		o.says(p, "不像网格或街巷的名称")
		if got := strings.Join(p.NewStreets, "、"); got != "东村第二网格 东街、东村第二网格 后街、辛屯村 东街、远方村 东街" || len(o.County.Territory().Areas) != before {
			o.t.Errorf("offered %s, or added unasked", got)
		}

		c.AddStreets = true
		o.bring(file, c)
		ground := o.County.Territory()
		if added := len(ground.Areas) - before; added != 4 {
			o.t.Fatalf("%d streets were added", added)
		}
		street := ground.StreetCalled(ground.Area("dong"), "东街")
		o.has("钱大海", "dongcun informant/"+street.ID)
		o.has("孙立军", "xinzhuang informant/"+ground.StreetCalled(ground.Area("xinzhuang"), "东街").ID)
		if p = o.preview(file, c); !street.OnlyNamed() || street.Parent != "dong-2" || len(p.NewStreets)+p.Counts.Changed > 0 {
			o.t.Errorf("%+v\n%s", street, told(p))
		}
	})
}
