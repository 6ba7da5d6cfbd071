package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/text/encoding/simplifiedchinese"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/release"
)

// The files of a box, beside release.KeyFile.
const (
	countyFile   = "/etc/hive/county.json"
	devicesFile  = "/var/lib/hive/devices.yaml"
	sshKeysFile  = "/root/.ssh/authorized_keys"
	timeFile     = "/etc/systemd/timesyncd.conf.d/60-settings.conf"
	wifiFile     = "/etc/NetworkManager/system-connections/wifi-0.nmconnection"
	wifiFileNext = "/etc/NetworkManager/system-connections/wifi-1.nmconnection"
	cableFile    = "/etc/NetworkManager/system-connections/cable.nmconnection"
	sourcesFile  = "/etc/apt/mirror.list"
	aptFile      = "/etc/apt/apt.conf.d/60settings"
	rotationFile = "/etc/default/hive-kiosk-rotation"
	volumeFile   = "/etc/default/hive-kiosk-volume"
	touchFile    = "/etc/udev/rules.d/90-hive-touch.rules"
)

// The image's own sources.list stays, for when the mirror is removed again. The release is that of configs/image/debian.
const (
	sources = `deb %[1]s/debian trixie main non-free-firmware
deb %[1]s/debian trixie-updates main non-free-firmware
deb %[1]s/debian-security trixie-security main non-free-firmware
`
	aptConfig = "// Updates come from %s.\nDir::Etc::SourceList \"" + sourcesFile + "\";\n"
)

// cage does not turn touches with the picture. The rule is for every input device, since some touch frames pose as a mouse;
// libinput applies it only to those that report a position.
const touchRule = `SUBSYSTEM=="input", KERNEL=="event*", ENV{LIBINPUT_CALIBRATION_MATRIX}="%s"` + "\n"

var touchMatrix = map[int]string{90: "0 1 0 -1 0 1", 180: "-1 0 1 0 -1 1", 270: "0 -1 1 1 0 0"}

// box is all that the partition says.
type box struct {
	county     trust.Preparation
	releaseKey release.Key
	settings
}

// file is one of a box's files.
type file struct {
	key     string // the setting by which a later boot changes it, if any
	path    string
	mode    os.FileMode
	content string // empty: no file
}

func (b box) files() []file {
	return append(b.settings.files(),
		file{"", release.KeyFile, 0o644, fmt.Sprintf("untrusted comment: minisign public key: %s\n%s\n", b.releaseKey.ID(), b.releaseKey)},
		file{"", devicesFile, 0o600, b.devices()},
		file{"", sshKeysFile, 0o600, b.sshKeys},
		file{"", timeFile, 0o644, b.timesyncd()},
		file{"", countyFile, 0o644, string(b.county.JSON())}, // last, since it lets the station start
	)
}

// files returns all that a later boot may change.
func (s settings) files() []file {
	return []file{
		{keyWiFi, wifiFile, 0o600, s.connection(0)},
		{keyWiFi, wifiFileNext, 0o600, s.connection(1)},
		{keyAddress, cableFile, 0o600, s.cable.connection()},
		{keyMirror, sourcesFile, 0o644, formatIfSet(sources, s.mirror)},
		{keyMirror, aptFile, 0o644, formatIfSet(aptConfig, s.mirror)},
		{keyRotation, rotationFile, 0o644, formatIfSet("ROTATION=%d\n", s.rotation)},
		{keyRotation, touchFile, 0o644, formatIfSet(touchRule, touchMatrix[s.rotation])},
		{keyVolume, volumeFile, 0o644, formatIfSet("VOLUME=%d\n", s.volume)},
	}
}

// formatIfSet returns no content for the zero value.
func formatIfSet[T comparable](format string, value T) string {
	var unset T
	if value == unset {
		return ""
	}
	return fmt.Sprintf(format, value)
}

// write removes the files without content. The caller syncs the disk.
func write(root string, files []file) error {
	for _, f := range files {
		if err := replaceFile(filepath.Join(root, f.path), f.mode, f.content); err != nil {
			return alerts.Mistakef("硬盘存不了数据（%v）。请重新写入镜像，或换一块硬盘。", "The disk cannot save data (%v). Write the image again, or use another disk.", err)
		}
	}
	return nil
}

func replaceFile(path string, mode os.FileMode, content string) error {
	if err := os.RemoveAll(path); err != nil || content == "" {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return os.WriteFile(path, []byte(content), mode)
}

// devices returns the part of station.yaml that pairing takes over.
func (s settings) devices() (yaml string) {
	if s.modem || s.loudspeaker {
		yaml = "carriers:\n"
	}
	if s.modem {
		yaml += "  sms: auto\n"
	}
	if s.loudspeaker {
		yaml += "  loudspeaker: [aplay, -q]\n"
	}
	return yaml
}

func (s settings) timesyncd() string {
	if len(s.timeServers) == 0 {
		return ""
	}
	return "[Time]\nNTP=\nNTP=" + strings.Join(s.timeServers, " ") + "\n" // the empty one drops the image's servers
}

// ssids returns the bytes that a router may send for a name: older Chinese routers use GBK.
func ssids(name string) []string {
	all := []string{name}
	if gbk, err := simplifiedchinese.GBK.NewEncoder().String(name); err == nil && gbk != name {
		all = append(all, gbk)
	}
	return slices.DeleteFunc(all, func(ssid string) bool { return ssid == "" || len(ssid) > maxSSID })
}

// connection returns NetworkManager's keyfile for the k-th SSID, if there is one. With 0 retries it never gives up, "hidden"
// finds visible networks too, and powersave 2 is off.
func (s settings) connection(k int) string {
	all := ssids(s.wifi)
	if k >= len(all) {
		return ""
	}
	var file strings.Builder
	fmt.Fprintf(&file, "[connection]\nid=wifi-%d\ntype=wifi\nautoconnect-retries=0\nauth-retries=0\n\n[wifi]\nhidden=true\npowersave=2\nssid=", k)
	for _, b := range []byte(all[k]) {
		fmt.Fprintf(&file, "%d;", b)
	}
	if s.wifiPassword != "" {
		file.WriteString("\n\n[wifi-security]\nkey-mgmt=wpa-psk\npsk=" + strings.NewReplacer(`\`, `\\`, " ", `\s`).Replace(s.wifiPassword))
	}
	return file.String() + "\n"
}
