package changes

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/harness/roomtest/lower"
	"hivemesh/node/internal/office/admin"
)

// office is a post at which admin-yu works.
type office struct {
	*History
	t       *testing.T
	cluster *roomtest.Cluster
	rooms   *lower.Rooms
	yu      alerts.Subject
	sent    int
}

func atOffice(t *testing.T, f func(o *office)) {
	synctest.Test(t, func(t *testing.T) {
		c := roomtest.New(t, roomtest.Post)
		r := lower.Open(t, c, c)
		a := admin.New(admin.Config{Peer: c, County: r.County, People: r.People, View: r.View, Archive: r.Archive, Attachments: r.Attachments, Door: r.Door})
		f(&office{History: New(Config{Peer: c, County: r.County, People: r.People, Office: a}), t: t, cluster: c, rooms: r, yu: c.Subject("admin-yu")})
	})
}

func (o *office) id() string { o.sent++; return fmt.Sprint("sent-", o.sent) }

// record puts in force what was just sent.
func (o *office) record(_ api.Submitted, err error) {
	o.t.Helper()
	if err != nil {
		o.t.Fatal(err)
	}
	o.cluster.Commit()
	o.rooms.People.UsePeople()
}

// edit replaces words in the document in force.
func (o *office) edit(which alerts.Kind, old, with string) {
	o.t.Helper()
	text, _ := o.county.ConfigText(which)
	if !bytes.Contains(text, []byte(old)) {
		o.t.Fatalf("%s has no %q", which, old)
	}
	o.record(o.office.SetConfig(o.t.Context(), o.yu, o.id(), which, bytes.ReplaceAll(text, []byte(old), []byte(with))))
}

func (o *office) GovernAfter(_ context.Context, by alerts.Subject, _ string, b alerts.Body, _ ...alerts.Hash) (api.Submitted, error) {
	return api.Submitted{Event: o.cluster.Record(roomtest.Post, by.Person, alerts.DirectoryID, b).ID}, nil
}

func (*office) AwaitRecord(context.Context, func() bool) bool { return false }

func (o *office) changePeople(home alerts.StationID, changes ...api.PersonChange) {
	o.t.Helper()
	o.record(o.people.Change(o.t.Context(), o, o.yu, o.id(), home, changes))
}

func (o *office) latest() api.CountyChange { return o.Changes("", 0).Changes[0] }

func chinese(lines []alerts.Text) string {
	var out []string
	for _, l := range lines {
		out = append(out, l.Zh)
	}
	return strings.Join(out, "\n")
}

func TestEachDocumentGoesOneStepBackAndForthAgain(t *testing.T) {
	for _, c := range []struct {
		which     alerts.Kind
		subject   api.ChangeSubject
		old, with string
	}{
		{alerts.KindRulesSet, api.ChangeOfRules, "附近发生火情", "附近着火了"},
		{alerts.KindTerritorySet, api.ChangeOfTerritory, "辛屯村", "辛屯新村"},
		{alerts.KindStationsSet, api.ChangeOfStations, "辛屯", "辛屯新"},
	} {
		atOffice(t, func(o *office) {
			has := func() bool { text, _ := o.county.ConfigText(c.which); return bytes.Contains(text, []byte(c.with)) }
			o.edit(c.which, c.old, c.with)
			made := o.latest()
			if made.Subject != c.subject || made.By != "admin-yu" || made.ByName == "" || !made.Undo || !strings.Contains(chinese(made.What), c.with) {
				t.Fatalf("%s is listed as %+v", c.which, made)
			}
			preview, err := o.PreviewUndo(o.yu, made.Index)
			if err != nil || !strings.Contains(chinese(preview.What), c.with) || !has() {
				t.Fatalf("%s: the preview says %+v, %v; still in force: %v", c.which, preview, err, has())
			}
			o.record(o.Undo(o.t.Context(), o.yu, o.id(), made.Index))
			if all := o.Changes(c.subject, 0).Changes; has() || len(all) != 2 || !all[0].Undo || all[1].Undo || !all[0].Back || all[1].Back {
				t.Fatalf("%s: after the step back it is in force: %v, and the list is %+v", c.which, has(), all)
			}
			var refusal *api.Problem
			if _, err := o.Undo(o.t.Context(), o.yu, o.id(), made.Index); !errors.As(err, &refusal) || refusal.Code != "no_undo" {
				t.Errorf("%s: from a page that was left open: %v", c.which, err)
			}
			o.record(o.Undo(o.t.Context(), o.yu, o.id(), o.latest().Index))
			if !has() {
				t.Errorf("%s: the step back was not taken back", c.which)
			}
		})
	}
}

