package alerts

import (
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"
)

// busyDesk is sixty open incidents of one township within two hours. They are invented, and model-labelled: rows with the same
// label are one event. Columns: minute, category, village, place, label, note. The place is the kiosk, the village's centre as
// after a telephone call, a landmark, or a device's position so many metres east of the centre.
const busyDesk = `
0 dispute 0 kiosk drip 东家房檐滴水，流进西家院里
2 public_facility 0 kiosk lamp 小学门口路灯不亮
4 service 0 kiosk - 社保扣费查不清
6 dispute 1 kiosk - 牛吃了场边的豆子
8 fire_hazard 2 centre straw 粮库旁堆了两垛玉米秸
10 public_facility 1 kiosk - 井盖丢了
12 dispute 2 landmark - 卖菜的和卖布的抢摊位
14 service 1 kiosk -
16 dispute 0 kiosk - 抢红包闹的
18 security_hazard 3 120 - 学校后墙有个豁口
20 fraud 2 centre - 冒充客服退款，转走三千
22 public_facility 0 kiosk - 自来水管漏水
24 help 1 kiosk - 老人钥匙锁屋里了
26 dispute 3 centre - 彩钢棚越界
28 service 0 kiosk - 上门给老人办身份证
30 fire 2 centre stack 村外柴垛着火
32 dispute 0 kiosk -
33 fire 2 310 stack 村东看见火光
34 panic 0 kiosk -
36 public_facility 3 -200 cover 路面塌了个坑
38 dispute 1 kiosk - 借的两万块钱不还
40 fire_hazard 0 kiosk - 电动车在过道充电
42 dispute 0 centre drip 西家也来说房檐滴水的事
44 service 2 kiosk - 问低保怎么申请
46 suspicious 1 kiosk - 有辆面包车转了好几圈
48 public_facility 2 kiosk - 村西头路灯不亮
50 dispute 2 landmark - 踩脏了布，赔多赔少
52 service 1 kiosk -
54 traffic 3 400 crash 三轮车撞了电线杆
56 public_facility 3 -170 cover
57 emergency 3 430 crash 有人躺在路边
58 dispute 3 centre - 收成分成，口头的
60 security_hazard 0 kiosk - 养的大狗不拴绳
62 missing 1 kiosk child 六岁男孩放学没回家
64 help 1 kiosk - 羊跑了，帮忙拦一下
65 abduction 1 centre child 看见孩子被拉上三轮车
66 public_facility 0 kiosk lamp 小学门口的路灯坏了好几天
68 service 3 centre - 医保报销没到账
70 dispute 1 kiosk - 婆媳为带孩子吵架
72 fire_hazard 2 kiosk straw 粮库旁那两垛秸秆还在
74 fraud 2 centre - 刷单被骗
76 public_facility 2 kiosk - 村东头路灯不亮
78 dispute 0 kiosk - 地界的树是谁家的
80 security 2 landmark - 电瓶被偷了
82 service 0 kiosk - 开居住证明
84 fire 0 kiosk - 灶房起火
86 fire 1 kiosk - 麦地冒烟
88 public_facility 1 kiosk bins 垃圾好几天没人收
90 dispute 2 kiosk - 工钱拖了两个月
92 help 0 kiosk -
94 fire_hazard 3 125 - 煤气罐挨着炉子
96 domestic_violence 3 centre -
98 dispute 3 centre - 门口堆土挡了道
100 service 2 kiosk - 残疾证到期换证
102 public_facility 1 kiosk bins 桶都满了，臭得很
104 other 0 kiosk - 捡到一部手机
106 security_hazard 1 kiosk - 坑塘没有护栏
108 dispute 1 kiosk -
110 help 0 kiosk - 三轮车陷沟里了
112 assistance 2 centre - 帮忙送个通知`

