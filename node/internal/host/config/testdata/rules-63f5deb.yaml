# The county's rules as data. A station loads them strictly and refuses to start on a mistake.
version: 2

# grade: 1 worst to 4. wanted: responders wanted; widening stops when so many are coming. rings: metres of
# waves 1, 2, 3 …; none: a matter without an alarm. wakes: roles that may be woken. sealed: the public side
# learns nothing of it. order: place among a kiosk's buttons. chase: somebody is looked for, and how they go.
# witnessed: whoever raises it has just seen them there; left out: they are only missed there, and a clue from before
# says more.
# needs: the run card, by grade: so many (n) people of these roles or with these skills. Who is called by name next is
# of those who still lack, and the desk shows them.
# card: the clue card, all that the public side is told; English beside it. &name and *name: one list, used again.
# Those who dispatch hear every alarm whatever wakes says. A dispatcher may call the public side to a police matter as
# well, but never to a sealed one, nor to one that handles leaves to others: violence is for the police alone.
#
# What a category asks of those who handle it, all of it optional:
# level: village, township (left out) or county. handles: who may report back, do the steps and give it back, beside
# those who dispatch; left out: all whom the moves below let. asks: guided questions. codes: what it may be resolved
# with; needs: steps that must have been done for that, or have come out so (find=moved|none). evidence: needed to resolve it: words, photo, document, agreement, receipt. clocks: instead of the grade's.
# steps: what is done on the way; by: who may, results: how it may come out, needed: before it is resolved (passes:
# with one of these results), after: the step before it, dated: it names by when, within: due so long after that step,
# evidence: it must bring. books: residents book it at a kiosk; what for is the first question with choices.

# The times a matter may take, by grade. answer: reported until somebody has reacted. dispatch: reported until somebody
# is sent, or on the way. arrive, feedback: from there to the first at the scene, the first word.
# close: reported until resolved. verify, follow_up: until it was checked, until the reporter was called.
# The first two follow the answering times of emergency centres (EN 50518, NFPA 1225: most calls within 15 s, most
# units sent within 60 s), the days the usual 1/3/7/15 of a township's work orders.
clocks:
  1: {answer: 15s, dispatch: 1m, arrive: 5m, feedback: 30m, close: 24h, verify: 24h, follow_up: 24h}
  2: {answer: 30s, dispatch: 3m, arrive: 15m, feedback: 30m, close: 72h, verify: 72h, follow_up: 72h}
  3: {answer: 2m, dispatch: 15m, arrive: 1h, feedback: 4h, close: 168h, verify: 72h, follow_up: 72h}
  4: {answer: 4h, dispatch: 24h, feedback: 72h, close: 360h, verify: 168h, follow_up: 168h}
calls: 3 # after a matter that reached nobody, before the caller may give up
# Categories that people take for each other when they see one thing: a duplicate is proposed across them.
alike:
  - [abduction, missing, suspicious, help]
  - [emergency, fire, fire_hazard]
  - [emergency, traffic, help]
  - [emergency, panic, security, violence, domestic_violence, dispute]
  - [security, suspicious, security_hazard]
  - [public_facility, fire_hazard, security_hazard, service]
# Work that comes again by itself: each round is a matter of its category, raised every so many days from an hour of
# the day on (county time, since midnight), by whichever post or centre leads. It looks at a place, at nobody.
# One of the category test is a communication test: its alarm sounds, marked as a drill, around that grid.
rounds: []
#  - {id: xinzhuang-fire, category: inspection, grid: xinzhuang, every: 7, at: 8h, words: 查看辛屯村消防通道、电线和液化气存放}
#  - {id: monthly-test, category: test, grid: hancun, every: 30, at: 10h, words: 每月通信测试}
archive: 720h # after the public judged a matter, or it was void or cancelled, a station puts it away

