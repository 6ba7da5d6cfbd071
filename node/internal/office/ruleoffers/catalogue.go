package ruleoffers

import (
	"slices"

	"hivemesh/alerts"
)

func say(zh, en string) alerts.Text { return alerts.Text{Zh: zh, En: en} }

func always(lines ...alerts.Text) func(*alerts.Rules) []alerts.Text {
	return func(*alerts.Rules) []alerts.Text { return lines }
}

// catalogue has the offers in the order in which they are shown. Counties store the ids.
var catalogue = []offer{
	{
		id: "settle", title: say("说和了就算调解成功", "Settle a quarrel without a signed agreement"), format: alerts.FormatVillage,
		lacks: needsSignature, does: settleDoes, write: settle,
	},
	{
		id: "raises", title: say("按回答升级：有人受伤、家里人打人，不等调度台", "Answers raise the incident without waiting for the desk"), format: alerts.FormatFacts,
		lacks: func(r *alerts.Rules) bool { return len(missingRaises(r)) > 0 }, does: raisesDo, write: addRaises,
	},
	outcome("hospital").offer(say("结束时可以选“已送医院”", "An alarm can end with “Taken to hospital”"),
		say("车祸、急病、着火、打架等急事多一个结果“已送医院”。报警人只看到报警已结束，看不到这个结果。",
			"Accidents, illness, fires, fights and other alarms at a scene get the outcome “Taken to hospital”. The reporter reads only that the alarm has ended.")),
	outcome("refused").offer(say("送达文书可以报“拒收”", "A delivery can end with “Refused to take it”"),
		say("当事人不肯收时，村里可以照实结束，法院看得到。", "The village can end a delivery that the person refuses, and the court reads so.")),
	{
		id: "calls", title: say("调度员也可以回访", "Dispatchers make follow-up calls too"),
		lacks: func(r *alerts.Rules) bool {
			return !slices.Contains(r.Moves[alerts.KindFollowedUp].By, alerts.Dispatcher)
		},
		write: func(d draft) {
			for _, k := range []alerts.Kind{alerts.KindFollowedUp, alerts.KindJudged} {
				if by := d.rules.Moves[k].By; !slices.Contains(by, alerts.Dispatcher) {
					d.Set(string(alerts.Dispatcher), "moves", string(k), "by", len(by))
				}
			}
		},
		does: always(say("调度台多一栏“等回访”。自己办的、自己结束的事，仍由别人回访。", "The desk lists what waits for a call. Nobody calls about what he has handled or ended.")),
	},
	{
		id: "service", title: say("开证明、办补贴先找网格员", "Services go to the grid worker first"), format: alerts.FormatVillage,
		lacks: func(r *alerts.Rules) bool { return len(missingTiers(r, service)) > 0 }, write: func(d draft) { d.addTiers(service) },
		does: always(say("现在“民生服务”都到派出所调度台。改后先交给本村的网格员，再到网格长、村干部，办好就自动结束；村里没人接或办不了，才转到乡镇。",
			"Today every service goes to the police desk. Afterwards the village's grid workers are asked, then its grid leaders and cadres. Only what they do not take or cannot do goes to the township.")),
	},
	{
		id: "visits", title: say("走访、巡查先找网格员", "Visits and inspections go to the grid worker first"), format: alerts.FormatGrids,
		lacks: func(r *alerts.Rules) bool { return len(visitsWithoutTiers(r)) > 0 },
		write: func(d draft) {
			for _, id := range visitsWithoutTiers(d.rules) {
				d.addTiers(id)
			}
		},
		does: always(say("现在村民预约的走访、没指定人的巡查，都等派出所调度台派人。改后先交给本村的网格员，再到网格长、村干部。指定了谁去的定期任务仍由他去。",
			"Today a booked visit, and an inspection that names nobody, wait for the police desk. Afterwards the village's grid workers are asked, then its grid leaders and cadres. A round that names who goes still goes to that person.")),
	},
	group{"proposal_group", "proposal"}.offer("proposals", say("民意参政组：村民可以提意见建议", "The proposals group: residents make proposals"),
		say("新增类别“意见建议”。村民提的建议先交给本村的民意参政组，没人接再交给村干部，要按时答复。",
			"Adds the category Proposal. A proposal goes to the village's proposals group, then to its cadres, and is answered by a deadline.")),
	group{"review_group", ""}.offer("review", say("民风评议组：评议村里的事办得怎么样", "The review group: how things were dealt with"),
		say("评议组可以查看本村公共设施和民生服务办得怎么样，并要求重办。看不到矛盾纠纷，也不给人打分。全县的站点都升级后才能评议。",
			"The group reviews how its village's public facilities and services were dealt with, and can ask to reopen one. It sees no quarrels, and rates no person. It can begin once every station is upgraded.")),
	group{"errand_group", "errand"}.offer("errands", say("民事服务组：替出不了门的人跑腿", "The errands group: for those who cannot go themselves"),
		say("新增类别“跑腿代办”，如买药、取快递、代缴费用。先交给本村的民事服务组，没人接再交给网格员和村干部。",
			"Adds the category Errand, such as medicine, a parcel or a bill. It goes to the village's errands group, then to grid workers and cadres.")),
	{
		id: "broken", title: say("报公共设施时问“什么坏了”", "Ask what is broken"),
		lacks: lacksBroken, write: askBroken,
		does: always(say("村民上报“公共设施”时多一个问题：是路灯、自来水、道路，还是别的。办的人一看就知道该找谁。",
			"Whoever reports a public facility is asked whether it is a lamp, tap water, a road or something else, so that the worker knows whom to call.")),
	},
	{
		id: "liaison", title: say("法院请办的事先找执行联络员", "The court's requests go to its liaison first"), format: alerts.FormatGrids,
		lacks: lacksLiaison, does: liaisonDoes, write: askLiaison,
	},
	route{"lamp", "power", "请派人检修，修好后答复结果"}.offer("lamps", say("路灯坏了直接转供电所", "Street lamps go straight to the power company")),
	route{"water", "water", "请派人检修，恢复供水后答复结果"}.offer("water", say("自来水坏了直接转供水公司", "Tap water goes straight to the water company")),
}
