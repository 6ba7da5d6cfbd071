package lists

import (
	"regexp"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/sheet"
)

// known is somebody in the registers.
type known struct {
	alerts.Person
	contact alerts.Contact
	grants  []alerts.Grant         // without those that were ended
	ended   func(alerts.Role) bool // "" asks about all access
}

// register finds the people whom rows are about.
type register struct {
	all     []*known
	byID    map[alerts.PersonID]*known
	byName  map[nameAt][]*known
	byPhone map[string][]*known
	called  map[string][]*known // by squeezed name, in the whole county
	names   map[string]bool     // of the registers and the list
	size    map[alerts.StationID]int
}

type nameAt struct {
	name string // squeezed
	home alerts.StationID
}

func newRegister(all []*known) *register {
	r := &register{
		all: all, byID: map[alerts.PersonID]*known{}, byName: map[nameAt][]*known{}, byPhone: map[string][]*known{}, names: map[string]bool{},
		called: map[string][]*known{}, size: map[alerts.StationID]int{},
	}
	for _, k := range all {
		at := nameAt{personKey(k.contact.Name), k.Home}
		r.byID[k.ID], r.byName[at], r.names[at.name] = k, append(r.byName[at], k), true
		if k.contact.Phone != "" {
			r.byPhone[k.contact.Phone] = append(r.byPhone[k.contact.Phone], k)
		}
		r.called[at.name] = append(r.called[at.name], k)
		r.size[k.Home]++
	}
	return r
}

// madeID matches the ids that stations give to people: those of api.NewPersonID, and UUIDs.
var madeID = regexp.MustCompile(`^(p-[a-z2-7]{20}|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})$`)

// matchID finds the person of an exported row. An office's own 编号, such as 1, 2, 3, is no id.
func (pl *planner) matchID(e *entry) error {
	id := e.cell(colID)
	if e.known = pl.register.byID[alerts.PersonID(id)]; e.known != nil || id == "" {
		return nil
	}
	if madeID.MatchString(id) {
		return alerts.Mistakef("系统里没有这个编号的人，可能已被删除。如果确实要新增，请清空“编号”。", "nobody has this id; leave it empty for a new person")
	}
	pl.noteOnce(alerts.Textf("“编号”一列不是本系统导出的编号，已忽略。", "the column of ids has the office's own numbers, which are ignored"))
	return nil
}

// match finds the person of a row without an id. Only telephone numbers tell two people of one name and home apart.
func (pl *planner) match(e *entry) error {
	name := personKey(e.name)
	namesakes := pl.register.byName[nameAt{name, e.home}]
	found := among(namesakes, func(k *known) bool { return k.contact.Phone == e.phone })
	if len(found) == 0 || e.phone == "" && !e.hasColumn(colPhone) {
		found = among(namesakes, func(k *known) bool { return k.contact.Phone == "" || e.phone == "" })
	}
	if len(found) == 1 {
		e.known = found[0]
		return nil
	}
	if len(found) > 1 {
		return alerts.Mistakef("%s有 %d 个同名的人，分不清是哪一个。请填上各自的电话，或者在导出的名单上修改。",
			"%s has %d people of this name; give the telephone number, or the id from an export", e.out.Where, len(found))
	}
	sharing := pl.register.byPhone[e.phone]
	if slices.ContainsFunc(slices.Concat(namesakes, sharing), func(k *known) bool { return k.ended("") }) {
		return skip{why: alerts.Textf("同名或同号码的人已被停用，名单不会让其恢复。如果是另一个人，请在“人员”里单独添加。",
			"somebody of this name or number was ended, and a list lets nobody back in; add another person singly")}
	}
	if k := slices.IndexFunc(sharing, func(k *known) bool { return personKey(k.contact.Name) == name }); k >= 0 {
		e.known = sharing[k] // of another village, which serveVillages looks at
		return nil
	}
	if len(namesakes) > 0 {
		e.warn("这里已有一个同名的人（电话尾号 %s），本行按另一个人新增。如果只是换了号码，请在“人员”里改电话。",
			"somebody of this name is here already (number ending in %s), and this row adds another; for a new number, change that person", ending(namesakes[0].contact.Phone))
	} else if len(sharing) > 0 {
		e.warn("这个电话已登记在%s名下，本行按另一个人新增。", "%s has this number already, and this row adds another person", sharing[0].contact.Name)
	}
	return nil
}

func among[T any](all []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(x T) bool { return !keep(x) })
}

// ending returns the last digits of a registered number. A preview never shows all of it, so it is no read of the person's entry.
func ending(phone string) string {
	const shown = 4
	phone = sheet.PlainPhone(phone)
	return phone[max(0, len(phone)-shown):]
}

// personKey is the same for all spellings of one person's name.
func personKey(name string) string { return alerts.NameKey(squeezed(name)) }
