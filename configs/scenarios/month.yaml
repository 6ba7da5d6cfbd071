# A month of a township, played by `hive replay month` and `make month`.
#
# Each incident is one row: day, time, course, grid, words. A course lists the steps of similar incidents, and how they
# end. The test compares the county's reports with these hand-written endings.
# areas: groups of grids that cast uses.
# cast: who may play a part, as person@station area or kiosk@station area. Nobody plays two parts in one incident; several
#   people of a part take turns.
# by: a part; checker2 is another checker.
# after: time since the previous step (course*2 doubles all of them).
# on: day and time counted from the day of the previous step; "d+1 09:00~2h" is within two hours of that time.
# go: a tail that follows.
# refused: the code with which this step must be refused.
# ends: the status at the end of the month; because: why it is still open.
# overdue: how often the stations' own rule puts the incident under supervision; a step with overdue responds to that.
# Any other key is a field of the event. In its value $part is that person, $words the row's words, $here its place, $same
# the earlier incident that the row names by ^name (its own row has =name), $twin the reporter of that duplicate (without
# one the step is left out), and "d+3 18:00" a time.
title: 韩村镇的一个月 / A month of a township
note: 人物、事情、时间均为虚构 / people, matters and times are invented
days: 30

areas:
  辛屯: [xinzhuang, chaizhuangzi]
  张永: [zhangyong]
  镇区: [hancun, nanshi, dongying]
  韩村镇: [xinzhuang, chaizhuangzi, zhangyong, hancun, nanshi, dongying]
  曹家务: [nancaojiawu, beicaojiawu, xianrenqiao]

cast:
  villager: [villager-ren@xinzhuang 辛屯, kiosk@zhangyong 张永, kiosk@hancun-post 镇区, kiosk@caojiawu-post 曹家务]
  kiosk: [kiosk@xinzhuang 辛屯, kiosk@zhangyong 张永, kiosk@hancun-post 镇区, kiosk@caojiawu-works 曹家务]
  informant: [inf-he@xinzhuang 辛屯, vol-guo@zhangyong 张永, guard-luo@caojiawu-works 曹家务, aux-chen@hancun-post 镇区]
  desk: [disp-li@hancun-post 韩村镇, disp-zhao@caojiawu-post 曹家务]
  grid: [grid-zhou@xinzhuang 辛屯, leader-zhang@xinzhuang 辛屯, grid-wu@zhangyong 张永, leader-zhang@xinzhuang 镇区, grid-zhou@xinzhuang 镇区, aux-liu@caojiawu-post 曹家务]
  cadre: [cadre-tian@xinzhuang 韩村镇]
  mediator: [med-song@hancun-post]
  officer: [officer-wang@hancun-post 韩村镇, officer-sun@hancun-post 韩村镇, officer-ma@caojiawu-post 曹家务]
  aux: [aux-chen@hancun-post 韩村镇, aux-liu@caojiawu-post 曹家务]
  volunteer: [vol-lin@xinzhuang 辛屯, vol-gao@xinzhuang 辛屯, vol-xu@zhangyong 张永, vol-guo@zhangyong 张永, vol-lin@xinzhuang 镇区, vol-xu@zhangyong 镇区, vol-gao@xinzhuang 镇区, guard-luo@caojiawu-works 曹家务, mgr-tang@caojiawu-works 曹家务]
  checker: [disp-zhao@caojiawu-post 韩村镇, disp-li@hancun-post 曹家务, township-qi@hancun-post]
  caller: [caller-bai@hancun-post]
  centre: [township-qi@hancun-post]
  auditor: [auditor-jin@hancun-post]

tails:
  satisfied:
    - {on: "d+1 09:00~2h", by: checker, do: verified, passed: true, words: 到现场看过，情况属实}
    - {on: "d+0 14:30~2h", by: caller, do: followed_up, reached: true}
    - {after: 2m, by: caller, do: rated, party: reporter, satisfaction: satisfied}
    - {after: 3m, by: caller, do: rated, party: $twin, satisfaction: satisfied}
    - {after: 1m, by: caller, do: judged}
  partly:
    - {on: "d+1 09:30~2h", by: checker, do: verified, passed: true, words: 电话核实两边}
    - {on: "d+0 15:00~2h", by: caller, do: followed_up, reached: true}
    - {after: 4m, by: caller, do: rated, party: reporter, satisfaction: partly, words: 办是办了，来得慢了些}
    - {after: 3m, by: caller, do: rated, party: $twin, satisfaction: no_opinion}
    - {after: 1m, by: caller, do: judged}
  no_opinion:
    - {on: "d+2 09:00~2h", by: checker, do: verified, passed: true}
    - {on: "d+0 16:00~1h", by: caller, do: followed_up, reached: true}
    - {after: 1m, by: caller, do: rated, party: reporter, satisfaction: no_opinion}
    - {after: 1m, by: caller, do: judged}
  same_day: # small things are looked at and called about before the evening
    - {after: 40m, by: checker, do: verified, passed: true, words: 电话核实}
    - {after: 30m, by: caller, do: followed_up, reached: true}
    - {after: 2m, by: caller, do: rated, party: reporter, satisfaction: satisfied}
    - {after: 1m, by: caller, do: judged}
  both_sides: # the other side is asked for its verdict as well
    - {on: "d+1 09:00~2h", by: checker, do: verified, passed: true, words: 两家都问过}
    - {on: "d+0 14:30~1h", by: caller, do: followed_up, reached: true, words: 先打给报的一方}
    - {after: 5m, by: caller, do: affected, party: 对方}
    - {after: 1m, by: caller, do: rated, party: reporter, satisfaction: satisfied}
    - {after: 6m, by: caller, do: rated, party: 对方, satisfaction: partly, words: 各让了一步}
    - {after: 1m, by: caller, do: judged}
  nobody_answers: # three calls, then the caller may give up, and not sooner
    - {on: "d+1 10:00~1h", by: checker, do: verified, passed: true}
    - {on: "d+0 14:00~1h", by: caller, do: followed_up, reached: false}
    - {after: 1m, by: caller, do: followed_up, reached: false, given_up: true, refused: lacking}
    - {on: "d+0 18:30~1h", by: caller, do: followed_up, reached: false}
    - {on: "d+1 09:00~1h", by: caller, do: followed_up, reached: false}
    - {after: 5m, by: caller, do: followed_up, reached: false, given_up: true, words: 三次无人接听}
    - {after: 1m, by: caller, do: judged}
  heard_and_agreed:
    - {after: 3m, by: desk, do: registered}
    - {after: 6m, by: desk, do: assigned, person: $grid, words: 先去听一听}
    - {after: 90m, by: grid, do: stepped, step: hear, words: 两边的话都听了}
    - {after: 30m, by: desk, do: assigned, person: $mediator, words: 请宋大姐来调}
    - {on: "d+1 09:00~2h", by: mediator, do: stepped, step: mediate, result: agreed, words: 说到一处了}
    - {after: 40m, by: mediator, do: stepped, step: agreement, evidence: [{kind: agreement, words: 双方签字的调解协议书}]}
    - {after: 30m, by: desk, do: resolved, code: agreed}
  looked_at: # a hazard, up to the day by which it is to be put right
    - {after: 10m, by: desk, do: registered}
    - {after: 8m, by: desk, do: assigned, person: $grid}
    - {after: 2h, by: grid, do: stepped, step: inspect, result: confirmed, words: 属实}
    - {after: 10m, by: grid, do: stepped, step: order, due: "d+3 18:00", words: 限三日内整改}
  answered: # an alarm on which police go out
    - {after: 40s, by: officer, do: accepted}
    - {after: 20s, by: desk, do: registered}
    - {after: 30s, by: desk, do: assigned, person: $officer}
    - {after: 1m, by: officer, do: en_route}
    - {after: 9m, by: officer, do: on_scene}
    - {after: 15m, by: officer, do: feedback, words: 现场已控制}

