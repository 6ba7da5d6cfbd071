package main

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/alecthomas/kong"

	"hivemesh/alerts"
	"hivemesh/node"
)

// orDir adds --dir to a command that finds its station by --config.
type orDir struct {
	OtherDir dirFlag `name:"dir" help:"Directory of the station, instead of --config." placeholder:"DIR"`
}

// orConfig adds --config to a command that finds its station by --dir.
type orConfig struct {
	OtherConfig configFlag `name:"config" help:"A config file that names the station's directory, instead of --dir." placeholder:"FILE"`
}

type (
	dirFlag    string
	configFlag string
)

// BeforeApply sets --config to the config file in the directory. Kong calls it only if the flag is given.
func (dirFlag) BeforeApply(k *kong.Context, given *kong.Path) error {
	return standIn(k, given.Flag, "config", func(dir string) (string, error) {
		file := filepath.Join(dir, node.ConfigFile)
		// The config in a copy of a directory still names the original, on which the command would act. A config that
		// does not load is left to the command: hive serve --preparation starts without one.
		if cfg, err := node.LoadConfig(file); err == nil && !sameDir(dir, cfg.Dir) {
			return "", alerts.Mistakef("%s 里写的是另一个目录 %s。请改正其中的 dir，或改用 --config",
				"%s names another directory, %s; correct dir in that file, or use --config", file, cfg.Dir)
		}
		return file, nil
	})
}

// BeforeApply sets --dir to the directory that the config names. Kong calls it only if the flag is given.
func (configFlag) BeforeApply(k *kong.Context, given *kong.Path) error {
	return standIn(k, given.Flag, "dir", func(file string) (string, error) {
		cfg, err := node.LoadConfig(file)
		return cfg.Dir, err
	})
}

// standIn sets the command's flag of that name to the converted value of the given flag.
func standIn(k *kong.Context, given *kong.Flag, name string, convert func(string) (string, error)) error {
	for _, p := range k.Path {
		if p.Flag != nil && p.Flag.Name == name {
			return fmt.Errorf("--%s and --%s can't be used together", given.Name, name) // kong's words, which usageError translates
		}
	}
	text := fmt.Sprint(k.FlagValue(given))
	if text == "" { // a script's unset variable must not select the working directory or the shipped defaults
		return fmt.Errorf("--%s: missing value", given.Name)
	}
	value, err := convert(text)
	if err != nil {
		return err
	}
	for _, f := range k.Flags() {
		if f.Name == name {
			f.Target.SetString(value)
			f.Set = true
		}
	}
	return nil
}

func sameDir(a, b string) bool {
	x, errA := os.Stat(a)
	y, errB := os.Stat(b)
	return errA == nil && errB == nil && os.SameFile(x, y)
}
