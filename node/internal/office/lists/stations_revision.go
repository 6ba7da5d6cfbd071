package lists

import (
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"hivemesh/alerts"
)

// revision is the next version of the list of stations while it is made.
type revision struct {
	before    []alerts.ListedStation
	next      *alerts.StationList // begins with those before, in their order
	index     map[alerts.StationID]int
	names     map[[2]string]alerts.StationID // by township and name
	boxes     map[alerts.StationID]bool
	townships map[string]string // by name, and by name without 镇 or 乡
	spellings []string          // of townships, each once
	namesakes map[string][]int  // the stations of next, by the stem of their name
}

func newRevision(list *alerts.StationList, boxes map[alerts.StationID]bool, territory *alerts.Territory) *revision {
	r := &revision{
		before: slices.Clone(list.Stations), next: list, boxes: boxes,
		index: map[alerts.StationID]int{}, names: map[[2]string]alerts.StationID{}, townships: map[string]string{}, namesakes: map[string][]int{},
	}
	for _, a := range territory.Areas {
		if a.Kind == alerts.AreaTownship {
			r.noteTownship(a.Name)
		}
	}
	for k, s := range list.Stations {
		r.index[s.ID], r.names[nameKey(s)] = k, s.ID
		r.noteTownship(s.Township)
		r.noteName(s.Name, k)
	}
	return r
}

func nameKey(s alerts.ListedStation) [2]string { return [2]string{s.Township, squeezed(s.Name)} }

func (r *revision) noteName(name string, k int) {
	stem := villageStem(name)
	r.namesakes[stem] = append(r.namesakes[stem], k)
}

func (r *revision) noteTownship(name string) {
	if r.isNewTownship(name) {
		r.spellings = append(r.spellings, name)
	}
	if stem := townshipStem(name); stem != "" && r.townships[stem] == "" {
		r.townships[stem] = name
	}
	r.townships[squeezed(name)] = name
}

var townshipOffice = regexp.MustCompile(`(人民政府|政府|办事处)$`)

// township returns the county's spelling of a township: cells and figures know it by name.
func (r *revision) township(text string) string {
	name := townshipOffice.ReplaceAllString(squeezed(text), "")
	if known, ok := r.townships[name]; ok {
		return known
	}
	return townshipOffice.ReplaceAllString(strings.TrimSpace(text), "")
}

// put adds a station or replaces the one with its id. A new one may lack id and kind.
func (r *revision) put(s alerts.ListedStation) (_ alerts.ListedStation, warnings []alerts.Text, err error) {
	var was alerts.ListedStation
	k, known := r.index[s.ID]
	if known {
		was = r.next.Stations[k]
	}
	if s.Kind == "" {
		s.Kind = kindByName(s.Name)
	}
	if s.ID == "" {
		s.ID = r.newID(s)
	}
	if s.Place != nil && was.Place != nil && s.Place.Distance(*was.Place) < samePlace {
		s.Place = was.Place
	}
	switch _, taken := r.names[nameKey(s)]; {
	case was.Equal(s):
		return s, nil, nil
	case taken && nameKey(s) != nameKey(was):
		return s, nil, alerts.Mistakef("已经有“%s%s”了。同名的两个村，请写上各自的乡镇，或在名称上加以区别。",
			"there is already a station called %[2]s in the township %[1]q; give each its township, or another name", s.Township, s.Name)
	case r.boxes[s.ID] && s.Kind != was.Kind:
		return s, nil, alerts.Mistakef("它已经装了设备，类型只能是“%s”。", "it has a box, whose certificate makes it a %s", was.Kind.Name())
	}
	if err = s.Check(); err == nil && s.Place != was.Place {
		warnings, err = checkDistance(s, r.before)
	}
	if err != nil {
		return s, nil, err
	}
	if s.Kind.Trusted() && s.Kind != was.Kind {
		warnings = append(warnings, alerts.Textf("类型是%s：它的设备将能处置警情、保存全县人员的电话。", "as a %s, its box will decide on incidents and hold everybody's telephone numbers", s.Kind.Name()))
	}
	warnings = append(warnings, r.checkTyping(s, known)...)
	if !known {
		k, r.next.Stations = len(r.next.Stations), append(r.next.Stations, s)
		r.noteName(s.Name, k)
	}
	delete(r.names, nameKey(was))
	r.next.Stations[k], r.index[s.ID], r.names[nameKey(s)] = s, k, s.ID
	r.noteTownship(s.Township)
	return s, warnings, nil
}

// newID derives an id from the name, so that a preview and its import agree, and a village that is added again is its people's
// home again. It has no hyphen: OLD-2 is the box that replaced OLD.
func (r *revision) newID(s alerts.ListedStation) alerts.StationID {
	for salt := 0; ; salt++ {
		sum := sha256.Sum256(fmt.Append(nil, nameKey(s), salt))
		id := alerts.StationID(fmt.Sprintf("v%x", sum[:4]))
		if _, taken := r.index[id]; !taken {
			return id
		}
	}
}

// kindWords are the kinds of station, with the words that offices write for them and at the end of their names.
var kindWords = []struct {
	kind  alerts.StationKind
	words []string
}{
	{alerts.Village, strings.Fields("村 村庄 行政村 自然村 社区 村委会 居委会 村站")},
	{alerts.Enterprise, strings.Fields("企业 厂 公司")},
	{alerts.School, strings.Fields("学校 小学 中学 幼儿园")},
	{alerts.Hospital, strings.Fields("医院 卫生院")},
	{alerts.Checkpoint, strings.Fields("卡口 检查站")},
	{alerts.Market, strings.Fields("市场 集市")},
	{alerts.PolicePost, strings.Fields("派出所")},
	{alerts.TownshipOffice, strings.Fields("乡镇中心")},
	{alerts.CountyOffice, strings.Fields("县中心 县指挥中心")},
	{alerts.Mobile, strings.Fields("移动站 流动站")},
}

func kindByName(name string) alerts.StationKind {
	for _, k := range kindWords {
		if slices.ContainsFunc(k.words, func(w string) bool { return strings.HasSuffix(name, w) || strings.HasSuffix(name, w+"站") }) {
			return k.kind
		}
	}
	return alerts.Village
}
