package web

import (
	"net/http"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
)

// metrics are for Prometheus. Labels are routes and codes, never people or places.
type metrics struct {
	registry *prometheus.Registry
	local    prometheus.Gatherers // what clients on this machine get: the registry, and what is not for everybody
	requests *prometheus.CounterVec
	seconds  *prometheus.HistogramVec
	refusals *prometheus.CounterVec
}

func newMetrics(r *prometheus.Registry) *metrics {
	m := &metrics{
		registry: r,
		local:    prometheus.Gatherers{r},
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "hive_http_requests_total", Help: "HTTP requests by route and status."}, []string{"route", "status"}),
		seconds: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name: "hive_http_request_seconds", Help: "Duration of HTTP requests in seconds.", Buckets: []float64{.001, .005, .02, .1, .4, .5, 1, 5, 20},
		}, []string{"route"}),
		refusals: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "hive_bad_input_total", Help: "Invalid or refused requests and frames, by code."}, []string{"code"}),
	}
	r.MustRegister(m.requests, m.seconds, m.refusals)
	return m
}

func (m *metrics) handler() http.Handler {
	opts := promhttp.HandlerOpts{Registry: m.registry}
	public, local := promhttp.HandlerFor(m.registry, opts), promhttp.HandlerFor(m.local, opts)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if connInfoFrom(r.Context()).loopback {
			local.ServeHTTP(w, r)
			return
		}
		public.ServeHTTP(w, r)
	})
}

func (m *metrics) request(route string, status int, took time.Duration) {
	if status == 0 {
		status = http.StatusOK
	}
	m.requests.WithLabelValues(route, strconv.Itoa(status)).Inc()
	if status != http.StatusSwitchingProtocols {
		m.seconds.WithLabelValues(route).Observe(took.Seconds())
	}
}

func (m *metrics) bad(code string) { m.refusals.WithLabelValues(code).Inc() }
