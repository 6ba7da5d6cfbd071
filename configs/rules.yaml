# The county's rules. A station loads them strictly and refuses to start if there is a mistake.
# Save the file as UTF-8. Write durations as 15s, 10m, 2h or 30d (or 15秒, 2小时), and times of day as 08:00.
version: 2

# Keys of a category:
# grade: from 1, the worst, to 4.
# wanted: number of responders wanted; the alarm stops widening once as many are coming.
# rings: radius of waves 1, 2, 3 … in metres; without rings an incident has no alarm.
# wakes: roles that an alarm may notify. Dispatchers hear every alarm. A dispatcher may also call the public side to a
#   police incident, but never to a sealed one, nor to one that handles leaves to others: violence is for the police alone.
# sealed: the public side learns nothing of it.
# texts, keep: who holds what people write of it, and for how many years, if not as for all (see texts and keep below).
# order: position among the buttons. A kiosk's first page has only those for illness, fire, a missing person and violence; the others are behind its doors.
# chase: somebody is searched for, who travels in this way.
# witnessed: whoever raises it has just seen the person there. If left out, the person was only missed there, and a
#   sighting from before the report counts for more than the place of the report.
# nearby: the kinds of landmark that its incidents show: hydrant, pond, aed, or [none]. If left out: hydrants and ponds for fire,
#   defibrillators for emergency and traffic, ponds for missing.
# needs: the run card, by grade: n people of these roles or with these skills. For grades 1 and 2, as many as it lacks
#   are called by name at once, within the third ring; police also from the responsible post. The desk shows what lacks.
#   Alarms of these grades always need one of the police, and first aid where somebody is hurt or ill. A grade without rows has those of the next lower one.
# card: the clue card, which is all that the public side sees. card_en: the same for screens in English.
# &name defines a list, *name uses it again.
#
# What a category requires of its handlers, all of it optional:
# level: village, township (the default) or county.
# handles: roles that may report back, take the steps and return the incident, besides dispatchers; by default all that
#   the moves below allow.
# village: people of the incident's own village who hear of it first, quietly: at the station where it was raised, or
#   responsible for its grid. All may take it from the start, but they are asked in this order: those whom the first row tells,
#   after its time (within) the next, and the last until the clock answer, which must be longer than these times together. One takes it and says in feedback how it came out;
#   the post's station then resolves it by itself.
#   What nobody takes within the clock answer, or somebody gives back, goes to the township. Never after an alarm, or once
#   it was opened again. Only while its level is village.
# asks: guided questions. post: choices after which the village is not told; until such a question is answered, it is not
#   told either. With public, responders see the answer while the alarm is open (whom to look for, what is
#   dangerous there). The record does not hold it. Boxes delete it when the alarm ends; posts and centres keep it for
#   24 hours more, for desks only, and it returns if the alarm sounds again by then.
#   where, if public, is what a receipt asks when the alarm has no better place than its station; a known name moves the alarm there.
#   hurt with the answer yes, or a choice hurt, says that somebody is hurt. danger with yes tells villagers to keep their distance.
#   chooses: mediator: the answer is one of the mediators of the village by name; he is asked first, alone, for the time of the
#   first row of village, and the others so much later. Whoever reports need not choose.
# raises: what an answer makes of the incident: a higher grade, or another category that has an alarm. A row with neither sounds once
#   at the desk. No answer lowers a grade or overrules a dispatcher. Without the key, the answers of the shipped rows sound at the desk.
# codes: outcomes with which it may be resolved; needs: steps that must be done first, or have one of the results after
#   the = (find=moved|none).
# evidence: required to resolve it: words, photo, document, agreement, receipt.
# clocks: replace those of the grade.
# steps: work on the way. by: roles that may do it; results: possible results; needed: required before it is resolved;
#   passes: results that complete it; after: the step before it; dated: it sets a deadline; within: it is due so long
#   after that step; evidence: what it requires.
# refers: what goes straight to a department (归口办理): the first row that fits counts, and a row without a question fits all.
#   The department sees instructions and its deadline (the clock department); its answer with an outcome closes the incident.
#   For example, under public_facility:
#   refers: [{question: about, answer: lamp, to: power, instructions: 请派人检修，修好后拍照答复}]
# reviewed_by: roles that review it; [] is nobody. Without the key, review_group reviews public_facility and service.
# books: residents may book it at a kiosk; the first question with choices asks what for.

# controller: who is responsible for the county's personal data, and where people reach them. Shown before somebody enrols, at every
#   kiosk and on the public board. The law requires it: fill it in before the first person is enrolled.
# board: true shows everybody how many incidents each township had, at /board, without signing in: up to yesterday, in steps of five,
#   without sealed categories and drills.
# controller: {name: {zh: 永清县公安局, en: Yongqing County Public Security Bureau}, contact: 0316-0000000}
# board: true

