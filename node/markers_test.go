package node

import (
	"bytes"
	"net/http"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/configs"
)

// The marker test writes a word that occurs nowhere else into every field for free text, and adds photos and voice messages of
// their own. Then it looks for them wherever they could come out, and compares with the tables below. These are written by hand
// from the manual: a table computed by the rules would agree with every fault of theirs.

// topics sorts fields by who needs them. The key is a kind, or a kind and the beginning of a field; all others are "work".
var topics = map[string]string{
	"raised.place": "card", "corrected.place": "card", "card_updated": "card", "described": "description", "caller_given": "caller", "raised.note": "report",
	"note": "thread", "clue": "thread", "feedback": "thread", "referred": "referral", "replied": "referral",
	"rated": "complaint", "followed_up": "complaint", "reopened": "complaint", "affected": "parties",
	"support_requested.place": "support", "appointed": "appointment",
	"last_seen": "card", "meeting_set": "team", "announced": "team", "messaged": "conversation",
}

// readers lists by topic the groups that may know of it; "*" stands for every topic but "caller". For all incidents:
//   - "desk" and the disks of posts must have everything, "officer" everything but "caller".
//   - The officer who was sent may know neither complaints nor their parties.
//   - People may read what they wrote themselves. A kiosk is no person.
//   - No log may have anything, and no export anything of a sealed incident.
type readers map[string]string

// The groups of people are in markerPeople. The disks are "own box" (辛屯村's) and "other boxes".
var (
	sealedReaders   = readers{"*": "auxiliary", "card": "reporter", "support": helpers}
	ordinaryReaders = readers{
		"*": "auxiliary, admin", "card": alerted, "description": alerted, "report": "department, own box", "referral": "department, own box",
		"thread": "own box", "work": "own box", "caller": "own box", "parties": "own box",
		"support": helpers + ", own box", "appointment": "reporter, department, own box", "team": allBoxes,
	}
	// A silent alarm calls people as any other does, but the box keeps no more of it than they are shown.
	silentReaders = readers{"*": "auxiliary, admin", "card": alerted, "description": alerted, "support": helpers, "team": allBoxes}
	// A quarrel that the village may settle has no alarm.
	villageReaders = readers{
		"*": "admin", "card": "reporter, village, own box", "report": "village, own box", "thread": "village, own box",
		"work": "village, own box", "caller": "own box", "parties": "own box",
	}
	// Only whoever has it in hand reads what a resident and she write to each other. A kiosk shows no word of it without his PIN.
	residentReaders = readers{
		"*": "admin", "card": "village, own box", "report": "village, own box", "conversation": "own box", "work": "own box",
	}
	// The reporter of this quarrel has answered that a child is concerned, or that there were blows.
	violenceReaders = readers{"*": "admin", "card": "reporter"}
	shiftReaders    = readers{"*": "auxiliary, admin"}
)

// Areas do not limit who is called to help.
const (
	helpers  = "other police, other desk"
	allBoxes = "own box, other boxes" // whoever accepts may be connected to any
	alerted  = helpers + ", reporter, called, village, kiosk, other kiosk, department, own box, other boxes"
)

// closedReaders may know everything of an incident once the work on it has ended: they call its reporter.
const closedReaders = "follow-up"

// The steps of an incident. A field that a step does not give gets a marker, a photo or a voice message.
var (
	talkSteps = []markerStep{
		{"note", byReporter, `{}`}, {"emergency_called", byReporter, `{"service":"110"}`}, {"caller_given", byReporter, `{}`},
		{"wished", byReporter, `{"at":"TOMORROW"}`}, {"note", "disp-li", `{}`}, {"briefed", "disp-li", `{"post":"hancun-post"}`},
		{"registered", "disp-li", `{}`},
	}
	alarmSteps = []markerStep{
		{"corrected", "disp-li", `{"category":""}`}, {"graded", "disp-li", `{"grade":1}`}, {"card_updated", "disp-li", `{}`}, {"wave", "disp-li", `{"ring":20000}`},
		{"assigned", "disp-li", `{"person":"HANDLER"}`}, {"declined", "officer-sun", `{}`}, {"accepted", byHandler, `{}`},
		{"en_route", byHandler, `{}`}, {"on_scene", byHandler, `{}`}, {"support_requested", byHandler, `{}`},
		{"checked_in", byHandler, `{"minutes":0}`},
		{"clue", byHandler, `{"seen":true,"heading":"n"}`}, {"feedback", byHandler, `{"done":""}`},
		{"meeting_set", "disp-li", `{}`}, {"announced", "disp-li", `{}`}, {"reported_back", byHandler, `{}`},
		{"acknowledged", "disp-li", `{}`}, {"appointed", "disp-li", `{"at":"TOMORROW"}`}, {"supervised", "township-qi", `{}`},
		{"level_changed", "disp-li", `{"level":"county"}`}, {"accepted", "officer-sun", `{}`}, {"returned", "officer-sun", `{}`},
	}
	searchSteps   = []markerStep{{"described", byReporter, `{"answers":{"person":"MARKER"}}`}, {"last_seen", byReporter, `{"at":"NOW"}`}}
	referralSteps = []markerStep{
		{"referred", "disp-li", `{"department":"power"}`}, {"replied", "power-shi", `{"department":"power","step":"answered","done":""}`},
	}
	villageSteps = []markerStep{{"stepped", "disp-li", `{"step":"hear","result":""}`}}
	messageSteps = []markerStep{{"messaged", byReporter, `{}`}, {"messaged", "disp-li", `{"address":""}`}}
	closingSteps = []markerStep{
		{"released", byHandler, `{}`}, {"cancel_requested", byReporter, `{}`}, {"stood_down", "disp-li", `{}`},
		{"resolved", "disp-li", `{"code":"handed_police"}`}, {"verified", "township-qi", `{"passed":true}`}, {"affected", "caller-bai", `{}`},
		{"followed_up", "caller-bai", `{"reached":true}`}, {"rated", byReporter, `{"party":"reporter","satisfaction":"unsatisfied"}`},
		{"reopened", "township-qi", `{}`}, {"cancelled", "disp-li", `{}`},
	}
)

