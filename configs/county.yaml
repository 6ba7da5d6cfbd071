# The demo county. Names are from the division codes of the National Bureau of Statistics, but for 张永村,
# which is invented, as is every person; every position is schematic (no licence-clean coordinates exist).
name: yongqing
title: 永清县
note: 示意位置，非实测 / schematic positions, not surveyed

cells:
  - yongqing

# kind: village, enterprise, school, hospital, checkpoint, market, police_post, township_centre, county_centre, mobile
stations:
  - {id: hancun-post, name: 韩村镇派出所, kind: police_post, cell: yongqing, township: 韩村镇, place: {lon: 116.52323, lat: 39.32811}}
  - {id: xinzhuang, name: 辛屯村站, kind: village, cell: yongqing, township: 韩村镇, place: {lon: 116.5, lat: 39.32}}
  - {id: caojiawu-post, name: 曹家务乡派出所, kind: police_post, cell: yongqing, township: 曹家务乡, place: {lon: 116.57201, lat: 39.29658}}
  - {id: zhangyong, name: 张永村站, kind: village, cell: yongqing, township: 韩村镇, place: {lon: 116.48722, lat: 39.31369}}
  - {id: caojiawu-works, name: 曹家务家具厂站, kind: enterprise, cell: yongqing, township: 曹家务乡, place: {lon: 116.58014, lat: 39.30468}}

# radius in metres: the uncertainty of a place that is given by its grid alone
grids:
  - {id: xinzhuang, name: 辛屯村, township: 韩村镇, place: {lon: 116.5, lat: 39.32}, radius: 450}
  - {id: zhangyong, name: 张永村, township: 韩村镇, place: {lon: 116.48722, lat: 39.31369}, radius: 450}
  - {id: hancun, name: 韩村村, township: 韩村镇, place: {lon: 116.52323, lat: 39.32811}, radius: 600}
  - {id: nanshi, name: 南石村, township: 韩村镇, place: {lon: 116.51045, lat: 39.33712}, radius: 400}
  - {id: chaizhuangzi, name: 柴庄子村, township: 韩村镇, place: {lon: 116.48955, lat: 39.33351}, radius: 400}
  - {id: dongying, name: 东营村, township: 韩村镇, place: {lon: 116.536, lat: 39.3155}, radius: 400}
  - {id: nancaojiawu, name: 南曹家务村, township: 曹家务乡, place: {lon: 116.57201, lat: 39.29387}, radius: 500}
  - {id: beicaojiawu, name: 北曹家务村, township: 曹家务乡, place: {lon: 116.57433, lat: 39.30559}, radius: 500}
  - {id: xianrenqiao, name: 仙人桥村, township: 曹家务乡, place: {lon: 116.55807, lat: 39.28216}, radius: 400}

landmarks:
  - {name: 辛屯村西头, kind: road, place: {lon: 116.49559, lat: 39.32036}}
  - {name: 辛屯小学, kind: school, place: {lon: 116.50256, lat: 39.31856}}
  - {name: 辛屯南桥, kind: bridge, place: {lon: 116.5007, lat: 39.31441}}
  - {name: 张永村口, kind: road, place: {lon: 116.49071, lat: 39.31568}}
  - {name: 韩村集市, kind: market, place: {lon: 116.52091, lat: 39.32631}}
  - {name: 曹家务家具厂, kind: enterprise, place: {lon: 116.58014, lat: 39.30468}}
  # Invented. Alarms show the nearest hydrant, pond or aed (defibrillator) that fits their category.
  - {name: 西街 1 号, kind: hydrant, place: {lon: 116.4972, lat: 39.3204}}
  - {name: 村委会门口, kind: hydrant, place: {lon: 116.5007, lat: 39.3204}}
  - {name: 小学北门, kind: hydrant, place: {lon: 116.5024, lat: 39.3191}}
  - {name: 供销社门口, kind: hydrant, place: {lon: 116.4879, lat: 39.3141}}
  - {name: 粮站东侧, kind: hydrant, place: {lon: 116.5216, lat: 39.3267}}
  - {name: 厂区东门, kind: hydrant, place: {lon: 116.5808, lat: 39.3049}}
  - {name: 水塘, kind: pond, place: {lon: 116.49813, lat: 39.3229}}
  - {name: 水塘, kind: pond, place: {lon: 116.48596, lat: 39.31011}}
  - {name: 水塘, kind: pond, place: {lon: 116.52374, lat: 39.33285}}
  - {name: 水塘, kind: pond, place: {lon: 116.50694, lat: 39.33604}}
  - {name: 水塘, kind: pond, place: {lon: 116.48802, lat: 39.33076}}
  - {name: 水塘, kind: pond, place: {lon: 116.53166, lat: 39.31578}}
  - {name: 水塘, kind: pond, place: {lon: 116.5745, lat: 39.29646}}
  - {name: 水塘, kind: pond, place: {lon: 116.57614, lat: 39.30204}}
  - {name: 水塘, kind: pond, place: {lon: 116.55966, lat: 39.27941}}
  - {name: 卫生室门口, kind: aed, place: {lon: 116.4991, lat: 39.3195}}
  - {name: 卫生院大厅, kind: aed, place: {lon: 116.5244, lat: 39.3275}}
  - {name: 厂区门卫室, kind: aed, place: {lon: 116.5797, lat: 39.3044}}

