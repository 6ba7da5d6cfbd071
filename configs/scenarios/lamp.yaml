# A dead street lamp, repaired by the power company and closed by the grid worker, played by `hive replay lamp`.
# The keys are those of xinzhuang.yaml.
title: 村口的路灯 / The street lamp
note: 人物、时间均为虚构 / people and times are invented
clock: "19:20:00"

places:
  entrance: {grid: xinzhuang, words: 辛屯村口}

steps:
  - at: "00:00:00"
    by: kiosk
    station: xinzhuang
    do: alert
    place: entrance
    say: 村口路灯三天不亮，有人在村站报了公共设施
    body: {category: public_facility, note: 村口路灯三天不亮，晚上看不见路}
    expect: {silent: [grid-zhou, disp-li]}
  - {at: "00:05:00", by: grid-zhou, station: xinzhuang, do: accepted, say: 网格员周敏接了，去看过：不是灯泡的事}
  - {at: "00:20:00", by: grid-zhou, station: xinzhuang, do: referred, body: {department: power, reason: 线路没电，请供电所派人}, say: 周敏在手机上转交供电所}
  - {at: "00:30:00", by: power-shi, station: hancun-post, do: replied, body: {department: power, step: accepted}, say: 供电所石永电接单}
  - at: "01:20:00"
    by: power-shi
    station: hancun-post
    do: replied
    say: 石永电答复
    body: {department: power, step: answered, words: 换了熔断器，灯亮了, done: repaired, evidence: [{kind: words, words: 现场试亮}]}
  - at: "01:25:00"
    by: grid-zhou
    station: xinzhuang
    do: feedback
    say: 周敏看到答复，灯也亮了，点一下办结
    body: {words: 已修复, done: repaired}
    expect: {status: resolved, within: 30s}
  - {at: "01:40:00", by: disp-zhao, station: caojiawu-post, do: verified, body: {passed: true}, say: 没有经手的赵海核查}