# How fast whoever is looked for goes at most, in metres a second: the ring they may be in by now grows by it.
# slow_foot is a child, or somebody old or ill. Walking: Bohannon and Williams Andrews 2011 (adults about 1.4, over 80
# about 0.9). e_trike: 25 km/h, as GB 17761 lets electric bicycles go. car: 60 km/h, between the 40 and the 70 that
# § 45 of the road traffic regulation allows on country roads without and with a middle line.
speeds: {slow_foot: 0.8, foot: 1.4, bicycle: 4, e_trike: 7, car: 17}
ahead: 10m # people are alerted so long before that ring may reach them, once somebody was seen; 0s: never

# What people may know how to do; a person's skills stand in the county's file.
skills:
  first_aid: {zh: 急救, en: First aid}
  boat: {zh: 驾船涉水, en: Boat and water}
  dog: {zh: 搜救犬, en: Search dog}
  firefighting: {zh: 灭火, en: Firefighting}
  mongolian: {zh: 蒙古语, en: Speaks Mongolian}

categories:
  abduction:
    name: {zh: 疑似拐骗, en: Suspected abduction}
    grade: 1
    wanted: 3
    chase: e_trike # how they go until a clue says otherwise: slow_foot, foot, bicycle, e_trike or car
    witnessed: true
    rings: [1000, 3000, 8000, 1000000]
    needs: {1: [{roles: [officer, auxiliary_police], n: 2}]}
    wakes: &everyone [informant, grid_worker, grid_leader, volunteer, guard, enterprise_manager, village_cadre, auxiliary_police, officer, dispatcher, township_centre, county_centre, kiosk]
    card:
      what: 疑似有人被带离，请留意 # somebody may have been led away: keep your eyes open
      do: 看到后立即报线索：时间、地点、去向 # report at once what you see: when, where, which way
      dont: 只观察、只报告，不要追赶、拦截或盘查 # watch and report only: do not chase, stop or question anybody
    order: 1
    asks:
      - {id: vehicle, name: {zh: 什么交通工具，什么颜色，往哪边走, en: 'What vehicle, what colour, which way'}}
      - {id: person, name: {zh: 被带走的人：大致年龄、衣着、神情, en: 'Who was led away: age about, clothes, manner'}}
      - {id: seen_by, name: {zh: 是亲眼看到还是听说, en: Seen or heard of}, choices: [{id: seen, name: {zh: 亲眼看到, en: Seen}}, {id: told, name: {zh: 听人说, en: Heard of}}]}
    codes: &search
      - {id: found_safe, name: {zh: 已找到，平安, en: Found safe}}
      - {id: found_hurt, name: {zh: 已找到，送医, en: 'Found, taken to hospital'}}
      - {id: handed_police, name: {zh: 移交公安办理, en: Handed to the police}}
      - {id: unfounded, name: {zh: 核查属误报, en: Checked and unfounded}}
    evidence: [words]
  missing:
    name: {zh: 走失人员, en: Missing person}
    grade: 2
    wanted: 3
    chase: foot
    rings: [1000, 3000, 8000, 1000000]
    needs: {1: [{skills: [dog], n: 1}, {skills: [first_aid], n: 1}], 2: [{skills: [dog], n: 1}]}
    wakes: *everyone
    card:
      what: 有人走失，请协助寻找 # somebody is missing: please help to look
      do: 看看房前屋后、沟渠水边，报告看到或没看到 # look around houses, ditches and water; report seen or not seen
      dont: 不要大声呼喊惊吓，不要独自下水 # do not frighten by shouting, do not go into water alone
    order: 2
    asks:
      - {id: person, name: {zh: 走失的人：年龄、衣着、身体状况, en: 'Who is missing: age, clothes, health'}}
      - {id: last_seen, name: {zh: 最后在哪里、什么时候见到, en: Where and when last seen}}
      - {id: walks, name: {zh: 步行还是乘车, en: On foot or by vehicle}, choices: [{id: foot, name: {zh: 步行, en: On foot}}, {id: bicycle, name: {zh: 骑车, en: By bicycle}}, {id: vehicle, name: {zh: 乘车, en: By vehicle}}]}
    codes: *search
    evidence: [words]
  emergency:
    name: {zh: 突发紧急, en: Emergency}
    grade: 1
    wanted: 3
    rings: [1000, 3000, 8000, 1000000]
    needs: {1: [{skills: [first_aid], n: 1}, {roles: [officer, auxiliary_police], n: 1}]}
    wakes: *everyone
    card:
      what: 附近发生紧急情况 # an emergency nearby
      do: 在安全的前提下前往协助，到场后报告 # help if it is safe, report when you are there
      dont: 不要进入危险区域，不要围观拍摄 # do not enter the danger area, do not stand and film
    order: 3
    asks:
      - {id: hurt, name: {zh: 有没有人受伤，几个人, en: 'Is anybody hurt, how many'}}
      - {id: danger, name: {zh: 现在还有没有危险, en: Is it still dangerous}, choices: &yes_no [{id: 'yes', name: {zh: 有, en: 'Yes'}}, {id: 'no', name: {zh: 没有, en: 'No'}}, {id: unknown, name: {zh: 不清楚, en: Not known}}]}
    codes: &scene
      - {id: dealt_with, name: {zh: 现场处置完毕, en: Dealt with at the scene}}
      - {id: handed_police, name: {zh: 移交公安办理, en: Handed to the police}}
      - {id: handed_service, name: {zh: 移交消防、急救, en: Handed to fire or ambulance}}
      - {id: unfounded, name: {zh: 核查属误报, en: Checked and unfounded}}
    evidence: [words]
  fire:
    name: {zh: 火情, en: Fire}
    grade: 1
    wanted: 5
    rings: [1000, 3000, 8000, 1000000]
    needs: {1: [{skills: [firefighting], n: 2}, {skills: [first_aid], n: 1}, {roles: [officer, auxiliary_police], n: 1}]}
    wakes: *everyone
    card:
      what: 附近发生火情 # a fire nearby
      do: 拨打119，协助疏散，打开消防通道 # call 119, help people out, clear the way for fire engines
      dont: 不要进入火场，不要乘电梯 # do not go into the fire, do not use lifts
    order: 4
    asks:
      - {id: inside, name: {zh: 里面有没有人, en: Is anybody inside}, choices: *yes_no}
      - {id: burning, name: {zh: 什么着火, en: What is burning}}
    codes: *scene
    evidence: [words]
  security:
    name: {zh: 治安警情, en: Security}
    grade: 2
    wanted: 2
    rings: [8000, 1000000]
    wakes: &police [auxiliary_police, officer, dispatcher, township_centre, county_centre]
    card:
      what: 治安警情 # a public security matter
      do: 按派遣前往，到场后报告 # go as dispatched, report when you are there
      dont: 不要单独处置 # do not deal with it alone
    order: 5
    codes: *scene
    evidence: [words]
  help:
    name: {zh: 求助, en: Help}
    grade: 3
    wanted: 1
    rings: [1000, 3000]
    wakes: *everyone
    card:
      what: 附近有人求助 # somebody nearby asks for help
      do: 能帮就接令前往 # accept and go if you can
      dont: 不要转发求助人的信息 # do not pass on who asked
    order: 6
    codes: *scene
    evidence: [words]
  panic:
    name: {zh: 紧急求助, en: Panic}
    grade: 1
    wanted: 2
    rings: [8000, 1000000]
    wakes: *police
    card:
      what: 站点按下紧急求助 # the panic button of a station was pressed
      do: 立即前往站点，先在外观察 # go to the station at once, look from outside first
      dont: 不要电话回拨站点，不要鸣笛接近 # do not call the station back, no siren near it
    order: 7
    handles: &armed [auxiliary_police, officer]
    codes: *scene
    evidence: [words]
  violence:
    name: {zh: 打架斗殴、持械, en: Violence or weapons}
    grade: 1
    wanted: 2
    rings: [8000, 1000000]
    wakes: *police
    card:
      what: 暴力警情 # violence
      do: 按派遣前往，到场先观察，等候增援 # go as dispatched, look first, wait for others
      dont: 不要单独处置，不要组织群众上前 # do not deal with it alone, send no bystanders forward
    order: 8
    asks:
      - {id: weapon, name: {zh: 有没有拿刀、棍等, en: 'Any knife, stick or other weapon'}, choices: *yes_no}
      - {id: hurt, name: {zh: 有没有人受伤, en: Is anybody hurt}, choices: *yes_no}
    handles: *armed
    codes: *scene
    evidence: [words]
  domestic_violence:
    name: {zh: 家庭暴力, en: Domestic violence}
    grade: 2
    wanted: 2
    rings: [8000, 1000000]
    wakes: *police
    sealed: true
    card:
      what: 警情 # a police matter
      do: 按派遣前往 # go as dispatched
      dont: 不要向旁人透露 # tell nobody around
    order: 9
    handles: *armed
    codes: *scene
    evidence: [words]
  sexual_assault:
    name: {zh: 性侵害, en: Sexual assault}
    grade: 1
    wanted: 2
    rings: [8000, 1000000]
    wakes: *police
    sealed: true
    card:
      what: 警情 # a police matter
      do: 按派遣前往 # go as dispatched
      dont: 不要向旁人透露 # tell nobody around
    order: 10
    handles: *armed
    codes: *scene
    evidence: [words]
  suspicious:
    name: {zh: 可疑情况, en: Suspicious}
    grade: 3
    wanted: 1
    rings: [8000, 1000000]
    wakes: *police
    card:
      what: 可疑情况 # something suspicious
      do: 按派遣核实 # verify as dispatched
      dont: 不要惊动当事人，不要单独盘查 # do not alert those concerned, do not question them alone
    order: 11
    codes: *scene
    evidence: [words]
  traffic:
    name: {zh: 交通事故, en: Traffic accident}
    grade: 3
    wanted: 2
    rings: [1000, 3000]
    wakes: *everyone
    card:
      what: 附近发生交通事故 # a traffic accident nearby
      do: 拨打122、120，在来车方向示警 # call 122 and 120, warn oncoming traffic
      dont: 不要移动伤者，不要站在车道上 # do not move the injured, do not stand in the lane
    order: 12
    asks:
      - {id: hurt, name: {zh: 有没有人受伤, en: Is anybody hurt}, choices: *yes_no}
      - {id: blocked, name: {zh: 路堵了没有, en: Is the road blocked}, choices: *yes_no}
    codes:
      - {id: settled, name: {zh: 双方自行协商, en: Settled between the two}}
      - {id: handed_police, name: {zh: 移交交警, en: Handed to the traffic police}}
      - {id: unfounded, name: {zh: 核查无此事, en: Checked and unfounded}}
    evidence: [words]
  fire_hazard:
    name: {zh: 消防隐患, en: Fire hazard}
    grade: 4
    wanted: 1
    books: true
    asks:
      - {id: about, name: {zh: 是什么隐患, en: What hazard}, choices: [{id: blocked, name: {zh: 通道堵塞, en: Blocked way}}, {id: wires, name: {zh: 电线电器, en: Wires or appliances}}, {id: gas, name: {zh: 燃气液化气, en: Gas}}, {id: charging, name: {zh: 电动车充电, en: Charging of e-bikes}}, {id: straw, name: {zh: 柴草堆放, en: Straw or firewood}}, {id: other, name: {zh: 其他, en: Other}}]}
    card:
      what: 消防隐患 # a fire hazard
      do: 查看并拍照，能当场整改的督促整改 # look at it and take a picture, have it put right where that is possible
      dont: 不要自行动用电气、燃气设备 # do not touch electrics or gas yourself
    level: village
    codes: &hazard_codes
      - {id: rectified, name: {zh: 已整改, en: Put right}, needs: [recheck]}
      - {id: handed_department, name: {zh: 移交主管部门, en: Handed to the department}}
      - {id: unfounded, name: {zh: 核查无此隐患, en: Checked and unfounded}, needs: [inspect=unfounded]}
    clocks: {close: 360h}
    steps: &hazard_steps
      - {id: inspect, name: {zh: 现场查看, en: Looked at it}, results: [{id: confirmed, name: {zh: 属实, en: It is so}}, {id: unfounded, name: {zh: 不属实, en: It is not}}], needed: true}
      - {id: order, name: {zh: 责令整改, en: Asked to put it right}, after: inspect, dated: true}
      - {id: recheck, name: {zh: 复查, en: Checked again}, after: order, passes: [rectified], results: [{id: rectified, name: {zh: 已整改, en: Put right}}, {id: not_yet, name: {zh: 未整改, en: Not yet}}], evidence: [photo]}
  security_hazard:
    name: {zh: 治安隐患, en: Security hazard}
    grade: 4
    wanted: 1
    books: true
    asks:
      - {id: about, name: {zh: 是什么隐患, en: What hazard}, choices: [{id: dark, name: {zh: 没有路灯, en: No street lamp}}, {id: lock, name: {zh: 门窗不牢, en: Weak doors or windows}}, {id: water, name: {zh: 沟井无盖, en: Open well or ditch}}, {id: empty, name: {zh: 空置房屋, en: Empty house}}, {id: other, name: {zh: 其他, en: Other}}]}
    card:
      what: 治安隐患 # a security hazard
      do: 查看并报告 # look at it and report
      dont: 不要与人争执 # do not get into an argument
    level: village
    codes: *hazard_codes
    clocks: {close: 360h}
    steps: *hazard_steps
  dispute:
    name: {zh: 矛盾纠纷, en: Dispute}
    grade: 4
    wanted: 1
    card:
      what: 矛盾纠纷 # a dispute
      do: 先分开、先听两边说 # part them first, hear both sides
      dont: 不要评判对错，不要外传 # do not judge, do not pass it on
    order: 13
    level: village
    handles: [mediator, grid_worker, grid_leader, village_cadre, officer, auxiliary_police]
    asks:
      - {id: about, name: {zh: 因为什么, en: What it is about}, choices: [{id: neighbours, name: {zh: 邻里, en: Neighbours}}, {id: family, name: {zh: 家庭婚姻, en: Family}}, {id: land, name: {zh: 土地宅基, en: Land or homestead}}, {id: wages, name: {zh: 劳资, en: Wages}}, {id: debt, name: {zh: 债务, en: Debt}}, {id: other, name: {zh: 其他, en: Other}}]}
      - {id: blows, name: {zh: 有没有动手或扬言, en: Blows or threats}, choices: *yes_no}
    codes:
      - {id: agreed, name: {zh: 调解成功, en: Agreement reached}, needs: [agreement]}
      - {id: court, name: {zh: 引导诉讼或仲裁, en: Sent to court or arbitration}}
      - {id: withdrawn, name: {zh: 当事人撤回, en: Withdrawn by the parties}}
    clocks: {close: 168h}
    steps:
      - {id: hear, name: {zh: 分别听取双方, en: Heard both sides}, needed: true}
      - {id: mediate, name: {zh: 组织调解, en: Mediated}, by: [mediator, village_cadre, officer], after: hear, passes: [agreed], results: [{id: agreed, name: {zh: 达成协议, en: Agreed}}, {id: again, name: {zh: 择日再调, en: To go on another day}}, {id: failed, name: {zh: 调解不成, en: No agreement}}]}
      - {id: agreement, name: {zh: 签订调解协议, en: Agreement signed}, by: [mediator, village_cadre], after: mediate, evidence: [agreement]}
      - {id: revisit, name: {zh: 履行回访, en: Looked whether it is kept}, after: agreement, within: 168h, passes: [kept], results: [{id: kept, name: {zh: 已履行, en: Kept}}, {id: broken, name: {zh: 未履行, en: Not kept}}]} # not kept: it stays due until the matter is opened again
  fraud:
    name: {zh: 电信诈骗, en: Telephone or online fraud}
    grade: 3
    wanted: 1
    card:
      what: 疑似电信诈骗 # suspected fraud
      do: 劝停转账，保留记录，拨打96110 # stop the transfer, keep the records, call 96110
      dont: 不要删除聊天和转账记录 # do not delete chats or receipts
    order: 14
    asks:
      - {id: paid, name: {zh: 钱转出去了没有, en: Has money been sent}, choices: *yes_no}
    codes:
      - {id: stopped, name: {zh: 劝阻成功，未转账, en: Stopped before paying}}
      - {id: handed_police, name: {zh: 移交公安办理, en: Handed to the police}}
      - {id: unfounded, name: {zh: 核查不属诈骗, en: Checked and no fraud}}
    evidence: [words]
    clocks: {close: 24h}
  public_facility:
    name: {zh: 公共设施, en: Public facility}
    grade: 4
    wanted: 1
    card:
      what: 公共设施损坏 # a public facility is broken
      do: 设警示，拍照报告 # mark it, take a picture, report
      dont: 不要自行拆修 # do not repair it yourself
    order: 15
    codes:
      - {id: repaired, name: {zh: 已修复, en: Repaired}}
      - {id: handed_department, name: {zh: 移交主管部门, en: Handed to the department}}
      - {id: unfounded, name: {zh: 核查无此事, en: Checked and unfounded}}
    evidence: [words]
    clocks: {close: 72h}
  service:
    name: {zh: 民生服务, en: Service}
    grade: 4
    wanted: 1
    card:
      what: 民生服务 # a service for a resident
      do: 按约定上门或答复 # visit or answer as agreed
      dont: 不要收取费用 # do not take money
    order: 16
    level: village
    books: true
    asks:
      - {id: about, name: {zh: 办什么事, en: What for}, choices: [{id: certificate, name: {zh: 开具证明, en: A certificate}}, {id: insurance, name: {zh: 医保社保, en: Health or social insurance}}, {id: subsidy, name: {zh: 救助补贴, en: Relief or subsidy}}, {id: household, name: {zh: 户籍证件, en: 'Household register, identity card'}}, {id: repair, name: {zh: 水电维修, en: Water or power}}, {id: other, name: {zh: 其他, en: Other}}]}
      - {id: where, name: {zh: 在哪里办, en: Where}, choices: [{id: here, name: {zh: 来站点办, en: At this station}}, {id: home, name: {zh: 上门办, en: At home}}]}
    codes:
      - {id: served, name: {zh: 已办理, en: Done}}
      - {id: referred, name: {zh: 已转交经办单位, en: Passed to who does it}}
      - {id: not_possible, name: {zh: 不符合条件，已说明, en: 'Not possible, and said why'}}
    clocks: {close: 72h}
  assistance:
    name: {zh: 协助, en: Assistance}
    grade: 4
    wanted: 1
    card:
      what: 协助事项 # assistance: a document, a witness
      do: 按要求办理并反馈 # do as asked and report back
      dont: 不要向无关人员透露 # do not tell those whom it does not concern
    handles: [grid_worker, grid_leader, village_cadre, auxiliary_police, officer, informant]
    books: true
    asks:
      - {id: about, name: {zh: 协助什么, en: What is to be done}, choices: [{id: deliver, name: {zh: 送达文书, en: Deliver a document}}, {id: find, name: {zh: 寻访人员, en: Find a person}}, {id: lead, name: {zh: 带路指认, en: Show the way}}, {id: other, name: {zh: 其他, en: Other}}]}
    codes:
      - {id: delivered, name: {zh: 已送达, en: Delivered}, needs: [deliver]}
      - {id: found, name: {zh: 已联系到本人, en: Found the person}, needs: [find=found]}
      - {id: not_found, name: {zh: 查无此人, en: Nobody of that name}, needs: [find=moved|none]}
      - {id: done, name: {zh: 已协助完成, en: Done otherwise}, needs: [did]}
    clocks: {close: 72h}
    steps:
      - {id: deliver, name: {zh: 送达, en: Delivered it}, results: [{id: self, name: {zh: 本人签收, en: Signed by the person}}, {id: family, name: {zh: 同住亲属代收, en: Signed by family}}, {id: left, name: {zh: 留置送达, en: Left there before a witness}}, {id: refused, name: {zh: 拒收, en: Refused}}], passes: [self, family, left], evidence: [receipt]}
      - {id: find, name: {zh: 寻访, en: Looked for the person}, results: [{id: found, name: {zh: 已联系到, en: Found}}, {id: moved, name: {zh: 已搬走, en: Moved away}}, {id: none, name: {zh: 查无此人, en: Nobody of that name}}], evidence: [words]}
      - {id: did, name: {zh: 其他协助, en: Helped otherwise}, evidence: [words]}
  other:
    name: {zh: 其他, en: Other}
    grade: 4
    wanted: 1
    card:
      what: 其他事项 # another matter
      do: 查看并反馈 # look at it and report back
      dont: 不要自行扩大处置 # do not do more than was asked
  test:
    name: {zh: 通信测试, en: Communication test}
    test: true # always a drill, for those who dispatch to raise; ends by itself after ten minutes, with a sheet of whom it reached
    grade: 4
    wanted: 0
    rings: [1000000]
    wakes: *everyone
    card:
      what: 通信测试，看到请按“我看到了” # a communication test: press "I have seen this"
      do: 按一下即可 # that is all
      dont: 不要前往现场，不要回拨电话 # do not go there or call back
    codes: [{id: tested, name: {zh: 测试结束, en: Test over}}]
  inspection:
    name: {zh: 巡查任务, en: Inspection round}
    grade: 4
    wanted: 1
    card:
      what: 巡查任务 # a round to walk
      do: 按路线查看，发现隐患即上报 # walk the round, report each hazard you see
      dont: 不要独自进入危险场所 # do not enter dangerous places alone
    level: village
    codes:
      - {id: walked, name: {zh: 已巡查，无异常, en: 'Walked, nothing found'}, needs: [walk=fine]}
      - {id: reported, name: {zh: 已巡查，问题已上报, en: 'Walked, and reported what was found'}, needs: [walk=found]}
      - {id: postponed, name: {zh: 改期, en: Put off}}
    clocks: {close: 24h}
    handles: [grid_worker, grid_leader, village_cadre, informant, guard, enterprise_manager, auxiliary_police, officer]
    steps:
      - {id: walk, name: {zh: 巡查情况, en: What was looked at}, results: [{id: fine, name: {zh: 无异常, en: Nothing found}}, {id: found, name: {zh: 发现问题, en: Something found}}, {id: partly, name: {zh: 未查完, en: Not all of it}}], passes: [fine, found], evidence: [words]}
  visit:
    name: {zh: 入村走访, en: Village visit}
    grade: 4
    wanted: 1
    card:
      what: 走访任务 # a visit to make
      do: 了解困难和诉求，当面答复或登记 # ask what is needed, answer it there or take it down
      dont: 不要收取财物 # take nothing
    level: village
    codes:
      - {id: visited, name: {zh: 已走访, en: Visited}, needs: [visit=home]}
      - {id: absent, name: {zh: 无人在家, en: Nobody at home}, needs: [visit=absent]}
    clocks: {close: 72h}
    handles: [grid_worker, grid_leader, village_cadre, mediator, informant, auxiliary_police, officer]
    books: true
    asks:
      - {id: about, name: {zh: 看望谁, en: Who is to be visited}, choices: [{id: elderly, name: {zh: 独居老人, en: Elderly living alone}}, {id: ill, name: {zh: 病人残疾人, en: Ill or disabled}}, {id: children, name: {zh: 留守儿童, en: Children left at home}}, {id: need, name: {zh: 困难家庭, en: A family in need}}, {id: other, name: {zh: 其他, en: Other}}]}
    steps:
      - {id: visit, name: {zh: 走访情况, en: What the visit came to}, results: [{id: home, name: {zh: 见到人, en: Met}}, {id: absent, name: {zh: 无人在家, en: Nobody at home}}], evidence: [words]}

