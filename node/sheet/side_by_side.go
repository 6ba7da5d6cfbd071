package sheet

import (
	"regexp"
	"slices"
	"strings"
)

// A list of grids or villages has several people in a row, each under a job title: 网格名称, 网格长, 电话, 网格员, 电话.

var (
	jobHeader = regexp.MustCompile(`^(\p{Han}{0,8}(?:员|长|主任|书记|支书|民警|辅警|会计|志愿者|干部|负责人))[\d一二三四五]?(?:姓名)?\d?$`)
	notAJob   = regexp.MustCompile(`是否|[党团成]员|^人员|[特时]长|` + ofOthers.String())
)

func (h heading) isPhone() bool { return slices.Contains(h.column.Headers, "电话") }

// sideBySide returns the headings with their people, if several job titles each have a telephone number, and no name or number is
// left over. Otherwise it returns them as they are.
func (n *naming) sideBySide(plain []heading) []heading {
	if !n.persons {
		return plain
	}
	out, people := n.withOwners(plain), 0
	for k, h := range out {
		isOwnPhone := func(other heading) bool { return other.person == h.person && other.isPhone() }
		switch {
		case h.job != "" && slices.ContainsFunc(out, isOwnPhone):
			people++
			if !h.chosen {
				out[k].column, _ = n.columnOf(n.key)
			}
		case h.job == "" && h.column.Name == n.key, h.person == 0 && h.isPhone():
			return plain
		}
	}
	if people < 2 {
		return plain
	}
	return out
}

// withOwners gives each heading to the job title that it begins with, or else to the one before it. What follows the last
// number is about the whole row, unless an earlier person has that column too.
func (n *naming) withOwners(plain []heading) []heading {
	out, lastPhone := slices.Clone(plain), 0
	var jobs []string
	for k := range out {
		h, text := &out[k], HeaderKey(out[k].text)
		mayBeName := h.column.Name == "" || h.column.Name == n.key
		if m := jobHeader.FindStringSubmatch(text); m != nil && mayBeName && !notAJob.MatchString(text) {
			jobs = append(jobs, m[1])
			h.job, h.person = m[1], len(jobs)
			continue
		}
		h.person = len(jobs)
		for at, job := range jobs {
			if rest, own := strings.CutPrefix(text, job); own {
				*h = n.heading(h.text, strings.Trim(rest, "0123456789"))
				h.person = at + 1
			}
		}
		if h.isPhone() {
			lastPhone = k
		}
	}
	for k, h := range out {
		repeated := slices.ContainsFunc(out[:k], func(other heading) bool { return other.person > 0 && other.column.Name == h.column.Name })
		if h.job == "" && !repeated && (h.column.Spans || k > lastPhone) {
			out[k].person = 0
		}
	}
	return out
}

// byPerson returns a head for each person of a row, in which the columns of the others are ignored.
func (h head) byPerson() (out []head) {
	for _, name := range h.headings {
		if name.job == "" || name.column.Name == "" {
			continue
		}
		own := head{first: h.first, last: h.last, headings: slices.Clone(h.headings), job: name.job}
		for k, other := range own.headings {
			if other.person != 0 && other.person != name.person {
				own.headings[k].column = Column{}
			}
		}
		out = append(out, own)
	}
	if len(out) == 0 {
		return []head{h}
	}
	return out
}

// vacant reports whether a row has nobody in the head's job.
func (h head) vacant(row rawRow) bool {
	for k, own := range h.headings {
		if own.person != 0 && own.column.Name != "" && !Empty(row.at(k)) {
			return false
		}
	}
	return h.job != ""
}
