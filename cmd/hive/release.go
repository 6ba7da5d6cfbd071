package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"unicode/utf8"

	"aead.dev/minisign"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/node/release"
)

type releaseCmd struct {
	Key     releaseKeyCmd     `cmd:"" help:"Create the county's release key."`
	Sign    releaseSignCmd    `cmd:"" help:"Sign packages, and write the release file that an admin uploads."`
	Inspect releaseInspectCmd `cmd:"" help:"Check a release file, and show what it holds."`
}

// minReleasePassphrase is in characters. Whoever steals the key's file can guess at leisure.
const minReleasePassphrase = 12

// keyPassphraseFlag is for scripts; people type the passphrase.
type keyPassphraseFlag struct {
	PassphraseFile string `help:"A file whose first line is the key's passphrase; without it you are asked." placeholder:"FILE"`
}

func (f keyPassphraseFlag) ask(to console, twice bool) (string, error) {
	if f.PassphraseFile != "" {
		return passphraseFlag(f).read()
	}
	p := newPrompter(to)
	first, err := p.secret(say("发布密钥的口令：", "Passphrase of the release key: "))
	if err != nil || !twice || !p.interactive {
		return first, err
	}
	second, err := p.secret(say("再输入一次：", "Once more: "))
	if err == nil && first != second {
		err = alerts.Mistakef("两次输入的口令不一致", "the passphrases differ")
	}
	return first, err
}

type releaseKeyCmd struct {
	keyPassphraseFlag
	Dir string `default:"." help:"Directory for release.key and release.pub." placeholder:"DIR"`
}

func (releaseKeyCmd) Help() string {
	return `Run this on a computer that is not a station. Whoever has release.key and its passphrase can make packages that every box
installs as root. Put release.pub on each box as /etc/hive/release.pub; a box without it takes no upgrades over the mesh.

Both files are in the format of minisign. Locking and unlocking the key takes 1 GiB of memory for a few seconds.`
}

func (c releaseKeyCmd) Run(to console) error {
	privatePath, publicPath := filepath.Join(c.Dir, "release.key"), filepath.Join(c.Dir, "release.pub")
	if err := errors.Join(mustBeNew(privatePath), mustBeNew(publicPath)); err != nil {
		return err
	}
	passphrase, err := c.ask(to, true)
	if err != nil {
		return err
	}
	if utf8.RuneCountInString(passphrase) < minReleasePassphrase {
		return alerts.Mistakef("口令至少需要 %d 个字符", "the passphrase needs at least %d characters", minReleasePassphrase)
	}
	public, private, err := minisign.GenerateKey(rand.Reader)
	if err != nil {
		return err
	}
	locked, errLock := minisign.EncryptKey(passphrase, private)
	text, errText := public.MarshalText()
	if err := errors.Join(errLock, errText, os.MkdirAll(c.Dir, 0o700)); err != nil {
		return err
	}
	if err := disk.WriteFile(privatePath, append(locked, '\n'), 0o600); err != nil {
		return err
	}
	if err := disk.WriteFile(publicPath, append(text, '\n'), 0o644); err != nil {
		return errors.Join(err, os.Remove(privatePath))
	}
	fmt.Fprintln(to.out, say("已生成发布密钥 %016X\n%s 是私钥：不要放在任何站点上，并另存一份到保险柜\n%s 是公钥：放到每台设备的 %s",
		"made release key %016X\n%s is private: keep it on no station, and a copy in a safe\n%s is public: put it on every box as %s",
		public.ID(), privatePath, publicPath, release.KeyFile))
	return nil
}

func mustBeNew(path string) error {
	_, err := os.Lstat(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err == nil:
		return alerts.Mistakef("%s 已存在，不会覆盖；请先把它移走", "%s exists and is not overwritten; move it away first", path)
	}
	return err
}

type releaseSignCmd struct {
	keyPassphraseFlag
	Debs []string `arg:"" name:"deb" help:"The packages of one version: hive for each architecture, and hive-kiosk."`
	Key  string   `default:"release.key" help:"The private release key." placeholder:"FILE"`
	To   string   `help:"File to write; by default hive-VERSION.release. It must not exist yet." placeholder:"FILE"`
}

func (releaseSignCmd) Help() string {
	return `Sign only packages whose origin you know: every box installs them as root. This command needs dpkg-deb.

  hive release sign hive_1.2.0_amd64.deb hive_1.2.0_arm64.deb hive-kiosk_1.2.0_all.deb`
}

func (c releaseSignCmd) Run(ctx context.Context, to console) error {
	m, paths, err := describeDebs(ctx, c.Debs)
	if err != nil {
		return err
	}
	if c.To == "" {
		c.To = "hive-" + m.Version + ".release"
	}
	if err := mustBeNew(c.To); err != nil {
		return err
	}
	key, err := c.unlock(to)
	if err != nil {
		return err
	}
	signed, err := release.Sign(m, key)
	if err != nil {
		return err
	}
	var file bytes.Buffer
	if err := release.Write(&file, signed, func(p release.Package) (io.ReadCloser, error) { return os.Open(paths[p]) }); err != nil {
		return err
	}
	if err := disk.WriteFile(c.To, file.Bytes(), 0o644); err != nil {
		return err
	}
	printManifest(to, m, fmt.Sprintf("%016X", key.ID()))
	fmt.Fprintln(to.out, say("升级包已写入 %s", "the release is in %s", c.To))
	return nil
}

