package node

import (
	"context"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/county/places"
	"hivemesh/node/internal/county/publicurl"
	"hivemesh/node/internal/county/tokens"
	"hivemesh/node/internal/fleet/cards"
	"hivemesh/node/internal/fleet/health"
	"hivemesh/node/internal/fleet/rollout"
	"hivemesh/node/internal/fleet/settings"
	"hivemesh/node/internal/fleet/status"
	"hivemesh/node/internal/host/certs"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/listen"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/internal/incident/archive"
	"hivemesh/node/internal/incident/attachments"
	"hivemesh/node/internal/incident/durability"
	"hivemesh/node/internal/incident/intake"
	"hivemesh/node/internal/incident/outage"
	"hivemesh/node/internal/incident/presence"
	"hivemesh/node/internal/incident/readlog"
	"hivemesh/node/internal/incident/scheduler"
	"hivemesh/node/internal/incident/searchgrid"
	"hivemesh/node/internal/incident/submit"
	"hivemesh/node/internal/incident/view"
	"hivemesh/node/internal/inputs"
	"hivemesh/node/internal/inputs/mqtt"
	"hivemesh/node/internal/notify"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/internal/notify/lifeline"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/internal/notify/push"
	"hivemesh/node/internal/notify/warning"
	"hivemesh/node/internal/office/admin"
	"hivemesh/node/internal/office/changes"
	"hivemesh/node/internal/office/lists"
	"hivemesh/node/internal/office/mapstore"
	"hivemesh/node/web"
)

// assemble makes the cluster's peer and the rooms that it calls back, lowest first. It takes the HTTP address, but nothing runs yet.
func (n *Node) assemble(env Environment) error {
	file, err := config.LoadCounty(n.cfg.County)
	if err != nil {
		return err
	}
	rules, rulesText, err := config.ReadRules(n.cfg.Rules)
	if err != nil {
		return err
	}
	if n.server, err = listen.Open(n.cfg, env.Listen, n.monitor); err != nil { // before the peer, which announces the address
		return err
	}
	n.onClose(n.server.Close)
	n.lan = listen.NewLAN(env.Listen, n.monitor)
	n.certs = certs.New(certs.Config{
		Station: n.cfg, Self: n.identity.Who, Cert: n.identity.Cert, Addr: n.server.Addr(), Keyring: n.keyring, Authority: n.authority,
		Wall: trust.WallOf(env.Network), Roots: env.Roots, Monitor: n.monitor,
		Predecessors: func(who trust.Who) []alerts.StationID { return n.county.Predecessors(who) },
	})
	if err := n.newPeer(env, file); err != nil {
		return err
	}
	n.certs.SetPeer(n.peer)
	if n.authority != nil {
		n.authority.DateBy(n.certs.IssueDate)
		n.authority.NameBy(n.certs.HostNames)
	}
	n.county, err = county.New(county.Config{
		Self: n.identity.Who, File: file, Rules: rules, RulesText: rulesText, Peer: n.peer, Keyring: n.keyring, Monitor: n.monitor,
	})
	if err != nil {
		return err
	}
	n.newRooms(env)
	if err := n.people.LoadRestored(); err != nil {
		return err
	}
	n.newPairing()
	n.newFactors(env)
	n.access = n.openAccess()
	n.newBells(env)
	n.newInputs()
	n.watchBroker()
	n.newHealth(env)
	n.newRetirement()
	n.newBackups(env)
	n.newMaintenance()
	return nil
}

