// Command hive-firstboot reads what a technician has put on the partition HIVE of a box's disk image, and sets the box up from it.
// configs/image/firstboot runs it, and sees to it that apply succeeds only once.
//
// It writes nothing unless all that it reads is right. Its messages never quote a line of the settings: that may be the Wi-Fi
// password, and they appear on a public screen.
package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"hivemesh/alerts"
)

const usage = `hive-firstboot sets a box up when its disk image boots.

  hive-firstboot apply FOLDER ROOT    read the files in FOLDER and write the box's files under ROOT, or print the mistakes
  hive-firstboot change FOLDER ROOT   the same at a later boot, for network, mirror, screen and volume only
  hive-firstboot page apply|change    turn the mistakes on standard input into a page for the kiosk's browser`

func main() {
	var err error
	switch args := os.Args[1:]; {
	case len(args) == 3 && args[0] == "apply":
		err = apply(args[1], args[2])
	case len(args) == 3 && args[0] == "change":
		err = change(args[1], args[2])
	case len(args) == 2 && args[0] == "page":
		err = page(os.Stdout, os.Stdin, args[1] == "change")
	default:
		fmt.Fprintln(os.Stderr, usage)
		os.Exit(2)
	}
	if err != nil {
		printMistakes(os.Stderr, err)
		os.Exit(1)
	}
}

// apply also removes what an interrupted run wrote from other settings.
func apply(folder, root string) error {
	b, err := readPartition(os.DirFS(folder))
	if err != nil {
		return err
	}
	return write(root, b.files())
}

// change leaves alone what the settings leave empty. It tells of keys that come too late, but takes the others.
func change(folder, root string) error {
	s, err := readLater(os.DirFS(folder))
	if err != nil {
		return errors.Join(alerts.Mistakef("这次写的设置都没有采用。", "None of the new settings was applied."), err)
	}
	if err := write(root, slices.DeleteFunc(s.files(), func(f file) bool { return !s.given[f.key] })); err != nil {
		return err
	}
	if slices.ContainsFunc(firstBootKeys, func(key string) bool { return s.given[key] }) {
		return alerts.Mistakef("短信模块、大喇叭、SSH公钥、授时服务器只在第一次开机时读取，这次没有采用；其余设置已经生效。短信模块和大喇叭请在管理页面的“查看设备”里改。",
			"Modem, loudspeaker, ssh key and time server are read only at the first boot; the other settings were applied. Change modem and loudspeaker under Look into the box.")
	}
	return nil
}

// printMistakes prints a paragraph for each line of an error: Chinese first, then English.
func printMistakes(to io.Writer, err error) {
	text := alerts.TextOf(err)
	for zh := range strings.SplitSeq(text.Zh, "\n") {
		var en string
		en, text.En, _ = strings.Cut(text.En, "\n")
		fmt.Fprintf(to, "%s\n%s\n\n", zh, en)
	}
}
