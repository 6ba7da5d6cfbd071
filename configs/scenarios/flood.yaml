# A red flood warning to three villages, played by `hive replay flood`. The keys are those of xinzhuang.yaml, and:
#
# do: phone (an admin gives a person a simulated telephone), warn (the body is the terms of POST /v1/warnings), answer, numbers, end.
# Bodies give villages by name. expect: roll (what the desk's roll says of each village, as the replay prints it), status (of the warning).
# In the demo only 辛屯村 has a cadre and a grid leader, so the desk must reach the other villages by hand.
title: 洪水来的那一夜 / The night of the flood
note: 人物、电话、时间均为虚构 / people, numbers and times are invented
clock: "23:30:00"

steps:
  - {at: "00:00:00", by: admin-yu, station: hancun-post, do: phone, body: {person: cadre-tian, phone: "19900000003"}, say: 汛前登记了村干部田守业的号码}
  - {at: "00:00:00", by: admin-yu, station: hancun-post, do: phone, body: {person: leader-zhang, phone: "19900000004"}, say: 还有网格长张福来的}
  - {at: "00:01:00", do: tell, say: 上游泄洪，县防汛抗旱指挥部发布洪水红色预警。}
  - at: "00:03:00"
    by: township-qi
    station: hancun-post
    do: warn
    say: 齐主任转发给三个村；张永村和南石村没登记负责人
    body:
      hazard: flood
      level: red
      issuer: 县防汛抗旱指挥部
      advice: 凌晨两点前，把全村人转移到韩村中学。
      move: true
      villages: [辛屯村, 张永村, 南石村]
    expect: {roll: {辛屯村: calling, 张永村: nobody, 南石村: nobody}}
  - at: "00:05:00"
    by: cadre-tian
    station: xinzhuang
    do: answer
    say: 田守业在县城，按了“我不在村里”
    body: {answer: away}
    expect: {roll: {辛屯村: "calling, somebody away"}}
  - at: "00:06:00"
    by: leader-zhang
    station: xinzhuang
    do: answer
    say: 接着叫张福来，他按了“收到”
    body: {answer: got_it}
    expect: {roll: {辛屯村: answered by page}}
  - at: "00:10:00"
    by: township-qi
    station: hancun-post
    do: answer
    say: 齐主任自己打通了张永村的电话，人工记下
    body: {village: 张永村, answer: reached}
    expect: {roll: {张永村: answered by desk}}
  - at: "00:14:00"
    by: township-qi
    station: hancun-post
    do: answer
    say: 南石村一直没有回音，派人上门
    body: {village: 南石村, answer: sent_to_door}
    expect: {roll: {南石村: "nobody, somebody sent"}}
  - at: "00:25:00"
    by: leader-zhang
    station: xinzhuang
    do: numbers
    say: 辛屯村报数，有六位老人自己走不了
    body: {village: 辛屯村, to_move: 412, moved: 130, need_help: 6}
    expect: {roll: {辛屯村: "answered by page, 130 of 412 moved, 6 need help"}}
  - at: "00:30:00"
    by: township-qi
    station: hancun-post
    do: answer
    say: 南石村的人叫到了，三个村都叫应了
    body: {village: 南石村, answer: reached}
    expect: {roll: {南石村: answered by desk}}
  - {at: "01:05:00", by: township-qi, station: hancun-post, do: numbers, body: {village: 张永村, to_move: 268, moved: 268, need_help: 0}, say: 张永村打电话报数}
  - {at: "01:10:00", by: township-qi, station: hancun-post, do: numbers, body: {village: 南石村, to_move: 190, moved: 190, need_help: 0}, say: 南石村也转移完了}
  - at: "01:15:00"
    by: leader-zhang
    station: xinzhuang
    do: numbers
    say: 辛屯村最后一车到了中学
    body: {village: 辛屯村, to_move: 412, moved: 412, need_help: 0}
    expect: {roll: {辛屯村: "answered by page, 412 of 412 moved, 0 need help"}}
  - {at: "01:30:00", by: township-qi, station: hancun-post, do: end, say: 上游停止泄洪，县里解除预警；名单在“预警记录”里，可以导出, expect: {status: ended}}
