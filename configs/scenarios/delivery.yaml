# A court has a document delivered, played by `hive replay delivery`. The keys are those of xinzhuang.yaml.
title: 法院送一张传票 / A summons is delivered
note: 人物、时间均为虚构 / people and times are invented
clock: "09:00:00"

places:
  third_house: {grid: xinzhuang, words: 辛屯村东头第三家}

steps:
  - at: "00:00:00"
    by: court-fang
    station: hancun-post
    do: alert
    place: third_house
    say: 法院方正请村里送达一张开庭传票
    body: {category: assistance, note: 开庭传票，送任秀英本人, answers: {about: deliver}}
    expect: {silent: [grid-zhou, disp-li]}
  - {at: "00:10:00", by: grid-zhou, station: xinzhuang, do: accepted, say: 网格员周敏接了}
  - at: "01:00:00"
    by: grid-zhou
    station: xinzhuang
    do: stepped
    say: 本人签收，附回执
    body: {step: deliver, result: self, words: 本人当面签收, evidence: [{kind: receipt, words: 送达回证，任秀英签字}]}
  - at: "01:05:00"
    by: grid-zhou
    station: xinzhuang
    do: feedback
    say: 周敏报办好，派出所的站点自动办结；方正在手机上看到回执
    body: {words: 已送到, done: delivered}
    expect: {status: resolved, within: 30s}