# What people write: which stations hold it, and for how long. 'hive rules explain' prints this for each category, with what
# each role sees. The words are kept beside the record, so that the record stays whole when they are deleted.
#
# everywhere: every station while the alarm is open, afterwards as village.
# village: stations of the incident's own village, police posts and centres.
# posts: police posts and centres only. So it is for all that is written of a sealed category.
# Photos and voice messages are held like the words beside them.
# A category's texts: replaces the table below for all that is written of it.
# A change to fewer stations counts for incidents that are not archived yet; one to more stations, for new incidents only.
#
# Not in the table, because it is the same in every county: answers to public questions and the photo of who is searched for
# are at every station until the alarm ends, the reporter's name and number at posts, centres and the station that took the
# report until the incident is archived. Then they are deleted. While he agrees to be rung, his village's station has them too.
# A correction, the meeting point and where somebody was last seen are held like raised; what the leader of an alarm announces,
# like card_updated; what searchers report back, like clue; messages to and from the reporter, like note.
texts:
  raised.place: everywhere # where it is, in words
  raised.card: everywhere # the clue card, where a desk wrote one of its own
  card_updated: everywhere # and where it changed it
  raised: village # what the reporter said, and the number of the case at 110
  emergency_called: village # number of the case at 110, 119, 120 or 122
  cancel_requested: village # why the reporter wants it cancelled
  asked: village # answers to questions that are not public
  wished: village # what a resident asks of an appointment
  clue: village # sightings: words, place, direction, vehicle
  note: village # remarks
  accepted: village # what responders say, and where they are
  declined: village
  en_route: village
  on_scene: village
  released: village
  support_requested: village
  wave: village # reasons and orders of the desk
  registered: village
  graded: village
  assigned: village
  appointed: village
  level_changed: village
  supervised: village
  acknowledged: village
  stood_down: village
  merged: village
  unmerged: village
  transferred: village
  briefed: village # handing over a desk
  taken_on: village
  stepped: village # the work on it, and its evidence
  feedback: village
  referred: village # why a department is asked, and what it replies
  replied: village
  returned: village
  resolved: village
  cancelled: village
  verified: village
  affected: village # the names of the parties
  reopened: posts # these three may complain about the handlers: they are at posts only, whatever stands here
  followed_up: posts # what was said when the parties were called
  rated: posts
# keep: years after which the texts and photos of an archived incident are deleted at every station. A category may have its own.
#   The figures are a start: the county's archive and legal offices set theirs.
keep: 5

# Time limits of an incident, by grade.
# answer: from the report until somebody reacts. dispatch: from the report until somebody is sent or on the way.
# arrive, feedback: from there until the first responder arrives, or reports back. close: from the report until resolved.
# department: from referring it to a department until that answers.
# verify: from there until checked. follow_up: from there until the reporter was called.
# The first two follow the answering times of emergency centres (EN 50518, NFPA 1225: most calls within 15 s, most
# units sent within 60 s), the days the usual 1/3/7/15 of a township's work orders.
clocks:
  1: {answer: 15s, dispatch: 1m, arrive: 5m, feedback: 30m, department: 24h, close: 24h, verify: 24h, follow_up: 24h}
  2: {answer: 30s, dispatch: 3m, arrive: 15m, feedback: 30m, department: 24h, close: 72h, verify: 72h, follow_up: 72h}
  3: {answer: 2m, dispatch: 15m, arrive: 1h, feedback: 4h, department: 48h, close: 168h, verify: 72h, follow_up: 72h}
  4: {answer: 4h, dispatch: 24h, feedback: 72h, department: 72h, close: 360h, verify: 168h, follow_up: 168h}
calls: 3 # attempts to reach somebody for the follow-up before the caller may give up
# Categories that people confuse when they report the same thing: duplicates are proposed across them.
alike:
  - [abduction, missing, suspicious, help]
  - [emergency, fire, fire_hazard]
  - [emergency, traffic, help]
  - [emergency, panic, security, violence, domestic_violence, dispute]
  - [security, suspicious, security_hazard]
  - [public_facility, fire_hazard, security_hazard, service]
# What reports count besides, for the county, each township and each village: incidents that were resolved with one of these codes;
# without codes all of the categories that were neither void nor cancelled, nor resolved with one of except. none: what
# villages without any are called.
tallies:
  - {id: mediated, name: {zh: 调解成功, en: Disputes settled}, categories: [dispute], codes: [agreed]}
  - {id: withdrawn, name: {zh: 当事人撤回, en: Withdrawn}, categories: [dispute], codes: [withdrawn]}
  - {id: court, name: {zh: 引导诉讼, en: Sent to court}, categories: [dispute], codes: [court], none: {zh: 无诉讼村街, en: Villages without a lawsuit}}
  - {id: hazards, name: {zh: 发现隐患, en: Hazards found}, categories: [fire_hazard, security_hazard], except: [unfounded]}
  - {id: rectified, name: {zh: 隐患整改, en: Hazards put right}, categories: [fire_hazard, security_hazard], codes: [rectified]}
  - {id: police, name: {zh: 移交公安, en: Handed to the police}, codes: [handed_police]}
