package push

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/notifiers/ntfy"
)

const (
	// requestAfter lets the events arrive that follow a report at once: its street, its referral, or that the reporter has settled it.
	requestAfter = 5 * time.Second
	// maxRequestAge is how long a request is worth a push. It outlasts a weekend off.
	maxRequestAge = 72 * time.Hour
	// maxRequests is how many requests a phone is pushed at once, as after quiet hours. They are the latest.
	maxRequests = 3
	// requestSlots is how many requests of one station a phone shows before the next replaces the oldest. Android drops an app's
	// notifications beyond 25 or 50, alarms too.
	requestSlots = 5
	// Between these hours a request makes no sound. Quiet hours would also stop alarms, so that many people set none.
	nightFrom, nightUntil = 22, 7
)

// requester pushes once to whoever is asked about an incident. It has its own goroutine and takes no lock of the Pusher's, so that
// no alarm waits for it.
type requester struct {
	bell   *bell.Bell
	server *ntfy.Server
	table  bell.Requests
	phones map[ntfy.Key]*phone
}

// phone is what one address was asked within maxRequestAge.
type phone struct {
	requests map[string]pushedRequest // by message id
	count    int
}

type pushedRequest struct {
	slot  string // empty: it was one too many, and is never pushed
	since time.Time

	// While it is current and could be taken back:
	in    alerts.IncidentID
	upon  alerts.Hash
	title string
}

// push offers every connected app what is current. Its stream and the app itself drop the ids that they have had.
func (r *requester) push(now time.Time) {
	r.forget(now)
	people, keys := map[alerts.PersonID]alerts.Subject{}, map[alerts.PersonID][]ntfy.Key{}
	for _, k := range r.server.Keys() {
		if id, _, ok := r.bell.People.ByPushAddress(k); ok {
			people[id], keys[id] = r.bell.Listener(id).Subject, append(keys[id], k)
		}
	}
	if len(people) == 0 {
		r.table = bell.Requests{}
		return
	}
	resting, off := r.bell.People.Resting(now), r.bell.People.Directory().OffDuty(now)
	current := r.table.For(r.bell.County.Rules(), r.bell.View.Open(), people, now)
	for id := range people {
		for _, k := range keys[id] {
			if back := r.takenBack(k, current[id], now); len(back) > 0 {
				r.server.Deliver(k, back...)
			}
		}
	}
	for id, requests := range current {
		requests = due(requests, now)
		if len(requests) == 0 || resting(id) != "" || off[id] {
			continue
		}
		for _, k := range keys[id] {
			r.server.Deliver(k, r.messages(k, people[id], requests, now)...)
		}
	}
}

// takenBack returns a message in the place of each request that a phone was pushed, and that has been taken back since.
func (r *requester) takenBack(k ntfy.Key, current []bell.Request, now time.Time) (out []ntfy.Message) {
	ph := r.phones[k]
	if ph == nil {
		return nil
	}
	for id, had := range ph.requests {
		if had.upon.IsZero() || slices.ContainsFunc(current, func(q bell.Request) bool { return q.Upon == had.upon }) {
			continue
		}
		if i, known := r.bell.View.Shown(had.in); known && alerts.WasTakenBack(i, had.upon) {
			out = append(out, ntfy.Message{
				ID: messageID(id, "taken back"), Time: now, Title: had.title, Text: "是按错了，已收回，不用办了。" + bell.Numbered(i),
				Priority: requestPriority(now), Sequence: had.slot,
			})
		}
		ph.requests[id] = pushedRequest{slot: had.slot, since: had.since}
	}
	return out
}

func (r *requester) forget(now time.Time) {
	for k, ph := range r.phones {
		maps.DeleteFunc(ph.requests, func(_ string, q pushedRequest) bool { return now.Sub(q.since) > maxRequestAge })
		if len(ph.requests) == 0 {
			delete(r.phones, k)
		}
	}
}

// due returns the requests that are neither too new nor too old, the oldest first, in the same order at every station.
func due(requests []bell.Request, now time.Time) []bell.Request {
	requests = slices.DeleteFunc(requests, func(q bell.Request) bool {
		age := now.Sub(q.Since)
		return age < requestAfter || age > maxRequestAge
	})
	slices.SortFunc(requests, func(a, b bell.Request) int {
		return cmp.Or(a.Since.Compare(b.Since), cmp.Compare(a.Incident.ID, b.Incident.ID))
	})
	return requests
}

// messages returns those of the latest requests. The others do not follow when the person has dealt with these: he has seen the page.
func (r *requester) messages(k ntfy.Key, who alerts.Subject, requests []bell.Request, now time.Time) (out []ntfy.Message) {
	ph := r.phones[k]
	if ph == nil {
		ph = &phone{requests: map[string]pushedRequest{}}
		r.phones[k] = ph
	}
	for n, q := range requests {
		id, latest := ph.idOf(who.Person, q), n >= len(requests)-maxRequests
		had, known := ph.requests[id]
		if latest && !known {
			had.slot = fmt.Sprint("request-", ph.count%requestSlots)
			ph.count++
		}
		ph.requests[id] = pushedRequest{slot: had.slot, since: q.Since}
		if latest && had.slot != "" {
			notice := r.bell.NoticeOf(q.Incident)
			m := ntfy.Message{
				ID: id, Time: now, Title: notice.Asking(q.Reason), Text: requestText(q, len(requests)),
				Priority: requestPriority(now), Click: r.bell.Link(who, q.Incident.ID), Sequence: had.slot,
			}
			if q.Reason == bell.Trouble {
				m.Text, m.Click = notice.Advice+"点开看是哪些站点、什么原因。", r.bell.StationsLink(who)
			}
			ph.requests[id] = pushedRequest{had.slot, q.Since, q.Incident.ID, q.Upon, m.Title}
			out = append(out, m)
		}
	}
	return out
}

// idOf returns the id of a request's message. It stays the same when the incident is merged into another.
func (ph *phone) idOf(who alerts.PersonID, q bell.Request) string {
	if q.Reason != bell.Turn {
		return messageID(who, "request", q.Key) // it names an event
	}
	for _, m := range q.Incident.MergedIncidents {
		if id := messageID(who, m.ID, q.Key); ph.requests[id].slot != "" {
			return id
		}
	}
	return messageID(who, q.Incident.ID, q.Key)
}

func requestText(q bell.Request, waiting int) string {
	text := "点开查看。" + bell.Numbered(q.Incident)
	if waiting > maxRequests {
		text += "还有别的事等您办，请看首页。"
	}
	return text
}

func requestPriority(now time.Time) int {
	if hour := now.In(alerts.ChinaTime).Hour(); hour >= nightFrom || hour < nightUntil {
		return silent
	}
	return sounds
}
