package devices

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"hivemesh/cluster/disk"
	"hivemesh/node/internal/formats/yamledit"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/textfile"
)

// Same reports whether two settings have the same modem and loudspeaker.
func Same(a, b config.Notifiers) bool {
	return a.SMS == b.SMS && slices.Equal(a.Loudspeaker, b.Loudspeaker)
}

// Save changes the devices in a station.yaml from one setting to another, and keeps its other lines. The file is replaced whole
// or not at all.
func Save(file string, from, to config.Notifiers) error {
	if Same(from, to) {
		return nil
	}
	file, err := filepath.EvalSymlinks(file)
	if err != nil {
		return err
	}
	info, err := os.Stat(file)
	if err != nil {
		return err
	}
	b, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	text, err := textfile.Decode(b)
	if err != nil {
		return err
	}
	text, err = edited(strings.ReplaceAll(text, "\r\n", "\n"), from, to)
	if err != nil {
		return err
	}
	if bytes.Contains(b, []byte("\r\n")) {
		text = strings.ReplaceAll(text, "\n", "\r\n")
	}
	return disk.WriteFile(file, []byte(text), info.Mode().Perm())
}

func edited(text string, from, to config.Notifiers) (string, error) {
	const carriers = "carriers"
	doc := yamledit.Open(text)
	put := func(key string, value any, absent bool) {
		keys, _ := doc.Value(carriers).(map[string]any)
		switch {
		case absent && len(keys) == 1:
			doc.Remove(carriers)
		case absent:
			doc.Remove(carriers, key)
		case len(keys) == 0:
			doc.SetLines(yamledit.Pairs{{Key: key, Value: value}}, carriers)
		default:
			doc.Set(value, carriers, key)
		}
	}
	if from.SMS != to.SMS {
		put("sms", to.SMS, to.SMS == "")
	}
	if !slices.Equal(from.Loudspeaker, to.Loudspeaker) {
		var command []any
		for _, word := range to.Loudspeaker {
			command = append(command, word)
		}
		put("loudspeaker", command, command == nil)
	}
	return doc.Text()
}
