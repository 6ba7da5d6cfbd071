package web

import (
	"cmp"
	"context"
	"crypto/rand"
	"net/http"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/notifiers/ntfy"
)

// pushPosts is at how many posts or centres a phone subscribes: the second delivers while the first is down.
const pushPosts = 2

type pushAddressInput struct {
	Person alerts.PersonID `path:"person" maxLength:"64"`
	Body   *api.NewPushAddressRequest
}

type pushAddressOutput struct{ Body api.NewPushAddressResponse }

func (s *bellServer) addAddress(ctx context.Context, c *call, in *pushAddressInput) (*pushAddressOutput, error) {
	// A desk session gets no address of its own: that would outlast the session and a new password.
	ownCard := c.who.Person == in.Person && c.who.Method == api.AuthCard
	p, err := s.ringable(c.who, in.Person, ownCard || s.demo)
	if err != nil {
		return nil, err
	}
	passOver := cmp.Or(in.Body, &api.NewPushAddressRequest{}).PassOver
	station, err := bellAuthority(c, passOver)
	if err != nil {
		return nil, err
	}
	stations := s.pushStations(p)
	if len(stations) == 0 {
		return nil, api.NewProblem(http.StatusConflict, "no_https", "no station that serves this person has an https address, and a push address must not be sent in the clear",
			"set up a certificate for a police post or centre; hive status says what is missing")
	}
	topic := ntfy.NewTopic()
	address := alerts.PushAddress{Hash: ntfy.KeyOf(topic), Device: c.who.Device, Since: s.now().UTC()}
	if !ownCard {
		address.Device = api.PushDevicePrefix + strings.ToLower(rand.Text()[:12])
	}
	if s.members.Understands(alerts.FormatRights) { // an older post would drop the source when it changes the register
		address = withSource(address, c.who.AsMaker(), ownCard || s.demo && c.who.Person == p.ID)
	}
	if err := s.change(ctx, station, api.PersonChange{ID: p.ID, AddPush: &[]alerts.PushAddress{address}}, passOver); err != nil {
		return nil, err
	}
	if contact, _ := s.registry.Contact(p.ID); !slices.ContainsFunc(bellOf(contact).Push, func(a alerts.PushAddress) bool { return a.Hash == address.Hash }) {
		return nil, api.NewProblem(http.StatusConflict, "person_changed", "the device or the person's access was ended meanwhile", "try again")
	}
	out := &pushAddressOutput{api.NewPushAddressResponse{Device: address.Device, Topic: topic}}
	for _, st := range stations {
		server := origin(st.URL)
		out.Body.Addresses = append(out.Body.Addresses, api.PushLocation{
			Station: st.ID, Name: st.Name, URL: server + "/" + topic, Server: server, Link: ntfy.Link(server, topic, st.Name), Local: !st.Kind.Trusted(),
		})
	}
	return out, nil
}

// withSource returns an address that ends with by, who is its own person or its maker.
func withSource(a alerts.PushAddress, by access.Maker, own bool) alerts.PushAddress {
	a.Maker, a.Through, a.Signer = by.Person, by.Through, by.Signer
	if own {
		a.Maker = ""
	}
	return a
}

type confirmAddressInput struct {
	Person alerts.PersonID `path:"person" maxLength:"64"`
	Body   api.ConfirmPushAddressRequest
}

func (s *bellServer) confirmAddress(ctx context.Context, c *call, in *confirmAddressInput) (*bellOutput, error) {
	if c.who.Person != in.Person || c.who.Method != api.AuthCard {
		return nil, api.NewProblem(http.StatusForbidden, "forbidden", "only the person's own enrolled phone confirms an address", "do it on that phone").
			InChinese("推送地址只能由本人在自己登记过的手机上确认")
	}
	station, err := bellAuthority(c, nil)
	if err != nil {
		return nil, err
	}
	contact, _ := s.registry.Contact(in.Person)
	list := bellOf(contact).Push
	k := slices.IndexFunc(list, func(a alerts.PushAddress) bool { return a.Device == in.Body.Device })
	if k < 0 {
		return nil, api.NewProblem(http.StatusConflict, "person_changed", "the person has no such push address, or it has ended", "make a new one on the phone").
			At("body.device").InChinese("这个推送地址已经作废。请在“锁屏响铃”里重新设置")
	}
	if list[k].Maker != "" {
		own := []alerts.PushAddress{withSource(list[k], c.who.AsMaker(), true)}
		if err := s.change(ctx, station, api.PersonChange{ID: in.Person, AddPush: &own}, nil); err != nil {
			return nil, err
		}
	}
	return s.showBell(ctx, c, &personPath{in.Person})
}

// pushStations returns where a person's phone subscribes: at the post or centre that it uses, at a second one, and at
// the person's own village.
func (s *bellServer) pushStations(p alerts.Person) []api.StationInfo {
	forPhones, public := s.phones.phoneStations(p.Home)
	list := append([]api.StationInfo{s.invitations.enrolStation(p.ID)}, forPhones...)
	home, known := s.phones.homes.find(p.Home)
	if !public { // the county has a network of its own, in which phones reach every post
		others := slices.DeleteFunc(slices.Clone(s.members.Stations()), func(st api.StationInfo) bool { return !st.Kind.Trusted() })
		rank := func(st api.StationInfo) int {
			return slices.Index([]bool{st.Cell == home.Cell && st.Township == home.Township, st.Cell == home.Cell, true}, true)
		}
		slices.SortStableFunc(others, func(a, b api.StationInfo) int { return cmp.Compare(rank(a), rank(b)) })
		list = append(list, others...)
	}
	// An address on loopback is for a county on one machine: beside an https address it is of no use to a phone.
	onlyHTTPS := slices.ContainsFunc(list, func(st api.StationInfo) bool { return strings.HasPrefix(origin(st.URL), "https://") })
	serves := func(st api.StationInfo) bool {
		scheme, host, _ := strings.Cut(origin(st.URL), "://")
		return (st.Self || st.Format >= alerts.FormatBell) && (scheme == "https" || !onlyHTTPS && isLoopbackHost(host))
	}
	var chosen []api.StationInfo
	for _, st := range list {
		if len(chosen) < pushPosts && st.Kind.Trusted() && serves(st) && !slices.ContainsFunc(chosen, func(c api.StationInfo) bool { return c.ID == st.ID }) {
			chosen = append(chosen, st)
		}
	}
	if known && !home.Kind.Trusted() && serves(home) {
		chosen = append(chosen, home)
	}
	return chosen
}

// withPushDevices adds to the devices that this station has seen those that have a push address, so that each can be ended
// at any post.
func withPushDevices(devices []api.DeviceView, b alerts.Bell, here alerts.StationID, asker string) []api.DeviceView {
	for _, a := range b.Push {
		if !slices.ContainsFunc(devices, func(d api.DeviceView) bool { return d.Device == a.Device }) {
			since := alerts.Stamp(a.Since)
			devices = append(devices, api.DeviceView{Device: a.Device, Name: "ntfy", Issued: since, SeenAt: since, Station: here, This: a.Device == asker})
		}
	}
	return devices
}
