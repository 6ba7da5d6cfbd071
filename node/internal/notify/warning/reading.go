package warning

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/intake"
	"hivemesh/node/internal/incident/submit"
)

// awaitedMark ends the id of a reply that is shown without its words.
const awaitedMark = "-awaited"

// callerOf returns who reports a reply's incident. The incident's id follows from that, so every desk makes the same one, also
// across a cut.
func callerOf(e *alerts.Event) alerts.PersonID {
	return alerts.MissedCaller(api.ReplyKey + e.ID.String())
}

// wordsOf returns the words of a reply, unless they are still awaited here.
func (r *Room) wordsOf(e *alerts.Event) (words string, awaited bool) {
	if words = r.cfg.Texts.DirectoryWords(replyOf(e).Words); words == alerts.TextAwaited {
		return "", true
	}
	return words, false
}

// unread returns those of a warning's replies that no desk has read.
func (r *Room) unread(b *book, replies []*alerts.Event) (out []*alerts.Event) {
	for _, e := range replies {
		read := b.read[replyKey{e.ID, false}]
		if !read && b.read[replyKey{e.ID, true}] {
			_, read = r.wordsOf(e)
		}
		if !read {
			out = append(out, e)
		}
	}
	return out
}

// repliesOf returns a village's replies, each with its repetitions.
func (r *Room) repliesOf(b *book, village string) (out [][]*alerts.Event) {
	at := map[alerts.WarningReplied]int{}
	for _, e := range b.replies[village] {
		said := *replyOf(e)
		if words, awaited := r.wordsOf(e); !awaited {
			said.Words = words
		}
		if _, repeats := at[said]; !repeats {
			at[said], out = len(out), append(out, nil)
		}
		out[at[said]] = append(out[at[said]], e)
	}
	return out
}

func (r *Room) shownReply(b *book, same []*alerts.Event) api.WarningReply {
	last := same[len(same)-1]
	contact, _ := r.bell.People.Contact(replyOf(last).Person)
	out := api.WarningReply{
		ID: last.ID.String(), Name: r.nameOf(replyOf(last).Person), Phone: contact.Phone, Way: replyOf(last).Way,
		Times: len(same), FirstAt: same[0].At, At: last.At, Read: len(r.unread(b, same)) == 0,
	}
	if out.Text, out.Awaited = r.wordsOf(last); out.Awaited {
		out.ID += awaitedMark
	}
	for _, e := range same { // who rings again after his incident was closed may need another
		if h, made := r.bell.View.Header(submit.IncidentIDFor(callerOf(e), api.ReplyKey)); made && (out.Read || !h.Status.Closed()) {
			out.Incident = h.ID
		}
	}
	return out
}

// TakeReply records that a desk has read a reply, as far as it was shown, and makes an incident of it if the step says so.
func (r *Room) TakeReply(ctx context.Context, who alerts.Subject, id string, s api.WarningReplyStep) (out api.WarningReply, err error) {
	if !atDesk(who) {
		return out, notADesk()
	}
	b, err := r.find(id)
	if err != nil {
		return out, err
	}
	event, blind := strings.CutSuffix(s.Reply, awaitedMark)
	for _, e := range inAreaOf(who, r.rollOf(b).entries) {
		for _, same := range r.repliesOf(b, e.id) {
			k := slices.IndexFunc(same, func(reply *alerts.Event) bool { return reply.ID.String() == event })
			if k < 0 {
				continue
			}
			if out = r.shownReply(b, same); s.Step == "raise" && out.Incident == "" {
				if out.Incident, err = r.raise(ctx, b, e, same, out); err != nil {
					return out, err
				}
			}
			seen := r.unread(b, same[:k+1])
			out.Read = len(seen) == len(r.unread(b, same))
			return out, r.markRead(ctx, who, b, seen, blind)
		}
	}
	return out, problem(http.StatusNotFound, "unknown_event", "no village of your area has this reply", "take an id of the roll", "您辖区的村里没有这条来话。请刷新页面").At("body.reply")
}

func (r *Room) markRead(ctx context.Context, who alerts.Subject, b *book, seen []*alerts.Event, blind bool) error {
	if len(seen) == 0 {
		return nil
	}
	read := &alerts.WarningRead{Warning: b.Warning}
	for _, e := range seen {
		read.Replies = append(read.Replies, e.ID)
	}
	if blind {
		read.Replies, read.Awaited = nil, read.Replies
	}
	_, err := r.submit(ctx, who, read)
	return err
}

// raise makes an incident of a reply, in its village. Its words must not depend on what a desk has seen of later events.
func (r *Room) raise(ctx context.Context, b *book, e entry, same []*alerts.Event, shown api.WarningReply) (alerts.IncidentID, error) {
	if shown.Awaited {
		return "", problem(http.StatusConflict, "conflict", "the text has not reached this station yet", "ring its sender, or wait", "短信的文字还没传到本站。请先回电，或稍后再试")
	}
	of := same[0]
	if _, closed := r.bell.View.Header(submit.IncidentIDFor(callerOf(of), api.ReplyKey)); closed {
		of = append(r.unread(b, same), of)[0]
	}
	report := intake.Report{
		Place: &alerts.Place{Grid: e.place.Grid, Point: e.Place, Words: e.Name}, Caller: &alerts.CallerGiven{Name: shown.Name, Number: shown.Phone},
		Note: "预警期间打来电话，请回电。地图上标的是村，不是来电人的位置。",
	}
	if shown.Way == api.BySMS {
		report.Note = fmt.Sprintf("预警期间发来短信：“%s” 地图上标的是村，不是发信人的位置。", shown.Text)
	}
	made, err := r.cfg.RaiseCall(ctx, callerOf(of), api.ReplyKey, report)
	return made.Incident, err
}
