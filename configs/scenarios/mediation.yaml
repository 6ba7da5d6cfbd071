# A quarrel that the grid worker cannot settle: a mediator joins and writes an agreement. Played by `hive replay mediation`.
# The keys are those of xinzhuang.yaml.
title: 地界上的一垄地 / A furrow on the boundary
note: 人物、时间均为虚构 / people and times are invented
clock: "08:30:00"

places:
  field: {grid: xinzhuang, words: 辛屯村南地}

steps:
  - at: "00:00:00"
    by: kiosk
    station: xinzhuang
    do: alert
    place: field
    say: 两家为地界上的一垄地争执，到村站请村里处理
    body:
      category: dispute
      note: 邻家多种了一垄，说了几回都不让
      answers: {about: land, blows: 'no', first: village}
    expect: {silent: [grid-zhou, disp-li]}
  - {at: "00:05:00", by: grid-zhou, station: xinzhuang, do: accepted, say: 网格员周敏接了}
  - {at: "00:30:00", by: grid-zhou, station: xinzhuang, do: stepped, body: {step: hear, words: 两家各说各的界石}, say: 分别听了两边，说不拢}
  - {at: "00:32:00", by: grid-zhou, station: xinzhuang, do: mediator_asked, say: 周敏点“请调解员”}
  - {at: "00:40:00", by: med-song, station: hancun-post, do: accepted, say: 乡镇的调解员宋大姐接手}
  - {at: "01:30:00", by: med-song, station: hancun-post, do: stepped, body: {step: mediate, result: agreed, words: 按承包合同重新量了地}, say: 宋大姐主持调解}
  - at: "01:40:00"
    by: med-song
    station: hancun-post
    do: stepped
    say: 签协议
    body: {step: agreement, evidence: [{kind: agreement, words: 秋收后退回一垄，重立界石}]}
  - at: "01:45:00"
    by: med-song
    station: hancun-post
    do: feedback
    say: 宋大姐报调解成功；派出所的站点自动办结
    body: {words: 调解成功, done: agreed}
    expect: {status: resolved, within: 30s}
