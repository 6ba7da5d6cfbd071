package alerts

import (
	"bytes"
	"encoding/json"
	"errors"
	"math"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Limits of the county's list of villages and stations.
const (
	// MaxStations limits the list: the largest counties have about 1,500 villages.
	MaxStations = 5000
	// MaxStationName limits the name of a station or a township, in characters: a certificate holds 120 bytes.
	MaxStationName = 30
)

// stationText is the format of a station's id, which is used in certificates.
var stationText = regexp.MustCompile(`^[a-z0-9][a-z0-9_-]{0,62}$`)

// ListedStation is a village or another station of the county, whether or not its box is installed.
type ListedStation struct {
	ID       StationID   `json:"id"`
	Name     string      `json:"name"`
	Kind     StationKind `json:"kind"`
	Township string      `json:"township,omitempty"` // by name
	Place    *Point      `json:"place,omitempty"`    // nil: not known yet
	Cell     CellID      `json:"cell,omitempty"`     // for its box's certificate; "": that of its township

	// First is the station with which its line of successors began, for Territory.WithStations; "": itself.
	First StationID `json:"-"`
}

// StationList is the document of KindStationsSet.
type StationList struct {
	Version  uint64          `json:"version"`
	Stations []ListedStation `json:"stations"`
}

// ParseStations reads a list as JSON returns it. It ignores fields that a newer program wrote, and does not ask that each
// station passes Check: those taken over from a county file need not.
func ParseStations(text []byte) (*StationList, error) {
	var l StationList
	if err := json.Unmarshal(text, &l); err != nil || l.Stations == nil {
		return nil, Mistakef("这不是村庄站点名单", "this is no list of villages and stations")
	}
	if len(l.Stations) > MaxStations {
		return nil, Mistakef("共有 %d 个村庄站点，最多只能有 %d 个", "there are %d villages and stations, at most %d are taken", len(l.Stations), MaxStations)
	}
	seen := make(map[StationID]bool, len(l.Stations))
	for _, s := range l.Stations {
		if s.ID == "" || seen[s.ID] {
			return nil, Mistakef("“%s”的编号为空，或与别的站点重复", "the id of %q is empty or given twice", s.Name)
		}
		seen[s.ID] = true
	}
	return &l, nil
}

// JSON returns the list with one station on each line. It fails only for a place that is no number.
func (l *StationList) JSON() ([]byte, error) {
	b, err := json.Marshal(StationList{Version: l.Version, Stations: append([]ListedStation{}, l.Stations...)})
	return append(bytes.ReplaceAll(b, []byte(`{"id":`), []byte("\n"+`{"id":`)), '\n'), err
}

// Check returns what is wrong with a station that somebody added or corrected.
func (s ListedStation) Check() error {
	var errs []error
	if !stationText.MatchString(string(s.ID)) {
		errs = append(errs, Mistakef("编号“%.70s”不能用：只能是 1 到 63 个数字、小写字母或短横线；也可以不填，由系统编号",
			"the id %.70q cannot be used: write 1 to 63 of a-z 0-9 - _, or leave it out to have one made", s.ID))
	}
	if strings.TrimSpace(s.Name) == "" {
		errs = append(errs, Mistakef("没有名称", "the name is missing"))
	}
	for _, name := range []string{s.Name, s.Township} {
		if utf8.RuneCountInString(name) > MaxStationName || strings.ContainsFunc(name, unicode.IsControl) {
			errs = append(errs, Mistakef("名称 %.40q 太长或有换行：请写成一行，最多 %d 个字", "the name %.40q is too long: write one line of at most %d characters", name, MaxStationName))
		}
	}
	if !s.Kind.Valid() {
		errs = append(errs, Mistakef("没有“%.40s”这种站点", "there is no kind %.40q of station", s.Kind))
	}
	if s.Place != nil && (s.Place.Check() != nil || s.Place.Lon == 0 || s.Place.Lat == 0) {
		errs = append(errs, Mistakef("经度 %v、纬度 %v 不是一个位置：请写成 116.52323 和 39.32811 这样",
			"longitude %v and latitude %v are no place: write them as 116.52323 and 39.32811", s.Place.Lon, s.Place.Lat))
	}
	return errors.Join(errs...)
}

// Equal reports whether two entries say the same.
func (s ListedStation) Equal(o ListedStation) bool {
	same := s.Place == o.Place || s.Place != nil && o.Place != nil && *s.Place == *o.Place
	s.Place, o.Place = nil, nil
	return same && s == o
}

var stationKindNames = map[StationKind]Text{
	Village: {Zh: "村", En: "village"}, Enterprise: {Zh: "企业", En: "enterprise"}, School: {Zh: "学校", En: "school"},
	Hospital: {Zh: "医院", En: "hospital"}, Checkpoint: {Zh: "卡口", En: "checkpoint"}, Market: {Zh: "市场", En: "market"},
	PolicePost: {Zh: "派出所", En: "police post"}, TownshipOffice: {Zh: "乡镇中心", En: "township centre"},
	CountyOffice: {Zh: "县中心", En: "county centre"}, Mobile: {Zh: "移动站", En: "mobile station"},
}

// Name returns what people call the kind.
func (k StationKind) Name() Text {
	if name, known := stationKindNames[k]; known {
		return name
	}
	return Text{Zh: string(k), En: string(k)}
}

// ChangesTo says how after differs from s, without naming the station.
func (s ListedStation) ChangesTo(after ListedStation) (out []Text) {
	if s.Name != after.Name {
		out = append(out, Textf("改名为%s", "renamed to %s", after.Name))
	}
	if s.Kind != after.Kind {
		out = append(out, Textf("类型由%s改为%s", "changed from %s to %s", s.Kind.Name(), after.Kind.Name()))
	}
	switch {
	case s.Township == after.Township:
	case after.Township == "":
		out = append(out, Textf("不再属于%s", "no longer in %s", s.Township))
	default:
		out = append(out, Textf("划归%s", "now in %s", after.Township))
	}
	switch {
	case s.Place == nil && after.Place != nil:
		out = append(out, Textf("标上了位置", "given a place"))
	case s.Place != nil && after.Place == nil:
		out = append(out, Textf("去掉了位置", "left without a place"))
	case s.Place != nil && *s.Place != *after.Place:
		out = append(out, Textf("位置移动 %.0f 米", "moved by %.0f m", math.Ceil(s.Place.Distance(*after.Place))))
	}
	return out
}

// StationNamer returns a function that names a station so that it can be told from the others in the lists: 王庄（青河镇） if
// another is called 王庄 too.
func StationNamer(lists ...[]ListedStation) func(ListedStation) string {
	last, shared := map[string]StationID{}, map[string]bool{}
	for _, s := range slices.Concat(lists...) {
		if id, seen := last[s.Name]; seen && id != s.ID {
			shared[s.Name] = true
		}
		last[s.Name] = s.ID
	}
	return func(s ListedStation) string {
		if shared[s.Name] && s.Township != "" {
			return s.Name + "（" + s.Township + "）"
		}
		return s.Name
	}
}

// stationsNamed is how many stations Differences names of those added, those changed and those removed.
const stationsNamed = 8

// Differences says in a few lines how two lists of stations differ, however long they are.
func Differences(before, after []ListedStation) (out []Text) {
	old := make(map[StationID]ListedStation, len(before))
	for _, s := range before {
		old[s.ID] = s
	}
	name := StationNamer(before, after)
	var added, removed []string
	var changed []Text
	for _, s := range after {
		was, known := old[s.ID]
		delete(old, s.ID)
		if !known {
			added = append(added, name(s))
			continue
		}
		for _, c := range was.ChangesTo(s) {
			changed = append(changed, Textf("%s：%s", "%s: %s", name(was), c))
		}
	}
	for _, s := range before {
		if _, gone := old[s.ID]; gone {
			removed = append(removed, name(s))
		}
	}
	if len(added) > 0 {
		out = append(out, Textf("新增 %d 个：%s", "%d added: %s", len(added), SomeStations(added)))
	}
	out = append(out, changed[:min(len(changed), stationsNamed)]...)
	if more := len(changed) - stationsNamed; more > 0 {
		out = append(out, Textf("另有 %d 处更正", "%d more corrections", more))
	}
	if len(removed) > 0 {
		out = append(out, Textf("删除 %d 个：%s", "%d removed: %s", len(removed), SomeStations(removed)))
	}
	return out
}

// SomeStations joins the first few of many names.
func SomeStations(names []string) Text {
	first := names[:min(len(names), stationsNamed)]
	t := Text{Zh: strings.Join(first, "、"), En: strings.Join(first, ", ")}
	if len(names) > len(first) {
		return Textf("%s等", "%s and others", t)
	}
	return t
}
