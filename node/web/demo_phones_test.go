package web

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"

	"hivemesh/node/internal/notify/demophone"
	"hivemesh/node/notifiers/modem"
)

func TestOnlyTheDemoHasSimulatedPhones(t *testing.T) {
	const here, gao = "127.0.0.1:40000", "19900000001"
	for _, c := range []struct {
		demo         bool
		from, number string
		want         int
	}{
		{true, here, gao, http.StatusOK},
		{false, here, gao, http.StatusNotFound},
		{true, "192.0.2.1:40000", gao, http.StatusForbidden},
		{true, here, "13800138000", http.StatusUnprocessableEntity},
	} {
		synctest.Test(t, func(t *testing.T) {
			network := demophone.New()
			var m *modem.Modem
			m = modem.New(modem.Config{
				Open:   func() (modem.Port, error) { return network.Open("") },
				OnText: func(ctx context.Context, text modem.Text) error { return m.Send(ctx, text.From, "收到"+text.Body, 0) },
			})
			defer m.Close()
			s := New(Config{Station: newCounty().at("xinzhuang"), Demo: c.demo, DemoPhones: network})
			defer s.Close()
			ask := func(method, body string) *httptest.ResponseRecorder {
				synctest.Wait()
				r := httptest.NewRequest(method, "/v1/demo/phones/"+c.number, strings.NewReader(body))
				r.Host, r.RemoteAddr = "127.0.0.1:8080", c.from
				r.Header.Set("Content-Type", "application/json")
				w := httptest.NewRecorder()
				s.Handler().ServeHTTP(w, r)
				return w
			}
			sent, read := ask(http.MethodPost, `{"do":"send","text":"1"}`), ask(http.MethodGet, "")
			if sent.Code != c.want || read.Code != c.want || strings.Contains(read.Body.String(), "收到1") != (c.want == http.StatusOK) {
				t.Errorf("%+v: %d, %d %s", c, sent.Code, read.Code, read.Body)
			}
		})
	}
}