# Recurring work: each round is an incident of its category, which the leading post or centre raises every so many days
# (every) or on days of the week (on), at a time of day (at, county time). Rounds check a place, never a person.
# Who goes finds it among his own work: whoever is on duty by a post's roster (roster), or the grid's people of some roles by turn
# (turn), without those who are off duty. Without either, the village is asked.
# The place is a grid or village (grid), or each village of a township (township, by name); with per_grid: true, each of its grids.
# A round of the category test is a communication test: its alarm sounds around that grid, marked as a drill.
rounds: []
#  - {id: xinzhuang-fire, category: inspection, grid: xinzhuang, every: 7, at: 8h, words: 查看辛屯村消防通道、电线和液化气存放}
#  - {id: xinzhuang-lanes, category: inspection, grid: xinzhuang, on: [mon, thu], at: 8h, turn: [grid_worker, grid_leader], words: 查看通道和路灯}
#  - {id: xinzhuang-visit, category: visit, grid: xinzhuang, on: [wed], at: 14h, roster: hancun-post, words: 辅警驻村半天，看望独居老人，听取诉求}
#  - {id: weekly, category: inspection, township: 韩村镇, on: [fri], at: 8h, turn: [grid_worker], words: 查看通道和路灯}
#  - {id: monthly-test, category: test, grid: hancun, every: 30, at: 10h, words: 每月通信测试}
archive: 720h # an incident is archived so long after the public's verdict, or after it was void or cancelled

# Greatest speed of a person who is searched for, in metres a second: the ring in which the person may be grows with it.
# slow_foot is a child, or somebody old or ill. Walking: Bohannon and Williams Andrews 2011 (adults about 1.4, over 80
# about 0.9). e_trike: 25 km/h, the limit of GB 17761 for electric bicycles. car: 60 km/h, between the 40 and the 70 that
# § 45 of the road traffic regulation allows on country roads without and with a middle line.
speeds: {slow_foot: 0.8, foot: 1.4, bicycle: 4, e_trike: 7, car: 17}
ahead: 10m # after a sighting, people are alerted so long before that ring may reach them; 0s: never

# Skills that people may have.
skills:
  first_aid: {zh: 急救, en: First aid}
  boat: {zh: 驾船涉水, en: Boat and water}
  dog: {zh: 搜救犬, en: Search dog}
  firefighting: {zh: 灭火, en: Firefighting}
  mongolian: {zh: 蒙古语, en: Speaks Mongolian}

# Roles of the county's own. as: the shipped role as which it counts, wherever these rules or a screen ask for one. The lists in these
# rules (by, handles, wakes, village, roles …) may also name such a role itself, and then mean nobody else.
roles:
  power: {name: {zh: 供电所, en: Power company}, as: department_desk}
  water: {name: {zh: 供水公司, en: Water company}, as: department_desk}
  civil_affairs: {name: {zh: 民政所, en: Civil affairs}, as: department_desk}
  court: {name: {zh: 法院, en: Court}, as: department_desk}
  # A court's liaison in a village. He is asked only about what the role court requests, and the village does not read his answers.
  enforcement: {name: {zh: 执行联络员, en: Court enforcement liaison}, as: reporter}
  lawyer: {name: {zh: 律师, en: Lawyer}, as: mediator}
  union: {name: {zh: 工会, en: Trade union}, as: mediator}
  women: {name: {zh: 妇联, en: "Women's federation"}, as: mediator}
  youth: {name: {zh: 共青团, en: Youth league}, as: mediator}
  helper: {name: {zh: 帮大哥、帮大姐, en: Neighbourhood mediator}, as: mediator}
  # The village's three groups. They hear no alarm; whoever also helps in one is given the role volunteer as well.
  proposal_group: {name: {zh: 民意参政组, en: Proposals group}, as: reporter}
  review_group: {name: {zh: 民风评议组, en: Review group}, as: reporter}
  errand_group: {name: {zh: 民事服务组, en: Errands group}, as: reporter}

