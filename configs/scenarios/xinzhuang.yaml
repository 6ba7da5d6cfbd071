# A suspected abduction and a led search, played by `hive replay xinzhuang`.
#
# steps: at (offset from the start), say (text to print), by (a person's id, or kiosk), station (where it is done),
# do (alert, position, divide, tell, or the kind of an event), place (one of places), body (the fields of POST /v1/alerts or of
# the event), ago (of a clue or last_seen: how long ago the person was seen, in real time), expect (heard_by, silent, support,
# stood_down: ids of people, or kiosk:STATION; refused: the code of a refusal; within: real time; shown: a list of what people
# see of the search, each with to (ids of people) and any of leader, meeting, ring_from, sectors, free, searched, reads, not_reads).
# divide draws what GET /v1/incidents/{id}/division proposes; its body is the query. A sector_marked that names no sector takes
# the one that is offered at place, or is about the person's own.
title: 辛屯村：一个下午 / One afternoon in Xinzhuang
note: 人物、电话、时间均为虚构，位置为示意 / people, numbers and times are invented, positions are schematic
clock: "15:02:00"

places:
  west_end: {grid: xinzhuang, words: 辛屯村西头}
  west_end_point: {lon: 116.49559, lat: 39.32036, words: 辛屯村西头}
  school: {lon: 116.50256, lat: 39.31856, words: 辛屯小学门口}
  south_bridge: {lon: 116.5007, lat: 39.31441, words: 辛屯南桥}
  zhangyong_gate: {lon: 116.49071, lat: 39.31568, words: 张永村口}
  zhangyong_yard: {lon: 116.4862, lat: 39.3121, words: 张永村南废弃院落}

