package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/release"
)

// A manifest takes its format from the package: the program that signs may be of another version.
func TestThePackageNamesTheCurrentFormat(t *testing.T) {
	text, err := os.ReadFile(filepath.Join(root, "configs/package/nfpm.yaml"))
	if want := fmt.Sprintf(`%s: "%d"`, release.FormatField, alerts.FormatCurrent); err != nil || !strings.Contains(string(text), want) {
		t.Errorf("nfpm.yaml lacks %s (%v)", want, err)
	}
}

func tinyDeb(t *testing.T, name, version, arch, fields string) string {
	dir := t.TempDir()
	control := fmt.Sprintf("Package: %s\nVersion: %s\nArchitecture: %s\nMaintainer: Test <test@example.invalid>\nDescription: test\n%s", name, version, arch, fields)
	if err := errors.Join(os.Mkdir(dir+"/DEBIAN", 0o755), os.WriteFile(dir+"/DEBIAN/control", []byte(control), 0o644)); err != nil {
		t.Fatal(err)
	}
	if out, err := exec.Command("dpkg-deb", "-Znone", "--build", dir, dir+".deb").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return dir + ".deb"
}

func TestACountySignsARelease(t *testing.T) {
	if _, err := exec.LookPath("dpkg-deb"); err != nil || testing.Short() {
		t.Skip("needs Debian's dpkg-deb, and some seconds to unlock the key")
	}
	t.Chdir(t.TempDir())
	if err := errors.Join(os.WriteFile("phrase", []byte("永清县的蜂巢 release\n"), 0o600), os.WriteFile("short", []byte("永清县的蜂巢\n"), 0o600)); err != nil {
		t.Fatal(err)
	}
	const format = "Hive-Format: 14\n"
	station, kiosk := tinyDeb(t, "hive", "1.2.0", "arm64", format), tinyDeb(t, "hive-kiosk", "1.2.0", "all", "")
	const sign = "sign --passphrase-file phrase "
	for _, step := range []struct {
		command string
		fails   bool
		says    string
	}{
		{"key --passphrase-file short", true, "at least 12"},
		{"key --passphrase-file phrase", false, release.KeyFile},
		{"key --passphrase-file phrase", true, "not overwritten"},
		{sign + "phrase", true, "not a Debian package"},
		{sign + kiosk, true, "lacks the package hive"},
		{sign + station + " " + station, true, "twice"},
		{sign + station + " " + tinyDeb(t, "hive", "1.3.0", "amd64", format), true, "one version"},
		{sign + station + " " + tinyDeb(t, "sudo", "1.2.0", "amd64", ""), true, `not "sudo"`},
		{sign + tinyDeb(t, "hive", "1.2.0", "amd64", ""), true, "Hive-Format"},
		{sign + "--key release.pub " + station, true, "not a private key"},
		{"sign --passphrase-file short " + station, true, "passphrase is wrong"},
		{sign + kiosk + " " + station, false, "hive-1.2.0.release"},
		{"inspect --key release.pub hive-1.2.0.release", false, "version 1.2.0, data format 14"},
		{"inspect --key release.pub --json hive-1.2.0.release", false, `"name": "hive-kiosk"`},
		{"inspect --key release.key hive-1.2.0.release", true, "not a public release key"},
		{"inspect --key release.pub " + station, true, "not signed"},
	} {
		out, err := hive(t, strings.Fields("release "+step.command)...)
		if (err != nil) != step.fails || !strings.Contains(fmt.Sprint(out, err), step.says) {
			t.Fatalf("%s: %s %v; want %q", step.command, out, err, step.says)
		}
	}
	t.Run("and minisign agrees", func(t *testing.T) {
		if _, err := exec.LookPath("minisign"); err != nil {
			t.Skip("needs minisign")
		}
		if out, err := exec.Command("sh", "-c", "tar -xf hive-1.2.0.release && minisign -V -p release.pub -m manifest.json").CombinedOutput(); err != nil {
			t.Errorf("%v: %s", err, out)
		}
	})
}