courses:
  # ── quarrels ──
  settled:
    of: dispute
    say: 网格员先听，宋大姐第二天调成，签协议，第三天核查回访 / heard, mediated the next day, agreed
    by: villager
    ends: judged
    steps: [{go: heard_and_agreed}, {go: satisfied}]
  settled_both:
    of: dispute
    say: 调成后两边都请来评 / agreed, and both sides give their verdict
    by: villager
    ends: judged
    steps: [{go: heard_and_agreed}, {go: both_sides}]
  settled_partly:
    of: dispute
    say: 调成了，报的人嫌慢 / agreed, and the reporter found it slow
    by: kiosk
    ends: judged
    steps: [{go: heard_and_agreed}, {go: partly}]
  settled_quiet:
    of: dispute
    say: 调成了，问起来不愿多说 / agreed, and rather no opinion
    by: informant
    ends: judged
    steps: [{go: heard_and_agreed}, {go: no_opinion}]
  settled_no_answer:
    of: dispute
    say: 调成了，三次电话都没人接 / agreed, and nobody answers the telephone
    by: villager
    ends: judged
    steps: [{go: heard_and_agreed}, {go: nobody_answers}]
  parted:
    of: dispute
    say: 拌嘴，网格员当场劝开，当天撤回 / parted on the spot, withdrawn the same day
    by: villager
    ends: judged
    steps:
      - {after: 2m, by: desk, do: registered}
      - {after: 2m, by: desk, do: assigned, person: $grid}
      - {after: 25m, by: grid, do: stepped, step: hear, words: 拌了几句嘴，都消了气}
      - {after: 15m, by: desk, do: resolved, code: withdrawn, words: 双方自己和好，撤回}
      - {go: same_day}
  village_parts:
    of: dispute
    say: 拌嘴，网格员在手机上看到，去劝开；派出所没有人经手 / parted by the village itself, no desk has a hand in it
    by: villager
    ends: judged
    steps:
      - {after: 1m, by: villager, do: asked, answers: {blows: "no", first: village}}
      - {after: 3m, by: grid, do: accepted}
      - {after: 25m, by: grid, do: stepped, step: hear, words: 拌了几句嘴，都消了气}
      - {after: 15m, by: grid, do: feedback, words: 双方自己和好，撤回, done: withdrawn}
      - {go: same_day}
  village_settles:
    of: dispute
    say: 网格员先听，村干部说和，签协议；派出所没有人经手 / settled by the village itself, no desk has a hand in it
    by: villager
    ends: judged
    steps:
      - {after: 1m, by: villager, do: asked, answers: {about: neighbours, blows: "no", first: village}}
      - {after: 9m, by: grid, do: accepted}
      - {after: 1h, by: grid, do: stepped, step: hear}
      - {after: 1h, by: cadre, do: stepped, step: mediate, result: agreed}
      - {after: 20m, by: cadre, do: stepped, step: agreement, evidence: [{kind: agreement, words: 口头协议，村委会记录}]}
      - {after: 10m, by: grid, do: feedback, words: 两边都认可, done: agreed}
      - {go: satisfied}
  parted_by_grid_leader:
    of: dispute
    say: 信息员报的，劝开，第二天回访 / told by an informant, parted
    by: informant
    ends: judged
    steps:
      - {after: 5m, by: desk, do: registered}
      - {after: 5m, by: desk, do: assigned, person: $grid}
      - {after: 50m, by: grid, do: feedback, words: 到了，正在劝}
      - {after: 30m, by: grid, do: stepped, step: hear}
      - {after: 20m, by: desk, do: resolved, code: withdrawn, words: 当面握手言和}
      - {go: satisfied}
  talked_twice:
    of: dispute
    say: 头一回没说拢，隔天再调，成了 / no agreement at first, agreed another day
    by: villager
    ends: judged
    steps:
      - {after: 4m, by: desk, do: registered}
      - {after: 5m, by: desk, do: assigned, person: $mediator}
      - {after: 3h, by: mediator, do: stepped, step: mediate, result: agreed, refused: lacking} # nobody heard both sides yet
      - {after: 20m, by: mediator, do: stepped, step: hear, words: 先分开听}
      - {on: "d+1 14:00~2h", by: mediator, do: stepped, step: mediate, result: again, words: 都在气头上，改天}
      - {on: "d+2 09:00~2h", by: mediator, do: stepped, step: mediate, result: agreed}
      - {after: 50m, by: mediator, do: stepped, step: agreement, evidence: [{kind: agreement, words: 协议一式三份}]}
      - {after: 1h, by: desk, do: resolved, code: agreed}
      - {go: satisfied}
  cadre_settles:
    of: dispute
    say: 村干部在村里说和 / settled in the village by its cadre
    by: villager
    ends: judged
    steps:
      - {after: 6m, by: desk, do: registered}
      - {after: 5m, by: desk, do: asked, answers: {about: neighbours, blows: "no"}}
      - {after: 2m, by: desk, do: assigned, person: $cadre}
      - {after: 2h, by: cadre, do: stepped, step: hear}
      - {after: 1h, by: cadre, do: stepped, step: mediate, result: agreed}
      - {after: 20m, by: cadre, do: stepped, step: agreement, evidence: [{kind: agreement, words: 口头协议，村委会记录}]}
      - {after: 40m, by: desk, do: resolved, code: agreed}
      - {go: satisfied}
  kept:
    of: dispute
    say: 签了协议，过几天回访已履行再办结 / resolved when the agreement was seen to be kept
    by: villager
    ends: judged
    steps:
      - {after: 3m, by: desk, do: registered}
      - {after: 5m, by: desk, do: assigned, person: $mediator}
      - {after: 2h, by: mediator, do: stepped, step: hear}
      - {on: "d+1 09:30~2h", by: mediator, do: stepped, step: mediate, result: agreed}
      - {after: 30m, by: mediator, do: stepped, step: agreement, evidence: [{kind: agreement, words: 三日内清走、赔付}]}
      - {on: "d+3 15:00~2h", by: mediator, do: stepped, step: revisit, result: kept, words: 已照协议做了}
      - {after: 30m, by: desk, do: resolved, code: agreed}
      - {go: satisfied}
  to_court:
    of: dispute
    say: 调不成，报到镇里，引导仲裁或诉讼 / no agreement, to arbitration or court
    by: kiosk
    ends: judged
    steps:
      - {after: 5m, by: desk, do: registered}
      - {after: 4m, by: desk, do: asked, answers: {about: wages}}
      - {after: 1m, by: desk, do: level_changed, level: township, reason: 涉及多人，村里调不了}
      - {after: 2m, by: desk, do: assigned, person: $mediator}
      - {after: 30m, by: desk, do: resolved, code: agreed, refused: lacking} # nobody heard both sides yet
      - {after: 210m, by: mediator, do: stepped, step: hear}
      - {on: "d+1 09:00~2h", by: mediator, do: stepped, step: mediate, result: failed, words: 差距太大}
      - {after: 40m, by: desk, do: resolved, code: court, words: 告知仲裁途径，帮填申请}
      - {go: partly}
  blows:
    of: dispute
    say: 动了手，民警同去 / blows, an officer comes along
    by: villager
    called: true
    ends: judged
    steps:
      - {after: 1m, by: desk, do: registered}
      - {after: 1m, by: desk, do: graded, grade: 3, reason: 已动手}
      - {after: 1m, by: desk, do: assigned, person: $officer}
      - {after: 25m, by: officer, do: stepped, step: hear, words: 轻微推搡，无人受伤}
      - {after: 1h, by: officer, do: stepped, step: mediate, result: agreed}
      - {on: "d+1 10:00~1h", by: mediator, do: stepped, step: agreement, refused: unknown_incident} # nobody sent her yet
      - {after: 5m, by: desk, do: assigned, person: $mediator}
      - {after: 30m, by: mediator, do: stepped, step: agreement, evidence: [{kind: agreement, words: 赔礼道歉，承担医药费}]}
      - {after: 20m, by: desk, do: resolved, code: agreed}
      - {go: satisfied}
  returned:
    of: dispute
    say: 网格员退回：是亲戚；另派村干部 / given back, dispatched anew
    by: villager
    ends: judged
    steps:
      - {after: 4m, by: desk, do: registered}
      - {after: 3m, by: desk, do: assigned, person: $grid}
      - {after: 20m, by: grid, do: returned, reason: 当事人是我亲戚，请另派}
      - {after: 10m, by: desk, do: assigned, person: $mediator}
      - {after: 2h, by: mediator, do: stepped, step: hear}
      - {on: "d+1 10:00~2h", by: mediator, do: stepped, step: mediate, result: agreed}
      - {after: 30m, by: mediator, do: stepped, step: agreement, evidence: [{kind: agreement, words: 协议书}]}
      - {after: 20m, by: desk, do: resolved, code: agreed}
      - {go: satisfied}
  unsatisfied:
    of: dispute
    say: 群众不满意，重办，换人核查 / not satisfied, opened again, checked by another
    by: villager
    ends: judged
    steps:
      - {go: heard_and_agreed}
      - {on: "d+1 09:00~2h", by: checker, do: verified, passed: true}
      - {on: "d+0 15:00~1h", by: caller, do: followed_up, reached: true}
      - {after: 1m, by: caller, do: judged, refused: lacking} # no verdict yet
      - {after: 5m, by: caller, do: rated, party: reporter, satisfaction: unsatisfied, words: 说好的没有做}
      - {after: 1m, by: caller, do: judged} # opens it again
      - {on: "d+1 09:00~1h", by: desk, do: assigned, person: $mediator}
      - {after: 1h, by: mediator, do: stepped, step: hear}
      - {after: 1h, by: mediator, do: stepped, step: mediate, result: agreed}
      - {after: 30m, by: mediator, do: stepped, step: agreement, evidence: [{kind: agreement, words: 补充协议，写明日期}]}
      - {after: 1h, by: desk, do: resolved, code: agreed}
      - {on: "d+1 09:00~1h", by: checker, do: verified, passed: true, refused: involved} # who checked it once
      - {after: 10m, by: checker2, do: verified, passed: true, words: 到两家都看了}
      - {on: "d+0 15:00~1h", by: caller, do: followed_up, reached: true}
      - {after: 3m, by: caller, do: rated, party: reporter, satisfaction: satisfied}
      - {after: 1m, by: caller, do: judged}
  check_failed:
    of: dispute
    say: 核查没通过，补做了再核 / not passed, done over
    by: kiosk
    ends: judged
    steps:
      - {go: heard_and_agreed}
      - {after: 20m, by: desk, do: verified, passed: true, refused: involved} # his own work
      - {on: "d+1 09:30~2h", by: checker, do: verified, passed: false, words: 一方说没见过协议}
      - {after: 30m, by: desk, do: assigned, person: $mediator}
      - {after: 2h, by: mediator, do: stepped, step: hear}
      - {after: 1h, by: mediator, do: stepped, step: mediate, result: agreed}
      - {after: 20m, by: mediator, do: stepped, step: agreement, evidence: [{kind: agreement, words: 当面念了再签}]}
      - {after: 20m, by: desk, do: resolved, code: agreed}
      - {on: "d+1 10:00~1h", by: checker2, do: verified, passed: true}
      - {on: "d+0 14:30~1h", by: caller, do: followed_up, reached: true}
      - {after: 2m, by: caller, do: rated, party: reporter, satisfaction: satisfied}
      - {after: 1m, by: caller, do: judged}
  not_ours:
    of: dispute
    say: 已在法院，不予受理 / void, it is before the court already
    by: villager
    ends: void
    steps:
      - {after: 30m, by: desk, do: registered, void: true, reason: 已在法院审理}
      - {after: 5m, by: desk, do: assigned, person: $grid, refused: ended}
  taken_back:
    of: dispute
    say: 报错了，本人撤，值班员撤销 / taken back by who reported it
    by: villager
    ends: cancelled
    steps:
      - {after: 20m, by: villager, do: cancelled, reason: 不用了, refused: forbidden}
      - {after: 1m, by: villager, do: cancel_requested, reason: 家里自己说开了}
      - {after: 10m, by: desk, do: cancelled, reason: 本人要求撤销}
  told_twice:
    of: dispute
    say: 同一件事又有人报，并案 / the same matter told by another, merged
    by: informant
    ends: merged
    steps:
      - {after: 8m, by: desk, do: merged, into: $same, reason: 同一件事}
  parties_away:
    of: dispute
    say: 一方在外打工，月底才回 / one side is away at work
    by: villager
    ends: handling
    because: 一方外出务工，下月初回村再调 / one side is away until next month
    overdue: 1
    steps:
      - {after: 5m, by: desk, do: registered}
      - {after: 5m, by: desk, do: assigned, person: $mediator}
      - {on: "d+1 10:00~2h", by: mediator, do: feedback, words: 一方在天津打工，约了下月初回来谈}
  just_begun:
    of: dispute
    say: 月底才报的，约在下月初调 / told at the end of the month, to be mediated in the next
    by: villager
    ends: handling
    because: 已听取双方，约在下月初调解 / both sides heard, mediation next month
    steps:
      - {after: 5m, by: desk, do: registered}
      - {after: 5m, by: desk, do: assigned, person: $mediator}
      - {after: 2h, by: mediator, do: stepped, step: hear}
  in_instalments:
    of: dispute
    say: 签了分期，下月付清再办结，超期督办后由中心解除 / paid in instalments, due next month
    by: villager
    ends: handling
    because: 协议分期履行，下月付清后办结 / the agreement is kept in instalments, the last next month
    overdue: 1
    steps:
      - {after: 5m, by: desk, do: registered}
      - {after: 5m, by: desk, do: assigned, person: $mediator}
      - {after: 3h, by: mediator, do: stepped, step: hear}
      - {on: "d+1 09:00~1h", by: mediator, do: stepped, step: mediate, result: agreed}
      - {after: 40m, by: mediator, do: stepped, step: agreement, evidence: [{kind: agreement, words: 分两期付清}]}
      - {on: "d+8 15:00~1h", by: centre, do: supervised, lifted: true, overdue: true, reason: 按协议下月付清}

  # ── hazards ──
  rectified:
    of: fire_hazard
    say: 查看、限期、按期整改、复查 / put right in time
    by: informant
    ends: judged
    steps:
      - {go: looked_at}
      - {on: "d+2 15:00~2h", by: grid, do: stepped, step: recheck, result: rectified, evidence: [{kind: photo, sha256: "4b227777d4dd1fc61c6f884f48641d02b4d121d3fd328cb08b5531fcacdabf8a"}]}
      - {after: 30m, by: desk, do: resolved, code: rectified}
      - {go: satisfied}
  rectified_at_once:
    of: fire_hazard
    say: 当场清走 / put right on the spot
    by: kiosk
    ends: judged
    steps:
      - {go: looked_at}
      - {after: 1h, by: desk, do: resolved, code: rectified, refused: lacking} # nobody checked it again
      - {after: 30m, by: grid, do: stepped, step: recheck, result: rectified, refused: lacking} # without a picture
      - {after: 2m, by: grid, do: stepped, step: recheck, result: rectified, evidence: [{kind: photo, sha256: "ef2d127de37b942baad06145e54b0c619a1f22327b2ebbcfbec78f5564afe39d"}]}
      - {after: 10m, by: desk, do: resolved, code: rectified}
      - {go: satisfied}
  rectified_late:
    of: fire_hazard
    say: 到期没改，督办，再限期，改了 / not put right in time, supervised, put right
    by: informant
    ends: judged
    overdue: 1
    steps:
      - {go: looked_at}
      - {on: "d+5 10:00~2h", by: grid, do: stepped, step: recheck, result: not_yet, evidence: [{kind: photo, sha256: "e7f6c011776e8db7cd330b54174fd76f7d0216b612387a5ffcfb81e6f0919683"}]}
      - {after: 20m, by: grid, do: stepped, step: order, due: "d+3 18:00", words: 再限三日，逾期报镇里}
      - {on: "d+2 09:30~2h", by: grid, do: stepped, step: recheck, result: rectified, evidence: [{kind: photo, sha256: "7902699be42c8a8e46fbbb4501726517e86b22c56a189f7625a6da49081b2451"}]}
      - {after: 1h, by: centre, do: supervised, lifted: true, overdue: true, reason: 已整改}
      - {after: 10m, by: desk, do: resolved, code: rectified}
      - {go: partly}
  no_hazard:
    of: fire_hazard
    say: 看了，不属实 / looked at, and nothing there
    by: villager
    ends: judged
    steps:
      - {after: 20m, by: desk, do: registered}
      - {after: 5m, by: desk, do: assigned, person: $grid}
      - {after: 1h, by: grid, do: stepped, step: inspect, result: unfounded, words: 闻到的是熬漆味，已散}
      - {after: 20m, by: desk, do: resolved, code: unfounded}
      - {go: same_day}
  handed_on:
    of: fire_hazard
    say: 归主管部门，移交 / the department's, handed over
    by: informant
    ends: judged
    steps:
      - {after: 15m, by: desk, do: registered}
      - {after: 5m, by: desk, do: assigned, person: $grid}
      - {after: 3h, by: grid, do: stepped, step: inspect, result: confirmed}
      - {after: 20m, by: desk, do: level_changed, level: township, reason: 企业内部，归应急办}
      - {on: "d+1 09:00~1h", by: desk, do: resolved, code: handed_department, words: 移交函已送应急办}
      - {go: satisfied}
  works_given_back:
    of: fire_hazard
    say: 网格员退回：企业内部进不去；派辅警 / given back, inside a works
    by: kiosk
    ends: judged
    steps:
      - {after: 10m, by: desk, do: registered}
      - {after: 5m, by: desk, do: assigned, person: $grid}
      - {after: 1h, by: grid, do: returned, reason: 院里锁着，进不去，请派出所去}
      - {after: 10m, by: desk, do: assigned, person: $officer}
      - {on: "d+1 09:00~2h", by: officer, do: stepped, step: inspect, result: confirmed}
      - {after: 5m, by: officer, do: stepped, step: order, due: "d+4 18:00"}
      - {on: "d+3 10:00~2h", by: officer, do: stepped, step: recheck, result: rectified, evidence: [{kind: photo, sha256: "2c624232cc2b1e8a9c7d10a3d2b1f1c0a7e6b7f0dfe9c2be0a6b7fd6d4b0b2d5"}]}
      - {after: 20m, by: desk, do: resolved, code: rectified}
      - {go: satisfied}
  due_next_month:
    of: fire_hazard
    say: 线路改造，限期在下月 / to be put right by next month
    by: informant
    ends: handling
    because: 整改期限在下月 / the day by which it is to be put right is next month
    overdue: 1
    steps:
      - {after: 15m, by: desk, do: registered}
      - {after: 5m, by: desk, do: assigned, person: $grid}
      - {after: 2h, by: grid, do: stepped, step: inspect, result: confirmed, words: 要重新布线}
      - {after: 10m, by: grid, do: stepped, step: order, due: "d+20 18:00", words: 限下月整改}
  due_late:
    of: fire_hazard
    say: 月中以后才限期的改造，下月到期 / to be put right by next month
    by: informant
    ends: handling
    because: 整改期限在下月 / the day by which it is to be put right is next month
    steps:
      - {after: 15m, by: desk, do: registered}
      - {after: 5m, by: desk, do: assigned, person: $grid}
      - {after: 2h, by: grid, do: stepped, step: inspect, result: confirmed, words: 要停工改造}
      - {after: 10m, by: grid, do: stepped, step: order, due: "d+20 18:00", words: 限下月整改}
  hazard_told_twice:
    of: fire_hazard
    say: 同一处又报，并案 / the same place told again, merged
    by: villager
    ends: merged
    steps:
      - {after: 15m, by: desk, do: merged, into: $same, reason: 同一处}
  lock_mended:
    of: security_hazard
    say: 治安隐患，按期整改 / a security hazard, put right in time
    by: informant
    ends: judged
    steps:
      - {go: looked_at}
      - {on: "d+2 09:30~2h", by: grid, do: stepped, step: recheck, result: rectified, evidence: [{kind: photo, sha256: "19581e27de7ced00ff1ce50b2047e7a567c76b1cbaebabe5ef03f7c3017bb5b7"}]}
      - {after: 30m, by: desk, do: resolved, code: rectified}
      - {go: satisfied}
  lock_unfounded:
    of: security_hazard
    say: 去看了，没有 / looked at, unfounded
    by: villager
    ends: judged
    steps:
      - {after: 20m, by: desk, do: registered}
      - {after: 5m, by: desk, do: assigned, person: $aux}
      - {after: 1h, by: aux, do: stepped, step: inspect, result: unfounded}
      - {after: 20m, by: desk, do: resolved, code: unfounded}
      - {go: no_opinion}
  lock_not_a_matter:
    of: security_hazard
    say: 说不清地方，不予受理 / void, no place could be told
    by: kiosk
    ends: void
    steps: [{after: 1h, by: desk, do: registered, void: true, reason: 地点不清，联系不上}]

  # ── services and visits ──
  booked:
    of: service
    say: 站上预约，约好上门，办了 / booked, appointed, served
    by: villager
    ends: judged
    steps:
      - {after: 1m, by: villager, do: wished, at: "d+1 09:30", words: 上午都在家}
      - {after: 20m, by: desk, do: registered}
      - {after: 2m, by: desk, do: appointed, at: "d+1 09:30", until: "d+1 11:00"}
      - {after: 1m, by: desk, do: assigned, person: $grid}
      - {on: "d+1 09:40~1h", by: grid, do: feedback, words: 已上门办理}
      - {after: 30m, by: desk, do: resolved, code: served}
      - {go: satisfied}
  served_today:
    of: service
    say: 当天办了 / served the same day
    by: kiosk
    ends: judged
    steps:
      - {after: 10m, by: desk, do: registered}
      - {after: 5m, by: desk, do: assigned, person: $grid}
      - {after: 90m, by: grid, do: feedback, words: 帮着在手机上办好了}
      - {after: 20m, by: desk, do: resolved, code: served}
      - {go: same_day}
  passed_on:
    of: service
    say: 转经办单位 / passed to who does it
    by: villager
    ends: judged
    steps:
      - {after: 15m, by: desk, do: registered}
      - {after: 30m, by: desk, do: resolved, code: referred, words: 转民政所，已告知电话}
      - {go: satisfied}
  not_possible:
    of: service
    say: 不符合条件，说明了 / not possible, and said why
    by: villager
    ends: judged
    steps:
      - {after: 15m, by: desk, do: registered}
      - {after: 2h, by: desk, do: resolved, code: not_possible, words: 年龄不到，已当面说明}
      - {go: partly}
  not_needed:
    of: service
    say: 又不用了 / taken back
    by: villager
    ends: cancelled
    steps:
      - {after: 15m, by: desk, do: registered}
      - {after: 2h, by: villager, do: cancel_requested, reason: 孩子回来办了}
      - {after: 20m, by: desk, do: cancelled, reason: 本人不需要了}
  booked_next_month:
    of: service
    say: 约在下月初 / appointed for the next month
    by: villager
    ends: dispatched
    because: 约在下月初上门 / the appointment is next month
    steps:
      - {after: 15m, by: desk, do: registered}
      - {after: 5m, by: desk, do: appointed, at: "d+4 09:00"}
      - {after: 1m, by: desk, do: assigned, person: $grid}
  visited:
    of: visit
    say: 入户走访，当面答复 / visited
    by: desk
    source: counter
    ends: judged
    steps:
      - {after: 5m, by: desk, do: registered}
      - {after: 1m, by: desk, do: assigned, person: $grid}
      - {after: 3h, by: desk, do: resolved, code: visited, refused: lacking} # nobody has been there
      - {after: 10m, by: grid, do: stepped, step: visit, result: home, words: 见到本人，情况都好}
      - {after: 1h, by: desk, do: resolved, code: visited}
      - {go: satisfied}
  nobody_home:
    of: visit
    say: 去了没人 / nobody at home
    by: desk
    source: counter
    ends: judged
    steps:
      - {after: 5m, by: desk, do: registered}
      - {after: 1m, by: desk, do: assigned, person: $grid}
      - {after: 3h, by: grid, do: stepped, step: visit, result: absent, words: 锁着门，邻居说去县城看病}
      - {after: 1h, by: desk, do: resolved, code: absent}
      - {go: no_opinion}
  walked:
    of: inspection
    say: 按路线巡了一遍 / a round was walked
    by: desk
    source: counter
    ends: judged
    steps:
      - {after: 1m, by: desk, do: registered}
      - {after: 1m, by: desk, do: assigned, person: $grid}
      - {after: 2h, by: grid, do: stepped, step: walk, result: fine, words: 路线走完，无异常}
      - {after: 30m, by: desk, do: resolved, code: walked}
      - {go: same_day}
  delivered:
    of: assistance
    say: 送达文书，有回执 / a document was delivered, with a receipt
    by: desk
    source: counter
    ends: judged
    steps:
      - {after: 5m, by: desk, do: registered}
      - {after: 5m, by: desk, do: assigned, person: $grid}
      - {after: 3h, by: grid, do: stepped, step: deliver, result: self, words: 本人签收, refused: lacking} # no receipt
      - {after: 30m, by: grid, do: stepped, step: deliver, result: self, words: 本人签收, evidence: [{kind: receipt, words: 送达回执}]}
      - {after: 30m, by: desk, do: resolved, code: delivered}
      - {go: satisfied}
  lamp:
    of: public_facility
    say: 路灯、井盖，修好了 / repaired
    by: villager
    ends: judged
    steps:
      - {after: 20m, by: desk, do: registered}
      - {after: 10m, by: desk, do: assigned, person: $grid}
      - {after: 1h, by: grid, do: feedback, words: 已围挡，报了修}
      - {on: "d+1 15:00~2h", by: grid, do: feedback, words: 修好了}
      - {after: 30m, by: desk, do: resolved, code: repaired, words: 已修复}
      - {go: satisfied}
  road:
    of: public_facility
    say: 归交通局，移交 / handed to the department
    by: informant
    ends: judged
    steps:
      - {after: 20m, by: desk, do: registered}
      - {after: 2h, by: desk, do: resolved, code: handed_department, words: 已报县交通局}
      - {go: no_opinion}

  # ── alarms ──
  brawl:
    of: security
    say: 打架，民警处置 / a brawl, handed to the police
    by: kiosk
    called: true
    ends: judged
    steps:
      - {go: answered}
      - {after: 1h, by: desk, do: resolved, code: handed_police, words: 双方带回派出所}
      - {go: satisfied}
  crash:
    of: traffic
    say: 小碰撞，志愿者护着，双方协商 / a small crash, settled between the two
    by: kiosk
    ends: judged
    steps:
      - {after: 30s, by: volunteer, do: accepted}
      - {after: 1m, by: desk, do: registered}
      - {after: 30s, by: volunteer, do: cancelled, reason: 没事了, refused: forbidden}
      - {after: 6m, by: volunteer, do: on_scene}
      - {after: 3m, by: volunteer, do: feedback, words: 没人受伤，已摆三角牌}
      - {after: 20m, by: desk, do: stood_down, reason: 已挪车}
      - {after: 10m, by: desk, do: resolved, code: settled, words: 双方自行协商}
      - {go: same_day}
  transfer_stopped:
    of: fraud
    say: 劝住了，没转 / stopped before paying
    by: villager
    ends: judged
    steps:
      - {after: 1m, by: desk, do: registered}
      - {after: 30s, by: desk, do: asked, answers: {paid: "no"}}
      - {after: 30s, by: desk, do: assigned, person: $officer}
      - {after: 12m, by: officer, do: feedback, words: 当面劝停，关了屏幕共享}
      - {after: 20m, by: desk, do: resolved, code: stopped, words: 未转账}
      - {go: satisfied}
  money_gone:
    of: fraud
    say: 已转账，移交 / the money is gone, handed to the police
    by: villager
    called: true
    ends: judged
    steps:
      - {after: 1m, by: desk, do: registered}
      - {after: 30s, by: desk, do: asked, answers: {paid: "yes"}}
      - {after: 30s, by: desk, do: assigned, person: $officer}
      - {after: 10m, by: officer, do: feedback, words: 已报止付，做笔录}
      - {after: 2h, by: desk, do: resolved, code: handed_police, words: 立案侦办}
      - {go: partly}
  helped:
    of: help
    say: 有人求助，志愿者去了 / somebody asked for help
    by: kiosk
    ends: judged
    steps:
      - {after: 40s, by: volunteer, do: accepted}
      - {after: 1m, by: desk, do: registered}
      - {after: 8m, by: volunteer, do: on_scene}
      - {after: 20m, by: volunteer, do: feedback, words: 已帮到家}
      - {after: 10m, by: desk, do: resolved, code: dealt_with, words: 现场处置完毕}
      - {go: same_day}
  false_alarm:
    of: help
    say: 小孩按着玩，撤销 / pressed in play, cancelled
    by: kiosk
    ends: cancelled
    steps:
      - {after: 40s, by: volunteer, do: accepted}
      - {after: 1m, by: kiosk, do: cancel_requested, reason: 小孩按的}
      - {after: 1m, by: desk, do: cancelled, reason: 误按}
  stranger:
    of: suspicious
    say: 可疑人员，核实没事 / someone suspicious, checked and unfounded
    by: kiosk
    ends: judged
    steps:
      - {go: answered}
      - {after: 10m, by: desk, do: resolved, code: unfounded, words: 收旧家电的，已登记}
      - {go: satisfied}
  behind_doors:
    of: domestic_violence
    say: 家庭暴力，封存，只有民警知道 / domestic violence, sealed
    by: desk
    source: phone
    called: true
    ends: judged
    steps:
      - {after: 20s, by: volunteer, do: accepted, refused: unknown_incident} # nobody of the public side knows of it
      - {go: answered}
      - {after: 2h, by: desk, do: resolved, code: handed_police, words: 出具告诫书}
      - {go: satisfied}
  collapsed:
    of: emergency
    say: 突发，志愿者先到，120接走 / an emergency, handed to the ambulance
    by: kiosk
    called: true
    ends: judged
    steps:
      - {after: 10s, by: desk, do: registered}
      - {after: 10s, by: volunteer, do: accepted}
      - {after: 20s, by: desk, do: graded, grade: 1}
      - {after: 4m, by: volunteer, do: on_scene}
      - {after: 2m, by: volunteer, do: feedback, words: 有呼吸，正在按压}
      - {after: 12m, by: desk, do: resolved, code: handed_service, words: 120接走}
      - {go: satisfied}
  fire:
    of: fire
    say: 起火，扑灭 / a fire, put out
    by: kiosk
    called: true
    ends: judged
    steps:
      - {after: 10s, by: desk, do: registered}
      - {after: 10s, by: volunteer, do: accepted}
      - {after: 10s, by: desk, do: graded, grade: 2, reason: 柴垛，远离住房}
      - {after: 20s, by: officer, do: accepted}
      - {after: 5m, by: volunteer, do: on_scene}
      - {after: 4m, by: officer, do: on_scene}
      - {after: 2m, by: officer, do: feedback, words: 火势已控制}
      - {after: 20m, by: desk, do: stood_down, reason: 已扑灭}
      - {after: 30m, by: desk, do: resolved, code: handed_service, words: 消防已到，余火清完}
      - {go: satisfied}
  smoke_again:
    of: fire
    say: 同一处火又有人报，并案 / the same fire told by another, merged
    by: villager
    ends: merged
    steps:
      - {after: 40s, by: desk, do: merged, into: $same, reason: 同一处火}
  found:
    of: missing
    say: 走失老人，村民看见，找回 / missing, seen, found
    by: kiosk
    called: true
    ends: judged
    steps:
      - {after: 20s, by: volunteer, do: accepted}
      - {after: 20s, by: desk, do: registered}
      - {after: 30s, by: desk, do: described, answers: {walks: foot, person: 七十八岁，灰上衣，走路慢}}
      - {after: 2m, by: desk, do: card_updated, card: {what: 老人走失，灰上衣，走路慢, do: 看看沟渠路边，看到就报, dont: 不要大声喊}}
      - {after: 10m, by: volunteer, do: clue, seen: false, place: $here, seen_at: "d+0 10:00", words: 村东没有}
      - {after: 15m, by: informant, do: clue, seen: true, place: $here, seen_at: "d+0 10:10", words: 在桥头坐着}
      - {after: 10m, by: volunteer, do: on_scene}
      - {after: 5m, by: desk, do: stood_down, reason: 人找到了，平安}
      - {after: 20m, by: desk, do: resolved, code: found_safe, words: 已送回家}
      - {go: satisfied}
  led_away:
    of: abduction
    say: 疑似拐骗，半径扩大，村民报线索，找到 / a suspected abduction, clues, found
    by: kiosk
    called: true
    ends: judged
    steps:
      - {after: 20s, by: desk, do: registered}
      - {after: 10s, by: volunteer, do: accepted}
      - {after: 20s, by: desk, do: graded, grade: 1, reason: 疑似正在发生的侵害}
      - {after: 1m, by: desk, do: wave, ring: 3000, reason: 车已离村}
      - {after: 20s, by: desk, do: assigned, person: $officer}
      - {after: 20s, by: officer, do: accepted}
      - {after: 1m, by: officer, do: en_route}
      - {after: 5m, by: volunteer, do: clue, seen: true, place: $here, seen_at: "d+0 15:45", heading: s, words: 白面包车往南去了}
      - {after: 1m, by: volunteer, do: stood_down, reason: 找到了, refused: forbidden} # not for volunteers
      - {after: 12m, by: officer, do: on_scene}
      - {after: 2m, by: officer, do: feedback, words: 是表叔接去上学，已核实，女孩平安}
      - {after: 5m, by: desk, do: stood_down, reason: 人找到，平安}
      - {after: 30m, by: desk, do: resolved, code: found_safe, words: 经核实为亲属，平安}
      - {go: satisfied}
  pressed:
    of: panic
    say: 站点紧急按钮，民警到场，误碰 / the panic button, police go, unfounded
    by: kiosk
    ends: judged
    steps:
      - {after: 15s, by: desk, do: registered}
      - {after: 10s, by: officer, do: accepted}
      - {after: 15s, by: desk, do: assigned, person: $officer}
      - {after: 5m, by: officer, do: on_scene}
      - {after: 3m, by: officer, do: feedback, words: 柜员误碰，一切正常}
      - {after: 10m, by: desk, do: resolved, code: unfounded, words: 误碰}
      - {go: satisfied}
  lost_and_found:
    of: other
    say: 捡到东西，找到失主 / something found was given back
    by: villager
    ends: judged
    steps:
      - {after: 15m, by: desk, do: registered}
      - {after: 5m, by: desk, do: assigned, person: $aux}
      - {after: 2h, by: aux, do: feedback, words: 失主领走了}
      - {after: 20m, by: desk, do: resolved, code: returned, words: 失主签字领走}
      - {go: satisfied}