// reportOf reads a row of busyDesk. The villages lie 1.3 km apart.
func reportOf(t *testing.T, r *Rules, row string) (i *Incident, label string) {
	t.Helper()
	f := strings.Fields(row)
	number := func(s string) float64 {
		n, err := strconv.ParseFloat(s, 64)
		if err != nil {
			t.Fatalf("%s: %v", row, err)
		}
		return n
	}
	raised := Raised{Category: f[1], Note: strings.Join(f[5:], " "), Source: FromPhone, Place: Place{Radius: 450}}
	east := 1300 * number(f[2])
	switch f[3] {
	case "centre":
	case "kiosk":
		raised.Source = FromKiosk
	case "landmark":
		east, raised.Place.Radius = east+250, besideLandmark
	default:
		east, raised.Place.Radius, raised.Source = east+number(f[3]), 0, FromPatrol
	}
	raised.Place.Point = &Point{Lon: scene.Lon + east/86100, Lat: scene.Lat}
	r.CompleteRaised(&raised, Subject{})
	at := time.Date(2026, 3, 1, 9, int(number(f[0])), 0, 0, time.UTC)
	i = &Incident{ID: IncidentID(row), Raised: raised, Grade: raised.Grade, Status: StatusReported, Log: []Line{{Entry: Entry{At: at}}}}
	if raised.Ring > 0 {
		i.Waves = []Wave{{Number: 1, Ring: raised.Ring}}
	}
	return i, f[4]
}

// Nearly every row of a busy desk once said "may be the same", because kiosk reports all lie at the kiosk.
func TestFewDuplicatesAreProposedAtABusyDesk(t *testing.T) {
	r := shippedRules(t)
	var all []*Incident
	labels := map[*Incident]string{}
	for row := range strings.SplitSeq(strings.TrimSpace(busyDesk), "\n") {
		i, label := reportOf(t, r, row)
		all, labels[i] = append(all, i), label
	}
	var right, wrong []string
	for _, i := range all {
		for _, s := range r.Similar(i, all) {
			switch pair := fmt.Sprintf("%s | %s", i.ID, s.Incident.ID); {
			case i.ID > s.Incident.ID: // each pair counts once
			case labels[i] != "-" && labels[i] == labels[s.Incident]:
				right = append(right, pair)
			default:
				wrong = append(wrong, pair)
			}
		}
	}
	t.Logf("%d incidents: %d of 8 duplicates found; %d wrong proposals: %q", len(all), len(right), len(wrong), wrong)
	// One duplicate shares no word with its twin, and two lamps are reported in nearly the same words.
	if len(right) < 7 || len(wrong) > 1 {
		t.Errorf("want at least 7 right and at most 1 wrong; right: %q", right)
	}
}

func TestEvidenceOfADuplicate(t *testing.T) {
	r := shippedRules(t)
	for _, c := range []struct {
		name, first, then string
		want              bool
	}{
		{"two fires in a village within minutes", "0 fire 0 kiosk -", "9 fire 0 centre -", true},
		{"fires in neighbouring villages", "0 fire 0 kiosk -", "1 fire 1 kiosk -", false},
		{"a panic and a quarrel", "0 dispute 0 kiosk -", "1 panic 0 kiosk -", false},
		{"a hazard told again after two days", "0 fire_hazard 0 100 -", "2880 fire_hazard 0 130 -", true},
		{"and after a week", "0 fire_hazard 0 100 -", "10080 fire_hazard 0 130 -", false},
		{"phones without a position both report their station's", "0 fire_hazard 0 0 -", "5 fire_hazard 0 0 -", false},
		{"texts that have not arrived", "0 dispute 0 kiosk - " + TextAwaited, "5 dispute 0 kiosk - " + TextAwaited, false},
		{"English words", "0 public_facility 0 kiosk - the school lamp is out", "5 public_facility 0 kiosk - Lamp at the school", true},
		{"other English words", "0 public_facility 0 kiosk - the lamp is out", "5 public_facility 0 kiosk - the water is out", false},
		{"a category that the rules no longer have", "0 gone 0 kiosk - 房檐滴水", "5 gone 0 kiosk - 还是房檐滴水", true},
		{"two communication tests", "0 test 0 centre -", "1 test 0 centre -", false},
	} {
		a, _ := reportOf(t, r, c.first)
		b, _ := reportOf(t, r, c.then)
		if both := []*Incident{a, b}; (len(r.Similar(a, both)) == 1) != c.want || (len(r.Similar(b, both)) == 1) != c.want {
			t.Errorf("%s: want proposed %v, in both directions", c.name, c.want)
		}
	}
}