// newRooms makes the rooms above the county.
func (n *Node) newRooms(env Environment) {
	self, peer := n.identity.Who, n.peer
	n.people = people.New(people.Config{
		Self: self, Dir: n.cfg.Dir, Peer: peer, Documents: peer, Keyring: n.keyring, County: n.county, Monitor: n.monitor,
	})
	n.view = view.New(view.Config{
		Self: self.Station, Dir: n.cfg.Dir, Records: peer, Rules: n.county.Rules, RulesText: n.county.RulesText,
		ActorContext: n.people.ActorContext, Now: peer.Now, Monitor: n.monitor, Places: places.Of(n.county),
		Foresees: func() bool { return !self.Kind.Trusted() && n.county.Understands(alerts.FormatFacts) },
	})
	n.county.OnChange(n.view.ConfigChanged)
	n.county.OnChange(n.followList)
	n.durability = durability.New(n.view.QueueChange)
	n.presence = presence.New(presence.Config{Self: self, Peer: peer, County: n.county, People: n.people, View: n.view, Monitor: n.monitor})
	n.covered = searchgrid.New(searchgrid.Config{
		Self: self.Station, Peer: peer, KindOf: n.keyring.Kind, Rules: n.county.Rules, Person: n.people.Person, Incident: n.view.Shown,
		Shedding: n.monitor.Shedding,
	})
	n.archive = archive.New(archive.Config{
		Indexed: env.History && self.Kind.Trusted(), Dir: n.cfg.Dir, Peer: peer, County: n.county, People: n.people, View: n.view, Log: n.log,
	})
	n.attachments = attachments.New(attachments.Config{
		Self: self, Peer: peer, Texts: peer, Media: peer, Keyring: n.keyring, County: n.county, View: n.view, Archive: n.archive,
		Durability: n.durability, Log: n.log,
	})
	n.door = submit.New(submit.Config{
		Identity: n.identity, Keyring: n.keyring, Peer: peer, County: n.county, People: n.people, View: n.view, Attachments: n.attachments,
		Durability: n.durability, Log: n.log,
	})
	n.settings = settings.New(settings.Config{
		Self: self, File: n.cfg, Peer: peer, Keyring: n.keyring, County: n.county, Door: n.door, Person: n.people.Person, Monitor: n.monitor,
	})
	n.county.OnChange(n.settings.Changed)
	n.intake = n.door.NewIntake(peer.Now)
	n.maps = mapstore.New(mapstore.Config{Peer: peer, County: n.county, View: n.view, Door: n.door, Monitor: n.monitor})
	n.phrases = phrases.New(phrases.Config{
		Self: self.Station, Trusted: self.Kind.Trusted(), Loudspeaker: len(n.cfg.Notifiers.Loudspeaker) > 0,
		Peer: peer, County: n.county, Door: n.door, Monitor: n.monitor,
	})
	n.rollout = rollout.New(rollout.Config{
		Self: self.Station, Box: env.Box, Records: peer, Mesh: peer, County: n.county, Guard: n.guard(), Door: n.door, Monitor: n.monitor,
		Drain:   func(ctx context.Context, wait time.Duration) { n.Drain(ctx, DrainRequest{Wait: wait}) },
		Undrain: func() { n.Drain(context.Background(), DrainRequest{Undo: true}) },
	})
	n.reads = readlog.New(readlog.Config{
		Peer: peer, County: n.county, View: n.view, Archive: n.archive, Attachments: n.attachments, Door: n.door, Log: n.log,
	})
}

// newBells makes the rooms that ring telephones.
func (n *Node) newBells(env Environment) {
	b := bell.New(bell.Config{
		Self: n.identity.Who, Now: n.peer.Now, Keyring: n.keyring, County: n.county, People: n.people, View: n.view, Door: n.door,
		PagesOf: n.phoneFinder().PagesOf, Devices: n.access.Devices,
	})
	line := lifeline.New(b, n.intake, n.monitor)
	n.warnings = warning.New(warning.Config{
		Peer: n.peer, Bell: b, Presence: n.presence, Reads: n.reads, LineLacks: n.phrases.LacksForWarning, Log: n.log,
		Texts: n.attachments, RaiseCall: line.RaiseCall, Loudspeaker: len(n.cfg.Notifiers.Loudspeaker) > 0,
		DutyNumber: func() string { return n.settings.Carriers().DutyNumber },
	})
	n.pusher = push.New(push.Config{
		Secret: tokens.Secret(n.identity, "push buttons"), Peer: n.peer, Bell: b, Presence: n.presence, Monitor: n.monitor, Warnings: n.warnings,
	})
	n.notifier = notify.New(notify.Config{
		Dir: n.cfg.Dir, Settings: n.cfg.Notifiers, InForce: n.settings.Carriers, Peer: n.peer, Bell: b, Presence: n.presence, Monitor: n.monitor, Warnings: n.warnings,
		OpenModem: env.Modem, OpenLine: env.line, PassOn: line.Take, Phrases: n.phrases.For, Voice: n.phrases, Recording: n.warnings.Recording,
	})
}

