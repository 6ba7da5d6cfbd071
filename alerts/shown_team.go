package alerts

import "slices"

// ShownTeam is the team as one disclosure class may see it. A searcher sees the leader, the meeting point, his own sector, the
// announcements and his own reports. Nothing in it tells him where another searcher is.
type ShownTeam struct {
	Whole   bool          `json:"whole,omitempty" doc:"the viewer sees all sectors, reports and sightings: he leads, or has full access"`
	Leader  *ShownLeader  `json:"leader,omitempty"`
	Saw     Hash          `json:"saw" doc:"the decision that the next led must name in saw"`
	Meeting *ShownMeeting `json:"meeting,omitempty"`

	Sectors  []ShownSector `json:"sectors,omitempty" doc:"in the order in which they were drawn; unless whole, the viewer's own only"`
	Drawn    int           `json:"drawn,omitempty" doc:"how many sectors there are"`
	Free     int           `json:"free,omitempty" doc:"how many of them need somebody"`
	Searched int           `json:"searched,omitempty" doc:"how many of them were searched"`
	Given    string        `json:"given,omitempty" doc:"unless whole: the name of the sector that the viewer is asked to search"`

	Channel []ShownMessage `json:"channel,omitempty" doc:"the oldest first; at least the latest 100 announcements, 100 reports and 100 sightings, and who confirmed the latest announcement"`
}

// ShownLeader is who leads an alarm.
type ShownLeader struct {
	Person PersonID `json:"person"`
	Name   string   `json:"name,omitempty"`
	Role   Role     `json:"role,omitempty"`
}

// ShownMeeting is the meeting point.
type ShownMeeting struct {
	Place Place `json:"place"`
	At    Stamp `json:"at" doc:"when it was set"`
}

// ShownSector is a sector. It is free if it has no searchers and was not searched.
type ShownSector struct {
	ID        SectorID   `json:"id"`
	Name      string     `json:"name" doc:"its number; with a letter if both halves of a split county gave that number"`
	Outline   Outline    `json:"outline" doc:"an encoded polyline with five decimals"`
	Searchers []PersonID `json:"searchers,omitempty" doc:"who search it now; unless the team is shown whole, the viewer only"`
	Searched  bool       `json:"searched,omitempty" doc:"somebody has searched it and found nobody"`

	SearchedAt *Stamp   `json:"searched_at,omitempty" doc:"when that was last reported"`
	GivenTo    PersonID `json:"given_to,omitempty" doc:"who was asked to search it, while it is free"`
}

// ShownMessage is one message of the channel.
type ShownMessage struct {
	Event       Hash     `json:"event"`
	Kind        Kind     `json:"kind" enum:"announced,reported_back,clue" doc:"clue: a sighting, only if the team is shown whole"`
	By          PersonID `json:"by" doc:"empty for a sighting whose maker is not named"`
	Name        string   `json:"name,omitempty"`
	Role        Role     `json:"role,omitempty"`
	At          Stamp    `json:"at"`
	Provisional bool     `json:"provisional,omitempty"`
	Words       string   `json:"words,omitempty"`
	Voice       *Hash    `json:"voice,omitempty" doc:"SHA-256 of a voice message: GET /v1/media/{hash}"`

	Place  *Place `json:"place,omitempty" doc:"of a sighting"`
	SeenAt *Stamp `json:"seen_at,omitempty" doc:"of a sighting"`
	Photo  *Hash  `json:"photo,omitempty" doc:"SHA-256 of a sighting's photo"`
}

// channelBlock is how many messages leave the beginning of a long channel at once, and how many stay at least. If they left one by
// one, each new message would move all others.
const channelBlock = 100

// shownTeam returns what who sees of the team; nil if he is not part of it, or it has nothing yet.
func (r *Rules) shownTeam(who Subject, class string, i *Incident) *ShownTeam {
	if !i.AlarmOpen() || !Full(class) && !inTeam(who, class, i) {
		return nil
	}
	t, saw := r.TeamOf(i), i.Latest[FieldLead].Event
	s := &ShownTeam{Whole: r.seesTeam(who, class, i), Saw: saw, Drawn: len(t.Sectors)}
	if !s.Whole {
		t.Channel = slices.DeleteFunc(t.Channel, func(l *Line) bool { return l.Event.Kind == KindClue })
	}
	if t.Leader == "" && t.Meeting == nil && len(t.Sectors)+len(t.Channel) == 0 && saw.IsZero() {
		return nil
	}
	if t.Leader != "" {
		s.Leader = &ShownLeader{Person: t.Leader}
	}
	if l := t.Meeting; l != nil {
		s.Meeting = &ShownMeeting{*l.Event.Body.(*MeetingSet).Place, Stamp(l.At)}
	}
	s.addSectors(t.Sectors, who.Person)
	s.addChannel(t.Channel, who.Person, func(l *Line) ShownMessage { return r.shownSighting(l, Full(class), i) })
	return s
}

