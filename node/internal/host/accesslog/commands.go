package accesslog

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/node/internal/host/accessline"
	"hivemesh/node/internal/host/config"
)

// commandPrefix begins the name of a file in the station's directory with the line of a command. A command is another process,
// and the station may be stopped. The file is not in a subdirectory, which the station's user could swap for a link while root writes.
const commandPrefix = "access-command."

// NoteCommand leaves the line of a command for the station in dir.
func NoteCommand(dir, command, result string) error {
	now := time.Now().In(alerts.ChinaTime)
	b, err := json.Marshal(accessline.Line{What: command, Result: result, Since: now.Truncate(time.Millisecond)})
	if err != nil {
		return err
	}
	name := fmt.Sprintf("%s%d.%d", commandPrefix, now.UnixNano(), os.Getpid())
	hidden := filepath.Join(dir, "."+name) // until the station's user can read it
	if err := disk.WriteFile(hidden, b, 0o600); err != nil {
		return err
	}
	return errors.Join(config.GiveTo(dir, hidden), disk.Rename(hidden, filepath.Join(dir, name)))
}

// collectCommands moves the lines that commands have left into the log.
func (g *Log) collectCommands() error {
	paths, err := disk.Glob(g.cfg.Dir, commandPrefix+"*")
	for _, path := range paths {
		b, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		l := accessline.Line{Result: "failed"}
		_ = json.Unmarshal(b, &l) // a damaged file still says that a command ran
		l.At, l.Kind = g.now(), accessline.Command
		if _, err := g.out.append([]accessline.Line{l}); err != nil {
			return err
		}
		if err := os.Remove(path); err != nil {
			return err
		}
	}
	return err
}
