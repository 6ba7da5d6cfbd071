package accesslog

import (
	"context"
	"encoding/pem"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/cluster/trust"
	"hivemesh/node/internal/host/certs/certstest"
	"hivemesh/node/internal/host/config"
)

// eventually waits for another process.
func eventually(t *testing.T, what string, done func() bool) {
	t.Helper()
	for giveUp := time.Now().Add(time.Minute); !done(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(giveUp) {
			t.Fatalf("timed out until %s", what)
		}
	}
}

func textOf(path ...string) string {
	b, _ := os.ReadFile(filepath.Join(path...))
	return string(b)
}

// startRsyslog starts Debian's rsyslog on loopback. It writes the fields that it has parsed to the file out in dir.
func startRsyslog(t *testing.T, dir, global, driver string) (port string, stop func()) {
	t.Helper()
	if testing.Short() {
		t.Skip("needs rsyslog")
	}
	program, modules := "../../../../bin/rsyslogd/rsyslogd", "../../../../bin/rsyslogd/usr/lib/*/rsyslog/lmnsd_gtls.so"
	if _, err := os.Stat(program); err != nil {
		program, modules = "/usr/sbin/rsyslogd", "/usr/lib/*/rsyslog/lmnsd_gtls.so"
	}
	found, _ := filepath.Glob(modules)
	if len(found) == 0 && os.Getenv("HIVE_TEST_NEEDS_RSYSLOG") != "" {
		t.Fatal("rsyslog is missing: run make rsyslogd")
	} else if len(found) == 0 {
		t.Skip("rsyslog is missing: run make rsyslogd")
	}
	modules, _ = filepath.Abs(filepath.Dir(found[0]))
	own := t.TempDir()
	must(t, os.WriteFile(own+"/conf", []byte(`global(workDirectory="`+own+`" net.enableDNS="off" `+global+`)
module(load="imtcp" `+driver+`)
template(name="fields" type="string" string="%protocol-version% %pri-text% %timereported:::date-tzoffshour% %hostname% %app-name% %msgid% %msg%\n")
ruleset(name="hive") { action(type="omfile" file="`+dir+`/out" template="fields") }
input(type="imtcp" address="127.0.0.1" port="0" listenPortFileName="`+own+`/port" ruleset="hive")
`), 0o600))
	cmd := exec.Command(program, "-n", "-f", own+"/conf", "-i", own+"/pid", "-M", modules)
	cmd.Stderr = t.Output()
	must(t, cmd.Start())
	stop = func() { _, _ = cmd.Process.Kill(), cmd.Wait() }
	t.Cleanup(stop)
	eventually(t, "rsyslog listens", func() bool { return textOf(own, "port") != "" })
	return strings.TrimSpace(textOf(own, "port")), stop
}

func TestRsyslogGetsEveryLineOnceThroughAnOutage(t *testing.T) {
	for _, scheme := range []string{"tcp", "tls"} {
		t.Run(scheme, func(t *testing.T) {
			t.Parallel()
			cfg, dir, global, driver := configIn(t), t.TempDir(), "", ""
			cfg.Dial = trust.OS().Dial
			if scheme == "tls" {
				issuer, s := certstest.NewIssuer(t), config.Syslog{CA: dir + "/ca", Cert: dir + "/cert", Key: dir + "/key"}
				issuer.Write(config.Certificate{Cert: s.Cert, Key: s.Key}, time.Now().Add(time.Hour), "localhost")
				must(t, os.WriteFile(s.CA, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: issuer.Cert.Raw}), 0o600))
				global = fmt.Sprintf("defaultNetstreamDriverCAFile=%q defaultNetstreamDriverCertFile=%q defaultNetstreamDriverKeyFile=%q", s.CA, s.Cert, s.Key)
				cfg.Syslog, driver = s, `streamDriver.name="gtls" streamDriver.mode="1" streamDriver.authMode="x509/certvalid"`
			}
			delivered := func(g *Log, n int) {
				eventually(t, fmt.Sprint(n, " lines are delivered"), func() bool {
					return textOf(g.dir, sentFile) == fmt.Sprint(n) && strings.Count(textOf(dir, "out"), "\n") == n
				})
			}
			fails := func(g *Log) {
				eventually(t, "it is a trouble", func() bool { return len(g.troubles()) > 0 })
				troubled(t, g, "syslog_fails")
				g.Close()
			}
			port, stop := startRsyslog(t, dir, global, driver)
			cfg.Syslog.To = scheme + "://localhost:" + port
			g := start(t, cfg)
			g.Write(guess(7))
			delivered(g, 1)
			files, _ := filesIn(g.dir)
			if got, want := textOf(dir, "out"), "1 authpriv.warning 08 hancun-post hive sign_in "+textOf(files[0].path); got != want {
				t.Errorf("rsyslog read %q, want %q", got, want)
			}
			stop()
			for k := range syslogBatch + 1 {
				g.Write(export(k))
			}
			fails(g)
			port, _ = startRsyslog(t, dir, global, driver)
			cfg.Syslog.To = scheme + "://localhost:" + port
			if scheme == "tls" {
				unknownCollector, unknownStation := cfg, cfg
				unknownCollector.Syslog.CA, unknownStation.Syslog.Cert = "", ""
				fails(start(t, unknownCollector))
				fails(start(t, unknownStation))
			}
			delivered(start(t, cfg), syslogBatch+2)
		})
	}
}

func TestACollectorThatReadsNothingHoldsNothingUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		cfg, dialled := configIn(t), make(chan net.Conn, 10)
		cfg.Syslog.To = "tcp://logs.example:514"
		cfg.Dial = func(context.Context, string) (net.Conn, error) {
			ours, theirs := net.Pipe()
			dialled <- theirs
			return ours, nil
		}
		g := start(t, cfg)
		g.Write(export(1))
		<-dialled
		g.Write(export(2))
		holds(t, g, "2:2 1:1", false)
		again := <-dialled
		troubled(t, g, "syslog_fails")
		text := make([]byte, 1000)
		if n, _ := again.Read(text); !strings.Contains(string(text[:n]), `{"n":1,`) {
			t.Errorf("sent again: %s", text[:n])
		}
	})
}
