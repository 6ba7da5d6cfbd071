package main

import (
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node"
)

type authorityCmd struct {
	Export  exportCmd  `cmd:"" help:"Write the county's authority, its secret key included, into one file."`
	Restore restoreCmd `cmd:"" help:"Put an exported authority into a station's directory."`
	Web     webCmd     `cmd:"" help:"Create or show the county's own web authority, which office PCs trust for its stations' pages."`
}

// passphraseFlag names the file with the passphrase of an exported authority. It is no flag with the passphrase itself:
// that would show in the list of processes.
type passphraseFlag struct {
	PassphraseFile string `help:"A file whose first line is the passphrase of the export." placeholder:"FILE"`
}

func (f passphraseFlag) read() (string, error) {
	if f.PassphraseFile == "" {
		return "", nil
	}
	b, err := os.ReadFile(f.PassphraseFile)
	if err != nil {
		return "", err
	}
	first, _, _ := strings.Cut(string(b), "\n")
	if first = strings.TrimRight(first, "\r"); first == "" {
		return "", alerts.Mistakef("%s 的第一行是空的", "the first line of %s is empty", f.PassphraseFile)
	}
	return first, nil
}

type exportCmd struct {
	passphraseFlag
	Dir string `station:"" help:"Directory of the station that holds the county's authority." placeholder:"DIR"`
	orConfig
	To string `required:"" help:"File to write; it must not exist yet." placeholder:"FILE"`
}

func (exportCmd) Help() string {
	return `Use this to move the authority to another station. Anyone who has the file can admit and expel stations, so encrypt it with
a passphrase.

Use a passphrase of at least 16 varied characters, such as six random words; a weaker one gets a warning. The encrypted
file is in the age format (age-encryption.org), so age --decrypt also opens it.

The file also lists the ids in use, so each hive join and hive expel outdates it. To back up, use hive backup setup:
nightly backups contain the authority, and stay up to date automatically.`
}

func (c exportCmd) Run(to console) error {
	passphrase, err := c.read()
	if err != nil {
		return err
	}
	if err := node.ExportAuthority(c.Dir, c.To, passphrase); errors.Is(err, fs.ErrExist) {
		return alerts.Mistakef("%[2]s 已存在，不会覆盖。请用 --to 另写一个文件名", "%[1]v; an export never overwrites %[2]s, so name a new file with --to", err, c.To)
	} else if err != nil {
		return err
	}
	fmt.Fprintln(to.out, say("本县的根密钥已存入 %s，只有你能读取", "the county's authority is in %s, readable by you alone", c.To))
	if passphrase == "" {
		fmt.Fprintln(to.out, say("注意：文件没有加密，谁拿到它谁就能控制全县。请用 --passphrase-file 加上口令。",
			"It is NOT locked: whoever reads the file controls the county. Lock it with --passphrase-file."))
	} else if isWeak(passphrase) { // not refused: scripts that export with it would stop making copies
		fmt.Fprintln(to.err, say("警告：这个口令很容易被猜到，而猜到的人就能掌握全县。请删除 %s，改用至少 %d 个字符、不重复的口令（例如六个随机的词）重新导出。",
			"warning: this passphrase is easy to guess, and whoever guesses it controls the county. Delete %s, and export again with one of at least %d varied characters, such as six random words.",
			c.To, minPassphrase))
	}
	return nil
}

// minPassphrase is in characters. Whoever has the file can guess without limit, so it is longer than a password.
const minPassphrase = 16

// isWeak reports whether a passphrase is short, or repeats a few characters.
func isWeak(passphrase string) bool {
	all := []rune(passphrase)
	return len(all) < minPassphrase || len(slices.Compact(slices.Sorted(slices.Values(all)))) < minPassphrase/2
}

type restoreCmd struct {
	passphraseFlag
	From string `required:"" help:"The exported file." placeholder:"FILE"`
	Dir  string `station:"" help:"Directory of the station that is to admit new stations from now on." placeholder:"DIR"`
	orConfig
}

func (restoreCmd) Help() string {
	return `Use this command if the county's first station is lost. Any other station can take over the authority. Restart the station in
DIR afterwards. Keep the authority at one station only: two stations that admit others may issue the same id twice.`
}

func (c restoreCmd) Run(to console) error {
	passphrase, err := c.read()
	if err != nil {
		return err
	}
	county, err := node.RestoreAuthority(c.From, c.Dir, passphrase)
	if err != nil {
		return err
	}
	fmt.Fprintln(to.out, say("县 %s 的根密钥已放入 %s，请重启那里的站点", "the authority of county %s is in %s; restart the station there", county, c.Dir))
	return nil
}

