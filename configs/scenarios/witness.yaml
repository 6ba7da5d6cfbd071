# The witness raises the alarm from her own phone, played by `hive replay witness`. The keys are those of xinzhuang.yaml.
title: 她看见了那辆三轮车 / She saw the three-wheeler
note: 人物、时间均为虚构，位置为示意 / people and times are invented, positions are schematic
clock: "15:02:00"

places:
  west_end: {lon: 116.49559, lat: 39.32036, words: 辛屯村西头}
  south_bridge: {lon: 116.5007, lat: 39.31441, words: 辛屯南桥}

steps:
  - {at: "00:00:00", do: tell, say: 村西头，一名年轻女子被人领上一辆三轮车。志愿者林晓就在路边。}
  - {at: "00:00:20", by: vol-lin, station: xinzhuang, do: position, place: west_end, say: 林晓在村西头}
  - at: "00:00:40"
    by: vol-lin
    station: xinzhuang
    do: alert
    place: west_end
    say: 林晓在自己的手机上点“报急事”，报了疑似拐骗
    body: {category: abduction, source: patrol, note: 红色三轮车，一男一女，女子神情恍惚，往南去}
    expect:
      heard_by: [leader-zhang, grid-zhou, vol-gao, disp-li]
      silent: [guard-luo, mgr-tang]
  - {at: "00:01:20", by: grid-zhou, station: xinzhuang, do: accepted, say: 网格员周敏答应去}
  - {at: "00:02:00", by: disp-li, station: hancun-post, do: registered, say: 李静签收}
  - {at: "00:02:20", by: disp-li, station: hancun-post, do: assigned, body: {person: officer-wang}, say: 派王强}
  - at: "00:04:00"
    by: grid-zhou
    station: xinzhuang
    do: clue
    place: south_bridge
    say: 周敏在南桥看到三轮车
    body: {seen: true, heading: s, words: 三轮车停在南桥边，两人还在车上}
  - {at: "00:05:00", by: officer-wang, station: hancun-post, do: en_route, say: 王强出发}
  - {at: "00:12:00", by: officer-wang, station: xinzhuang, do: on_scene, place: south_bridge, say: 王强到南桥，女子平安}
  - at: "00:14:00"
    by: disp-li
    station: hancun-post
    do: resolved
    say: 办结；听到报警的人都知道结束了
    body: {code: found_safe, words: 女子与家人闹别扭，已由家人接回, evidence: [{kind: words, words: 家属当面接回}]}
    expect: {stood_down: [vol-lin, leader-zhang, grid-zhou, vol-gao, officer-wang], status: resolved}