func (s *ShownTeam) addSectors(all []Sector, viewer PersonID) {
	for _, one := range all {
		if one.Searched {
			s.Searched++
		} else if one.Free() {
			s.Free++
		}
		if !s.Whole { // the whole team is the same for all its viewers
			if one.GivenTo == viewer {
				s.Given = one.Name
			}
			if !slices.Contains(one.Searchers, viewer) {
				continue
			}
			one.Searchers = []PersonID{viewer}
		}
		s.Sectors = append(s.Sectors, ShownSector(one))
	}
}

// Understood is the report by which somebody confirms the latest announcement in one touch.
const Understood = "收到"

// recentMessages returns what is shown of a channel. Each kind is cut separately, and confirmations count as
// none: those of 200 searchers would push out everything else. Of them, each person's first since the latest announcement stays.
func recentMessages(lines []*Line) (out []*Line) {
	confirms := func(l *Line) bool {
		b, ok := l.Event.Body.(*ReportedBack)
		return ok && b.Words == Understood && b.Voice == nil
	}
	drop, latest := map[Kind]int{}, 0
	for k, l := range lines {
		if l.Event.Kind == KindAnnounced {
			latest = k
		}
		if !confirms(l) {
			drop[l.Event.Kind]++
		}
	}
	for kind, n := range drop {
		drop[kind] = max(0, n/channelBlock-1) * channelBlock
	}
	confirmed := map[PersonID]bool{}
	for k, l := range lines {
		switch {
		case !confirms(l):
			if drop[l.Event.Kind]--; drop[l.Event.Kind] < 0 {
				out = append(out, l)
			}
		case k > latest && !confirmed[l.Event.Actor]:
			out, confirmed[l.Event.Actor] = append(out, l), true
		}
	}
	return out
}

func (s *ShownTeam) addChannel(lines []*Line, viewer PersonID, sighting func(*Line) ShownMessage) {
	if !s.Whole {
		lines = slices.DeleteFunc(lines, func(l *Line) bool { return l.Event.Kind == KindReportedBack && l.Event.Actor != viewer })
	}
	for _, l := range recentMessages(lines) {
		if l.Event.Kind == KindClue {
			s.Channel = append(s.Channel, sighting(l))
			continue
		}
		said := l.Event.Body.contents()
		s.Channel = append(s.Channel, ShownMessage{
			Event: l.Event.ID, Kind: l.Event.Kind, By: l.Event.Actor, At: Stamp(l.At), Provisional: l.Provisional, Words: said.words[0], Voice: said.voice,
		})
	}
}

// shownSighting returns a clue as a message. A leader without full access learns only the position and time of the police's
// clues and of those in a sealed incident. Of the public side only those who answered the alarm are named, so the family is not.
func (r *Rules) shownSighting(l *Line, full bool, i *Incident) ShownMessage {
	b, public := l.Event.Body.(*Clue), PublicSide(l.By.Roles)
	m := ShownMessage{Event: l.Event.ID, Kind: KindClue, At: Stamp(l.At), Provisional: l.Provisional, Place: new(b.Place), SeenAt: new(Stamp(l.seenAt()))}
	if !full && (!public || r.sealedItself(i)) {
		m.Place.Words = ""
		return m
	}
	m.Words, m.Photo, m.Voice = b.Words, b.Photo, b.Voice
	if _, answered := i.Answers[l.Event.Actor]; answered || !public {
		m.By = l.Event.Actor
	}
	return m
}

// name adds names and roles. All who are named are in office, the viewer himself, or seen by somebody who sees the whole team.
func (s *ShownTeam) name(of func(PersonID) ResponderInfo, mayLead []Role) {
	if s == nil {
		return
	}
	if l := s.Leader; l != nil {
		p := of(l.Person)
		if l.Name, l.Role = p.Name, displayRole(p.Roles); !hasAnyRole(p.Roles, mayLead) {
			s.Leader = nil // the role in which he led has ended
		}
	}
	named := map[PersonID]*ShownMessage{} // few people say many things
	for k := range s.Channel {
		m := &s.Channel[k]
		if m.By == "" {
			continue
		}
		if first := named[m.By]; first != nil {
			m.Name, m.Role = first.Name, first.Role
			continue
		}
		p := of(m.By)
		m.Name, m.Role, named[m.By] = p.Name, displayRole(p.Roles), m
	}
}
