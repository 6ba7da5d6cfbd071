package lists

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/harness/roomtest/lower"
)

// office is a police post of the demo county, at which the admin 于工 imports lists. The year is 2000.
type office struct {
	*lower.Rooms
	*Importer
	t       *testing.T
	cluster *peer
	staff   People
	clerk   alerts.Subject
}

// peer is a cluster that may have older stations, or no majority.
type peer struct {
	*roomtest.Cluster
	older []alerts.StationID
	cut   bool

	beforeNames []alerts.StationID // older than alerts.FormatNames only
}

func (p *peer) StationsBelowFormat(format uint64) []alerts.StationID {
	if format < alerts.FormatOffice {
		return nil
	}
	if format >= alerts.FormatNames && p.older == nil {
		return p.beforeNames
	}
	return p.older
}

func inOffice(t *testing.T, f func(o *office)) {
	synctest.Test(t, func(t *testing.T) {
		c := &peer{Cluster: roomtest.New(t, roomtest.Post)}
		o := &office{Rooms: lower.Open(t, c.Cluster, c), t: t, cluster: c, clerk: c.Subject("admin-yu")}
		o.staff = People{County: o.County, Registry: o.People, Office: o, Door: o.Door, Now: time.Now}
		o.Importer = New(Config{Peer: c, County: o.County, Door: o.Door, Kinds: map[string]Kind{"people": o.staff.Kind()}})
		pending := make(chan struct{}, 1)
		c.OnPending = func(alerts.Event) {
			if !c.cut {
				select {
				case pending <- struct{}{}:
				default:
				}
			}
		}
		go func() { // the leader
			for {
				select {
				case <-pending:
					c.Commit()
				case <-t.Context().Done():
					return
				}
			}
		}()
		f(o)
	})
}

// ConfigLosses checks a document as package admin does, which this room may not import.
func (o *office) ConfigLosses(_ alerts.Subject, which alerts.Kind, text []byte) (api.ConfigLosses, error) {
	_, err := o.County.Propose(which, text, nil)
	return api.ConfigLosses{}, err
}

func (o *office) SetConfig(ctx context.Context, by alerts.Subject, id string, which alerts.Kind, text []byte) (api.Submitted, error) {
	next, err := o.County.Propose(which, text, nil)
	if err != nil {
		return api.Submitted{}, err
	}
	return o.Door.PutConfig(ctx, by, id, which, next.Version, next.Text)
}

func forAll(column, value string) api.ListChoices {
	return api.ListChoices{ForAll: map[string]string{column: value}}
}

func (o *office) preview(file string, choices ...api.ListChoices) *api.ListPreview {
	o.t.Helper()
	p, err := o.CheckList(o.t.Context(), o.clerk, "people", []byte(file), append(choices, api.ListChoices{})[0])
	if err != nil {
		o.t.Fatal(err)
	}
	return p
}

// send applies a list, and returns the last report.
func (o *office) send(file string, c api.ListChoices) (last api.ListProgress, _ error) {
	var note *alerts.Text
	err := o.ApplyList(o.t.Context(), o.clerk, "people", []byte(file), c, func(p api.ListProgress) {
		if last = p; p.Note != nil {
			note = p.Note
		}
	})
	last.Note = note
	return last, err
}

// bring previews a list, accepts its losses and applies it.
func (o *office) bring(file string, choices ...api.ListChoices) *api.ListPreview {
	o.t.Helper()
	c := append(choices, api.ListChoices{})[0]
	p := o.preview(file, c)
	c.Confirm, c.Accept = p.Confirm, true
	if last, err := o.send(file, c); err != nil || !last.Finished || last.Pending > 0 {
		o.t.Fatalf("%v, %+v\n%s", err, last, told(p))
	}
	return p
}

func (o *office) settle(_ api.Submitted, err error) {
	o.t.Helper()
	if err != nil {
		o.t.Fatal(err)
	}
	synctest.Wait()
	o.People.UsePeople()
}

// change changes somebody singly.
func (o *office) change(home alerts.StationID, c api.PersonChange) {
	o.t.Helper()
	o.settle(o.People.Change(o.t.Context(), o.Door, o.clerk, uuid.NewString(), home, []api.PersonChange{c}))
}

// end ends some of a person's roles, or all access.
func (o *office) end(name string, roles ...alerts.Role) {
	o.t.Helper()
	o.settle(o.People.End(o.t.Context(), o.Door, o.clerk, uuid.NewString(), alerts.AccessEnded{Person: o.id(name), Roles: roles}))
}

func (o *office) named(name string) []alerts.Person {
	return among(o.People.People(), func(p alerts.Person) bool { return p.Name == name })
}

func (o *office) id(name string) alerts.PersonID {
	o.t.Helper()
	all := o.named(name)
	if len(all) != 1 {
		o.t.Fatalf("%d people are called %s", len(all), name)
	}
	return all[0].ID
}

// has checks what the registers hold of the people of a name: for each the home, number, grants and skills.
func (o *office) has(name string, want ...string) {
	o.t.Helper()
	var got []string
	for _, p := range o.named(name) {
		contact, _ := o.People.Contact(p.ID)
		words := []string{string(p.Home), contact.Phone}
		for _, g := range o.People.Grants(p.ID) {
			words = append(words, strings.TrimRight(fmt.Sprintf("%s/%s/%s/%s", g.Role, g.Area, lastDay(g.Until), firstDay(g.From)), "/"))
		}
		got = append(got, strings.Join(strings.Fields(strings.Join(append(words, p.Skills...), " ")), " "))
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		o.t.Errorf("%s is %q, want %q", name, got, want)
	}
}

// told returns a preview as the clerk reads it. + marks a change, - a loss, ! a warning and # a note.
func told(p *api.ListPreview) string {
	var b strings.Builder
	for _, r := range p.Rows {
		fmt.Fprintf(&b, "%d %s %s", r.Line, r.Name, r.Outcome)
		for k, texts := range [][]alerts.Text{r.Losses, r.Warnings, r.Changes, r.Notes} {
			for _, t := range texts {
				fmt.Fprintf(&b, " %c%s", "-!+#"[k], t.Zh)
			}
		}
		b.WriteString("\n")
	}
	for _, t := range p.Notes {
		b.WriteString(t.Zh + "\n")
	}
	return b.String()
}

func (o *office) says(p *api.ListPreview, wants ...string) {
	o.t.Helper()
	for _, want := range wants {
		if got := told(p); !strings.Contains(got, want) {
			o.t.Errorf("no %q in\n%s", want, got)
		}
	}
}

func (o *office) counts(p *api.ListPreview, want api.ListCounts) {
	o.t.Helper()
	if p.Counts != want {
		o.t.Errorf("%+v, want %+v\n%s", p.Counts, want, told(p))
	}
}
