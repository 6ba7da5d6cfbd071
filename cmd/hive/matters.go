package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/client"
	"hivemesh/node/web"
)

type mattersCmd struct {
	List  mattersListCmd  `cmd:"" default:"withargs" help:"List the open incidents. This is the default."`
	Show  mattersShowCmd  `cmd:"" help:"Show one incident and its timeline."`
	Raise mattersRaiseCmd `cmd:"" help:"Raise an incident, with an alarm if its category has one."`
	Do    mattersDoCmd    `cmd:"" help:"Take a step in an incident: register, assign, resolve, verify …"`
}

func (mattersCmd) Help() string {
	return `These commands handle incidents as the screens do. An incident has an id and a number, which is on its receipt. Each step is
an event with a kind and fields; /docs lists them under POST /v1/incidents/{id}/events. If a step is refused, the error says
what is missing and who may take the step. These examples are for the demo county; in a real county, run hive login and leave
out --as.

    hive matters --as disp-li
    hive matters raise dispute --as disp-li place.grid=xinzhuang place.words=村西头 note=为漏水争吵
    hive matters do "0612 3344" registered --as disp-li
    hive matters do "0612 3344" assigned --as disp-li person=med-song
    hive matters show "0612 3344" --as disp-li

A value is read as JSON if it is a number, true, false, a list or an object, and otherwise as text. To pass a number as text,
quote it: number='"110"'.`
}

// incidentView is what the commands show of an incident.
type incidentView struct {
	ID          alerts.IncidentID
	Category    string
	Grade       alerts.Grade
	Status      alerts.Status
	Place       alerts.Place
	Note        string
	Drill       bool
	RaisedAt    alerts.Stamp `json:"raised_at"`
	Provisional bool
	Timeline    []struct {
		Kind        alerts.Kind
		By          alerts.PersonID
		Station     alerts.StationID
		At          alerts.Stamp
		Provisional bool
		Verdict     alerts.Code
		Body        json.RawMessage
	}
}

func (m incidentView) placeText() string {
	return strings.Join(strings.Fields(m.Place.Grid+" "+m.Place.Words), " ")
}

func (m incidentView) statusText() string {
	return nameOrID(or(web.StatusInChinese(m.Status), string(m.Status)), m.Status) + provisionalNote(m.Provisional)
}

// drillMark stands before the category of a drill.
func (m incidentView) drillMark() string {
	if m.Drill {
		return say("（演练）", "(drill) ")
	}
	return ""
}

// displayNumber returns an incident's number as people read it out.
func displayNumber(id alerts.IncidentID) string {
	n := alerts.Number(id)
	return n[:4] + " " + n[4:]
}

type mattersListCmd struct {
	sessionFlags `embed:""`
	jsonFlag
	All bool `help:"Include closed incidents. Archived ones are in /history."`
}

func (c mattersListCmd) Run(ctx context.Context, to console) error {
	ctx, cancel := context.WithTimeout(ctx, statusWait)
	defer cancel()
	at, err := c.signIn(ctx)
	if err != nil {
		return err
	}
	query := client.IncidentQuery{Open: !c.All}
	if c.JSON {
		return c.printAnswer(ctx, to, at, query.Path())
	}
	list, more, err := at.incidents(ctx, query)
	if err != nil {
		return err
	}
	names := at.categoryNames(ctx)
	rows := [][]string{headings("编号,上报时间,级别,类别,状态,地点", "number,raised,grade,category,status,where")}
	for _, m := range list {
		rows = append(rows, []string{displayNumber(m.ID), formatTime(m.RaisedAt), fmt.Sprint(m.Grade), m.drillMark() + or(names[m.Category], m.Category), m.statusText(), m.placeText()})
	}
	table(to.out, rows)
	if more {
		fmt.Fprintln(to.out, say("还有更早的警情，请在 /history 页面查看", "there are older ones: see /history"))
	}
	return nil
}

// categoryNames returns how to show each category.
func (c *remote) categoryNames(ctx context.Context) map[string]string {
	var rules api.RulesResponse
	_ = c.get(ctx, "/v1/rules", &rules) // without them, categories are shown by their ids
	names := map[string]string{}
	for _, x := range rules.Categories {
		names[x.ID] = nameOrID(x.Name.Zh, x.ID)
	}
	return names
}

func formatTime(at alerts.Stamp) string {
	return time.Time(at).In(alerts.ChinaTime).Format(time.DateTime)
}

func provisionalNote(provisional bool) string {
	if provisional {
		return say("，待入记录", ", not yet on the record")
	}
	return ""
}