func TestAStepBackRemovesNobodysHome(t *testing.T) {
	atOffice(t, func(o *office) {
		o.edit(alerts.KindStationsSet, `"stations":[`, `"stations":[{"id":"dongcun","name":"东村","kind":"village"},`)
		added := o.latest().Index
		preview, err := o.PreviewUndo(o.yu, added)
		if err != nil || preview.Confirm == "" || len(preview.Losses) != 1 {
			t.Errorf("while nobody lives there: %+v, %v", preview, err)
		}

		// Another admin registers somebody there while the dialog is open.
		o.changePeople("dongcun", api.PersonChange{ID: "wang", Name: new("王东"), Grants: &[]alerts.Grant{{Role: alerts.Volunteer}}})
		var refusal *api.ConfigError
		if _, err := o.Undo(o.t.Context(), o.yu, o.id(), added); !errors.As(err, &refusal) || !strings.Contains(refusal.Zh, "不能删除东村：还有 1 人的家在那里（王东）") {
			t.Fatalf("while he lives there: %v", err)
		}

		o.record(o.people.End(o.t.Context(), o.rooms.Door, o.yu, o.id(), alerts.AccessEnded{Person: "wang"}))
		o.record(o.Undo(o.t.Context(), o.yu, o.id(), added))
		if all := fmt.Sprint(o.Changes(api.ChangeOfPeople, 0)); !strings.Contains(all, "东村（已删除）") || strings.Contains(all, "dongcun") {
			t.Errorf("after he has left and the village is removed: %s", all)
		}
	})
}

func TestVillagesOfOneNameAreToldApart(t *testing.T) {
	atOffice(t, func(o *office) {
		o.edit(alerts.KindStationsSet, `"stations":[`, `"stations":[{"id":"w1","name":"王庄","kind":"village","township":"青河镇"},`)
		o.edit(alerts.KindStationsSet, `"stations":[`,
			`"stations":[{"id":"w2","name":"王庄","kind":"village","township":"白塔乡"},{"id":"d","name":"东村","kind":"village","township":"白塔乡"},`)
		added := o.latest()
		o.changePeople("w1", api.PersonChange{ID: "wang", Name: new("王东"), Grants: &[]alerts.Grant{{Role: alerts.Volunteer}}})
		back, err := o.PreviewUndo(o.yu, added.Index)
		if err != nil {
			t.Fatal(err)
		}
		for want, lines := range map[string][]alerts.Text{
			"新增 2 个：王庄（白塔乡）、东村": added.What, "删除 2 个：王庄（白塔乡）、东村": back.What,
			"：王庄（白塔乡）、东村。": {back.Losses[0].What}, "王庄（青河镇）": o.latest().What,
		} {
			if !strings.Contains(chinese(lines), want) {
				t.Errorf("want %s in %s", want, chinese(lines))
			}
		}
	})
}

func TestAListIsOneEntryAndADeletedPersonHasNoName(t *testing.T) {
	atOffice(t, func(o *office) {
		o.changePeople(roomtest.Box, api.PersonChange{ID: "wang", Name: new("王东"), Phone: new("13800000009"), Grants: &[]alerts.Grant{{Role: alerts.Volunteer}}})
		o.changePeople(roomtest.OtherBox, api.PersonChange{ID: "zhao", Name: new("赵西"), Grants: &[]alerts.Grant{{Role: alerts.Officer}}})
		all := o.Changes(api.ChangeOfPeople, 0).Changes
		if said := chinese(all[0].What); len(all) != 1 || all[0].Undo || !strings.HasPrefix(said, "新增 2 人") || strings.Contains(said, "13800000009") ||
			!strings.Contains(all[0].What[1].Zh, "赵西") || !strings.Contains(all[0].What[1].Zh, "民警") {
			t.Fatalf("%+v", all)
		}
		time.Sleep(time.Minute)
		o.changePeople(roomtest.Box, api.PersonChange{ID: "wang", Rest: &alerts.Rest{QuietFrom: 1320, QuietUntil: 360}})
		time.Sleep(time.Minute)
		o.changePeople(roomtest.Box, api.PersonChange{ID: "wang", Remove: true})
		all = o.Changes("", 0).Changes
		if len(all) != 2 || strings.Contains(fmt.Sprint(all), "王东") || !strings.Contains(chinese(all[0].What), "删除或调出") {
			t.Errorf("quiet hours are listed, or a deleted person is named: %+v", all)
		}
	})
}

func TestPagesLeaveOutNothingAndRepeatNothing(t *testing.T) {
	atOffice(t, func(o *office) {
		const made = 2*pageSize + 1
		for k := range made {
			o.changePeople(roomtest.Box, api.PersonChange{ID: "vol-lin", Name: new(fmt.Sprint("林", k))})
			time.Sleep(2 * batchGap)
		}
		var seen []uint64
		for page := o.Changes("", 0); ; page = o.Changes("", page.Next) {
			for _, c := range page.Changes {
				seen = append(seen, c.Index)
			}
			if page.Next == 0 {
				break
			}
		}
		if slices.Reverse(seen); len(seen) != made || len(slices.Compact(seen)) != made || !slices.IsSorted(seen) {
			t.Errorf("%v", seen)
		}
	})
}