categories:
  abduction:
    name: {zh: 疑似拐骗, en: Suspected abduction}
    grade: 1
    keep: 10
    wanted: 3
    chase: e_trike # until a clue says otherwise: slow_foot, foot, bicycle, e_trike or car
    witnessed: true
    rings: [1000, 3000, 8000, 1000000]
    needs: {1: [{roles: [officer, auxiliary_police], n: 2}]}
    wakes: &everyone [informant, grid_worker, grid_leader, volunteer, guard, enterprise_manager, village_cadre, auxiliary_police, officer, dispatcher, township_centre, county_centre, kiosk]
    card:
      what: 疑似有人被带离，请留意
      do: 看到后立即报线索：时间、地点、去向
      dont: 只观察、只报告，不要追赶、拦截或盘查
    card_en:
      what: 'Somebody may have been led away: keep your eyes open'
      do: 'Report at once what you see: when, where, which way'
      dont: 'Watch and report only: do not chase, stop or question anybody'
    order: 1
    asks:
      - {id: vehicle, public: true, name: {zh: 什么交通工具，什么颜色，往哪边走, en: 'What vehicle, what colour, which way'}}
      - {id: person, public: true, name: {zh: 被带走的人：大致年龄、衣着、神情, en: 'Who was led away: age about, clothes, manner'}}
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
    keep: 10
    wanted: 3
    chase: foot
    rings: [1000, 3000, 8000, 1000000]
    needs: {1: [{skills: [dog], n: 1}, {skills: [first_aid], n: 1}], 2: [{skills: [dog], n: 1}]}
    wakes: *everyone
    card:
      what: 有人走失，请协助寻找
      do: 看看房前屋后、沟渠水边，报告看到或没看到
      dont: 不要大声呼喊惊吓，不要独自下水
    card_en:
      what: 'Somebody is missing: please help to look'
      do: 'Look around houses, ditches and water; report seen or not seen'
      dont: 'Do not frighten by shouting, do not go into water alone'
    order: 2
    asks:
      - {id: person, public: true, name: {zh: 走失的人：年龄、衣着、身体状况, en: 'Who is missing: age, clothes, health'}}
      - {id: last_seen, public: true, name: {zh: 最后在哪里、什么时候见到, en: Where and when last seen}}
      - {id: walks, public: true, name: {zh: 步行还是乘车, en: On foot or by vehicle}, choices: [{id: foot, name: {zh: 步行, en: On foot}}, {id: bicycle, name: {zh: 骑车, en: By bicycle}}, {id: vehicle, name: {zh: 乘车, en: By vehicle}}]}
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
      what: 附近有人病了、伤了或遇到危险
      do: 在安全的前提下前去帮忙，到场后报告
      dont: 不要进入危险区域，不要围观拍摄
    card_en:
      what: 'Somebody nearby is ill, hurt or in danger'
      do: 'Help if it is safe, report when you are there'
      dont: 'Do not enter the danger area, do not stand and film'
    order: 3
    asks:
      - {id: where, public: true, name: {zh: 人在哪里, en: Where is the person}}
      - {id: hurt, public: true, name: {zh: 有没有人受伤，几个人, en: 'Is anybody hurt, how many'}}
      - {id: danger, public: true, name: {zh: 现在还有没有危险, en: Is it still dangerous}, choices: &yes_no [{id: 'yes', name: {zh: 有, en: 'Yes'}}, {id: 'no', name: {zh: 没有, en: 'No'}}, {id: unknown, name: {zh: 不清楚, en: Not known}}]}
    codes: &scene
      - {id: dealt_with, name: {zh: 现场处置完毕, en: Dealt with at the scene}}
      - {id: handed_police, name: {zh: 移交公安办理, en: Handed to the police}}
      - {id: handed_service, name: {zh: 移交消防、急救, en: Handed to fire or ambulance}}
      - {id: hospital, name: {zh: 已送医院, en: Taken to hospital}}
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
      what: 附近发生火情
      do: 拨打119，协助疏散，打开消防通道
      dont: 不要进入火场
    card_en:
      what: A fire nearby
      do: 'Call 119, help people out, clear the way for fire engines'
      dont: 'Do not go into the fire, do not use lifts'
    order: 4
    asks:
      - {id: where, public: true, name: {zh: 哪里着火, en: Where is the fire}}
      - {id: inside, public: true, name: {zh: 里面有没有人, en: Is anybody inside}, choices: *yes_no}
      - {id: burning, public: true, name: {zh: 什么着火, en: What is burning}}
    codes: *scene
    evidence: [words]
  security:
    name: {zh: 治安警情, en: Security}
    grade: 2
    wanted: 2
    rings: [8000, 1000000]
    wakes: &police [auxiliary_police, officer, dispatcher, township_centre, county_centre]
    card:
      what: 治安警情
      do: 按指令前往，到场后报告
      dont: 不要单独处置
    card_en:
      what: A public security matter
      do: 'Go as dispatched, report when you are there'
      dont: Do not deal with it alone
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
      what: 附近有人求助
      do: 能帮就去
      dont: 不要转发求助人的信息
    card_en:
      what: Somebody nearby asks for help
      do: Accept and go if you can
      dont: Do not pass on who asked
    order: 6
    asks:
      - {id: where, public: true, name: {zh: 人在哪里, en: Where is the person}}
    codes: *scene
    evidence: [words]
  panic:
    name: {zh: 紧急求助, en: Panic}
    grade: 1
    wanted: 2
    rings: [8000, 1000000]
    wakes: *police
    card:
      what: 站点按下紧急求助
      do: 立即前往站点，先在外观察
      dont: 不要电话回拨站点，不要鸣笛接近
    card_en:
      what: The panic button of a station was pressed
      do: 'Go to the station at once, look from outside first'
      dont: 'Do not call the station back, no siren near it'
    order: 7
    handles: &armed [auxiliary_police, officer]
    codes: *scene
    evidence: [words]
  violence:
    name: {zh: 打架斗殴、持械, en: Violence or weapons}
    grade: 1
    keep: 10
    wanted: 2
    rings: [8000, 1000000]
    wakes: *police
    card:
      what: 暴力警情
      do: 按指令前往，到场先观察，等候增援
      dont: 不要单独处置，不要组织群众上前
    card_en:
      what: Violence
      do: 'Go as dispatched, look first, wait for others'
      dont: 'Do not deal with it alone, send no bystanders forward'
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
    keep: 10
    wanted: 2
    rings: [8000, 1000000]
    wakes: *police
    sealed: true
    card:
      what: 警情
      do: 按指令前往
      dont: 不要向旁人透露
    card_en:
      what: A police matter
      do: Go as dispatched
      dont: Tell nobody around
    order: 9
    handles: *armed
    codes: *scene
    evidence: [words]
  sexual_assault:
    name: {zh: 性侵害, en: Sexual assault}
    grade: 1
    keep: 10
    wanted: 2
    rings: [8000, 1000000]
    wakes: *police
    sealed: true
    card:
      what: 警情
      do: 按指令前往
      dont: 不要向旁人透露
    card_en:
      what: A police matter
      do: Go as dispatched
      dont: Tell nobody around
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
      what: 可疑情况
      do: 按指令核实
      dont: 不要惊动当事人，不要单独盘查
    card_en:
      what: Something suspicious
      do: Verify as dispatched
      dont: 'Do not alert those concerned, do not question them alone'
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
      what: 附近出车祸了
      do: 拨打122、120，在来车方向示警
      dont: 不要移动伤者，不要站在车道上
    card_en:
      what: A traffic accident nearby
      do: 'Call 122 and 120, warn oncoming traffic'
      dont: 'Do not move the injured, do not stand in the lane'
    order: 12
    asks:
      - {id: where, public: true, name: {zh: 在哪里出的事, en: Where is the accident}}
      - {id: hurt, public: true, name: {zh: 有没有人受伤, en: Is anybody hurt}, choices: *yes_no}
      - {id: blocked, public: true, name: {zh: 路堵了没有, en: Is the road blocked}, choices: *yes_no}
    raises:
      - {question: hurt, answer: 'yes', grade: 1}
    codes:
      - {id: settled, name: {zh: 双方自行协商, en: Settled between the two}}
      - {id: handed_police, name: {zh: 移交交警, en: Handed to the traffic police}}
      - {id: hospital, name: {zh: 已送医院, en: Taken to hospital}}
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
      what: 容易着火的地方
      do: 查看并拍照，能当场整改的督促整改
      dont: 不要自行动用电气、燃气设备
    card_en:
      what: A fire hazard
      do: 'Look at it and take a picture, have it put right where that is possible'
      dont: Do not touch electrics or gas yourself
    level: village
    village: &villagers [{tell: [informant, grid_worker], within: 1h}, {tell: [grid_leader], within: 1h}, {tell: [village_cadre, mediator]}]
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
      what: 不安全的地方
      do: 查看并报告
      dont: 不要与人争执
    card_en:
      what: A security hazard
      do: Look at it and report
      dont: Do not get into an argument
    level: village
    village: *villagers
    codes: *hazard_codes
    clocks: {close: 360h}
    steps: *hazard_steps
  dispute:
    name: {zh: 矛盾纠纷, en: Dispute}
    grade: 4
    wanted: 1
    card:
      what: 吵架、闹纠纷
      do: 先分开、先听两边说
      dont: 不要评判对错，不要外传
    card_en:
      what: A dispute
      do: 'Part them first, hear both sides'
      dont: 'Do not judge, do not pass it on'
    order: 13
    level: village
    village: *villagers
    handles: [mediator, informant, grid_worker, grid_leader, village_cadre, officer, auxiliary_police]
    asks:
      - {id: about, name: {zh: 因为什么, en: What it is about}, choices: [{id: neighbours, name: {zh: 邻里, en: Neighbours}}, {id: family, name: {zh: 家庭婚姻, en: Family}}, {id: land, name: {zh: 土地宅基, en: Land or homestead}}, {id: wages, name: {zh: 工钱, en: Wages}}, {id: debt, name: {zh: 债务, en: Debt}}, {id: other, name: {zh: 其他, en: Other}}]}
      - id: blows
        name: {zh: 有没有动手、受伤、扬言，或牵涉孩子、家暴, en: 'Blows, injury or threats, or a child or violence at home'}
        choices:
          - {id: 'no', name: {zh: 没有, en: 'No'}}
          - {id: 'yes', name: {zh: 动手或扬言, en: Blows or threats}}
          - {id: home, name: {zh: 家里人打人, en: Violence at home}} # before hurt: only one can be chosen, and this one seals
          - {id: hurt, name: {zh: 有人受伤, en: Somebody is hurt}}
          - {id: child, name: {zh: 牵涉孩子, en: A child is concerned}}
          - {id: again, name: {zh: 同一件事又来报, en: The same matter again}}
          - {id: unknown, name: {zh: 不清楚, en: Not known}}
        post: ['yes', hurt, child, home, again, unknown]
      - {id: first, name: {zh: 先请谁来处理, en: Who should look at it first}, choices: [{id: village, name: {zh: 村里的网格员、调解员, en: 'The village: grid worker, mediator'}}, {id: township, name: {zh: 不经村里，直接到乡镇, en: 'Not the village: the township'}}], post: [township]}
      - {id: mediator, name: {zh: 想请哪位调解员（可不选）, en: Which mediator you would like (optional)}, chooses: mediator}
    raises:
      - {question: blows, answer: home, category: domestic_violence}
      - {question: blows, answer: hurt, category: violence}
      - {question: blows, answer: 'yes'}
      - {question: blows, answer: child}
    codes:
      - {id: agreed, name: {zh: 调解成功, en: Agreement reached}} # by word of mouth as well; a written agreement is the mediators' step
      - {id: court, name: {zh: 引导诉讼或仲裁, en: Sent to court or arbitration}}
      - {id: withdrawn, name: {zh: 当事人撤回, en: Withdrawn by the parties}}
    clocks: {close: 168h}
    steps:
      - {id: hear, name: {zh: 分别听取双方, en: Heard both sides}, needed: true}
      - {id: mediate, name: {zh: 组织调解, en: Mediated}, by: [mediator, village_cadre, officer], after: hear, passes: [agreed], results: [{id: agreed, name: {zh: 达成协议, en: Agreed}}, {id: again, name: {zh: 择日再调, en: To go on another day}}, {id: failed, name: {zh: 调解不成, en: No agreement}}]}
      - {id: agreement, name: {zh: 签订调解协议, en: Agreement signed}, by: [mediator, village_cadre], after: mediate, evidence: [agreement]}
      - {id: revisit, name: {zh: 履行回访, en: Looked whether it is kept}, after: agreement, within: 168h, passes: [kept], results: [{id: kept, name: {zh: 已履行, en: Kept}}, {id: broken, name: {zh: 未履行, en: Not kept}}]} # not kept: it stays due until the incident is reopened
  fraud:
    name: {zh: 电信诈骗, en: Telephone or online fraud}
    grade: 3
    wanted: 1
    card:
      what: 疑似电信诈骗
      do: 劝停转账，保留记录，拨打96110
      dont: 不要删除聊天和转账记录
    card_en:
      what: Suspected fraud
      do: 'Stop the transfer, keep the records, call 96110'
      dont: Do not delete chats or receipts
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
    keep: 2
    wanted: 1
    card:
      what: 路灯、水电、路坏了
      do: 设警示，拍照报告
      dont: 不要自行拆修
    card_en:
      what: A public facility is broken
      do: 'Mark it, take a picture, report'
      dont: Do not repair it yourself
    order: 15
    level: village
    village: *villagers
    asks:
      - {id: about, name: {zh: 什么坏了, en: What is broken}, choices: [{id: lamp, name: {zh: 路灯、电线, en: Street lamp or wires}}, {id: water, name: {zh: 自来水, en: Tap water}}, {id: road, name: {zh: 道路、井盖, en: Road or manhole}}, {id: other, name: {zh: 其他, en: Other}}]}
    codes:
      - {id: repaired, name: {zh: 已修复, en: Repaired}}
      - {id: handed_department, name: {zh: 移交主管部门, en: Handed to the department}}
      - {id: unfounded, name: {zh: 核查无此事, en: Checked and unfounded}}
    evidence: [words]
    clocks: {close: 72h}
  service:
    name: {zh: 民生服务, en: Service}
    grade: 4
    keep: 2
    wanted: 1
    card:
      what: 开证明、办医保补贴
      do: 按约定上门或答复
      dont: 不要收取费用
    card_en:
      what: A service for a resident
      do: Visit or answer as agreed
      dont: Do not take money
    order: 16
    level: village
    village: [{tell: [grid_worker], within: 1h}, {tell: [grid_leader], within: 1h}, {tell: [village_cadre]}]
    books: true
    asks:
      - {id: about, name: {zh: 办什么事, en: What for}, choices: [{id: certificate, name: {zh: 开具证明, en: A certificate}}, {id: insurance, name: {zh: 医保社保, en: Health or social insurance}}, {id: subsidy, name: {zh: 救助补贴, en: Relief or subsidy}}, {id: household, name: {zh: 户籍证件, en: 'Household register, identity card'}}, {id: repair, name: {zh: 水电维修, en: Water or power}}, {id: other, name: {zh: 其他, en: Other}}]}
      - {id: where, name: {zh: 在哪里办, en: Where}, choices: [{id: here, name: {zh: 来站点办, en: At this station}}, {id: home, name: {zh: 上门办, en: At home}}]}
    codes:
      - {id: served, name: {zh: 已办理, en: Done}}
      - {id: referred, name: {zh: 已转交经办单位, en: Passed to who does it}}
      - {id: not_possible, name: {zh: 不符合条件，已说明, en: 'Not possible, and said why'}}
    clocks: {close: 72h}
  errand:
    name: {zh: 跑腿代办, en: Errand}
    grade: 4
    keep: 2
    wanted: 1
    card:
      what: 跑腿代办
      do: 先联系本人，问清要办的事，办好后当面交代
      dont: 不要收取费用，不要代管银行卡和密码
    card_en:
      what: An errand for somebody who cannot go
      do: 'Ask what is needed, do it, and report back in person'
      dont: 'Take no fee, and never a bank card or a password'
    level: village
    village: [{tell: [errand_group], within: 2h}, {tell: [grid_worker, grid_leader, village_cadre]}]
    asks:
      - {id: about, name: {zh: 帮什么忙, en: What is needed}, choices: [{id: medicine, name: {zh: 买药取药, en: Fetch medicine}}, {id: shopping, name: {zh: 买东西、取快递, en: Shopping or a parcel}}, {id: pay, name: {zh: 代缴费用, en: Pay a bill}}, {id: papers, name: {zh: 代交材料, en: Hand in papers}}, {id: other, name: {zh: 其他, en: Other}}]}
    codes:
      - {id: served, name: {zh: 已办好, en: Done}}
      - {id: not_possible, name: {zh: 办不了，已说明, en: 'Not possible, and said why'}}
    clocks: {close: 72h}
  proposal:
    name: {zh: 意见建议, en: Proposal}
    grade: 4
    wanted: 1
    card:
      what: 村民的意见建议
      do: 议一议，按时给出公开答复
      dont: 不要打听或公开是谁提的
    card_en:
      what: "A resident's proposal"
      do: Discuss it, and answer in public in time
      dont: Do not ask or tell who made it
    level: village
    village: [{tell: [proposal_group], within: 48h}, {tell: [village_cadre]}]
    codes:
      - {id: adopted, name: {zh: 采纳, en: Adopted}}
      - {id: partly, name: {zh: 部分采纳, en: Partly adopted}}
      - {id: declined, name: {zh: 暂不采纳, en: Not adopted for now}}
    clocks: {answer: 96h, dispatch: 96h, feedback: 240h, close: 360h}
  assistance:
    name: {zh: 协助, en: Assistance}
    grade: 4
    wanted: 1
    card:
      what: 协助事项
      do: 按要求办理并反馈
      dont: 不要向无关人员透露
    card_en:
      what: 'Assistance: a document, a witness'
      do: Do as asked and report back
      dont: Do not tell those whom it does not concern
    handles: [grid_worker, grid_leader, village_cadre, auxiliary_police, officer, informant, enforcement]
    level: village
    village: [{tell: [enforcement], within: 1h}, {tell: [informant, grid_worker, auxiliary_police], within: 2h}, {tell: [grid_leader, village_cadre]}] # without a liaison, his row is skipped
    books: true
    asks:
      - {id: about, name: {zh: 协助什么, en: What is to be done}, choices: [{id: deliver, name: {zh: 送达文书, en: Deliver a document}}, {id: find, name: {zh: 寻访人员, en: Find a person}}, {id: lead, name: {zh: 带路指认, en: Show the way}}, {id: other, name: {zh: 其他, en: Other}}]}
    codes:
      - {id: delivered, name: {zh: 已送达, en: Delivered}, needs: [deliver]}
      - {id: refused, name: {zh: 拒收, en: Refused to take it}, needs: [deliver=refused]}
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
      what: 其他事项
      do: 查看并反馈
      dont: 不要自行扩大处置
    card_en:
      what: Another matter
      do: Look at it and report back
      dont: Do not do more than was asked
  test:
    name: {zh: 通信测试, en: Communication test}
    test: true # always a drill, which only dispatchers may raise; it ends after ten minutes with a list of whom it reached
    grade: 4
    keep: 1
    wanted: 0
    rings: [1000000]
    wakes: *everyone
    card:
      what: 通信测试，看到请按“我看到了”
      do: 按一下即可
      dont: 不要前往现场，不要回拨电话
    card_en:
      what: 'A communication test: press "I have seen this"'
      do: That is all
      dont: Do not go there or call back
    codes: [{id: tested, name: {zh: 测试结束, en: Test over}}]
  inspection:
    name: {zh: 巡查任务, en: Inspection round}
    grade: 4
    keep: 2
    wanted: 1
    card:
      what: 巡查任务
      do: 按路线查看，发现隐患即上报
      dont: 不要独自进入危险场所
    card_en:
      what: A round to walk
      do: 'Walk the round, report each hazard you see'
      dont: Do not enter dangerous places alone
    level: village
    village: [{tell: [grid_worker], within: 2h}, {tell: [grid_leader, village_cadre]}]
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
      what: 走访任务
      do: 了解困难和诉求，当面答复或登记
      dont: 不要收取财物
    card_en:
      what: A visit to make
      do: 'Ask what is needed, answer it there or take it down'
      dont: Take nothing
    level: village
    village: [{tell: [grid_worker], within: 2h}, {tell: [grid_leader, village_cadre]}]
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