matters:
  # ── day 1, a market day ──
  - 1 06:50 walked xinzhuang 早巡，主街、小学门口、打谷场
  - 1 07:40 parted hancun 集市抢摊位，卖菜的和卖布的吵起来
  - 1 08:12 settled xinzhuang =drip 东家房檐滴水，流进西家院里
  - 1 08:40 rectified hancun 集市西头，电动车在过道充电
  - 1 09:05 visited nanshi 独居老人赵奶奶，问问降压药够不够
  - 1 09:30 village_parts zhangyong 晒粮占道，两家在路口拌嘴
  - 1 10:15 booked chaizhuangzi 给卧床老人办残疾证换证
  - 1 10:50 told_twice xinzhuang ^drip 西家也来说房檐滴水的事
  - 1 11:20 brawl hancun 集市上因为秤不准打起来
  - 1 13:35 settled_partly nanshi 儿媳嫌公公把鸡养在正房
  - 1 14:20 settled_both dongying 地头三尺田埂，两家都说是自己的
  - 1 15:10 rectified_at_once beicaojiawu 家具厂门口木料堵住消防通道
  - 1 15:50 lamp zhangyong 村口路灯不亮
  - 1 16:45 village_settles xinzhuang 羊啃了邻家菜地
  - 1 17:30 lock_mended chaizhuangzi 村外变压器房门锁坏了
  - 1 19:10 kept zhangyong 麦秸堆在别人墙根
  - 1 20:30 crash hancun 两轮电动车刮了面包车
  # ── day 2 ──
  - 2 07:55 settled nancaojiawu 楼上漏水，泡了楼下天花板
  - 2 08:20 served_today hancun 不会用手机交医保
  - 2 08:45 rectified zhangyong 液化气瓶放在灶台下
  - 2 09:00 visited xinzhuang 退役老兵何大爷
  - 2 09:25 to_court beicaojiawu 家具厂欠三个工人两月工资
  - 2 10:10 village_parts xinzhuang 孩子打架，两家大人对骂
  - 2 10:40 delivered dongying 法院传票，送达本人
  - 2 11:15 no_hazard nanshi 说邻居家有煤气味
  - 2 14:05 settled zhangyong 盖房搭架子，压了邻家的瓦
  - 2 14:50 returned xinzhuang 两兄弟为老人轮住争执
  - 2 15:30 rectified_late dongying =straw 粮库旁堆了两垛玉米秸
  - 2 16:20 transfer_stopped hancun 老两口要给“公安”转账
  - 2 17:05 settled_quiet chaizhuangzi 彩礼退还，两家谈不拢
  - 2 18:40 parted_by_grid_leader zhangyong 广场舞音响太响
  - 2 19:30 road dongying 县道塌了一块，积水
  - 2 21:10 helped xinzhuang 醉酒躺在路边
  # ── day 3 ──
  - 3 07:30 settled hancun 垃圾桶放谁家门口
  - 3 08:05 passed_on nanshi 问低保怎么申请
  - 3 08:50 lock_unfounded zhangyong 有人说院墙外有脚印
  - 3 09:20 blows xinzhuang 争宅基地边界动了手
  - 3 09:45 rectified chaizhuangzi 养鸡场电线老化裸露
  - 3 10:30 unsatisfied nanshi 排水沟堵了，互相推
  - 3 11:05 booked zhangyong 高龄补贴认证，腿脚不便
  - 3 13:40 settled xianrenqiao 借了农机弄坏了不赔
  - 3 14:15 handed_on beicaojiawu 油漆车间没有防爆灯
  - 3 15:00 talked_twice dongying 承包地转租，租金算不到一处
  - 3 15:45 visited zhangyong 留守儿童小杰家
  - 3 16:30 settled_no_answer hancun 店铺招牌挡了隔壁
  - 3 17:20 lamp xinzhuang 井盖松动，过车响
  - 3 18:15 settled xinzhuang 狗半夜叫，邻居睡不好
  - 3 19:40 stranger chaizhuangzi 生面孔挨家敲门
  - 3 20:50 taken_back zhangyong 夫妻吵架，说要离婚
  # ── day 4 ──
  - 4 06:55 walked hancun 早巡，集市、卫生院、东街
  - 4 08:10 settled nanshi 树枝伸过墙，果子掉一地
  - 4 08:35 works_given_back beicaojiawu 厂区宿舍私拉电线
  - 4 09:15 not_possible hancun 五十八岁想办老年证
  - 4 09:50 settled_both xinzhuang 共用山墙，一家要拆一家不让
  - 4 10:25 rectified nancaojiawu 网吧安全出口上锁
  - 4 10:30 found xinzhuang 老人早饭后出门没回来
  - 4 11:30 parted dongying 浇地抢水
  - 4 14:00 settled hancun 理发店烫坏头发
  - 4 14:40 check_failed zhangyong 父亲的地三兄弟怎么分
  - 4 15:25 served_today xinzhuang 帮老人取包裹
  - 4 16:10 due_next_month hancun 老街商铺线路全是明线
  - 4 16:55 cadre_settles dongying 猪圈臭味，下风口几家有意见
  - 4 18:05 settled_partly hancun 装修噪声，午休也不停
  - 4 19:20 behind_doors nanshi 女方来电，丈夫酒后动手
  - 4 20:15 village_parts zhangyong 打牌输了钱吵
  # ── day 5 ──
  - 5 07:45 settled chaizhuangzi 小孩砸了人家玻璃
  - 5 08:30 visited dongying 大病户老孙家
  - 5 09:10 rectified xinzhuang 棉门帘挡住小卖部出口
  - 5 09:40 kept nanshi 滴灌管压坏了青苗
  - 5 10:20 not_ours hancun 离婚后财产，已经在打官司
  - 5 11:00 settled xinzhuang 借八千块钱不还
  - 5 13:50 hazard_told_twice dongying ^straw 粮库旁那两垛秸秆还在
  - 5 14:10 rectified nanshi 麻将室门口焊了铁栅
  - 5 14:30 settled_quiet nanshi 婆媳为带孩子闹
  - 5 15:15 nobody_home xinzhuang 入户问种地补贴
  - 5 16:00 talked_twice nancaojiawu 合伙跑运输，散伙分账
  - 5 16:40 lock_mended zhangyong 学校后墙豁口
  - 5 17:35 parted_by_grid_leader xinzhuang 两家为停车骂街
  - 5 18:50 money_gone hancun 刷单被骗一万二
  - 5 19:30 settled zhangyong 油烟机对着邻居窗户
  - 5 20:10 served_today nanshi 帮打印准考证
  - 5 20:40 false_alarm zhangyong 站上按钮被小孩按了
  # ── day 6 ──
  - 6 08:00 settled hancun 租房押金不退
  - 6 08:25 booked xinzhuang 给聋哑人办社保卡
  - 6 09:00 rectified nanshi 仓库灭火器过期
  - 6 09:35 settled_both chaizhuangzi 宅基地滴水檐各留一尺
  - 6 10:05 lock_not_a_matter zhangyong 只说“那边门没锁”，问不出哪里
  - 6 10:45 parted nanshi 娘俩为手机吵
  - 6 11:20 rectified_at_once hancun 药店配电箱前堆着药箱
  - 6 14:10 collapsed hancun 集市上有人倒地不醒
  - 6 14:55 not_needed nanshi 想请人上门看病
  - 6 15:40 settled nancaojiawu 工地扬尘落满晾的衣服
  - 6 16:25 no_hazard xinzhuang 说柴房冒烟
  - 6 17:15 in_instalments zhangyong 盖房欠工钱一万六
  - 6 19:00 settled_partly hancun 烧烤摊熏着楼上
  - 6 20:10 brawl zhangyong 浴池里打起来
  - 6 21:30 fire dongying =stack 村外柴垛着火
  - 6 21:33 smoke_again dongying ^stack 村东看见火光
  # ── day 7 ──
  - 7 07:50 visited hancun 新搬来的外地租户
  - 7 08:20 lock_mended zhangyong 村西配电箱门掉了
  - 7 08:40 settled xinzhuang 出殡占了人家门口
  - 7 09:30 rectified dongying 锅炉房堆着纸箱
  - 7 10:10 parties_away nanshi 欠砖款，人在外地
  - 7 10:50 served_today zhangyong 教老人看健康码
  - 7 11:30 delivered nanshi 送达支付令
  - 7 13:35 rectified zhangyong 小作坊用塑料壶装汽油
  - 7 14:25 settled dongying 鸭子跑进人家藕塘
  - 7 14:55 lock_unfounded xinzhuang 说变压器围栏倒了
  - 7 15:30 parted hancun 麻将馆散场吵嚷
  - 7 16:20 kept xinzhuang 借路走车压坏水泥地
  - 7 17:40 lamp nanshi 健身器材松了
  - 7 18:30 settled zhangyong 婚车放炮惊了邻家的牛
  # ── day 8 ──
  - 8 06:50 walked zhangyong 早巡，村口、学校后墙、南坑塘
  - 8 07:35 settled xinzhuang 两家共用一口井，抽水轮不到一处
  - 8 08:15 rectified hancun 五金店把煤气罐摆在门口
  - 8 08:50 settled_both nanshi 邻居盖二层，挡了一冬的太阳
  - 8 09:20 booked zhangyong 给瘫痪老人照社保相
  - 8 09:55 parted hancun 集市上踩脏了布，赔多赔少
  - 8 10:30 unsatisfied dongying 拖拉机压倒半亩玉米
  - 8 11:10 visited chaizhuangzi 低保户老崔家
  - 8 13:40 settled_partly beicaojiawu 厂里宿舍半夜放音乐
  - 8 14:25 handed_on xianrenqiao 加油点没有灭火沙
  - 8 15:00 settled xinzhuang 借走的三轮车还回来少了斗
  - 8 15:40 lamp hancun 集市公厕水龙头关不上
  - 8 16:30 kept chaizhuangzi 倒的垃圾堵了下水道
  - 8 17:20 no_hazard hancun 烧烤炉子看着像着火
  - 8 18:10 parted_by_grid_leader zhangyong 孩子在别人车上划了道
  - 8 19:30 brawl hancun 饭馆里喝酒动了手
  - 8 20:10 settled zhangyong 大门对着大门，挂镜子犯忌讳
  # ── day 9 ──
  - 9 07:50 cadre_settles dongying 路边晒被子，车溅了泥
  - 9 08:30 rectified_at_once zhangyong 学校门口小卖部堵了消火栓
  - 9 09:00 served_today nanshi 帮着交电费
  - 9 09:35 settled hancun 合租的水电费怎么摊
  - 9 10:20 to_court nancaojiawu 装修队干完不给钱
  - 9 11:00 rectified xinzhuang 养鸭棚里吊着灯泡烤
  - 9 11:40 village_parts xinzhuang 下棋悔棋，掀了棋盘
  - 9 12:20 rectified xianrenqiao 油罐车停在居民门口
  - 9 13:50 settled_quiet nanshi 女婿要把户口迁回来
  - 9 14:30 delivered zhangyong 找一起案子的见证人
  - 9 15:15 settled dongying 承包塘里的鱼死了，怀疑上游打药
  - 9 15:55 crash nanshi 电动三轮和自行车碰上
  - 9 16:10 lost_and_found hancun 捡到一个书包，里面有课本
  - 9 16:40 settled_both chaizhuangzi 老宅分家，堂屋归谁
  - 9 17:25 lock_unfounded xinzhuang 说夜里有人在柴垛后面
  - 9 18:40 talked_twice zhangyong 妯娌为婆婆的存折
  - 9 19:50 parted dongying 跳舞的和打球的抢场子
  # ── day 10 ──
  - 10 07:40 settled nancaojiawu 卖饲料欠账两年
  - 10 08:25 visited hancun 孤老赵大娘，帮看暖气
  - 10 09:10 rectified dongying 修车铺废机油桶敞着口
  - 10 09:45 parted_by_grid_leader xinzhuang 说闲话传到了人家耳朵里
  - 10 10:30 not_possible zhangyong 户口不在本村，想领种粮补贴
  - 10 11:15 settled xinzhuang 蜂箱放得离路太近
  - 10 12:20 visited zhangyong 孤儿小满，看看学习
  - 10 13:30 due_next_month beicaojiawu 喷漆车间要装排风
  - 10 14:10 settled_no_answer nanshi 卖的二手电视三天就坏
  - 10 14:50 helped zhangyong 老人推着三轮爬不上坡
  - 10 15:35 settled hancun 门脸转让，货架算不算
  - 10 16:20 cadre_settles zhangyong 鸡飞过墙下了蛋，蛋归谁
  - 10 17:05 road xianrenqiao 乡道两边的树枝挡了信号
  - 10 18:15 parties_away dongying 包工头欠砖瓦钱，电话不接
  - 10 19:20 parted hancun 儿子写作业，爹娘吵起来
  - 10 20:00 lock_mended nanshi 村委会后窗插销坏了
  # ── day 11, a market day ──
  - 11 06:55 walked hancun 集日早巡，灶具、电线、通道
  - 11 07:30 parted hancun 一条鱼两个价
  - 11 08:05 rectified hancun 炸糕摊的气瓶没有减压阀
  - 11 08:40 settled xinzhuang 两家为滴水檐下种的香椿
  - 11 09:20 booked dongying 残疾人两项补贴年审
  - 11 09:50 returned nanshi 表兄弟合买的收割机
  - 11 10:25 crash hancun 倒车碰了菜摊
  - 11 11:00 settled_partly hancun 幼儿园门口接送堵车
  - 11 13:45 rectified_late nancaojiawu 库房纸箱码到了房顶
  - 11 14:20 settled zhangyong 地里打药飘到别人菜上
  - 11 15:00 visited dongying 退伍军人老段家
  - 11 15:45 check_failed xinzhuang 儿子不给赡养费
  - 11 16:30 transfer_stopped xinzhuang 说中奖要先交税
  - 11 17:15 settled_both dongying 换地种，一块旱一块涝
  - 11 18:00 no_hazard zhangyong 窖里冒白气
  - 11 19:10 village_parts chaizhuangzi 打麻将输赢八十块
  - 11 20:05 settled nanshi 水泵借出去烧了
  # ── day 12 ──
  - 12 07:45 settled chaizhuangzi 修路占了半垄麦地
  - 12 08:20 served_today xinzhuang 给孙子查学籍
  - 12 08:55 rectified xianrenqiao 秸秆堆离变压器两米
  - 12 09:30 settled hancun 洗衣店把衣服洗缩了水
  - 12 10:05 kept zhangyong 树荫遮了大棚，说好锯枝
  - 12 10:45 lamp xinzhuang 主街第三盏路灯闪
  - 12 11:20 parted nanshi 浇地水管被车压
  - 12 13:40 blows dongying 为晒场打起来
  - 12 14:15 handed_on hancun 旅馆烟感坏了
  - 12 14:55 settled_quiet zhangyong 二婚带来的孩子改姓
  - 12 15:30 stranger zhangyong 外地车在村里转了三圈
  - 12 16:15 settled nancaojiawu 幼儿打架，要赔医药费
  - 12 17:00 nobody_home chaizhuangzi 走访回乡创业的小郭
  - 12 18:20 village_settles xinzhuang 借道浇地，踩了苗
  - 12 18:50 rectified hancun 裁缝铺的熨斗没断电
  - 12 19:40 parted_by_grid_leader hancun 楼下空调外机嗡嗡响
  - 12 20:30 false_alarm xinzhuang 喝多了按着玩
  # ── day 13 ──
  - 13 07:40 settled zhangyong 麦种纯度不够，找种子店
  - 13 08:10 rectified nanshi 幼儿园后门常年锁着
  - 13 08:45 visited zhangyong 癌症手术后的老马
  - 13 09:20 in_instalments hancun 开饭馆欠肉铺两万一
  - 13 10:00 settled_both xinzhuang 门前坡道，你高我低
  - 13 10:40 passed_on nanshi 问危房改造找谁
  - 13 11:15 village_parts xinzhuang 猫抓了鸽子
  - 13 13:30 talked_twice beicaojiawu 计件工钱数不对
  - 13 14:05 lock_mended dongying 机井房没有门
  - 13 14:50 settled hancun 婚宴退订，定金不退
  - 13 15:25 rectified_at_once dongying 楼道里停着电动车充电
  - 13 16:10 settled_partly dongying 拖欠看青的工钱
  - 13 16:50 money_gone nanshi 冒充孙子要了八千
  - 13 17:35 settled nanshi 老人跌在人家门口台阶
  - 13 18:30 delivered hancun 送达限制消费令
  - 13 19:25 village_parts zhangyong 电视声音大
  - 13 20:15 lock_mended beicaojiawu 厂区围墙缺口
  # ── day 14 ──
  - 14 06:50 walked nanshi 早巡，粮站、敬老院、南石桥
  - 14 07:55 settled xinzhuang 抽地下水，邻家井浅了
  - 14 08:30 booked hancun 给住院老人办异地就医
  - 14 09:05 works_given_back nancaojiawu 木器厂锯末没人清
  - 14 09:40 parted hancun 停车位先来后到
  - 14 10:15 settled_both zhangyong 祖坟边上开荒
  - 14 10:50 rectified chaizhuangzi 蜡烛供桌靠着窗帘
  - 14 11:25 settled_no_answer xinzhuang 网购代收点丢了件
  - 14 12:20 crash hancun 面包车剐了路牌
  - 14 13:35 cadre_settles nanshi 两家公用的猪圈拆不拆
  - 14 14:10 visited xinzhuang 新生儿户，宣传疫苗
  - 14 14:45 settled dongying 麦收抢收割机，先收谁家
  - 14 15:30 behind_doors hancun 邻居来电，楼上摔东西、女人喊
  - 14 16:20 to_court hancun 摩托车撞人，误工费谈不拢
  - 14 17:05 road nanshi 南石桥护栏撞歪
  - 14 18:00 parted_by_grid_leader dongying 倒剩饭招苍蝇
  - 14 19:15 settled zhangyong 大鹅啄了小孩
  - 14 20:20 crash xinzhuang 骑车的撞上晒粮堆
  # ── day 15 ──
  - 15 07:35 settled hancun 房东换锁，不让搬东西
  - 15 08:15 rectified zhangyong 打谷场旁边抽烟、堆柴油
  - 15 08:50 served_today dongying 帮填助学贷款
  - 15 09:25 unsatisfied xinzhuang 拆旧房，瓦片掉到邻家
  - 15 10:00 village_parts chaizhuangzi 分西瓜分不匀
  - 15 10:35 settled_partly nanshi 红白事音响吵到半夜
  - 15 11:20 lock_not_a_matter hancun 喊了句“有贼”就挂了
  - 15 13:45 settled xianrenqiao 卖羊说好称毛重
  - 15 14:20 no_hazard dongying 说变压器冒火星
  - 15 15:00 collapsed zhangyong 浇地的人中暑倒在地里
  - 15 15:40 settled_quiet hancun 夫妻分居，孩子跟谁
  - 15 16:25 lamp dongying 公交站牌倒了
  - 15 17:10 kept hancun 装修砸墙，裂了隔壁
  - 15 18:05 village_parts xinzhuang 摘了人家的石榴
  - 15 18:50 rectified xinzhuang 粉丝厂的煤炉没有烟道
  - 15 19:30 transfer_stopped zhangyong 假客服退款
  - 15 20:15 settled nanshi 屋后挖沟，怕墙塌
  # ── day 16 ──
  - 16 07:50 parted_by_grid_leader zhangyong 洒水车溅湿新鞋
  - 16 08:20 visited nanshi 计生特扶老两口
  - 16 08:55 due_late hancun 老街仓库改自动喷淋
  - 16 09:30 settled xinzhuang 卖树，树根算谁的
  - 16 10:05 booked nanshi 上门给老人理发
  - 16 10:40 settled_both beicaojiawu 两家工厂共用一条路，谁修
  - 16 11:15 rectified dongying 燃气热水器装在卫生间里
  - 16 13:30 settled dongying 死猪扔到渠里
  - 16 14:10 returned zhangyong 亲戚间的借条没写日子
  - 16 14:50 delivered chaizhuangzi 找到失联的被执行人家属
  - 16 15:35 parted hancun 小吃摊油烟
  - 16 16:20 found hancun 赶集走散的老太太，说不清住哪
  - 16 17:00 settled zhangyong 代养的羊死了两只
  - 16 17:45 handed_on xianrenqiao 沼气池没有盖板
  - 16 18:30 village_settles chaizhuangzi 为修庙的份子钱
  - 16 19:50 parted nanshi 夫妻为彩票吵
  # ── day 17 ──
  - 17 06:55 walked dongying 早巡，粮库、东营桥、卫生室
  - 17 07:40 settled hancun 驾校退费
  - 17 08:25 rectified_late zhangyong 院里存着三桶柴油
  - 17 09:00 not_needed zhangyong 想请人教用手机
  - 17 09:35 village_parts xinzhuang 赶羊堵了路
  - 17 10:15 settled_partly nanshi 教孩子课的收了钱不来
  - 17 10:55 to_court dongying 土地流转到期不还
  - 17 11:30 visited zhangyong 大学新生家，问学费
  - 17 12:10 rectified xianrenqiao 秸秆打包机漏油
  - 17 13:40 settled xinzhuang 烟囱对着窗
  - 17 14:20 lock_mended hancun 出租屋没有登记
  - 17 15:05 settled_both zhangyong 共有的碾盘卖了，钱怎么分
  - 17 15:50 pressed hancun 信用社门口按了报警
  - 17 16:35 settled nanshi 送来的煤块石头多
  - 17 17:20 served_today hancun 帮着挂专家号
  - 17 18:10 parted_by_grid_leader dongying 你家狗咬我家鸡
  - 17 19:00 settled hancun 美容卡店关了门
  - 17 20:10 village_parts zhangyong 小两口赌气回娘家
  # ── day 18 ──
  - 18 07:45 settled dongying 收玉米压了地边的树苗
  - 18 08:20 rectified nanshi 敬老院厨房油烟道没清
  - 18 08:55 booked xinzhuang 量血压，换药
  - 18 09:30 blows nancaojiawu 厂门口卸货，推搡起来
  - 18 10:10 settled_quiet chaizhuangzi 入赘女婿分不分地
  - 18 10:45 parted hancun 秤杆子打出来的气
  - 18 11:20 no_hazard xinzhuang 灶房冒烟是熏腊肉
  - 18 13:35 settled xinzhuang 代买的化肥涨了价
  - 18 14:15 passed_on dongying 问退耕还林的钱
  - 18 14:55 talked_twice hancun 三家合打一口井，出钱不均
  - 18 15:40 crash zhangyong 拖拉机掉了轮子挡了路
  - 18 16:25 settled_no_answer zhangyong 快递柜超时收费
  - 18 17:10 nobody_home dongying 走访外出返乡的一家
  - 18 17:50 rectified_at_once chaizhuangzi 灶台边堆着刨花
  - 18 18:40 parted_by_grid_leader xinzhuang 早起放鞭炮
  - 18 19:30 settled nanshi 借住的亲戚不走
  - 18 20:25 stranger nanshi 有人打听谁家没人
  # ── day 19 ──
  - 19 07:35 cadre_settles hancun 摆摊占盲道
  - 19 08:10 visited xinzhuang 烈属王奶奶
  - 19 08:45 rectified beicaojiawu 叉车充电区没有隔开
  - 19 09:20 settled zhangyong 卖菜的少给了二两
  - 19 10:00 in_instalments dongying 翻盖鸡舍，欠料钱一万二
  - 19 10:40 parted nanshi 老头老太为遥控器
  - 19 11:15 settled_both xinzhuang 巷口谁家先出车
  - 19 12:10 served_today nanshi 查种粮补贴到账
  - 19 13:30 lamp chaizhuangzi 自来水管冒水
  - 19 14:05 check_failed hancun 邻居装摄像头对着院子
  - 19 14:45 due_late zhangyong 祠堂木梁要做防火
  - 19 15:25 money_gone zhangyong 网恋对象借走三万
  - 19 16:10 settled dongying 两家抢一个麦场
  - 19 16:55 delivered hancun 送达开庭通知
  - 19 17:40 settled_partly hancun 药店开错了药，不退
  - 19 18:20 village_parts xinzhuang 骂人家孩子
  - 19 19:10 fire chaizhuangzi 村北坟地荒草着了
  - 19 20:00 settled zhangyong 修房梁断了，赖木匠
  # ── day 20 ──
  - 20 06:50 walked chaizhuangzi 早巡，场院、学校、机井
  - 20 07:40 settled nancaojiawu 网购种子不出苗
  - 20 08:15 rectified hancun 网吧包间锁了窗
  - 20 08:50 served_today zhangyong 打印证明
  - 20 09:25 kept nanshi 流水冲了邻家地基，说好垫土
  - 20 10:05 parted hancun 抢座位
  - 20 10:40 settled xinzhuang 嫁出去的女儿要回地
  - 20 11:20 lock_unfounded dongying 说井盖丢了，是搬去垫路
  - 20 12:20 rectified dongying 供销社库房没有灭火器
  - 20 13:05 collapsed hancun 等车的人癫痫发作
  - 20 13:35 settled_both hancun 共用电表，谁用得多
  - 20 14:15 handed_on nancaojiawu 液氨管道没有警示牌
  - 20 14:55 booked zhangyong 行动不便，上门认证养老金
  - 20 15:30 settled_quiet nanshi 老人要再婚，儿女拦着
  - 20 16:15 helped nanshi 轮椅卡在路沿
  - 20 17:00 settled zhangyong 打井打偏了不给钱
  - 20 17:45 parties_away xinzhuang 卖牛钱没结，买主去了内蒙
  - 20 18:30 parted_by_grid_leader nanshi 晚上打铁
  - 20 19:40 village_parts zhangyong 喝喜酒闹洞房过了头
  # ── day 21, a market day ──
  - 21 07:45 settled hancun 摊位费谁收
  - 21 08:20 rectified xinzhuang 烘干房电机没有罩
  - 21 08:55 visited hancun 精神障碍患者小周，和家人谈
  - 21 09:30 returned dongying 堂兄弟争一棵老槐树
  - 21 10:00 brawl hancun 集市两拨人争车位
  - 21 10:40 parted hancun 买鞋回来说不合脚
  - 21 11:15 settled_partly xinzhuang 房顶太阳能挡光
  - 21 13:40 settled dongying 雇的零工摔了腰
  - 21 14:20 rectified_late hancun 地下室堆着泡沫板
  - 21 15:00 not_possible hancun 车过户想让站上办
  - 21 15:40 led_away zhangyong 村口有人把一个女孩往车上领
  - 21 16:20 settled zhangyong 麦垛起火后互相怀疑
  - 21 17:00 unsatisfied nanshi 修下水挖断了邻家水管
  - 21 17:45 road zhangyong 村西水泥路断板
  - 21 18:25 parted nanshi 儿媳嫌婆婆做饭咸
  - 21 19:30 settled chaizhuangzi 收废品少给了钱
  - 21 20:10 crash dongying 骑车避狗摔在沟里
  # ── day 22 ──
  - 22 07:40 settled xinzhuang 换亲家的老话又提起来
  - 22 08:15 rectified zhangyong 电焊没有看火人
  - 22 08:50 served_today chaizhuangzi 教老人视频通话
  - 22 09:30 settled_both nanshi 同一块地两张承包证
  - 22 10:10 cadre_settles zhangyong 修水渠摊工
  - 22 10:50 parted hancun 抢着扫码
  - 22 11:25 lock_mended xinzhuang 小学围栏松了
  - 22 12:10 rectified nancaojiawu 厨房液化气罐两个并着
  - 22 13:30 settled hancun 健身卡店跑了
  - 22 14:10 delivered dongying 通知证人出庭
  - 22 14:50 settled_no_answer dongying 收粮压价
  - 22 15:35 stranger xinzhuang 有人翻墙拍照
  - 22 16:20 talked_twice xinzhuang 过继的儿子不养老
  - 22 17:00 visited nanshi 刑满回来的小贺，问找活的事
  - 22 17:40 no_hazard nanshi 说隔壁煤气漏，是烂鸡蛋
  - 22 18:20 parted_by_grid_leader zhangyong 夜里遛狗不牵
  - 22 19:15 settled nanshi 家具送来磕了角
  # ── day 23 ──
  - 23 07:45 settled zhangyong 蒜种受了冻，退不退
  - 23 08:20 due_late nanshi 粮站换防爆灯
  - 23 08:55 booked hancun 给老人办公交卡
  - 23 09:30 settled_quiet xinzhuang 婚前的房子加不加名字
  - 23 10:05 parted nanshi 风把瓦吹到邻家车上
  - 23 10:20 lost_and_found dongying 路上捡到一串车钥匙
  - 23 10:45 rectified nancaojiawu 消防水带剪了浇花
  - 23 11:20 settled hancun 修手机丢了照片
  - 23 13:35 to_court xinzhuang 邻里种树过界，一方要告
  - 23 14:15 lamp zhangyong 篮球架玻璃碎了
  - 23 14:55 settled_partly dongying 出租农机坏在地里
  - 23 15:40 transfer_stopped dongying 网上买低价化肥
  - 23 16:20 settled_both chaizhuangzi 两家的过道，砌墙还是留门
  - 23 17:05 passed_on xinzhuang 问医疗救助
  - 23 17:50 kept zhangyong 铲车压了路，说好铺砖
  - 23 18:10 no_hazard beicaojiawu 说厂里冒烟，是蒸汽
  - 23 18:35 parted hancun 排队加塞
  - 23 19:40 settled nanshi 打碎了祖传的坛子
  # ── day 24 ──
  - 24 06:55 walked xinzhuang 早巡，主街、南桥、打谷场
  - 24 07:40 settled dongying 种蘑菇的棚挡了水
  - 24 08:15 rectified hancun 美发店的燃气软管老化
  - 24 08:50 visited zhangyong 五保户老申
  - 24 09:25 settled xinzhuang 房子漏雨，找瓦匠
  - 24 10:05 just_begun nanshi 兄弟三个分母亲的宅院
  - 24 10:45 village_parts xinzhuang 谁家的羊
  - 24 11:20 handed_on beicaojiawu 烘房温控失灵
  - 24 12:20 lock_mended zhangyong 幼儿园门禁失灵
  - 24 13:35 settled hancun 楼道装鞋柜
  - 24 14:15 not_needed hancun 想换水表
  - 24 14:55 blows zhangyong 浇地挖开了别人的口子
  - 24 15:40 helped hancun 老人忘了带钥匙，灶上坐着水
  - 24 16:25 settled_partly zhangyong 说好五天的活干了十天
  - 24 17:10 lock_unfounded nanshi 说有人撬门，是风
  - 24 17:55 parted_by_grid_leader chaizhuangzi 吹唢呐吹到十点
  - 24 18:40 rectified_at_once xinzhuang 粉条作坊门口堆柴
  - 24 19:35 parted dongying 争着请客
  - 24 20:30 brawl nanshi 喜宴上两家人动手
  # ── day 25 ──
  - 25 07:45 settled nanshi 电动车电池被换
  - 25 08:20 served_today hancun 复印病历
  - 25 08:55 rectified dongying 棉花垛边上焊铁门
  - 25 09:30 just_begun hancun 合伙开超市散伙
  - 25 10:10 settled zhangyong 果树打叉打过了墙
  - 25 10:50 parted hancun 嫌豆腐少
  - 25 11:25 booked chaizhuangzi 上门给孕妇建档
  - 25 12:10 no_hazard nanshi 闻到烧胶皮味
  - 25 13:40 settled_both dongying 田里的坟，机耕绕不开
  - 25 14:20 nobody_home nanshi 走访空巢户
  - 25 15:00 settled xinzhuang 彩礼里的金子是镀的
  - 25 15:45 due_late beicaojiawu 车间要加一道防火门
  - 25 16:30 false_alarm zhangyong 擦屏幕碰着了
  - 25 17:15 returned xinzhuang 邻居是网格员的本家
  - 25 18:00 road hancun 镇口红绿灯不亮
  - 25 18:45 village_parts zhangyong 夫妻为买车
  - 25 19:30 settled hancun 抵押的粮食卖了
  # ── day 26 ──
  - 26 07:40 settled zhangyong 挖沙挖到了地边
  - 26 08:15 no_hazard hancun 楼道里纸钱味
  - 26 08:50 visited dongying 留守妇女小秦家
  - 26 09:25 settled_partly xinzhuang 锯树锯多了
  - 26 10:05 just_begun dongying 修路占地补偿怎么分
  - 26 10:45 rectified nanshi 豆腐坊柴锅烟道裂了
  - 26 11:25 parted nanshi 占了我的晾衣绳
  - 26 12:30 booked xinzhuang 上门给老人激活社保卡
  - 26 13:35 settled hancun 培训班不开课了
  - 26 14:15 delivered zhangyong 文书送到务工子女
  - 26 14:55 settled_both nanshi 一口鱼塘两家投的苗
  - 26 15:40 crash hancun 校门口电动车挤碰
  - 26 16:25 settled xinzhuang 换窗户量错了尺寸
  - 26 17:10 lamp nanshi 广场音响线裸着
  - 26 18:00 parted_by_grid_leader hancun 楼上小孩蹦
  - 26 18:50 settled chaizhuangzi 还的秤比借的小
  - 26 19:40 village_parts xinzhuang 牌桌上的玩笑
  # ── day 27 ──
  - 27 06:50 walked hancun 早巡，集市、信用社、车站
  - 27 07:45 settled nanshi 抬高门槛，水流到我家
  - 27 08:20 rectified zhangyong 红薯窖没有通风口
  - 27 08:55 served_today xinzhuang 帮查公积金
  - 27 09:30 just_begun zhangyong 抚养费三个月没给
  - 27 10:10 settled dongying 花生地里的羊蹄印
  - 27 10:50 parted hancun 一碗面两只苍蝇
  - 27 11:30 rectified_at_once nanshi 门后堆着酒精
  - 27 13:40 settled hancun 修车换了旧件
  - 27 14:20 visited chaizhuangzi 新婚户，登记流动人口
  - 27 15:00 to_court zhangyong 民间借贷，借条是复印件
  - 27 15:45 money_gone xinzhuang 网上兼职交了押金
  - 27 16:30 settled zhangyong 鸡苗死了一半
  - 27 17:15 lock_unfounded hancun 车棚锁坏，已是修好的
  - 27 18:00 village_parts xinzhuang 接孩子晚了
  - 27 18:45 just_begun chaizhuangzi 寡嫂改嫁，地归谁种
  # ── day 28 ──
  - 28 07:40 village_settles xinzhuang 泼水泼到路上结了冰
  - 28 08:15 due_late dongying 粮库换电缆
  - 28 08:50 booked zhangyong 接视力障碍老人体检
  - 28 09:25 settled hancun 房租涨得没商量
  - 28 10:05 village_parts zhangyong 捡的钱包少了钱
  - 28 10:45 just_begun xinzhuang 宅基地确权，界桩挪了
  - 28 11:25 no_hazard zhangyong 说棚里线短路
  - 28 13:40 parted_by_grid_leader nanshi 装修垃圾堆在楼下
  - 28 14:20 booked_next_month hancun 全家福证件照上门拍
  - 28 15:00 settled nanshi 送错的饲料喂了猪
  - 28 15:45 stranger hancun 有人在学校外面发卡片
  - 28 16:30 cadre_settles dongying 公用水龙头谁交钱
  - 28 17:15 passed_on nanshi 问老房抗震
  - 28 18:00 parted hancun 小区门口的快递
  - 28 18:40 rectified_at_once hancun 饭店后厨抹布晾在灶上
  # ── day 29 ──
  - 29 06:55 walked zhangyong 早巡，村口、学校、南坑塘
  - 29 07:45 village_parts xinzhuang 赶鸭子过路
  - 29 08:20 served_today dongying 帮填申请
  - 29 08:55 due_late xinzhuang 小学食堂改电灶
  - 29 09:30 visited hancun 节前走访困难户
  - 29 10:10 just_begun zhangyong 两户共墙要拆
  - 29 10:50 parted_by_grid_leader zhangyong 半夜倒车喊话
  - 29 11:30 not_needed xinzhuang 想要一张旧地图
  - 29 13:40 just_begun hancun 三家商户摊的广告费
  - 29 14:20 crash zhangyong 小轿车蹭了农用车
  - 29 15:00 not_ours nanshi 仲裁已经下来了
  - 29 15:45 no_hazard nanshi 说锅炉响
  - 29 16:30 parted dongying 村头说闲话
  - 29 17:15 taken_back hancun 说钱丢了，后来找着了
  - 29 18:00 booked_next_month nanshi 装燃气报警器
  - 29 18:45 parted hancun 分账分错两块
  # ── day 30, the last day, and what is left for the next month ──
  - 30 07:50 parted nanshi 门口扫雪扫到我家
  - 30 08:25 just_begun dongying 收成分成，口头的
  - 30 09:00 served_today zhangyong 社保扣费查不清
  - 30 09:40 due_late zhangyong 菌棚换阻燃板
  - 30 10:20 village_parts xinzhuang 抢红包闹的
  - 30 11:00 lock_not_a_matter zhangyong 说完地名听不清
  - 30 13:45 just_begun xinzhuang 新旧两个包工头
  - 30 14:30 booked_next_month xinzhuang 上门给老人剪脚趾甲
  - 30 15:10 crash hancun 月底赶集，三轮车顶了杆
  - 30 16:00 village_parts zhangyong 牛吃了场边的豆子
  - 30 17:00 no_hazard dongying 说草垛冒烟，是雾
  - 30 18:10 just_begun nanshi 彩钢棚越界
