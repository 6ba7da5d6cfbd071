package alerts

import (
	"strings"
	"testing"
	"time"
)

// papers are the attachments stored at a station.
type papers map[Hash]*Attachment

func (p papers) find(h Hash) *Attachment { return p[h] }

// brings makes the event of an attachment and stores the attachment.
func (p papers) brings(s *story, station StationID, actor PersonID, b Body) Event {
	s.t.Helper()
	h := Hash{byte(len(p) + 1)}
	p[h] = AttachmentOf(inc, b)
	if err := p[h].Check(); err != nil {
		s.t.Fatal(err)
	}
	return s.event(station, actor, &Attached{AttachedKind: b.Kind(), SHA256: h})
}

func describing(answers ...string) *Described {
	d := &Described{Answers: map[string]string{}}
	for k := 0; k < len(answers); k += 2 {
		d.Answers[answers[k]] = answers[k+1]
	}
	return d
}

// Answers of several descriptions are combined. They return if the alarm sounds again within 24 hours of its end.
func TestADescriptionAddsUp(t *testing.T) {
	s, p := newStory(t), papers{}
	s.raise("abduction")
	describe := func(station StationID, actor PersonID, answers ...string) {
		if v := s.record(p.brings(s, station, actor, describing(answers...))); !v.Accepted() {
			t.Fatalf("%v by %s: %s", answers, actor, v.Code)
		}
	}
	shown := func() *Description { return s.rules.WithAttachments(s.now(), p.find).Description }
	describe("village", "villager", "person", "红棉袄", "vehicle", "三轮")
	describe("post", "li", "vehicle", "面包车")
	if d := shown(); d.Answers["person"] != "红棉袄" || d.Answers["vehicle"] != "面包车" {
		t.Errorf("%v", d)
	}
	describe("post", "li", "vehicle", "")
	if d := shown(); len(d.Answers) != 1 {
		t.Errorf("an answer that was taken back stands: %v", d)
	}
	describe("post", "li", "hurt", "yes")
	ended := func() {
		t.Helper()
		s.tell(Accepted, "post", "li", &StoodDown{})
		i := s.rules.WithAttachmentsFrom(s.now(), AttachmentSource{Find: p.find, Keeps: true})
		if _, injured := hurt(i); injured || i.Description != nil || i.Facts.described != nil {
			t.Errorf("after the end it still counts: %v", i.Facts.described)
		}
		for role, want := range map[Role]bool{Dispatcher: true, CountyCentre: true, Officer: false, Auditor: false, Admin: false} {
			if d := s.rules.Next(Subject{Person: "x", Roles: []Role{role}, Kind: PolicePost}, i).KeptDescription; (d != nil) != want {
				t.Errorf("after the end %s is shown %v", role, d)
			}
		}
	}
	soundsAgain := func(after time.Duration) {
		s.clock = s.clock.Add(after)
		s.tell(Accepted, "post", "li", &WaveCalled{Number: s.now().NextWave(), Ring: 3000, Continues: true})
	}
	for range 2 { // each end has its own 24 hours
		ended()
		soundsAgain(23 * time.Hour)
		if d := shown(); d == nil || d.Answers["person"] != "红棉袄" {
			t.Fatalf("the alarm sounds again with %v", d)
		}
	}
	ended()
	soundsAgain(25 * time.Hour)
	if d := shown(); d != nil {
		t.Errorf("every station has deleted it, and one shows %v", d)
	}
	describe("post", "li", "vehicle", "三轮")
	if d := shown(); d == nil || len(d.Answers) != 1 {
		t.Errorf("described anew: %v", d)
	}
}

// A leader of an older version records attachments as unknown. They are shown all the same, but only if their maker
// was allowed to make them.
func TestAnEarlierLeaderHidesNoDescription(t *testing.T) {
	s, p := newStory(t), papers{}
	s.rules.Moves[KindAsked] = Move{By: dispatchRoles, Own: true}
	s.raise("abduction")
	for _, from := range []struct {
		actor PersonID
		words string
	}{{"kiosk:village", "红棉袄"}, {"vol", "白棉袄"}} {
		e := p.brings(s, "village", from.actor, describing("person", from.words))
		s.apply(Entry{Index: s.state.Index + 1, Event: e, Verdict: Verdict{Code: Unknown}, At: s.clock, By: standingOf(e)})
	}
	if d := s.rules.WithAttachments(s.now(), p.find).Description; d == nil || d.Answers["person"] != "红棉袄" {
		t.Errorf("%+v, raised by %s", d, s.now().RaisedBy)
	}
}

// The latest phone number counts. If its attachment is at another station, that is shown instead.
func TestTheCallerIsKnownOrElsewhere(t *testing.T) {
	s, p := newStory(t), papers{}
	s.raise("abduction")
	caller := func() *Caller { return s.rules.WithAttachments(s.now(), p.find).Caller }
	s.record(p.brings(s, "village", "villager", &CallerGiven{Name: "李", Number: "139"}))
	if c := caller(); c == nil || c.Number != "139" {
		t.Errorf("%+v", c)
	}
	latest := p.brings(s, "post", "li", &CallerGiven{Number: "138"})
	s.record(latest)
	kept := p[latest.Body.(*Attached).SHA256]
	delete(p, latest.Body.(*Attached).SHA256)
	if c := caller(); c == nil || !c.Elsewhere || c.Number != "" {
		t.Errorf("the number before the latest is shown: %+v", c)
	}
	p[latest.Body.(*Attached).SHA256] = kept
	s.record(p.brings(s, "post", "li", &CallerGiven{}))
	if c := caller(); c != nil {
		t.Errorf("taken back: %+v", c)
	}
}

// Descriptions in police-only categories never reach village stations.
func TestNothingOfASealedMatterIsPublic(t *testing.T) {
	r := shippedRules(t)
	for _, id := range []string{"domestic_violence", "violence", "dispute"} {
		if r.Categories[id].Describes() {
			t.Errorf("%s is described to everybody", id)
		}
		c := r.Categories[id]
		c.Asks = []Question{{ID: "who", Name: Text{"谁", "who"}, Public: true}}
		r.Categories[id] = c
		if err := r.Check(); err == nil || !strings.Contains(err.Error(), id+".asks.who.public") {
			t.Errorf("%s: %v", id, err)
		}
	}
	if missing := r.Categories["missing"].InvalidAnswers(map[string]string{"person": "x", "walks": "flying", "health": "y"}); len(missing) != 2 {
		t.Errorf("%v", missing)
	}
}