// newInputs makes the room for buttons, sensors and programs, and its adapters.
func (n *Node) newInputs() {
	n.inputs = inputs.New(inputs.Config{
		Self: n.identity.Who, Dir: n.cfg.Dir, Peer: n.peer, Keyring: n.keyring, County: n.county, People: n.people, View: n.view,
		Archive: n.archive, Door: n.door, Intake: n.intake, Monitor: n.monitor,

		LAN: n.lan.URL,

		Broker: func() (bool, bool) { return n.broker.Load().State() },
	})
}

// followBroker follows the inputs at the site's MQTT broker until stop is called.
func (n *Node) followBroker(address string) (stop func() error) {
	client, err := mqtt.New(mqtt.Config{
		Broker: address, County: n.identity.County, Station: n.identity.Station, Inputs: n.inputs, Log: n.log.Named("mqtt"),
		Loaded: func() bool { return n.peer.Directory() != nil }, // read from the disk when the peer opens, with or without a link
	})
	if err != nil { // it was checked when it was given
		n.log.Error("broker not followed", zap.Error(err))
	}
	client.Start()
	n.broker.Store(client)
	return func() error { return n.broker.Swap(nil).Close() }
}

// watchBroker tells the monitor of the broker's client.
func (n *Node) watchBroker() {
	n.monitor.Hide(func(cfg *config.Station) { cfg.Inputs.Broker = mqtt.WithoutLogin(cfg.Inputs.Broker) })
	n.monitor.Trouble(func() []monitor.Trouble {
		if text, has := n.broker.Load().Trouble(); has {
			return []monitor.Trouble{{Code: "broker_fails", Text: text}}
		}
		return nil
	})
}

// newHealth makes the room that tells posts and centres how this station is.
func (n *Node) newHealth(env Environment) {
	n.health = health.New(health.Config{
		Self: n.identity.Who, Dir: n.cfg.Dir, Version: briefVersion(Version()), NoKiosk: n.cfg.Kiosk == config.NoKiosk, Peer: n.peer, Monitor: n.monitor,
		KindOf: n.keyring.Kind, Listed: n.county.Listed, CertificateUntil: n.certs.Until, Devices: n.notifier.Devices,
		ModemSpeaks: n.notifier.ModemTests().Speaks, OperatorTexts: n.notifier.OperatorTexts, Line: n.notifier.Line,
		ExpiryPause: n.peer.ExpiryPause, PostClocks: n.peer.PostClocks, LacksTimeServer: n.lacksTimeServer(env), Network: n.peer.WarningTexts,
		OpenIncidents: n.view.CountOpen, Traffic: n.peer.Traffic, LastBackup: func() (time.Time, bool) { return n.backups.Last() },
		Screens: func() int {
			if w := n.serving.Load(); w != nil {
				return w.Clients()
			}
			return 0
		},
	})
}

func (n *Node) phoneFinder() publicurl.Finder {
	return publicurl.Finder{Peer: n.peer, Keyring: n.keyring, Entry: n.county.Entry}
}

// newScheduler makes the scheduler, starts the notifiers, and says what else runs once a second.
func (n *Node) newScheduler() error {
	self, peer := n.identity.Who, n.peer
	n.scheduler = scheduler.New(scheduler.Config{
		Self: self, Records: peer, Peer: peer, Keyring: n.keyring, Keys: n.keys, County: n.county, People: n.people, View: n.view,
		Presence: n.presence, Door: n.door, Log: n.log,
	})
	n.onClose(n.notifier.Close)
	if err := n.notifier.Start(n.scheduler.SeenSince); err != nil {
		return err
	}
	n.presence.SetNotifier(n.notifier)
	n.scheduler.EveryTick(n.notifier.Tick)
	n.scheduler.EveryTick(func() { n.warnings.Tick(n.notifier) })
	n.scheduler.EveryTick(func() {
		space, _ := peer.Disk()
		n.monitor.NoteDisk(space)
	})
	n.scheduler.EveryTick(n.presence.Tick)
	n.scheduler.EveryTick(n.covered.Tick)
	n.scheduler.EveryTick(n.attachments.Tick)
	n.scheduler.EveryTick(outage.New(outage.Config{
		Self: self, Peer: peer, Health: n.health, Keyring: n.keyring, County: n.county, View: n.view, Door: n.door, Log: n.log,
	}).Tick)
	return nil
}