// unmarkedKinds are the kinds that the story does not write, with their text fields. Each of these holds a code or what is public.
var unmarkedKinds = map[alerts.Kind]string{
	alerts.KindSupportSettled: "",
	"receipts":                "", "escalated": "", "test_heard": "", "judged": "", "archived": "", "confirmed": "", "carried": "", "handed_over": "",
	"relieved": "question", "cell_changed": "", "station_placed": "", "station_expelled": "", "gossip_key_changed": "", "sealed": "",
	"paper_part": "", "rules_set": "", "territory_set": "", "roster_planned": "", "desk_asked": "", "register_set": "",
	"access_ended": "device", "map_set": "title credit", "texts_erased": "reason", "incident_read": "", "entry_read": "", "lists_read": "",
	"reopen_asked": "reason", "reopen_declined": "reason", // review_test.go follows their words
	"input_set": "", "phrase_set": "name", "stations_set": "", "list_words_set": "", "cards_signed": "",
	"led": "", "sectors_drawn": "", "sector_marked": "", "sector_given": "", "way_given": "heading", "struck_out": "", "mediator_asked": "", "travel_chosen": "",
	"published":    "words answer code", // bulletin_test.go follows its words
	"street_found": "street name", "village_found": "name",

	"concluded": "category reason", // words of the rules, held like those of corrected

	"taken_back": "", "found_reported": "", "end_withdrawn": "", "end_declined": "", "call_waived": "",

	"release_set": "version", "rollout_ordered": "", "rollout_stepped": "", "maintenance_asked": "modem loudspeaker",
	"settings_set": "", "settings_written": "duty_number",

	// A warning's words are public.
	"warning_set": "warning", "warning_answered": "warning answer way", "warning_counted": "warning village", "warning_tried": "warning",
	"warning_read": "warning",

	"warning_replied": "warning village way words", // warning_replies_test.go follows its words
}