// incidents fetches those that the person may see.
func (c *remote) incidents(ctx context.Context, query client.IncidentQuery) (list []incidentView, more bool, err error) {
	var page struct {
		Incidents  []incidentView
		More       bool
		Incomplete bool
	}
	err = c.get(ctx, query.Path(), &page)
	if page.Incomplete {
		err = alerts.Mistakef("站点没来得及从磁盘读出全部已结束的警情。请再试一次，或换一个站点查询",
			"the station could not read all closed incidents from its disk in time; try again, or ask another station")
	}
	return page.Incidents, page.More, err
}

// wholeNumber matches an incident's number. The desk shows only its last four digits.
var wholeNumber = regexp.MustCompile(`^\d{4} ?\d{4}$`)

// findIncident finds an incident by number or id. Where several have the number, the error lists their ids.
func (c *remote) findIncident(ctx context.Context, name string) (alerts.IncidentID, error) {
	if _, err := uuid.Parse(name); err == nil {
		return alerts.IncidentID(name), nil
	}
	if !wholeNumber.MatchString(name) {
		return "", alerts.Mistakef("“%s”不是警情编号。请照 hive matters 列出的写全八位数字",
			"%q is neither an incident's number nor its id; give all eight digits, as hive matters lists them", name)
	}
	list, _, err := c.incidents(ctx, client.IncidentQuery{Number: name})
	switch {
	case err != nil:
		return "", err
	case len(list) == 0:
		return "", alerts.Mistakef("你能查看的警情里没有“%s”。hive matters --all 列出全部警情，已归档的在 /history 页面",
			"no incident %q that you may see; hive matters --all lists them, and /history the archived ones", name)
	case len(list) > 1:
		return "", alerts.Mistakef("有 %d 件警情的编号都是 %s，请改用完整编号：%s 或 %s",
			"%d incidents have the number %s; use the id: %s or %s", len(list), name, list[0].ID, list[1].ID)
	}
	return list[0].ID, nil
}

type mattersShowCmd struct {
	sessionFlags `embed:""`
	jsonFlag
	Incident string `arg:"" name:"matter" help:"The incident's number or id."`
}

func (c mattersShowCmd) Run(ctx context.Context, to console) error {
	ctx, cancel := context.WithTimeout(ctx, statusWait)
	defer cancel()
	at, err := c.signIn(ctx)
	if err != nil {
		return err
	}
	id, err := at.findIncident(ctx, c.Incident)
	if err != nil {
		return err
	}
	if c.JSON {
		return c.printAnswer(ctx, to, at, client.IncidentPath(id))
	}
	var m incidentView
	if err := at.get(ctx, client.IncidentPath(id), &m); err != nil {
		return err
	}
	fmt.Fprintln(to.out, say("%s  %s，%d 级，%s\n%s  %s\n%s\n",
		"%s  %s, grade %d, %s\n%s  %s\n%s\n", displayNumber(m.ID), m.drillMark()+asLine(or(at.categoryNames(ctx)[m.Category], m.Category)), m.Grade, m.statusText(), m.placeText(), asLine(m.Note), m.ID))
	names := at.personNames(ctx)
	rows := [][]string{headings("时间,记录种类,经办人,站点,字段,", "at,event,by,station,fields,")}
	for _, l := range m.Timeline {
		fields, verdict := string(l.Body), provisionalNote(l.Provisional)
		if l.Verdict != alerts.Accepted {
			verdict = say("被拒绝：", "refused: ") + string(l.Verdict)
		}
		rows = append(rows, []string{formatTime(l.At), string(l.Kind), or(or(names[l.By], string(l.By)), say("站点", "the station")), string(l.Station), fields, strings.TrimLeft(verdict, "，, ")})
	}
	table(to.out, rows)
	return nil
}

// maxReadableID is the greatest length of an id that people chose, such as disp-li in a county file. Longer ones are
// random.
const maxReadableID = 20

// personNames returns the names of people with random ids, as far as the user may see them.
func (c *remote) personNames(ctx context.Context) map[alerts.PersonID]string {
	out := map[alerts.PersonID]string{}
	all, err := c.people(ctx)
	if err != nil {
		return out
	}
	for _, p := range all {
		if len(p.ID) > maxReadableID {
			out[p.ID] = p.Name
		}
	}
	return out
}

type mattersRaiseCmd struct {
	sessionFlags `embed:""`
	Category     string   `arg:"" help:"One of the county's categories; hive rules lists them."`
	Fields       []string `arg:"" optional:"" placeholder:"field=value" help:"Fields of POST /v1/alerts: place.grid, place.words, note, drill …"`
}

func (c mattersRaiseCmd) Run(ctx context.Context, to console) error {
	form, err := parseFields(c.Fields)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, recordTimeout+statusWait)
	defer cancel()
	at, err := c.signInForChange(ctx, to)
	if err != nil {
		return err
	}
	form["category"] = c.Category
	return at.submit(ctx, to, client.AlertsPath, c.Category, form)
}

