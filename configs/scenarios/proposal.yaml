# A resident's proposal, from the kiosk to its public answer, played by `hive replay proposal`. The keys are those of xinzhuang.yaml;
# status is what the person of the step sees, and bulletin what the village's page shows and hides.
title: 一条建议，一个公开答复 / A proposal and its public answer
note: 人物、时间均为虚构 / people and times are invented
clock: "08:30:00"

places:
  school: {grid: xinzhuang, words: 辛屯村小学门口}

steps:
  - {at: "00:00:00", do: tell, say: 放学时小学门口车开得快。任秀英到村站提了一条建议。}
  - at: "00:01:00"
    by: kiosk
    station: xinzhuang
    do: alert
    place: school
    say: 任秀英提建议。不响铃，答复以前也不公开
    body: {category: proposal, note: 我是东三排的任秀英。小学门口车太快，老刘家的货车差点碰着孩子，能不能装个减速带}
    expect: {silent: [grid-zhou, leader-zhang, cadre-tian, officer-wang, disp-li], bulletin: {hides: [任秀英, 老刘]}}
  - {at: "00:30:00", by: proposals-du, station: xinzhuang, do: accepted, say: 民意参政组的杜长顺接了}
  - at: "00:35:00"
    by: proposals-du
    station: xinzhuang
    do: feedback
    say: 不答复本人，建议就办结不了
    body: {words: 议过了, done: adopted}
    expect: {refused: unanswered}
  - at: "01:50:00"
    by: proposals-du
    station: xinzhuang
    do: published
    say: 议过以后，杜长顺去掉姓名，答复并公开；派出所的站点自动办结
    body: {code: adopted, words: 小学门口车太快，建议装减速带, answer: 村两委议过了，本月底前在校门两侧各装一条}
    expect:
      status: resolved
      within: 30s
      bulletin: {shows: [小学门口车太快，建议装减速带, 村两委议过了，本月底前在校门两侧各装一条], hides: [任秀英, 老刘]}
