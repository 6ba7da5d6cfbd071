package health

import (
	"slices"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"hivemesh/cluster/disk"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/monitor"
)

// gauges has the help of each metric, and the labels that it has beside "of", the station that it is about. The label
// "station" is, as in all metrics, the one that serves it.
var gauges = map[string]struct {
	help   string
	labels []string
}{
	"info":                          {"1 for each station of the county, planned ones too.", []string{"name", "township", "state", "reach", "version", "older"}},
	"up":                            {"1 if it is in reach, 0 if it is silent; absent if it has no box, or while this station is cut off.", nil},
	"last_contact_seconds":          {"When it was last in reach, as Unix time.", nil},
	"trouble":                       {"1 for each trouble that the stations page shows.", []string{"name", "code"}},
	"disk_free_bytes":               {"Room left on its disk.", nil},
	"disk_level":                    {"Its hive_disk_level.", nil},
	"clock_skew_seconds":            {"How far its clock is from what the stations agree on.", nil},
	"certificate_not_after_seconds": {"When the first of its certificates ends, as Unix time.", nil},
	"traffic_this_month_bytes":      {"Its traffic with other stations in this calendar month, headers included; absent if it reports none.", nil},
	"traffic_last_month_bytes":      {"The same for the month before.", nil},
	"modem_works":                   {"1 if its modem works, 0 if it fails; absent without one.", nil},
	"loudspeaker_works":             {"1 if its loudspeaker works, 0 if it fails; absent without one.", nil},
	"line_works":                    {"1 if its telephone line works, 0 if it fails or lacks phrases; absent without one.", nil},
	"line_calls_left":               {"Calls left in its telephone line's budget for today; absent without one.", nil},
	"kiosk_up":                      {"1 if its kiosk shows its page, else 0; absent if it never had one.", nil},
	"kiosk_audible":                 {"1 if its kiosk may play sound, else 0; absent if it never had one.", nil},
}

// Metrics returns the metrics of every station; none unless this is a post or centre. They are not in the monitor's registry,
// which anybody may read and which leaves the county in a debug bundle.
func (w *Watcher) Metrics() prometheus.Gatherer {
	r := prometheus.NewRegistry()
	if !w.collects() {
		return r
	}
	c := collector{w.County, map[string]*prometheus.Desc{}}
	for name, g := range gauges {
		c.descs[name] = prometheus.NewDesc("hive_station_"+name, g.help, append([]string{"of"}, g.labels...), prometheus.Labels{"station": string(w.cfg.Self.Station)})
	}
	r.MustRegister(c)
	return r
}

type collector struct {
	county func() api.CountyHealth
	descs  map[string]*prometheus.Desc
}

// Describe implements prometheus.Collector.
func (c collector) Describe(ch chan<- *prometheus.Desc) {
	for _, d := range c.descs {
		ch <- d
	}
}

// Collect implements prometheus.Collector.
func (c collector) Collect(ch chan<- prometheus.Metric) {
	for _, s := range c.county().Stations {
		samples(s, func(name string, value float64, labels ...string) {
			// It fails for a label that is not UTF-8, which must not cost the other stations their metrics.
			if m, err := prometheus.NewConstMetric(c.descs[name], prometheus.GaugeValue, value, append([]string{string(s.ID)}, labels...)...); err == nil {
				ch <- m
			}
		})
	}
}

func samples(s api.StationHealth, sample func(name string, value float64, labels ...string)) {
	version := ""
	if s.Report != nil {
		version = s.Report.Version
		reportSamples(*s.Report, sample)
	}
	sample("info", 1, s.Name, s.Township, s.State, s.Reach, version, strconv.FormatBool(s.Older))
	if s.State == api.StationUp || s.State == api.StationSilent {
		sample("up", monitor.Flag(s.State == api.StationUp))
	}
	if s.LastContact != nil {
		sample("last_contact_seconds", float64(time.Time(*s.LastContact).Unix()))
	}
	seen := map[string]bool{} // a series that occurs twice fails the whole scrape
	for _, t := range s.Troubles {
		if !seen[t.Code] {
			seen[t.Code] = true
			sample("trouble", 1, s.Name, t.Code)
		}
	}
}

func reportSamples(r api.StationReport, sample func(name string, value float64, labels ...string)) {
	sample("disk_free_bytes", float64(r.DiskFree))
	sample("disk_level", float64(slices.Index(disk.Levels, disk.Level(r.DiskLevel))))
	sample("clock_skew_seconds", float64(r.ClockSkew))
	if r.CertificateUntil != nil {
		sample("certificate_not_after_seconds", float64(time.Time(*r.CertificateUntil).Unix()))
	}
	for name, bytes := range map[string]uint64{"traffic_this_month_bytes": r.TrafficThisMonth, "traffic_last_month_bytes": r.TrafficLastMonth} {
		if bytes > 0 {
			sample(name, float64(bytes))
		}
	}
	states := map[string]string{"modem_works": r.Modem, "loudspeaker_works": r.Loudspeaker}
	if r.Line != nil {
		states["line_works"] = r.Line.State
		sample("line_calls_left", float64(r.Line.LeftToday))
	}
	for name, state := range states {
		if state == api.DeviceWorks || state == api.DeviceFails {
			sample(name, monitor.Flag(state == api.DeviceWorks))
		}
	}
	if r.Kiosk != api.KioskNone && r.Kiosk != api.KioskOff {
		sample("kiosk_up", monitor.Flag(r.Kiosk != api.KioskDown))
		sample("kiosk_audible", monitor.Flag(r.Kiosk == api.KioskAudible))
	}
}
