package main

import (
	"errors"
	"io/fs"
	"maps"
	"net"
	"path"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/release"
	"hivemesh/node/textfile"
)

// Browsers, Explorer and Notepad add to a name: "county (1).json", "county - 副本.json", "county.json.txt".
var (
	countyName   = regexp.MustCompile(`(?i)^county[^/]*\.(json|txt)$`)
	releaseName  = regexp.MustCompile(`(?i)^release[^/]*\.(pub|txt)$`)
	settingsName = regexp.MustCompile(`(?i)^(settings?|设置)([^/]*\.txt)?$`)
)

// privateKey matches the keys of OpenSSH, PuTTY, minisign and age.
var privateKey = regexp.MustCompile(`PRIVATE KEY-----|PuTTY-User-Key-File|untrusted comment:.* secret key|AGE-SECRET-KEY-`)

// partition holds the content of files by their paths. The partition's size, 16 MiB, bounds it.
type partition map[string][]byte

// readPartition returns the box that the files describe, or all their mistakes, one a line.
func readPartition(folder fs.FS) (b box, err error) {
	p, err := load(folder)
	if err != nil {
		return b, alerts.Mistakef("HIVE 盘读不出来（%v）。请重新写入镜像。", "The drive HIVE cannot be read (%v). Write the image again.", err)
	}
	errKeys := p.takeStrayKeys()
	var errCounty, errRelease, errSettings error
	b.county, errCounty = readOne(p, countyName, parseCounty, alerts.Mistakef(
		"没有找到 county.json。请在管理页面点“站点”“配对设备”“下载县文件”，把它直接放进 HIVE 盘，不要放在文件夹里。",
		"county.json is missing. Download it under Stations, Pair a box, and put it on the drive HIVE, outside any folder."))
	b.releaseKey, errRelease = readOne(p, releaseName, parseReleaseKey, alerts.Mistakef(
		"没有找到 release.pub，缺了它以后不能远程升级。请从保管发布密钥的电脑上复制，直接放进 HIVE 盘，不要放在文件夹里。",
		"release.pub is missing, so the box could never be upgraded over the mesh. Copy it from the release key's computer to the drive HIVE, outside any folder."))
	b.settings, errSettings = p.settings(false)
	return b, errors.Join(errKeys, errCounty, errRelease, errSettings)
}

// readLater returns the settings of a later boot. It heeds no other file.
func readLater(folder fs.FS) (settings, error) {
	p, err := load(folder)
	if err != nil {
		return settings{}, alerts.Mistakef("HIVE 盘读不出来（%v）。请重新填写 settings.txt，先弹出再拔下。",
			"The drive HIVE cannot be read (%v). Fill in settings.txt again, and eject the disk before you unplug it.", err)
	}
	return p.settings(true)
}

func (p partition) settings(later bool) (settings, error) {
	return readOne(p, settingsName, func(name, text string) (settings, error) { return parseSettings(name, text, later) }, nil)
}

// load leaves out what the technician cannot see, such as the recycle bin.
func load(folder fs.FS) (partition, error) {
	p := partition{}
	return p, fs.WalkDir(folder, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		hidden := strings.ContainsAny(entry.Name()[:1], ".$")
		switch {
		case hidden && entry.IsDir():
			return fs.SkipDir
		case !hidden && entry.Type().IsRegular():
			p[name], err = fs.ReadFile(folder, name)
		}
		return err
	})
}

func (p partition) names() []string { return slices.Sorted(maps.Keys(p)) }

// takeStrayKeys reports the keys that do not belong here, and takes their files out of p.
func (p partition) takeStrayKeys() error {
	var errs []error
	for _, name := range p.names() {
		text, _ := textfile.Decode(p[name]) // what is no text is judged by its name
		switch {
		case privateKey.MatchString(text) || strings.EqualFold(path.Ext(name), ".key"):
			errs = append(errs, alerts.Mistakef("%s 里是私钥，不能留在设备上。请把私钥从 HIVE 盘移走，妥善保管；这里只用公钥（.pub 文件）。",
				"%s holds a private key, which must not stay on a box. Move the key to a safe place; only public keys (.pub) belong here.", name))
		case strings.HasPrefix(text, "ssh-ed25519 ") || strings.HasPrefix(text, "ssh-rsa ") || strings.HasPrefix(text, "ecdsa-"):
			errs = append(errs, alerts.Mistakef("%s 是 SSH 公钥。请把它的内容粘贴到 settings.txt 的“SSH公钥 =”后面，不要单独放一个文件。",
				`%s is an SSH public key. Paste it into settings.txt after "ssh key =", instead of a file of its own.`, name))
		default:
			continue
		}
		delete(p, name)
	}
	return errors.Join(errs...)
}

// readOne parses the files with such a name, which must agree. One that sets nothing, like the shipped template, does not count.
func readOne[T any](p partition, named *regexp.Regexp, parse func(name, text string) (T, error), missing error) (T, error) {
	var found, none T
	var foundIn string
	for _, name := range p.names() {
		if !named.MatchString(name) {
			continue
		}
		text, err := textfile.Decode(p[name])
		if err != nil {
			return none, alerts.Mistakef("%s：%v", "%s: %v", name, err)
		}
		switch value, err := parse(name, text); {
		case err != nil:
			return none, err
		case reflect.DeepEqual(value, none):
		case foundIn != "" && !reflect.DeepEqual(value, found):
			return none, alerts.Mistakef("%s 和 %s 的内容不一样。请只留下对的那一个。", "%s and %s differ. Keep only the right one.", foundIn, name)
		default:
			found, foundIn = value, name
		}
	}
	if foundIn == "" {
		return none, missing
	}
	return found, nil
}

func parseCounty(name, text string) (trust.Preparation, error) {
	county, err := trust.ParsePreparation(text)
	if err != nil {
		cause, _, _ := strings.Cut(err.Error(), "\n")
		return county, alerts.Mistakef("%[1]s 不是县文件，或者被改坏了。请在管理页面点“站点”“配对设备”“下载县文件”，重新下载。",
			"%[1]s is not a county file, or is damaged (%[2]s). Download it again under Stations, Pair a box.", name, cause)
	}
	if !slices.ContainsFunc(county.Addresses, isOtherMachine) {
		return county, alerts.Mistakef("%s 里的地址 %s 从别的机器连不上。请在派出所或中心的 station.yaml 里写好 advertise，再重新下载县文件。",
			"%s has the address %s, which no other machine can reach. Set advertise in a post's station.yaml, and download the file again.", name, county.Addresses[0])
	}
	return county, nil
}

func isOtherMachine(addr string) bool {
	host, _, _ := net.SplitHostPort(addr) // ParsePreparation has checked it
	return host != "localhost" && !net.ParseIP(host).IsLoopback()
}

func parseReleaseKey(name, text string) (release.Key, error) {
	key, err := release.ParseKey([]byte(text))
	if err != nil {
		return key, alerts.Mistakef("%s 不是发布公钥，或者被改坏了。请从保管发布密钥的电脑上重新复制 release.pub。",
			"%s is not a public release key, or is damaged. Copy release.pub again from the release key's computer.", name)
	}
	return key, nil
}