func TestMarkersAreFoundOnlyByWhoMayKnow(t *testing.T) {
	var h *markerHunt
	withHistory(t, allStations, func(m *mesh) { h = newMarkerHunt(m, 1) }, func(m *mesh) {
		t := m.t
		h.invite()
		sealed := h.raise("sealed", sealedReaders, "villager-ren", `{"category":"domestic_violence"}`)
		ordinary := h.raise("ordinary", ordinaryReaders, "villager-ren", `{"category":"missing"}`)
		silent := h.raise("silent", silentReaders, byKiosk, `{"category":"missing","silent":true}`)
		quarrel := h.raise("quarrel", villageReaders, "villager-ren", `{"category":"dispute","answers":{"blows":"no","first":"village"}}`)
		violence := h.raise("violence", violenceReaders, "villager-ren", `{"category":"dispute","answers":{"blows":"child"}}`)
		twice := h.raise("twice", sealedReaders, "villager-ren", `{"category":"domestic_violence"}`)
		sealed.confidential, violence.confidential, twice.confidential = true, true, true
		sealed.handler, ordinary.handler, silent.handler = markerHandlers[0], markerHandlers[1], markerHandlers[2]
		h.play(sealed, talkSteps, alarmSteps)
		h.play(ordinary, talkSteps, searchSteps, alarmSteps, referralSteps)
		h.play(silent, talkSteps, searchSteps, alarmSteps)
		h.play(quarrel, talkSteps, villageSteps)
		h.play(violence, talkSteps)
		h.play(h.raise("resident's", residentReaders, byResident, `{"category":"dispute","answers":{"blows":"no","first":"village"}}`), messageSteps)
		h.play(h.raise("kiosk's", residentReaders, byKiosk, `{"category":"dispute","answers":{"blows":"no","first":"village"}}`), messageSteps)
		h.raise("kiosk's sealed", sealedReaders, byKiosk, `{"category":"dispute","answers":{"blows":"home"}}`)
		h.handOver()
		h.search("while the incidents are open")
		backups := m.setUpBackups(post)

		// A merged report counts as closed, and whoever works on the other incident reads what its reporter said.
		violence.closed, violence.readers = true, readers{"*": "admin", "card": "reporter", "report": "auxiliary", "thread": "auxiliary", "work": "auxiliary"}
		h.play(violence, []markerStep{{"merged", "disp-li", `{"into":"` + twice.id + `"}`}})
		rules := bytes.ReplaceAll(configs.Rules, []byte("domestic_violence"), []byte("family_violence"))
		rules = edited(t, rules, "      - id: blows\n", "      - {id: story, name: {zh: 经过, en: What happened}}\n      - id: blows\n")
		admin, change := m.signIn(post, map[string]any{"person": "admin-yu"}), map[string]any{"text": string(edited(t, rules, "# board: true\n\n", "board: true\n\n"))}
		change["confirm"] = m.must(http.StatusOK, post, "/v1/rules/check", admin, change)["confirm"]
		m.must(http.StatusAccepted, post, "/v1/rules", admin, change)
		time.Sleep(10 * time.Second)
		h.play(twice, []markerStep{{"note", "disp-li", `{}`}, {"note", byReporter, `{}`}})
		h.play(quarrel, []markerStep{{"asked", byReporter, `{"answers":{"story":"MARKER"}}`}})
		h.search("after a merge, and with the sealed category renamed")

		h.play(violence, []markerStep{{"unmerged", "disp-li", `{}`}})
		time.Sleep(10 * time.Second)
		h.check("until the merge is undone")
		violence.closed, violence.readers = false, violenceReaders
		for _, c := range []*markedCase{sealed, ordinary, silent} {
			c.closed = true
			h.play(c, closingSteps)
		}
		h.search("after the work has ended")

		for _, c := range []*markedCase{sealed, ordinary} {
			if status, out := m.erase(alerts.Number(incidentID(c.id))); status != http.StatusAccepted {
				t.Fatalf("erase %s: %d %v", c.name, status, out)
			}
		}
		time.Sleep(10 * time.Second)
		h.check("until the erasure")
		sealed.erased, ordinary.erased = true, true
		h.search("after an erasure")
		h.searchRestored(backups)
		m.auditFindsNothing(post, caojiawu)

		// Whoever took a quarrel leaves. Then a second report tells of blows, and the village loses sight of both.
		taken := h.raise("taken", villageReaders, "villager-ren", `{"category":"dispute","answers":{"blows":"no","first":"village"}}`)
		hurt := h.raise("hurt", violenceReaders, "villager-ren", `{"category":"dispute","answers":{"blows":"yes","first":"village"}}`)
		hurt.confidential = true
		leaver := h.hire(xinzhuang, "leaver", alerts.Grant{Role: alerts.GridWorker})
		h.play(taken, []markerStep{{"accepted", leaver, `{}`}})
		m.must(http.StatusAccepted, post, "/v1/people/"+leaver+"/end", admin, map[string]any{})
		m.coming(post, taken.id, time.Minute)
		hurt.closed = true
		h.play(hurt, []markerStep{{"merged", "disp-li", `{"into":"` + taken.id + `"}`}})
		time.Sleep(10 * time.Second)
		h.check("until blows are merged into a quarrel")
		taken.readers, taken.confidential = violenceReaders, true

		// An alarm that every phone and box has had turns out to be violence at home. A second correction takes nothing back.
		wrong := h.raise("wrong", ordinaryReaders, "villager-ren", `{"category":"missing"}`)
		h.play(wrong, talkSteps, searchSteps)
		time.Sleep(10 * time.Second)
		h.check("until the desk corrects it")
		h.play(wrong, []markerStep{{"corrected", "disp-li", `{"category":"family_violence","place":null}`}})
		time.Sleep(10 * time.Second)
		h.check("until it is withdrawn")
		wrong.readers, wrong.confidential = sealedReaders, true
		h.play(wrong, []markerStep{{"corrected", "disp-li", `{"category":"emergency","place":null}`}, {"note", byReporter, `{}`}})

		// The impostor reports in her name, and the desk takes her report for a repetition of his.
		his := h.raise("his", sealedReaders, byImpostor, `{"category":"family_violence"}`)
		hers := h.raise("hers", sealedReaders, markerReporter, `{"category":"family_violence"}`)
		hers.confidential, hers.closed = true, true
		h.play(hers, talkSteps, []markerStep{{"merged", "disp-li", `{"into":"` + his.id + `"}`}})

		m.must(http.StatusAccepted, post, "/v1/cells", admin, map[string]any{"cell": "east", "townships": []string{"曹家务乡"}, "founders": []string{caojiawu}})
		time.Sleep(time.Minute)
		h.play(twice, []markerStep{{"transferred", "disp-li", `{"to":"east"}`}})
		time.Sleep(time.Minute)
		h.searchRoutes()
		h.searchDisks()
		h.check("after that merge, and a transfer to another cell")
		m.auditFindsNothing(post, caojiawu)
		h.checkKinds()
		h.checkRoutesAnswered()
	})
}