func (c releaseSignCmd) unlock(to console) (key minisign.PrivateKey, err error) {
	f, err := os.Open(c.Key)
	if err != nil {
		return key, err
	}
	defer f.Close()
	locked, err := io.ReadAll(io.LimitReader(f, release.MaxManifest))
	if err != nil {
		return key, err
	}
	if !minisign.IsEncrypted(locked) {
		return key, alerts.Mistakef("%s 不是带口令的私钥；请使用 hive release key 生成的 release.key",
			"%s is not a private key with a passphrase; use the release.key that hive release key writes", c.Key)
	}
	passphrase, err := c.ask(to, false)
	if err != nil {
		return key, err
	}
	if key, err = minisign.DecryptKey(passphrase, locked); err != nil {
		return key, alerts.Mistakef("口令不对，或 %s 已损坏", "the passphrase is wrong, or %s is damaged", c.Key)
	}
	return key, nil
}

// describeDebs returns the manifest of the packages, and the path of each.
func describeDebs(ctx context.Context, debs []string) (release.Manifest, map[release.Package]string, error) {
	var m release.Manifest
	paths := map[release.Package]string{}
	for _, path := range debs {
		p, version, format, err := describeDeb(ctx, path)
		if err != nil {
			return m, nil, err
		}
		if m.Version != "" && version != m.Version {
			return m, nil, alerts.Mistakef("%s 的版本是 %s，%s 的版本是 %s；一个升级包只能有一个版本",
				"%s has version %s and %s has %s; a release has one version", debs[0], m.Version, path, version)
		}
		if p.Name == release.Station {
			if format == 0 || m.Format != 0 && format != m.Format {
				return m, nil, alerts.Mistakef("%s 没有 %s 字段，或与其他软件包不一致；请用 make package 重新生成",
					"%s lacks the field %s, or has a different value than the other packages; build it with make package", path, release.FormatField)
			}
			m.Format = format
		}
		m.Version, m.Packages, paths[p] = version, append(m.Packages, p), path
	}
	return m, paths, m.Check()
}

func describeDeb(ctx context.Context, path string) (p release.Package, version string, format int, err error) {
	f, err := os.Open(path)
	if err != nil {
		return p, "", 0, err
	}
	defer f.Close()
	out, err := exec.CommandContext(ctx, "dpkg-deb", "--show",
		"--showformat=${Package}|${Architecture}|${Version}|${"+release.FormatField+"}", "--", path).Output()
	if errors.Is(err, exec.ErrNotFound) {
		return p, "", 0, alerts.Mistakef("签名需要 dpkg-deb；请安装软件包 dpkg", "signing needs dpkg-deb; install the package dpkg")
	}
	fields := strings.Split(string(out), "|")
	if err != nil || len(fields) != 4 {
		return p, "", 0, alerts.Mistakef("%s 不是 Debian 软件包", "%s is not a Debian package", path)
	}
	sum := sha256.New()
	size, err := io.Copy(sum, f)
	format, _ = strconv.Atoi(fields[3]) // hive-kiosk has none
	return release.Package{Name: fields[0], Arch: fields[1], Size: size, SHA256: fmt.Sprintf("%x", sum.Sum(nil))}, fields[2], format, err
}

type releaseInspectCmd struct {
	jsonFlag
	File string `arg:"" help:"The release file."`
	Key  string `default:"/etc/hive/release.pub" help:"The public release key." placeholder:"FILE"`
}

func (c releaseInspectCmd) Run(to console) error {
	key, err := release.ReadKey(c.Key)
	if errors.Is(err, fs.ErrNotExist) {
		return alerts.Mistakef("没有找到 %s；请用 --key 指定 release.pub", "there is no %s; name your release.pub with --key", c.Key)
	}
	if err != nil {
		return err
	}
	f, err := os.Open(c.File)
	if err != nil {
		return err
	}
	defer f.Close()
	_, m, err := release.Read(f, key, func(release.Package, io.Reader) error { return nil })
	if err != nil {
		return alerts.Mistakef("%s：%v", "%s: %v", c.File, err)
	}
	shown := struct {
		release.Manifest
		Key string `json:"key"`
	}{m, key.ID()}
	return c.print(to, shown, func() { printManifest(to, m, key.ID()) })
}

func printManifest(to console, m release.Manifest, key string) {
	fmt.Fprintln(to.out, say("版本 %s，数据格式 %d，由密钥 %s 签名", "version %s, data format %d, signed with key %s", m.Version, m.Format, key))
	for _, p := range m.Packages {
		fmt.Fprintf(to.out, "  %-10s  %-5s  %5.1f MiB  SHA-256 %s\n", p.Name, p.Arch, float64(p.Size)/(1<<20), p.SHA256)
	}
}
