package main

import (
	"context"
	"time"

	"github.com/coreos/go-systemd/v22/daemon"
	"go.uber.org/zap"
)

// notifySystemd reports to systemd that the station serves and, where the unit has a watchdog, that it still does, until ctx
// ends. systemd restarts it if probe hangs. Without systemd it does nothing.
func notifySystemd(ctx context.Context, probe func(), log *zap.Logger) {
	if _, err := daemon.SdNotify(false, daemon.SdNotifyReady); err != nil {
		log.Warn("notify systemd that the station serves", zap.Error(err))
	}
	within, err := daemon.SdWatchdogEnabled(false)
	if err != nil {
		log.Warn("read systemd's watchdog interval", zap.Error(err))
	}
	if within == 0 {
		return
	}
	go func() {
		tick := time.NewTicker(within / 3)
		defer tick.Stop()
		for {
			select {
			case <-tick.C:
				probe()
				_, _ = daemon.SdNotify(false, daemon.SdNotifyWatchdog) // a failed one is followed by the next
			case <-ctx.Done():
				return
			}
		}
	}()
}
