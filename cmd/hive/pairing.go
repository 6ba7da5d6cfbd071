package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/cmd/hive/internal/sleep"
	"hivemesh/node"
	"hivemesh/node/api"
	"hivemesh/node/textfile"
)

type preparationCmd struct {
	Dir string `station:"" help:"Directory of a police post or centre." placeholder:"DIR"`
	orConfig
	Addr []string `help:"Mesh addresses at which boxes reach posts and centres; by default those that this station knows." placeholder:"HOST:PORT,…"`
}

func (preparationCmd) Help() string {
	return `The file has the county's addresses and fingerprint, and no secret. It is the same for all boxes:

  hive preparation > county.json

Install the file on a box as /etc/hive/county.json. The box then shows a code, which an admin enters in /admin or passes to
hive stations pair.`
}

func (c preparationCmd) Run(to console) error {
	p, err := node.Prepare(c.Dir, c.Addr)
	if err != nil {
		return err
	}
	_, err = to.out.Write(p.JSON())
	return err
}

// boxFlags make hive serve wait to be paired where there is no station yet.
type boxFlags struct {
	Preparation string `help:"The file that hive preparation printed. If there is no config yet, show a pairing code, and run the station once an admin has entered the code." placeholder:"FILE"`
	HTTP        string `default:"127.0.0.1:8080" help:"With --preparation: address of the pages and API, for the config that pairing writes."`
	Mesh        string `default:"0.0.0.0:9080" help:"With --preparation: address of the mesh port, for the config that pairing writes."`
	Kiosk       string `help:"With --preparation: address of the kiosk, which shows the code. The default port is that of --http minus 10." placeholder:"HOST:PORT"`
}

// awaitPairing returns once there is a station at c.Config.
func (c serveCmd) awaitPairing(ctx context.Context, to console) error {
	c.Preparation = c.countyFile()
	if _, err := os.Stat(c.Config); c.Preparation == "" || !errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	county, cfg, err := c.preparedBox()
	if err != nil {
		return err
	}
	format, err := newLogFormat(or(c.Log, cfg.Log))
	if err != nil {
		return err
	}
	log := format.logger(to.err)
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	err = node.AwaitPairing(ctx, node.Environment{Network: trust.OS(), Listen: net.Listen}, county, cfg, func(s node.BoxStatus) {
		if s.State == node.BoxConnecting { // the first status: its page is up
			notifySystemd(ctx, func() {}, log)
		}
		if format.json.Load() {
			log.Info(s.Title.En, zap.String("code", s.Code), zap.String("cause", s.Cause))
			return
		}
		fmt.Fprintln(to.out, describeBox(s))
	})
	if errors.Is(err, fs.ErrExist) {
		return alerts.Mistakef("%v，但找不到 %s。请恢复这个文件，或清空目录后重新配对",
			"%v, but %s is missing: restore that file, or empty the directory to pair this box again", err, c.Config)
	}
	return err
}

// preparedBox returns the county that a box is for, and the config that it will have as a station.
func (c serveCmd) preparedBox() (county trust.Preparation, cfg node.Config, _ error) {
	if filepath.Base(c.Config) != node.ConfigFile {
		return county, cfg, alerts.Mistakef("--config %s：配对写出的文件名是 %s，请写成 目录/%[2]s",
			"--config %s: pairing writes a file named %s; give DIR/%[2]s", c.Config, node.ConfigFile)
	}
	text, err := textfile.Read(c.Preparation)
	if err != nil {
		return county, cfg, alerts.Mistakef("%s 处没有站点，也读不到县文件：%v。县文件用 hive preparation 生成",
			"there is no station at %s, and no preparation: %v; hive preparation prints one", c.Config, err)
	}
	if county, err = trust.ParsePreparation(text); err != nil {
		return county, cfg, alerts.Mistakef("%s：%v。这个文件用 hive preparation 生成", "%s: %v; hive preparation prints this file", c.Preparation, err)
	}
	if c.Kiosk == node.NoKiosk {
		return county, cfg, alerts.Mistakef("--kiosk none：配对码要显示在站点屏的地址上。请给出一个地址，或改用令牌加入",
			"--kiosk none: a box shows its code at the kiosk's address; give one, or join with a token")
	}
	cfg, err = stationFlags{Dir: filepath.Dir(c.Config), HTTP: c.HTTP, Mesh: c.Mesh, Kiosk: c.Kiosk}.config()
	return county, cfg, err
}

// describeBox has both languages: a box's locale is rarely set.
func describeBox(s node.BoxStatus) string {
	line := s.Title.Zh + " " + s.Title.En
	if detail := or(s.Code, s.Cause); detail != "" {
		line += ": " + asLine(detail)
	}
	return line
}

type stationsPairCmd struct {
	sessionFlags `embed:""`
	Station      string        `arg:"" help:"The village or station without a box: its id, its name, or township and name."`
	Code         string        `arg:"" help:"The code on the box's screen, such as 123-456-789."`
	Wait         time.Duration `default:"90s" help:"How long to wait for the box to come online; 0 does not wait."`
}

func (stationsPairCmd) Help() string {
	return `Accept a code only from someone who you know is standing at that box. Whoever controls the box receives that village's alarms
and its list of people.`
}

func (c stationsPairCmd) Run(ctx context.Context, to console) error {
	at, id, err := c.signInFor(ctx, c.Station)
	if err != nil {
		return err
	}
	asking, cancel := context.WithTimeout(ctx, peopleTimeout)
	defer cancel()
	var paired api.Paired
	if err := at.post(asking, "/v1/pairings", api.PairRequest{Code: c.Code, Station: id}, &paired); err != nil {
		return at.explainList(err)
	}
	fmt.Fprintln(to.out, asLine(say("%s（%s）：已配对", "%s (%s): paired", paired.Name, paired.Station)))
	if c.Wait <= 0 {
		return nil
	}
	waiting, stop := context.WithTimeout(ctx, c.Wait)
	defer stop()
	var all api.StationsResponse
	isUp := func(s api.StationView) bool { return s.ID == paired.Station && s.Alive }
	for sleep.For(waiting, time.Second) == nil {
		if at.get(waiting, "/v1/stations", &all) == nil && slices.ContainsFunc(all.Stations, isUp) {
			_, err := fmt.Fprintln(to.out, say("设备已上线", "the box is up"))
			return err
		}
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	return errors.New(say("设备在 %v 内没有上线。请看它的屏幕：如果还显示配对码，请再配一次。", "the box has not come up within %v; look at its screen, and pair it again if it shows a code", c.Wait))
}