type mattersDoCmd struct {
	sessionFlags `embed:""`
	Incident     string   `arg:"" name:"matter" help:"The incident's number or id."`
	Kind         string   `arg:"" help:"Kind of the event: registered, assigned, stepped, resolved, verified …"`
	Fields       []string `arg:"" optional:"" placeholder:"field=value" help:"Fields of the event."`
}

func (c mattersDoCmd) Run(ctx context.Context, to console) error {
	form, err := parseFields(c.Fields)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, recordTimeout+statusWait)
	defer cancel()
	at, err := c.signInForChange(ctx, to)
	if err != nil {
		return err
	}
	id, err := at.findIncident(ctx, c.Incident)
	if err != nil {
		return err
	}
	form["kind"] = c.Kind
	return at.submit(ctx, to, client.EventsPath(id), c.Kind, form)
}

// submit posts an event and prints how it is kept.
func (c *remote) submit(ctx context.Context, to console, path, name string, form map[string]any) error {
	form["id"] = uuid.NewString()
	var t api.Submitted
	if err := c.post(ctx, path, form, &t); err != nil {
		return explainProblem(err)
	}
	kept := say("已保存，连上片区的主站点后就写入记录", "kept; it is recorded once the cell's leader is in reach")
	if t.Kept.Recorded {
		kept = say("已写入记录，第 %d 条", "on the record as entry %d", t.Kept.Index)
	}
	fmt.Fprintf(to.out, "%s  %s: %s\n", displayNumber(t.Incident), name, kept)
	return nil
}

// missingWords names the roles among a refusal's requirements as the reader knows them.
func missingWords(missing []string) string {
	var words []string
	for _, m := range missing {
		if ids, is := strings.CutPrefix(m, "roles: "); is {
			roles := strings.Split(ids, ", ")
			for k, id := range roles {
				roles[k] = nameOrID(new(alerts.Rules).RoleName(alerts.Role(id)).Zh, id)
			}
			m = say("%s的角色", "roles: %s", listed(roles))
		}
		words = append(words, m)
	}
	return strings.Join(words, "; ")
}

// explainProblem adds to a refusal what is missing, which decision came first and what to do.
func explainProblem(err error) error {
	var p *api.Problem
	if !errors.As(err, &p) {
		return err
	}
	general := api.NewProblem(p.Status, p.Code, "", "").Zh
	if p.Zh != general && inLanguage(alerts.Text{Zh: p.Zh}) != "" { // a Chinese text of its own names the particulars
		return err
	}
	if len(p.Missing) > 0 && !strings.Contains(p.Detail, p.Missing[0]) {
		err = alerts.Mistakef("%v\n  需要：%s", "%v\n  it takes %s", err, missingWords(p.Missing))
	}
	if p.Lost != nil && p.Lost.By != "" {
		err = alerts.Mistakef("%v\n  %s 已于 %s 先作了更改", "%v\n  %s was first, at %s", err, p.Lost.By, formatTime(p.Lost.At))
	}
	if known := strings.Join(p.Known, ", "); len(p.Known) > 0 && !strings.HasSuffix(inLanguage(alerts.TextOf(p)), "known are "+known) {
		err = alerts.Mistakef("%v\n  可选的有：%s", "%v\n  known are %s", err, known)
	}
	if p.Do != "" && inLanguage(alerts.TextOf(p)) == p.Error() {
		err = fmt.Errorf("%w\n  %s", err, p.Do)
	}
	return err
}

// takesText reports whether a field of an alert, such as place.grid, is text. Actions use the same names.
func takesText(name string) bool {
	probe := `0`
	for _, step := range slices.Backward(strings.Split(name, ".")) {
		probe = fmt.Sprintf(`{%q:%s}`, step, probe)
	}
	var wrong *json.UnmarshalTypeError
	return errors.As(json.Unmarshal([]byte(probe), new(api.RaiseRequest)), &wrong) && wrong.Type.Kind() == reflect.String
}

// parseFields reads field=value arguments; a dot in a field's name leads into an object.
func parseFields(fields []string) (map[string]any, error) {
	form := map[string]any{}
	for _, f := range fields {
		name, text, ok := strings.Cut(f, "=")
		if !ok || name == "" {
			return nil, alerts.Mistakef("“%s”要写成 字段=值", "%q is not in the form field=value", f)
		}
		var value any
		if json.Unmarshal([]byte(text), &value) != nil {
			value = text
		} else if _, number := value.(float64); number && takesText(name) {
			value = text // official codes and telephone numbers are all digits
		}
		in, path := form, strings.Split(name, ".")
		for _, step := range path[:len(path)-1] {
			next, ok := in[step].(map[string]any)
			if !ok {
				next = map[string]any{}
				in[step] = next
			}
			in = next
		}
		in[path[len(path)-1]] = value
	}
	return form, nil
}