type webCmd struct {
	jsonFlag
	Dir string `station:"" help:"Directory of the station that holds the county's authority." placeholder:"DIR"`
	orConfig
	Domain string `help:"The domain under which each station has its name, as in STATION.yongqing.example." placeholder:"NAME"`
	Anew   bool   `help:"Replace the web authority with a new one, for the same domain or for that of --domain. Every office PC must then install the new root."`
	To     string `help:"Also write the root certificate to this file." placeholder:"FILE"`
}

func (webCmd) Help() string {
	return `You do not need a web authority if the stations have ordinary certificates. The web authority issues each station a
certificate for its name over the mesh, and the station renews it automatically. Browsers trust these certificates once the
root is installed. The root is valid only for names under its domain. It is exported with the county's authority.

  hive authority web --dir d/post --domain yongqing.example

This creates the web authority and shows the root's fingerprint. Without --domain and --anew, it only shows the existing one.
Do not ask people to install a root on their own phones; see /manual/https for the alternatives.`
}

func (c webCmd) Run(to console) error {
	var web *trust.WebAuthority
	err := asStationUser(c.Dir, func() (err error) {
		web, err = node.WebAuthority(c.Dir, c.Domain, c.Anew)
		return err
	})
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return alerts.Mistakef("本县还没有自己的证书机构。加上 --domain 和本县的域名即可建立", "the county has no web authority yet; --domain NAME creates one")
	case errors.Is(err, trust.ErrOtherDomain):
		return alerts.Mistakef("本县的证书机构用的是另一个域名（%v）。要更换请加 --anew，之后每台办公电脑都要安装新的根证书",
			"%v; use --anew to replace it, after which every office PC must install the new root", err)
	case err != nil:
		return err
	}
	if c.To != "" {
		if err := os.WriteFile(c.To, web.Root.Raw, 0o644); err != nil {
			return err
		}
	}
	sum := trust.Fingerprint(web.Root)
	shown := map[string]any{"domain": web.Domain, "until": web.Root.NotAfter, "sha256": hex.EncodeToString(sum[:])}
	return c.print(to, shown, func() { c.printRoot(to, web, sum[:]) })
}

func (c webCmd) printRoot(to console, web *trust.WebAuthority, sum []byte) {
	fetch := say("运行中的站点会在 15 分钟内取得证书。", "Running stations fetch their certificates within 15 minutes.")
	if c.Anew { // a station with a valid certificate asks only twice a day
		fetch = say("各站点会在 15 小时内或重启时换用新的根证书。\n请立即把它装到每台办公电脑上，在此之前旧的不要删。加 --to FILE 可以存成文件。",
			"Stations change to the new root within 15 hours, or when they restart.\n"+
				"Install it on every office PC now, and keep the old root there until then. --to FILE writes it to a file.")
	}
	fmt.Fprintln(to.out, say(`域名       %s：各站点的网址是 https://站点编号.%[1]s
根证书     在每个站点的 /ca.crt，用 http 也能下载；有效期至 %s
SHA-256    %s

核对指纹时，不用管冒号和大小写。
域名服务器要把每个域名解析到对应的站点。%s`, `domain     %s: the stations' pages are at https://STATION.%[1]s
root       /ca.crt at every station, by http too; until %s
SHA-256    %s

Name servers must resolve each name to its station. %s`, web.Domain, web.Root.NotAfter.Format(time.DateOnly), formatFingerprint(sum), fetch))
	if at := rootAddress(c.Dir); at != "" {
		fmt.Fprintln(to.out, say("从本站下载根证书：%s", "Download the root from this station at %s", at))
	}
}

// rootAddress returns where the station in dir serves the root over plain HTTP, or "" if its config does not tell.
// The station answers HTTP on its HTTPS port, so the address must name that port even if it is 443.
func rootAddress(dir string) string {
	cfg, err := node.LoadConfig(filepath.Join(dir, node.ConfigFile))
	if err != nil || isLoopback(cfg.HTTP) { // a proxy in front of the station decides what plain HTTP gets
		return ""
	}
	u, err := url.Parse(cfg.URL)
	if err != nil || u.Scheme != "https" {
		return ""
	}
	return "http://" + net.JoinHostPort(u.Hostname(), or(u.Port(), "443")) + "/ca.crt"
}