# Which roles (by) may make an event of each kind, at which kinds of station (at), and in which status of the incident
# (from). Facts have no from: the state of an incident never refuses them. own: the reporter may as well;
# a note also whoever works on it.
# Decisions are signed at trusted stations only: a stolen village station cannot cancel a search.
# Leading an alarm needs no rows. Without them led, meeting_set, sectors_drawn, sector_given, announced and last_seen are for officers, grid
# leaders and dispatchers at any station, last_seen also for the reporter; sector_marked and reported_back follow accepted.
# A check-in timer (checked_in) needs no row either, and follows feedback. A missed one calls for support whatever the role.
moves:
  raised: {by: [reporter, informant, grid_worker, grid_leader, volunteer, guard, enterprise_manager, village_cadre, mediator, auxiliary_police, officer, dispatcher, township_centre, county_centre, department_desk, follow_up_caller, kiosk]}
  emergency_called: {by: [reporter, informant, grid_worker, grid_leader, volunteer, guard, enterprise_manager, village_cadre, mediator, auxiliary_police, officer, dispatcher, township_centre, county_centre, kiosk], own: true}
  accepted: {by: &responders [informant, grid_worker, grid_leader, volunteer, guard, enterprise_manager, village_cadre, mediator, proposal_group, errand_group, enforcement, auxiliary_police, officer, dispatcher, township_centre, county_centre]}
  declined: {by: *responders}
  en_route: {by: *responders}
  on_scene: {by: *responders}
  released: {by: *responders}
  support_requested: {by: *responders}
  clue: {by: [reporter, informant, grid_worker, grid_leader, volunteer, guard, enterprise_manager, village_cadre, mediator, auxiliary_police, officer, dispatcher, township_centre, county_centre, kiosk]}
  note: {by: [grid_leader, village_cadre, mediator, auxiliary_police, officer, dispatcher, township_centre, county_centre], own: true}
  cancel_requested: {by: &desk [dispatcher, township_centre, county_centre], own: true}
  confirmed: {by: [grid_leader, auxiliary_police, officer, dispatcher, township_centre, county_centre]} # a report from a resident's phone is true: the village hears its alarm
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
  # the course of an incident, besides its alarm
  asked: {by: *desk, own: true}
  wished: {by: *desk, own: true}
  # Without rows, mediator_asked and messaged follow feedback; messaged is also for the reporter.
  feedback: {by: &handlers [informant, grid_worker, grid_leader, volunteer, guard, enterprise_manager, village_cadre, mediator, proposal_group, errand_group, enforcement, auxiliary_police, officer, dispatcher, township_centre, county_centre, department_desk]}
  referred: {by: [grid_worker, grid_leader, village_cadre, mediator, informant, dispatcher, township_centre, county_centre]} # of the village only who has it in hand
  replied: {by: [department_desk]} # for the department to which it was referred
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
  followed_up: {by: [follow_up_caller, dispatcher, township_centre, county_centre], at: *trusted, from: [verified]}
  judged: {by: [follow_up_caller, dispatcher, township_centre, county_centre], at: *trusted, from: [followed_up]}
  reopened: {by: [dispatcher, township_centre, county_centre, auditor], at: *trusted, from: [resolved, void, cancelled, verified, followed_up, judged]}
  archived: {by: *desk, at: *trusted, from: [judged, void, cancelled, merged, verified, resolved, followed_up]} # merged: after the incident it went into; verified: no call is due; resolved: a round or delivery; followed_up: a drill
  # of the county itself
  cell_changed: {by: [admin], at: *trusted}
  station_placed: {by: [admin], at: *trusted}
  paper_part: {by: [admin], at: *trusted} # one part of the rules or territory that the next two put in force
  rules_set: {by: [admin], at: *trusted}
  territory_set: {by: [admin], at: *trusted}
  # the roster, and handing over a desk
  roster_planned: {by: [dispatcher, township_centre, county_centre, admin], at: *trusted}
  desk_asked: {by: *desk, at: *trusted}
  desk_taken: {by: *desk, at: *trusted}
  briefed: {by: *desk, at: *trusted}
  taken_on: {by: *desk, at: *trusted}