# Who may sign in to the demo. home is a person's station, and stands for the position while none is known;
# skills are those of rules.yaml.
people:
  - {id: disp-li, name: 李静, roles: [dispatcher], home: hancun-post}
  - {id: disp-zhao, name: 赵海, roles: [dispatcher], home: caojiawu-post}
  - {id: officer-wang, name: 王强, roles: [officer], home: hancun-post}
  - {id: officer-sun, name: 孙磊, roles: [officer], home: hancun-post}
  - {id: officer-ma, name: 马军, roles: [officer], skills: [dog], home: caojiawu-post}
  - {id: aux-chen, name: 陈亮, roles: [auxiliary_police], home: hancun-post}
  - {id: aux-liu, name: 刘洋, roles: [auxiliary_police], home: caojiawu-post}
  - {id: leader-zhang, name: 张福来, roles: [grid_leader], home: xinzhuang}
  - {id: grid-zhou, name: 周敏, roles: [grid_worker], home: xinzhuang}
  - {id: grid-wu, name: 吴桂兰, roles: [grid_worker], skills: [first_aid], home: zhangyong}
  - {id: inf-he, name: 何春生, roles: [informant], home: xinzhuang}
  - {id: vol-lin, name: 林晓, roles: [volunteer], skills: [first_aid], home: xinzhuang}
  - {id: vol-gao, name: 高原, roles: [volunteer], home: xinzhuang}
  - {id: vol-xu, name: 徐芳, roles: [volunteer], home: zhangyong}
  - {id: vol-guo, name: 郭平, roles: [volunteer], skills: [boat], home: zhangyong}
  - {id: cadre-tian, name: 田守业, roles: [village_cadre], home: xinzhuang}
  - {id: med-song, name: 宋大姐, roles: [mediator], skills: [mongolian], home: hancun-post}
  - {id: proposals-du, name: 杜长顺, roles: [proposal_group], home: xinzhuang}
  - {id: review-meng, name: 孟庆和, roles: [review_group], home: xinzhuang}
  - {id: errands-qiao, name: 乔秀兰, roles: [errand_group], home: xinzhuang}
  - {id: guard-luo, name: 罗刚, roles: [guard], skills: [firefighting], home: caojiawu-works}
  - {id: mgr-tang, name: 唐经理, roles: [enterprise_manager], home: caojiawu-works}
  - {id: villager-ren, name: 任秀英, roles: [reporter], home: xinzhuang}
  - {id: township-qi, name: 齐主任, roles: [township_centre], home: hancun-post}
  - {id: caller-bai, name: 白雪, roles: [follow_up_caller], home: hancun-post}
  - {id: power-shi, name: 石永电, roles: [power], home: hancun-post}
  - {id: court-fang, name: 方正, roles: [court], home: hancun-post}
  - {id: auditor-jin, name: 金明, roles: [auditor], home: hancun-post}
  - {id: admin-yu, name: 于工, roles: [admin], home: hancun-post}
