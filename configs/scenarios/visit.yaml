# A visit that a resident books from home, played by `hive replay visit`. The keys are those of xinzhuang.yaml.
title: 在家里约一次走访 / A visit booked from home
note: 人物、时间均为虚构 / people and times are invented
clock: "08:30:00"

places:
  lane: {grid: xinzhuang, words: 辛屯村南巷}

steps:
  - at: "00:00:00"
    by: villager-ren
    station: xinzhuang
    do: alert
    place: lane
    say: 任秀英在家里用手机约人看看独居的母亲
    body: {category: visit, source: patrol, note: 母亲一个人住，腿脚不好, answers: {about: elderly}}
    expect: {silent: [grid-zhou, disp-li]}
  - {at: "00:10:00", by: disp-li, station: hancun-post, do: registered, say: 李静签收}
  - {at: "00:12:00", by: disp-li, station: hancun-post, do: assigned, body: {person: grid-zhou, words: 今天上午去看看}, say: 请网格员周敏去}
  - {at: "00:40:00", by: grid-zhou, station: xinzhuang, do: accepted, say: 周敏接了}
  - at: "01:30:00"
    by: grid-zhou
    station: xinzhuang
    do: stepped
    say: 见到老人
    body: {step: visit, result: home, words: 身体还好，缺一副助行器, evidence: [{kind: words, words: 已登记助行器需求}]}
  - {at: "01:40:00", by: disp-li, station: hancun-post, do: resolved, body: {code: visited}, say: 办结, expect: {status: resolved}}