# Who may do what, at which kinds of station, from which status. Facts have no status: they are never
# refused for the state of the matter. own: whoever raised the matter may as well.
# Decisions are signed at trusted stations only: a stolen village box cannot cancel a search.
moves:
  raised: {by: [reporter, informant, grid_worker, grid_leader, volunteer, guard, enterprise_manager, village_cadre, mediator, auxiliary_police, officer, dispatcher, township_centre, county_centre, department_desk, follow_up_caller, kiosk]}
  emergency_called: {by: [reporter, informant, grid_worker, grid_leader, volunteer, guard, enterprise_manager, village_cadre, mediator, auxiliary_police, officer, dispatcher, township_centre, county_centre, kiosk], own: true}
  accepted: {by: &responders [informant, grid_worker, grid_leader, volunteer, guard, enterprise_manager, village_cadre, mediator, auxiliary_police, officer, dispatcher, township_centre, county_centre]}
  declined: {by: *responders}
  en_route: {by: *responders}
  on_scene: {by: *responders}
  released: {by: *responders}
  support_requested: {by: *responders}
  clue: {by: [reporter, informant, grid_worker, grid_leader, volunteer, guard, enterprise_manager, village_cadre, mediator, auxiliary_police, officer, dispatcher, township_centre, county_centre, kiosk]}
  note: {by: [grid_leader, village_cadre, mediator, auxiliary_police, officer, dispatcher, township_centre, county_centre], own: true}
  cancel_requested: {by: &desk [dispatcher, township_centre, county_centre], own: true}
  wave: {by: *desk, at: &trusted [police_post, township_centre, county_centre]}
  registered: {by: *desk, at: *trusted, from: [reported, graded, returned, dispatched, handling]}
  graded: {by: *desk, at: *trusted, from: &unclosed [reported, registered, graded, returned, reopened, dispatched, handling]}
  card_updated: {by: *desk, at: *trusted}
  assigned: {by: *desk, at: *trusted, from: *unclosed}
  resolved: {by: [dispatcher, township_centre, county_centre, officer], at: *trusted, from: *unclosed}
  cancelled: {by: *desk, at: *trusted, from: *unclosed}
  stood_down: {by: *desk, at: *trusted}
  acknowledged: {by: *desk, at: *trusted}
  transferred: {by: *desk, at: *trusted, from: *unclosed}
  # the course beside the alarm
  asked: {by: *desk, own: true}
  wished: {by: *desk, own: true}
  feedback: {by: &handlers [informant, grid_worker, grid_leader, volunteer, guard, enterprise_manager, village_cadre, mediator, auxiliary_police, officer, dispatcher, township_centre, county_centre, department_desk]}
  stepped: {by: *handlers}
  returned: {by: *handlers}
  affected: {by: [mediator, follow_up_caller, dispatcher, township_centre, county_centre]}
  rated: {by: [follow_up_caller, dispatcher, township_centre, county_centre], own: true}
  level_changed: {by: *desk, at: *trusted, from: *unclosed}
  appointed: {by: *desk, at: *trusted, from: *unclosed}
  supervised: {by: [township_centre, county_centre, auditor], at: *trusted}
  merged: {by: *desk, at: *trusted, from: *unclosed}
  unmerged: {by: *desk, at: *trusted, from: [merged]}
  verified: {by: [dispatcher, township_centre, county_centre, officer, auditor], at: *trusted, from: [resolved]}
  followed_up: {by: [follow_up_caller, township_centre, county_centre], at: *trusted, from: [verified]}
  judged: {by: [follow_up_caller, township_centre, county_centre], at: *trusted, from: [followed_up]}
  reopened: {by: [dispatcher, township_centre, county_centre, auditor], at: *trusted, from: [resolved, void, cancelled, verified, followed_up, judged]}
  archived: {by: *desk, at: *trusted, from: [judged, void, cancelled, merged, verified, resolved, followed_up]} # merged: after what it went into; verified: a round, which nobody asked for; resolved, followed_up: a drill
  # of the county itself
  cell_changed: {by: [admin], at: *trusted}
  station_placed: {by: [admin], at: *trusted}
  paper_part: {by: [admin], at: *trusted} # a slice of what the next two put in force
  rules_set: {by: [admin], at: *trusted}
  territory_set: {by: [admin], at: *trusted}
  # who is on: the roster, and handing over a desk
  roster_planned: {by: [dispatcher, township_centre, county_centre, admin], at: *trusted}
  desk_asked: {by: *desk, at: *trusted}
  desk_taken: {by: *desk, at: *trusted}
  briefed: {by: *desk, at: *trusted}
  taken_on: {by: *desk, at: *trusted}