// rooms implements station: each method is that of one room.
type rooms struct {
	*county.County
	*people.Registry
	*view.View
	*presence.Tracker
	*attachments.Store
	*submit.Door
	*mapstore.Library
	*readlog.Log
	*admin.Office
	*tokens.Signer
	*cards.Issued
	*status.Reporter

	intake intake.Intake
}

// Package web looks for these methods beyond its Station, and would do without them silently.
var _ interface {
	Intake() intake.Intake
	CheckPIN(i *alerts.Incident, pin string) (right, known bool)
	AwaitInForce(context.Context, api.Submitted, time.Duration) (api.Kept, error)
	AwaitShown(context.Context)
} = rooms{}

func (r rooms) Intake() intake.Intake { return r.intake }

// newWeb makes the API and the screens. Nobody can reach them before serve.
func (n *Node) newWeb(accessLog staffLog) {
	all := rooms{
		n.county, n.people, n.view, n.presence, n.attachments, n.door, n.maps, n.reads,
		admin.New(admin.Config{
			Peer: n.peer, County: n.county, People: n.people, View: n.view, Archive: n.archive, Attachments: n.attachments, Door: n.door,
		}),
		tokens.New(n.identity, n.keyring, n.county),
		n.newCards(n.access.Devices),
		status.New(status.Config{
			Self: n.identity.Who, Version: Version(), Records: n.peer, Peer: n.peer, Keyring: n.keyring, Keys: n.keys, County: n.county,
			View: n.view, Certs: n.certs, Server: n.server, Monitor: n.monitor, Health: n.health.Own, Shortages: n.presence.Shortages,
		}),
		n.intake,
	}
	n.station, n.configChanges = all, all
	screens, manual := pages()
	cfg := web.Config{
		Station: n.station, Demo: n.cfg.Demo, UI: screens, Manual: manual, Now: n.peer.Now, Log: n.log.Named("web"),
		Registry: n.monitor.Metrics(), County: n.identity.County, WebRoot: n.certs.WebRoot, Access: n.access, Text: n.notifier.Modem(),
		Phones: n.phoneFinder(), Bell: n.pusher, Push: n.pusher, DemoPhones: n.demoPhones, Previews: n.maps,
		Phrases:  n.phrases,
		Upgrades: n.rollout,
		Planned:  n.county.Planned, Replaced: n.county.Replaced, Named: n.people.Named, Places: places.Of(n.county), CountyTitle: n.county.Title(),
	}
	stations := lists.Stations{County: n.county, Registry: n.people, Office: all.Office, Door: n.door}
	cfg.StationList, cfg.Pairing, cfg.Retirements = stations, n.pairing, n.retirement
	cfg.StationHealth, cfg.ModemTests, cfg.LineTests = n.health, n.notifier.ModemTests(), n.notifier.LineTests()
	cfg.Covered, cfg.Warnings, cfg.Costs = n.covered, n.warnings, n.notifier
	cfg.Maintenance, cfg.Settings = n.maintenance, n.settings
	cfg.Factors = n.factors
	cfg.Clock = countyClock{n.peer}
	cfg.Inputs, cfg.Signals = n.inputs, n.inputs
	cfg.Colleagues = n.presence.Colleagues()
	cfg.Lists, cfg.PeopleTables = n.newLists(stations)
	cfg.Changes = changes.New(changes.Config{Peer: n.peer, County: n.county, People: n.people, Office: all.Office, Maps: n.maps})
	cfg.Numbered = n.archive.Numbered
	if n.archive.Indexed() {
		cfg.History = n.archive
		cfg.Ledgers = archive.LedgerReader{County: n.county, View: n.view, Archive: n.archive}.Month
	}
	cfg.AccessLog = accessLog
	cfg.TrustedProxies, _ = config.ParseProxies(n.cfg.TrustedProxies) // checked with the config
	n.web = web.New(cfg)
	n.presence.SetDevices(n.web)
	n.serving.Store(n.web)
}

// newLists makes what imports each kind of list, and what exports people.
func (n *Node) newLists(stations lists.Stations) (*lists.Importer, lists.People) {
	staff := lists.People{County: n.county, Registry: n.people, Office: stations.Office, Door: n.door, Now: n.peer.Now}
	kinds := map[string]lists.Kind{
		"people":   staff.Kind(),
		"stations": stations.Kind(),
	}
	return lists.New(lists.Config{Peer: n.peer, County: n.county, Door: n.door, Kinds: kinds}), staff
}