steps:
  - at: "00:00:00"
    do: tell
    say: 辛屯村西头，一名年轻女子被人领上一辆三轮车。村民看着不对，去找网格长张福来。
  - {at: "00:02:00", do: position, by: vol-lin, station: xinzhuang, place: school, say: 林晓在小学门口值守}
  - at: "00:04:00"
    by: kiosk
    station: xinzhuang
    do: alert
    place: west_end
    say: 张福来在村站按下“疑似拐骗”，同时拨打了110；系统点名呼叫两名民警
    body:
      category: abduction
      note: 村民反映：约15时，村西头一名二十岁上下女子被一男子领上红色三轮车，往南去。女子神情恍惚。
      called_110: "110-2026-001507"
    expect:
      heard_by: [leader-zhang, grid-zhou, inf-he, vol-lin, vol-gao, grid-wu, vol-xu, vol-guo, disp-li, disp-zhao, "kiosk:zhangyong"]
      silent: [guard-luo, mgr-tang]
  - at: "00:04:20"
    by: leader-zhang
    station: xinzhuang
    do: registered
    say: 村站不能代派出所立案
    expect: {refused: forbidden}
  - {at: "00:04:30", by: disp-li, station: hancun-post, do: registered, say: 派出所值班李静签收}
  - at: "00:04:35"
    by: disp-li
    station: hancun-post
    do: last_seen
    place: west_end_point
    ago: 7m
    say: 李静问清最后看到的时间地点：15时，村西头
    expect: {shown: [{to: [leader-zhang, vol-xu], ring_from: west_end_point}]}
  - {at: "00:04:40", by: leader-zhang, station: xinzhuang, do: accepted, say: 网格长答应去}
  - {at: "00:05:00", by: grid-zhou, station: xinzhuang, do: accepted, say: 网格员周敏答应去}
  - {at: "00:05:20", by: vol-gao, station: xinzhuang, do: declined, body: {reason: 正在送孩子就医}, say: 高原此刻走不开}
  - {at: "00:05:40", by: vol-xu, station: zhangyong, do: accepted, say: 邻村志愿者徐芳答应去}
  - at: "00:06:00"
    by: leader-zhang
    station: xinzhuang
    do: led
    say: 张福来带队
    body: {person: leader-zhang}
    expect: {shown: [{to: [grid-zhou, vol-xu, disp-li], leader: leader-zhang}]}
  - at: "00:06:20"
    by: leader-zhang
    station: xinzhuang
    do: meeting_set
    place: school
    say: 集合点定在小学门口
    expect: {shown: [{to: [grid-zhou, vol-xu], meeting: school}]}
  - {at: "00:06:30", by: vol-xu, station: zhangyong, do: divide, say: 只有带队的人和派出所能分片, expect: {refused: forbidden}}
  - at: "00:06:40"
    by: leader-zhang
    station: xinzhuang
    do: divide
    say: 张福来点一下，沿路和河分片
    expect: {shown: [{to: [leader-zhang, disp-li], sectors: 8}, {to: [grid-zhou, vol-xu], sectors: 0, free: 8}]}
  - {at: "00:07:00", by: disp-li, station: hancun-post, do: graded, body: {grade: 1, reason: 疑似正在发生的侵害}, say: 定为一级}
  - {at: "00:08:00", by: vol-lin, station: xinzhuang, do: accepted, say: 林晓答应去}
  - {at: "00:08:20", by: vol-lin, station: xinzhuang, do: position, place: west_end_point, say: 林晓赶到村西头}
  - {at: "00:08:30", by: vol-lin, station: xinzhuang, do: sector_marked, place: west_end_point, body: {step: taken}, say: 林晓领了最近的一片}
  - at: "00:08:50"
    by: grid-zhou
    station: xinzhuang
    do: sector_marked
    place: school
    say: 周敏领了一片
    body: {step: taken}
    expect: {shown: [{to: [vol-xu], free: 6}]}
  - at: "00:09:10"
    by: vol-xu
    station: zhangyong
    do: sector_marked
    place: zhangyong_gate
    say: 徐芳领了一片；每个人只看得到自己那片
    body: {step: taken}
    expect: {shown: [{to: [vol-lin, grid-zhou, vol-xu], sectors: 1, free: 5}]}
  - at: "00:10:00"
    by: inf-he
    station: xinzhuang
    do: clue
    place: south_bridge
    ago: 4m
    say: 信息员何春生报线索
    body: {seen: true, heading: s, words: 15时08分，红色三轮车过辛屯南桥，往南，车上一男一女}
    expect: {shown: [{to: [leader-zhang], ring_from: south_bridge}]}
  - at: "00:10:30"
    by: leader-zhang
    station: xinzhuang
    do: announced
    say: 张福来对所有人说
    body: {words: 三轮车过了南桥。各人找完自己那片就报，看到了不要拦}
    expect: {shown: [{to: [vol-lin, grid-zhou, vol-xu], reads: 过了南桥}]}
  - at: "00:11:00"
    by: vol-lin
    station: xinzhuang
    do: reported_back
    say: 林晓回话；别的志愿者看不到
    body: {words: 收到，我在打谷场，这边还没看到}
    expect: {shown: [{to: [leader-zhang, disp-li], reads: 打谷场}, {to: [vol-xu], not_reads: 打谷场}]}
  - at: "00:12:00"
    by: disp-li
    station: hancun-post
    do: card_updated
    say: 更新线索卡
    body:
      card: {what: 红色三轮车，一男一女，15时08分过辛屯南桥往南, do: 看到后立即报线索：时间、地点、去向, dont: 只观察、只报告，不要追赶、拦截或盘查}
  - at: "00:13:00"
    by: disp-li
    station: hancun-post
    do: wave
    say: 扩大到三公里，派出所其余的人也响
    body: {ring: 3000, reason: 车辆已离村}
    expect:
      heard_by: [officer-wang, officer-sun, aux-chen]
      silent: [guard-luo, mgr-tang]
  - {at: "00:14:00", by: disp-li, station: hancun-post, do: assigned, body: {person: officer-wang, words: 往张永村方向}, say: 派王强}
  - {at: "00:14:20", by: disp-li, station: hancun-post, do: assigned, body: {person: aux-chen, words: 随王强出警}, say: 派陈亮}
  - {at: "00:15:00", by: officer-wang, station: hancun-post, do: accepted, say: 王强签收}
  - {at: "00:15:20", by: officer-wang, station: hancun-post, do: en_route, say: 王强出发}
  - {at: "00:15:40", by: aux-chen, station: hancun-post, do: en_route, say: 陈亮出发}
  - {at: "00:24:00", by: vol-guo, station: zhangyong, do: accepted, say: 张永村郭平答应去}
  - {at: "00:26:00", by: vol-lin, station: xinzhuang, do: sector_marked, body: {step: searched}, say: 林晓：找完了，没有}
  - at: "00:27:00"
    by: vol-xu
    station: zhangyong
    do: sector_marked
    say: 徐芳：找完了，没有
    body: {step: searched}
    expect: {shown: [{to: [leader-zhang, disp-li], searched: 2, ring_from: south_bridge}]}
  - at: "00:28:00"
    by: vol-guo
    station: zhangyong
    do: clue
    place: zhangyong_gate
    ago: 1m
    say: 郭平报线索
    body: {seen: true, heading: sw, words: 15时29分前后，红色三轮车进了张永村口，往村南拐}
    expect: {shown: [{to: [leader-zhang], ring_from: zhangyong_gate}]}
  - at: "00:28:40"
    by: leader-zhang
    station: xinzhuang
    do: divide
    say: 张福来围着张永村口重新分片；找过的和有人在找的片不动
    body: {count: 12}
    expect: {shown: [{to: [leader-zhang], sectors: 15, free: 12, searched: 2}, {to: [grid-zhou], sectors: 1}, {to: [vol-xu], free: 12}]}
  - {at: "00:29:00", by: vol-xu, station: zhangyong, do: sector_marked, place: zhangyong_gate, body: {step: taken}, say: 徐芳再领一片}
  - {at: "00:30:00", by: officer-wang, station: zhangyong, do: position, place: zhangyong_gate, say: 王强到张永村口}
  - at: "00:31:00"
    by: leader-zhang
    station: xinzhuang
    do: led
    say: 张福来把带队交给王强
    body: {person: officer-wang}
    expect: {shown: [{to: [vol-lin, vol-xu, officer-wang], leader: officer-wang}]}
  - at: "00:32:00"
    by: officer-wang
    station: zhangyong
    do: meeting_set
    place: zhangyong_gate
    say: 集合点改到张永村口
    expect: {shown: [{to: [leader-zhang, vol-xu], meeting: zhangyong_gate}]}
  - {at: "00:34:00", by: grid-zhou, station: xinzhuang, do: sector_marked, body: {step: searched}, say: 周敏：找完了，没有}
  - at: "00:43:00"
    by: vol-xu
    station: zhangyong
    do: sector_marked
    say: 徐芳：找完了，没有
    body: {step: searched}
    expect: {shown: [{to: [officer-wang], searched: 4, ring_from: zhangyong_gate}]}
  - {at: "00:44:00", by: grid-wu, station: zhangyong, do: accepted, say: 网格员吴桂兰答应去}
  - {at: "00:44:20", by: grid-wu, station: zhangyong, do: sector_marked, place: zhangyong_yard, body: {step: taken}, say: 吴桂兰领了村南的一片}
  - at: "00:52:00"
    by: grid-wu
    station: zhangyong
    do: clue
    place: zhangyong_yard
    say: 吴桂兰报线索
    body: {seen: true, words: 村南废弃院落门口停着红色三轮车}
    expect: {shown: [{to: [officer-wang], ring_from: zhangyong_yard}]}
  - at: "00:53:00"
    by: officer-wang
    station: zhangyong
    do: announced
    say: 王强对所有人说
    body: {words: 车找到了，民警过去。大家不要靠近，回集合点}
    expect: {shown: [{to: [leader-zhang, vol-lin, vol-xu, vol-guo, grid-wu], reads: 不要靠近}]}
  - {at: "00:55:00", by: officer-wang, station: zhangyong, do: on_scene, place: zhangyong_yard, say: 王强到现场}
  - at: "00:57:00"
    by: officer-wang
    station: zhangyong
    do: support_requested
    place: zhangyong_yard
    say: 王强请求支援
    body: {words: 院内有两名男子，请增派警力}
    expect:
      support: [officer-sun, officer-ma, aux-chen, disp-li, disp-zhao]
  - {at: "00:58:00", by: disp-li, station: hancun-post, do: assigned, body: {person: officer-sun, words: 支援王强}, say: 派孙磊}
  - {at: "00:58:40", by: officer-sun, station: hancun-post, do: en_route, say: 孙磊出发}
  - {at: "01:08:00", by: officer-sun, station: zhangyong, do: on_scene, place: zhangyong_yard, say: 孙磊到现场}
  - {at: "01:16:00", by: officer-wang, station: zhangyong, do: note, body: {words: 女子已找到，人身安全；两名男子已控制}, say: 人找到了}
  - {at: "01:20:00", by: vol-xu, station: zhangyong, do: cancelled, body: {reason: 人找到了}, say: 志愿者不能撤警, expect: {refused: forbidden}}
  - at: "01:22:00"
    by: disp-li
    station: hancun-post
    do: stood_down
    say: 李静在派出所解除警报
    body: {reason: 人已找到，安全}
    expect:
      stood_down: [leader-zhang, grid-zhou, inf-he, vol-lin, grid-wu, vol-xu, vol-guo, officer-wang, officer-sun, aux-chen, disp-zhao]
      silent: [guard-luo, mgr-tang]
  - {at: "01:40:00", by: disp-li, station: hancun-post, do: resolved, body: {code: found_safe, words: 历时不到两小时找到，安全；后续由派出所办理}, say: 办结}
  - {at: "01:41:00", by: disp-li, station: hancun-post, do: verified, body: {passed: true}, say: 办结的人不能自己核查, expect: {refused: involved}}
  - {at: "01:44:00", by: disp-zhao, station: caojiawu-post, do: verified, body: {passed: true, words: 到派出所见到本人，平安}, say: 曹家务乡的赵海核查}
  - {at: "01:48:00", by: caller-bai, station: hancun-post, do: followed_up, body: {reached: true, words: 已告知上报的网格长结果}, say: 回访员白雪给上报的网格长打电话}
  - {at: "01:49:00", by: caller-bai, station: hancun-post, do: affected, body: {party: 女子家属}, say: 家属也可以评价}
  - {at: "01:50:00", by: caller-bai, station: hancun-post, do: rated, body: {party: reporter, satisfaction: satisfied}, say: 报警人：满意}
  - {at: "01:52:00", by: caller-bai, station: hancun-post, do: rated, body: {party: 女子家属, satisfaction: satisfied, words: 谢谢大家}, say: 家属：满意}
  - {at: "01:54:00", by: caller-bai, station: hancun-post, do: judged, say: 算评价结果}
  - {at: "01:56:00", by: disp-li, station: hancun-post, do: archived, say: 归档}
  - {at: "01:57:00", do: tell, say: 从有人被领走到找到，不到一个半小时；参加的人都知道结束了。}
