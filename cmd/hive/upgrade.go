package main

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"slices"
	"text/tabwriter"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/client"
)

const upgradePath, releasePath = "/v1/upgrade", "/v1/upgrade/release"

type upgradeCmd struct {
	Status   upgradeStatusCmd   `cmd:"" default:"withargs" help:"Show the progress of the upgrade, with problems first. This is the default."`
	Upload   upgradeUploadCmd   `cmd:"" help:"Offer a signed release to the county. Nothing is installed yet."`
	Start    upgradeStartCmd    `cmd:"" help:"Start the upgrade at the named stations."`
	Rest     upgradeRestCmd     `cmd:"" help:"Upgrade the remaining stations now."`
	Stop     upgradeStopCmd     `cmd:"" help:"Stop the upgrade: no further installation starts."`
	Resume   upgradeResumeCmd   `cmd:"" help:"Continue after a stop or a failure."`
	Withdraw upgradeWithdrawCmd `cmd:"" help:"Withdraw the release. Stations that have installed it keep it."`
}

func (upgradeCmd) Help() string {
	return `Upgrades the county's boxes over the mesh. Sign in as an admin at a police post or centre.

    hive upgrade upload hive-1.2.0.release
    hive upgrade start xinzhuang zhangyong
    hive upgrade

The remaining stations follow once the first ones have installed and kept the release. The upgrade stops if a box rolls back,
refuses the release or stops responding.`
}

type upgradeStatusCmd struct {
	sessionFlags `embed:""`
	jsonFlag
	All bool `help:"Also list stations that already run the release, and those that the upgrade has not reached yet."`
}

func (c upgradeStatusCmd) Run(ctx context.Context, to console) error {
	ctx, cancel := context.WithTimeout(ctx, recordTimeout+statusWait)
	defer cancel()
	at, err := c.signIn(ctx)
	if err != nil {
		return err
	}
	var u api.Upgrade
	if err := at.get(ctx, upgradePath, &u); err != nil {
		return err
	}
	return c.print(to, u, func() { c.describe(to, u) })
}

func (c upgradeStatusCmd) describe(to console, u api.Upgrade) {
	if u.Off != nil {
		fmt.Fprintln(to.out, say("%s", "%s", *u.Off))
	}
	fmt.Fprintln(to.out, say("%s", "%s", u.Summary))
	if u.Phase == api.UpgradeNone {
		return
	}
	fmt.Fprintln(to.out, say("版本 %s：%d 个站点已升级，共 %d 个", "version %s: %d of %d stations run it", u.Version, u.Kept, len(u.Stations)))
	w := tabwriter.NewWriter(to.out, 0, 0, 2, ' ', 0)
	defer w.Flush()
	for _, s := range u.Stations {
		if c.All || !slices.Contains([]api.UpgradeGroup{api.GroupKept, api.GroupQueued}, s.Group) {
			fmt.Fprintf(w, "%s\t%s\t%s\n", s.Station, or(s.Running, "-"), say("%q：%s", "%q: %s", s.Name, s.Text))
		}
		if s.Detail != "" {
			fmt.Fprintf(w, "\t\t%s\n", s.Detail)
		}
	}
}

type upgradeUploadCmd struct {
	sessionFlags `embed:""`
	File         string `arg:"" type:"existingfile" help:"The file that 'hive release sign' wrote."`
}

func (c upgradeUploadCmd) Run(ctx context.Context, to console) error {
	f, err := os.Open(c.File)
	if err != nil {
		return err
	}
	defer f.Close()
	return c.changeUpgrade(ctx, to, http.MethodPost, releasePath, client.Upload{ContentType: "application/octet-stream", Content: f},
		say("签名无误，已上传。用 hive upgrade start 指定先升级的站点。", "The signature is good, and the release is offered. hive upgrade start names who goes first."))
}

type upgradeStartCmd struct {
	sessionFlags `embed:""`
	Hold         bool     `help:"Do not upgrade the remaining stations until you run 'hive upgrade rest'."`
	First        []string `arg:"" name:"station" help:"The stations to upgrade first, by id or name."`
}

func (c upgradeStartCmd) Run(ctx context.Context, to console) error {
	at, err := c.open()
	if err != nil {
		return err
	}
	asking, cancel := context.WithTimeout(ctx, peopleTimeout)
	defer cancel()
	first, err := at.stationIDs(asking, c.First)
	if err != nil {
		return err
	}
	return c.orderUpgrade(ctx, to, api.UpgradeOrder{Order: alerts.RolloutStart, First: first, Hold: c.Hold})
}

type upgradeRestCmd struct {
	sessionFlags `embed:""`
}

func (c upgradeRestCmd) Run(ctx context.Context, to console) error {
	return c.orderUpgrade(ctx, to, api.UpgradeOrder{Order: alerts.RolloutRest})
}

type upgradeStopCmd struct {
	sessionFlags `embed:""`
}

func (c upgradeStopCmd) Run(ctx context.Context, to console) error {
	return c.orderUpgrade(ctx, to, api.UpgradeOrder{Order: alerts.RolloutStop})
}

type upgradeResumeCmd struct {
	sessionFlags `embed:""`
	Retry        bool `help:"Retry the stations that failed. Without this flag they are skipped."`
}

func (c upgradeResumeCmd) Run(ctx context.Context, to console) error {
	if c.Retry {
		return c.orderUpgrade(ctx, to, api.UpgradeOrder{Order: alerts.RolloutRetry})
	}
	return c.orderUpgrade(ctx, to, api.UpgradeOrder{Order: alerts.RolloutResume})
}

type upgradeWithdrawCmd struct {
	sessionFlags `embed:""`
}

func (c upgradeWithdrawCmd) Run(ctx context.Context, to console) error {
	return c.changeUpgrade(ctx, to, http.MethodDelete, releasePath, nil, say("升级包已撤下。", "The release is withdrawn."))
}

func (p sessionFlags) orderUpgrade(ctx context.Context, to console, o api.UpgradeOrder) error {
	return p.changeUpgrade(ctx, to, http.MethodPost, upgradePath, o, say("已写入县记录。用 hive upgrade 查看进度。", "That is on the record. hive upgrade shows the progress."))
}

// changeUpgrade sends a change, and prints done once it is recorded.
func (p sessionFlags) changeUpgrade(ctx context.Context, to console, method, path string, body any, done string) error {
	ctx, cancel := context.WithTimeout(ctx, mapTimeout) // a release is no larger than a map
	defer cancel()
	at, err := p.signInForChange(ctx, to)
	if err != nil {
		return err
	}
	var t api.Submitted
	if err := at.do(ctx, method, path, body, &t); err != nil {
		return err
	}
	if !t.Kept.Recorded {
		return notRecorded(alerts.Text{Zh: "这次更改", En: "change"})
	}
	fmt.Fprintln(to.out, done)
	return nil
}
