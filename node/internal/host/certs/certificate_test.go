package certs

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"hivemesh/node/internal/host/certs/certstest"
	"hivemesh/node/internal/host/config"
)

const village = "xinzhuang.yongqing.example"

// Certificate files are renewed by programs and by hand, sometimes wrongly: the previous certificate must stay in
// use, also after a restart, and a warning must name the broken file.
func TestABadCertificateFileChangesNothing(t *testing.T) {
	dir, ca := t.TempDir(), certstest.NewIssuer(t)
	files := config.Certificate{Cert: filepath.Join(dir, "web.crt"), Key: filepath.Join(dir, "web.key")}
	now := time.Now()
	start := func() *certificate {
		cfg := config.Station{Dir: dir, URL: "https://" + village, Certificate: files}
		return newCertificate(cfg, func() time.Time { return now }, zap.NewNop())
	}
	c := start()
	if _, err := c.get(nil); err == nil {
		t.Fatal("a certificate came from nowhere")
	}
	if w := c.warnings(); len(w) != 1 || !strings.Contains(w[0].En, files.Cert) || !strings.Contains(w[0].En, files.Key) {
		t.Errorf("without files: %q", w)
	}

	good := now.AddDate(0, 2, 0)
	ca.Write(files, good, village)
	c.reload()
	shows := func(when string, end time.Time) {
		t.Helper()
		if got, err := c.get(nil); err != nil || !got.Leaf.NotAfter.Equal(end.Truncate(time.Second)) {
			t.Errorf("%s: not the one until %s: %v", when, end, err)
		}
	}
	shows("written", good)
	if w := c.warnings(); len(w) > 0 {
		t.Errorf("all is well: %q", w)
	}

	key, err := os.ReadFile(files.Key)
	if err != nil {
		t.Fatal(err)
	}
	for _, bad := range []struct {
		name  string
		write func()
		says  string
	}{
		{"another certificate's key", func() { ca.Write(files, now.AddDate(0, 3, 0), village); put(t, files.Key, key) }, "does not match"},
		{"no certificate", func() { put(t, files.Cert, []byte("<html>")) }, "PEM"},
		{"gone", func() { os.Remove(files.Key) }, "no such file"},
		{"expired", func() { ca.Write(files, now.AddDate(0, 0, -1), village) }, "expired on"},
		{"of another name", func() { ca.Write(files, now.AddDate(0, 3, 0), "zhangyong.yongqing.example") }, village},
	} {
		bad.write()
		c.reload()
		shows(bad.name, good)
		if w := c.warnings(); len(w) != 1 || !strings.Contains(w[0].En, files.Key) || !strings.Contains(w[0].En, bad.says) || !strings.Contains(w[0].En, good.Format(time.DateOnly)) {
			t.Errorf("%s: %q", bad.name, w)
		}
	}
	c = start()
	shows("after a restart on a bad file", good)

	better := now.AddDate(0, 4, 0)
	ca.Write(files, better, village)
	c.reload()
	shows("put right", better)
	if w := c.warnings(); len(w) > 0 {
		t.Errorf("put right: %q", w)
	}
	now = better.AddDate(0, 0, -29)
	if w := c.warnings(); len(w) != 1 || !strings.Contains(w[0].En, "in 29 days") {
		t.Errorf("a month before its end: %q", w)
	}
	now = better.AddDate(0, 0, 1)
	if w := c.warnings(); len(w) != 1 || !strings.Contains(w[0].En, "expired on") {
		t.Errorf("after its end: %q", w)
	}
	worse := better.AddDate(0, 0, -2)
	ca.Write(files, worse, village)
	c.reload()
	shows("nothing better is there than another expired one", worse)
}

func TestTheNameThatACertificateGives(t *testing.T) {
	dir, ca := t.TempDir(), certstest.NewIssuer(t)
	files := config.Certificate{Cert: filepath.Join(dir, "web.crt"), Key: filepath.Join(dir, "web.key")}
	for _, x := range []struct {
		names []string
		want  string
	}{
		{[]string{village}, village},
		{[]string{"Alarm.Yongqing.example", "www.yongqing.example"}, "alarm.yongqing.example"},
		// All stations that shared one of these once announced the same address.
		{[]string{"yongqing.example", "*.yongqing.example"}, village},
		{[]string{"xinzhuang2.yongqing.example", "*.other.example", "Xinzhuang.yongqing.example"}, village},
		{[]string{"*.yongqing.example"}, village},
		{nil, ""},
	} {
		ca.Write(files, time.Now().AddDate(0, 2, 0), x.names...)
		cfg := config.Station{Dir: t.TempDir(), Certificate: files}
		if got := newCertificate(cfg, time.Now, zap.NewNop()).name("xinzhuang"); got != x.want {
			t.Errorf("%v: %q", x.names, got)
		}
	}
}

func put(t *testing.T, path string, b []byte) {
	t.Helper()
	if err := os.WriteFile(path, b, 0o600); err != nil {
		t.Fatal(err)
	}
}
