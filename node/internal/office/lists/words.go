package lists

import (
	"cmp"
	"context"
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

const (
	// maxQuestions is how many unknown values a preview asks about: a column that is mapped wrongly has a new one in each row.
	maxQuestions = 500
	// maxRemembered is how many headers and words the county remembers for a kind of list: several for each of its villages.
	maxRemembered = 5000
	// maxWord is the length of a header or word that is remembered, in characters.
	maxWord = 40
)

// glossary is what the county remembers for one kind of list. The document of KindListWordsSet has one for each kind.
type glossary struct {
	Columns map[string]string            `json:"columns,omitempty"` // by sheet.HeaderKey; empty: ignored
	Words   map[string]map[string]string `json:"words,omitempty"`   // by column and word
}

// Question is a value of a list that is not the name of one of its column's options.
type Question struct {
	Column, Word string
	Usual        string                // what it means unless the county says otherwise; may be empty
	Likely       func() []alerts.Coded // may be nil
	Once         bool                  // it may mean something else in the next list, so the answer is not remembered
}

// Words answers what the values of one list stand for, and collects the questions that remain.
type Words struct {
	chosen     map[[2]string]string // by column and word
	remembered map[string]map[string]string
	options    map[string][]alerts.Coded
	asked      map[[2]string]*asked
	order      []*asked
}

type asked struct {
	api.ListQuestion
	learn   bool   // the clerk has answered, and the answer holds for other lists too
	refused string // her answer, if it names no option or several
}

func newWords(chosen []api.ListWord, remembered map[string]map[string]string) *Words {
	w := &Words{chosen: map[[2]string]string{}, remembered: remembered, options: map[string][]alerts.Coded{}, asked: map[[2]string]*asked{}}
	for _, c := range chosen {
		w.chosen[[2]string{c.Column, squeezed(c.Word)}] = c.Means
	}
	return w
}

// Offer says what the values of a column can stand for. It comes before Meaning.
func (w *Words) Offer(column string, options []alerts.Coded) {
	w.options[column] = append([]alerts.Coded{}, options...)
}

// Meaning returns the id of the option that a value stands for, api.NoMeaning, or "" if the clerk has yet to say. It is called once
// for each row that has the value.
func (w *Words) Meaning(q Question) string {
	key := [2]string{q.Column, squeezed(q.Word)}
	a := w.asked[key]
	if a == nil {
		a = &asked{ListQuestion: api.ListQuestion{Column: q.Column, Word: q.Word, Options: []alerts.Coded{}}}
		if a.Means = w.option(q.Column, w.chosen[key]); a.Means == "" {
			a.Means = w.option(q.Column, w.chosen[[2]string{"", key[1]}])
		}
		if answer := cmp.Or(w.chosen[key], w.chosen[[2]string{"", key[1]}]); a.Means == "" {
			a.refused = answer
		}
		a.learn = a.Means != "" && !q.Once
		if a.Means == "" && !q.Once {
			a.Means = w.option(q.Column, w.remembered[q.Column][key[1]])
		}
		if a.Means == "" {
			a.Means = q.Usual
		}
		if q.Likely != nil && len(w.order) < maxQuestions {
			a.Options = append(a.Options, q.Likely()...)
		}
		w.asked[key], w.order = a, append(w.order, a)
	}
	a.Rows++
	return a.Means
}

// option returns the id of the one option with this id or name, or "".
func (w *Words) option(column, text string) (id string) {
	if text == "" || text == api.NoMeaning {
		return text
	}
	named := 0
	for _, o := range w.options[column] {
		if o.ID == text {
			return o.ID
		}
		if short, _, _ := strings.Cut(o.Name.Zh, "（"); o.Name.Zh == text || short == text || strings.EqualFold(o.Name.En, text) {
			id, named = o.ID, named+1
		}
	}
	if named != 1 {
		return ""
	}
	return id
}

func (w *Words) describe(p *api.ListPreview) {
	p.Options = w.options
	more := 0
	for _, a := range w.order {
		if a.refused != "" {
			p.Notes = append(p.Notes, alerts.Textf("为“%.40s”指定的“%.40s”不存在或不止一个，没有采用。",
				"%.40q cannot stand for %.40q: there is no such choice, or several", a.Word, a.refused))
		}
		switch {
		case a.Means != "":
			p.Meanings = append(p.Meanings, a.ListQuestion)
		case len(p.Questions) < maxQuestions:
			p.Questions = append(p.Questions, a.ListQuestion)
		default:
			more++
		}
	}
	if more > 0 {
		p.Notes = append(p.Notes, alerts.Textf("另有 %d 个不认识的写法没有列出。请检查各列是否对应正确。",
			"%d more unknown values are not listed; check what the columns stand for", more))
	}
}

// squeezed drops the blanks with which offices pad and break their words.
func squeezed(text string) string { return strings.Join(strings.Fields(sheet.Narrow(text)), "") }

// remembered returns the glossaries in force by kind of list, and their version. One that cannot be read counts as empty: the
// clerk is asked again.
func (im *Importer) remembered() (map[string]glossary, uint64) {
	d, all := im.peer.Directory(), map[string]glossary{}
	v, set := d.Config(alerts.KindListWordsSet)
	if !set {
		return all, 0
	}
	if text, err := d.ConfigText(v); err != nil || json.Unmarshal(text, &all) != nil || all == nil {
		return map[string]glossary{}, v.Version
	}
	return all, v.Version
}

// remember records the clerk's answers for the whole county. If it cannot, the list is applied all the same, and it returns what
// to tell her.
func (im *Importer) remember(ctx context.Context, by alerts.Subject, kind string, c *checked) *alerts.Text {
	all, version := im.remembered()
	g := all[kind]
	if !g.learn(c) {
		return nil
	}
	if !im.county.Understands(alerts.FormatOffice) {
		return new(alerts.Textf("有站点还没有升级，这次选的对应关系不能记住，下次需要再选。",
			"some stations run an older version, so the meanings of headers and words are not remembered"))
	}
	all[kind] = g
	text, err := json.Marshal(all)
	if err == nil && g.size() <= maxRemembered {
		var t api.Submitted
		if t, err = im.door.PutConfig(ctx, by, uuid.NewString(), alerts.KindListWordsSet, version+1, text); err == nil {
			if _, err = im.door.AwaitInForce(ctx, t, recordWait); err == nil {
				return nil
			}
		}
	}
	return new(alerts.Textf("这次选的对应关系没能记住，下次需要再选。", "the meanings of headers and words could not be remembered"))
}

func (g *glossary) size() int {
	n := len(g.Columns)
	for _, words := range g.Words {
		n += len(words)
	}
	return n
}

// learn adds the answers that a list has used, and reports whether any is new.
func (g *glossary) learn(c *checked) (changed bool) {
	note := func(in map[string]string, word, means string) map[string]string {
		if was, known := in[word]; known && was == means || !mayRemember(word, c.plan.Personal) {
			return in
		}
		if in == nil {
			in = map[string]string{}
		}
		in[word], changed = means, true
		return in
	}
	for header, column := range c.columns {
		if slices.ContainsFunc(c.preview.Headers, func(h api.ListHeader) bool { return sheet.HeaderKey(h.Header) == header }) {
			g.Columns = note(g.Columns, header, column)
		}
	}
	if g.Words == nil {
		g.Words = map[string]map[string]string{}
	}
	for _, a := range c.words.order {
		if a.learn {
			g.Words[a.Column] = note(g.Words[a.Column], squeezed(a.Word), a.Means)
		}
	}
	return changed
}

// someNumber matches enough digits for a short telephone number.
var someNumber = regexp.MustCompile(`(\d\D?){4}`)

// mayRemember keeps names and numbers out of the record, from which nothing can be erased.
func mayRemember(word string, personal func(string) bool) bool {
	chars := []rune(word)
	if len(chars) > maxWord || someNumber.MatchString(word) {
		return false
	}
	for from := range chars {
		for to := from + 2; to <= len(chars) && personal != nil; to++ {
			if personal(string(chars[from:to])) {
				return false
			}
		}
	}
	return true
}
