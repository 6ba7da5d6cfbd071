package maintenance

import (
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/devices"
)

// restartAfter lets the answer leave first, and also the answer to one repeat.
const restartAfter = askAgain + 500*time.Millisecond

// AllowRestart names the file from which the station will be started again.
func (b *Box) AllowRestart(configFile string) {
	b.ordering.Lock()
	defer b.ordering.Unlock()
	b.configFile = configFile
}

// obey checks an order, and carries it out if it has a fresh ticket.
func (b *Box) obey(r request) (answer, error) {
	b.ordering.Lock()
	defer b.ordering.Unlock()
	saved, err := b.savedLocked()
	if err == nil && r.Machine {
		err = b.cfg.Reboot.check()
	}
	if err != nil {
		return answer{}, err
	}
	chosen, err := b.cfg.Machine.Choose(saved, api.SetBoxDevices{Modem: r.What.Modem, Loudspeaker: r.What.Loudspeaker})
	if err != nil {
		return answer{}, err
	}
	inForce := devices.Same(chosen, saved) && devices.Same(chosen, b.cfg.Station.Notifiers)
	a := answer{Ticket: ticket{b.run, time.Since(b.born)}, Restarts: r.What.Action == alerts.MaintenanceRestart || !inForce, Machine: r.Machine}
	switch {
	case r.Ticket.Run == "", !a.Restarts:
		return a, nil
	case r.Ticket.Run != b.run:
		return a, alerts.Mistakef("这台设备刚刚重启过。请刷新，看看它现在的状况。", "that station has just restarted; read its status again")
	case a.Ticket.Uptime-r.Ticket.Uptime > ticketLasts:
		return a, alerts.Mistakef("网络太慢，指令到得太晚，没有执行。请再试一次。", "the order came too late and was not carried out; try again")
	}
	if err := devices.Save(b.configFile, saved, chosen); err != nil {
		return a, alerts.Mistakef("设置没有改动：写不进这台设备的 station.yaml（%v）。请检查它的存储和这个文件的权限。",
			"nothing was changed: station.yaml cannot be written (%v); check that station's disk and the file's permissions", err)
	}
	b.restartLocked(r)
	return a, nil
}

// savedLocked returns the devices in station.yaml, or why the station would not come back after a restart.
func (b *Box) savedLocked() (config.Notifiers, error) {
	if b.configFile == "" {
		return config.Notifiers{}, alerts.Mistakef("这个站点不是用 hive serve 启动的，不能远程重启或更改设置。",
			"that station was not started by hive serve, so it cannot be restarted or set from here")
	}
	saved, err := config.Load(b.configFile)
	if err == nil {
		_, err = config.LoadCounty(saved.County)
	}
	if err == nil {
		_, _, err = config.ReadRules(saved.Rules)
	}
	if err != nil { // it quotes lines, which may hold a number or a password
		return config.Notifiers{}, alerts.Mistakef("这台设备的配置文件有错，重启后会起不来，所以没有执行。请改过文件的人在设备上运行 hive config check。",
			"nothing was done: that station's config files have a mistake, so it would not start again; whoever edited them should run hive config check there")
	}
	return saved.Notifiers, nil
}

func (b *Box) restartLocked(r request) {
	if b.restarting {
		return
	}
	b.restarting = true
	b.cfg.Monitor.Log().Info("restarting on an admin's order", zap.String("action", string(r.What.Action)), zap.Bool("machine", r.Machine))
	b.workers.Go(func() {
		if !b.sleep(restartAfter) {
			return
		}
		if r.Machine {
			err := b.cfg.Reboot.ask()
			if err == nil {
				return
			}
			b.cfg.Monitor.Log().Warn("cannot restart the machine; restarting only the program", zap.Error(err))
		}
		b.cfg.Restart(b.ctx)
	})
}
