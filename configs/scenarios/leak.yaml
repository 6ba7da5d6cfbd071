# A quarrel over a leak, settled by the grid worker alone, played by `hive replay leak`. The keys are those of xinzhuang.yaml; status is
# what the person of the step sees.
title: 漏水起的争吵 / A quarrel over a leak
note: 人物、时间均为虚构 / people and times are invented
clock: "09:10:00"

places:
  yard: {grid: xinzhuang, words: 辛屯村东三排}

steps:
  - {at: "00:00:00", do: tell, say: 东三排两家人为楼上漏水吵了三天。任秀英到村站说了这件事，不想惊动派出所。}
  - at: "00:01:00"
    by: kiosk
    station: xinzhuang
    do: alert
    place: yard
    say: 任秀英在村站上报矛盾纠纷，先请村里处理
    body:
      category: dispute
      note: 楼上漏水，泡了楼下的墙，两家说不到一起
      answers: {about: neighbours, blows: 'no', first: village}
    expect: {silent: [grid-zhou, leader-zhang, officer-wang, officer-sun, aux-chen, disp-li]}
  - {at: "00:06:00", by: grid-zhou, station: xinzhuang, do: accepted, say: 网格员周敏手机上看到，接了}
  - {at: "00:40:00", by: grid-zhou, station: xinzhuang, do: stepped, body: {step: hear, words: 两家都去过了，水管接头老化}, say: 分别听了两边}
  - {at: "01:10:00", do: tell, say: 周敏把两家叫到一起：楼上换接头，楼下的墙两家各出一半。两家都点了头，没有写协议。}
  - at: "01:25:00"
    by: grid-zhou
    station: xinzhuang
    do: feedback
    say: 周敏点“说和了”；派出所的站点自动办结，没有惊动别人
    body: {words: 调解成功, done: agreed}
    expect: {status: resolved, within: 30s}
  - {at: "01:40:00", by: disp-zhao, station: caojiawu-post, do: verified, body: {passed: true, words: 电话核实，两家都认可}, say: 没有经手的赵海核查}
  - {at: "01:50:00", by: caller-bai, station: hancun-post, do: followed_up, body: {reached: true}, say: 白雪回访}
  - {at: "01:51:00", by: caller-bai, station: hancun-post, do: rated, body: {party: reporter, satisfaction: satisfied}, say: 任秀英：满意}
  - {at: "01:52:00", by: caller-bai, station: hancun-post, do: judged, say: 算评价结果}
