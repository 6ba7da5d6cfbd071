package lists

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/sheet"
)

// leftWords are what offices write about somebody whom they keep on a list although he is gone.
const leftWords = `(?:离职|辞职|离任|卸任|免职|辞退|解聘|离岗|退出|调离|调出|调走|迁出|去世|死亡|已故|病故|停用|禁用|注销|开除|除名|清退|撤职|解雇|(?:不|非|不再)在[岗职任])`

// retired does not say so: many volunteers are.
const retired = "退休"

var (
	hasLeft   = regexp.MustCompile(leftWords)
	mayBeGone = regexp.MustCompile(leftWords + `|` + retired)
	denied    = regexp.MustCompile(`(?:[未非无除]|没有|不含|不包[括含])已?(?:` + leftWords + `|` + retired + `)`)
	serving   = regexp.MustCompile(`在[岗职任]|现任`)
	hedged    = regexp.MustCompile(`[拟将待含请]|包括|接替|补充|以上`) // 拟离职, 含离职人员, 离职的请标红

	saysYes  = regexp.MustCompile(`^(?i:是|y|yes|true|[√✓✔])$`)
	saysNo   = regexp.MustCompile(`^(?i:否|不在|n|no|false|[x×✗✘])$`)
	notEnded = regexp.MustCompile(`^(?:至今|长期|9999.*|(?:仍?在[岗职任]|现任)中?|未.*)$`)
)

// saysGone reads a status or a title. It returns whether it has a word for leaving, and whether it can mean nothing else.
func saysGone(text string) (mentions, clearly bool) {
	if !strings.ContainsAny(text, leftWords+retired) { // quicker than the patterns, and a title is read for each row under it
		return false, false
	}
	text = denied.ReplaceAllString(squeezed(text), "")
	if !mayBeGone.MatchString(text) {
		return false, false
	}
	rest := hasLeft.ReplaceAllString(text, "")
	return true, rest != text && !serving.MatchString(rest) && !hedged.MatchString(rest)
}

// leaving returns what suggests that the person of a row has left, if anything does, and whether that is beyond doubt.
func (e *entry) leaving(now time.Time) (sign alerts.Text, gone bool) {
	weigh := func(mentions, clearly bool, zh, en, text string) {
		if mentions && !gone && (clearly || sign == alerts.Text{}) {
			sign, gone = alerts.Textf(zh, en, text), clearly
		}
	}
	if text := squeezed(e.cell(colStatus)); text != "" {
		mentions, clearly := saysGone(text)
		no := saysNo.MatchString(text)
		weigh(mentions || no, clearly || no, "是否在岗一栏写着“%.40s”", "the status is %.40q", text)
	}
	if text := squeezed(e.cell(colLeft)); text != "" && !saysNo.MatchString(text) && !notEnded.MatchString(text) {
		_, clearly := saysGone(text)
		day, err := sheet.Day(e.cell(colLeft), alerts.ChinaTime)
		weigh(true, clearly || saysYes.MatchString(text) || err == nil && day.Before(now), "离职一栏写着“%.40s”", "the column for leaving has %.40q", text)
	}
	if text := e.cell(colRemark); text != "" { // it may be about a predecessor or a relative
		word := mayBeGone.FindString(denied.ReplaceAllString(text, ""))
		weigh(word != "", false, "备注里写着“%s”", "the remark says %q", word)
	}
	for _, title := range slices.Backward(slices.Concat([]string{e.row.Sheet}, e.row.Titles, e.row.Sections)) {
		mentions, clearly := saysGone(title)
		if !mentions && slices.Contains(e.row.Sections, title) && serving.MatchString(title) {
			break // 一、在职人员 in a list of both
		}
		// A list of both kinds tells them apart by its columns, if it has any for that.
		weigh(mentions && (clearly || !e.hasColumn(colStatus) && !e.hasColumn(colLeft)), clearly, "此人列在“%s”里", "this person is listed under %q", title)
	}
	return sign, gone
}

// The meanings of a status. The county's glossary has these ids.
const statusServing, statusLeft = "serving", "left"

func statusOptions() []alerts.Coded {
	return []alerts.Coded{{ID: statusServing, Name: alerts.Text{Zh: "在岗", En: "Serving"}}, {ID: statusLeft, Name: alerts.Text{Zh: "已离开", En: "Left"}}}
}

var saysServing = regexp.MustCompile(`^(?i:(?:[已仍]?(?:在[岗职任册编]?|现任|正常|有效|启用|正式|试用期?)中?)+|active|serving|` + denied.String() + `)$`)

// askStatus asks the clerk about a status that says neither that somebody serves nor that he may have left.
func (pl *planner) askStatus(e *entry) (gone bool, _ error) {
	text := squeezed(e.cell(colStatus))
	if text == "" || saysYes.MatchString(text) || saysServing.MatchString(text) {
		return false, nil
	}
	if mentions, _ := saysGone(text); mentions {
		return false, nil // leaving has warned
	}
	// One system writes 0 for those who serve, and the next 1.
	means := pl.words.Meaning(Question{Column: colStatus, Word: text, Once: serialNumber.MatchString(text)})
	if means == "" {
		return false, alerts.Mistakef("不认识状态“%.40s”。请指定它算“在岗”还是“已离开”。", "the status %.40q is not known; say whether it means serving or left", text)
	}
	return means == statusLeft, nil
}

// skipGone leaves out the row of somebody who has left. Nothing in it needs to be right, and it changes nobody: if the person is
// still registered, it only says so.
func (pl *planner) skipGone(e *entry, sign alerts.Text) error {
	left := skip{why: alerts.Textf("%s，按已离开算，不导入。", "%s, so this person has left and is not imported", sign)}
	active := func(k *known) bool { return !k.ended("") }
	k, name := pl.register.byID[alerts.PersonID(e.cell(colID))], personKey(e.cell(colName))
	pl.register.names[name] = true
	if namesakes := pl.register.called[name]; k == nil && slices.ContainsFunc(namesakes, active) {
		phone, _, _ := sheet.PhoneIn(e.cell(colPhone)) // empty after an error
		phone = sheet.PlainPhone(phone)
		at := slices.IndexFunc(namesakes, func(k *known) bool { return phone != "" && k.contact.Phone == phone })
		if at < 0 {
			anywhere := pl.readHome(e) != nil
			at = slices.IndexFunc(namesakes, func(k *known) bool {
				return active(k) && (anywhere || k.Home == e.home) && (phone == "" || k.contact.Phone == "" || !anywhere)
			})
		}
		if at >= 0 {
			k = namesakes[at]
		}
	}
	if k != nil && active(k) {
		left.warnings = []alerts.Text{alerts.Textf("%s的%s仍在册，还能登录和收到报警。名单不会停用任何人：如果就是此人，请在“人员”里找到他，点“停用此人”。",
			"%[2]s of %[1]s is still registered, and can sign in and hear alarms; a list ends nobody, so if this is that person, end them under People",
			pl.homes.label(string(k.Home)), k.contact.Name)}
	}
	return left
}
