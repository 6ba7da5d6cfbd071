package main

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"aead.dev/minisign"
	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"

	"hivemesh/cluster/trust"
	"hivemesh/node/release"
)

const (
	releasePub = "untrusted comment: minisign public key: E7620F1842B4E81F\nRWQf6LRCGA9i53mlYecO4IzT51TGPpvWucNSCh1CBM0QTaLn73Y7GFO3\n"
	sshPub     = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHmlYecO4IzT51TGPpvWucNSCh1CBM0QTaLn73Y7GFO3"
	filledIn   = "无线网名称 = 东村\n无线网密码 = secret a\\b#=:\n短信模块 = 有\n大喇叭 = 有\nSSH公钥 = " + sshPub + " 于工@PC\n授时服务器 = 10.0.0.5 ntp.example\n" +
		"固定地址 = 10.1.2.3\n子网掩码 = 255.255.0.0\n网关 = 10.1.0.1\nDNS = 10.0.0.5 10.0.0.6\n更新源 = http://mirror.example/debian/\n屏幕旋转 = 90\n音量 = 60\n"
	absent = "(absent)"
)

type files map[string]string

func countyAt(addr string) string {
	return string(trust.Preparation{County: "lianhe", Fingerprint: strings.Repeat("ab", 32), Addresses: []string{addr}}.JSON())
}

var countyJSON = countyAt("post.example:9080")

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// boot applies a right partition with some changes, and returns the box's files and what it printed.
func boot(t *testing.T, root string, changes files) (files, string) {
	t.Helper()
	dropped := files{"county.json": countyJSON, "release.pub": releasePub, "settings.txt": filledIn}
	maps.Copy(dropped, changes)
	maps.DeleteFunc(dropped, func(_, content string) bool { return content == absent })
	return bootWith(t, apply, root, dropped)
}

func bootWith(t *testing.T, read func(folder, root string) error, root string, dropped files) (files, string) {
	t.Helper()
	folder := t.TempDir()
	for name, content := range dropped {
		if err := replaceFile(filepath.Join(folder, name), 0o644, content); err != nil {
			t.Fatal(err)
		}
	}
	var printed strings.Builder
	if err := read(folder, root); err != nil {
		printMistakes(&printed, err)
	}
	written := files{}
	err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			written[strings.TrimPrefix(path, root)] = string(must(os.ReadFile(path)))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return written, printed.String()
}

func shipped(name string) string { return string(must(os.ReadFile("../../configs/image/" + name))) }

func shippedTemplate() string { return shipped("first.txt") + shipped("settings.txt") }

func TestTheBoxIsSetUpHoweverTheFilesWereSaved(t *testing.T) {
	savedAs := func(e encoding.Encoding) files {
		save := func(text string) string { return must(e.NewEncoder().String(strings.ReplaceAll(text, "\n", "\r\n"))) }
		return files{"county.json": save(countyJSON), "release.pub": save(releasePub), "settings.txt": save(shippedTemplate() + filledIn)}
	}
	typed := func(pairs ...string) files {
		return files{"settings.txt": strings.NewReplacer(pairs...).Replace(filledIn)}
	}
	connection := func(id, ssid string) string {
		return "[connection]\nid=" + id + "\ntype=wifi\nautoconnect-retries=0\nauth-retries=0\n\n[wifi]\nhidden=true\npowersave=2\nssid=" + ssid +
			"\n\n[wifi-security]\nkey-mgmt=wpa-psk\npsk=secret\\sa\\\\b#=:\n"
	}
	want := files{
		countyFile: countyJSON, release.KeyFile: releasePub, sshKeysFile: sshPub + "\n",
		devicesFile:  "carriers:\n  sms: auto\n  loudspeaker: [aplay, -q]\n",
		timeFile:     "[Time]\nNTP=\nNTP=10.0.0.5 ntp.example\n",
		wifiFile:     connection("wifi-0", "228;184;156;230;157;145;"),
		wifiFileNext: connection("wifi-1", "182;171;180;229;"),
		cableFile: "[connection]\nid=cable\ntype=ethernet\nautoconnect-retries=0\n\n[match]\npath=!*-usb-*;\n\n" +
			"[ipv4]\nmethod=manual\naddress1=10.1.2.3/16,10.1.0.1\ndns=10.0.0.5;10.0.0.6;\n",
		sourcesFile: "deb http://mirror.example/debian trixie main non-free-firmware\ndeb http://mirror.example/debian trixie-updates main non-free-firmware\n" +
			"deb http://mirror.example/debian-security trixie-security main non-free-firmware\n",
		aptFile:      "// Updates come from http://mirror.example.\nDir::Etc::SourceList \"/etc/apt/mirror.list\";\n",
		rotationFile: "ROTATION=90\n", volumeFile: "VOLUME=60\n",
		touchFile: `SUBSYSTEM=="input", KERNEL=="event*", ENV{LIBINPUT_CALIBRATION_MATRIX}="0 1 0 -1 0 1"` + "\n",
	}
	for name, changes := range map[string]files{
		"UTF-8":            nil,
		"UTF-8 with BOM":   savedAs(unicode.UTF8BOM),
		"UTF-16 LE":        savedAs(unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)),
		"UTF-16 BE":        savedAs(unicode.UTF16(unicode.BigEndian, unicode.UseBOM)),
		"ANSI":             savedAs(simplifiedchinese.GBK),
		"wide colon":       typed(" = ", "："),
		"wide signs":       typed(" = ", "　＝　", "SSH", "ｓｓｈ ", "10.0.0.5 ", "１０。0。0。5，"),
		"wide numbers":     typed("10.1.2.3", "１０。1。2。3", "90", "９０度", "60", "６０％", "http://mirror.", "ＨＴＴＰ：／／Mirror。"),
		"other words":      typed("固定地址 = 10.1.2.3\n子网掩码 = 255.255.0.0", "IP 地址：10.1.2.3/16", "网关", "默认网关", "http://mirror.example/debian/", "mirror.example", "90", "90°"),
		"quotes":           typed("东村", "“东村”", "有", `"有"`),
		"pasted":           typed("东村", "东村\u200b", " ", "\u00a0"),
		"English":          typed(keyWiFi, "Wi-Fi name", keyPassword, "WIFI_PASSWORD", keyModem, "Modem", keyLoudspeaker, "loudspeaker", keySSH, "ssh key", keyTimeServer, "time server", "有", "Yes"),
		"hidden extension": {"county.json": absent, "county.json.txt": countyJSON, "release.pub": absent, "RELEASE.PUB.TXT": releasePub},
		"second download":  {"county.json": absent, "County (1).json": countyJSON, "county - 副本.json": countyJSON},
		"saved as":         {"settings.txt": shippedTemplate(), "settings.txt.txt": filledIn},
		"litter":           {"settings.txt.bak": "?", "._county.json": "\x00", "$RECYCLE.BIN/$R1.key": "deleted", "mistakes.txt": "old"},
	} {
		t.Run(name, func(t *testing.T) {
			root := t.TempDir()
			got, printed := boot(t, root, changes)
			if diff := cmp.Diff(want, got); diff != "" {
				t.Fatal(printed, diff)
			}
			if mode := must(os.Stat(root + wifiFile)).Mode(); mode != 0o600 {
				t.Errorf("the password's file has the mode %v", mode)
			}
		})
	}
}

func TestAMistakeIsExplainedAndNothingIsWritten(t *testing.T) {
	_, private, _ := minisign.GenerateKey(nil)
	says := func(text string) files { return files{"settings.txt": text} }
	for want, changes := range map[string]files{
		"没有找到 county.json":                     {"county.json": absent, "县文件/county.json": countyJSON},
		"county.json 不是县文件":                    {"county.json": "{}"},
		"127.0.0.1:9080 从别的机器连不上":              {"county.json": countyAt("127.0.0.1:9080")},
		"county (1).json 和 county.json 的内容不一样": {"county (1).json": countyAt("other.example:9080")},

		"没有找到 release.pub":            {"release.pub": absent},
		"release.pub 不是发布公钥":          {"release.pub": releasePub[:80]},
		"release.pub 里是私钥":            {"release.pub": string(must(private.MarshalText()))},
		"county-key/Release.KEY 里是私钥": {"county-key/Release.KEY": "secret"},
		"id_ed25519 里是私钥":             {"id_ed25519": "-----BEGIN OPENSSH PRIVATE KEY-----\nsecret"},
		"id_ed25519.pub 是 SSH 公钥":     {"id_ed25519.pub": sshPub},

		"settings.txt 里是私钥":       says("SSH公钥 = -----BEGIN OPENSSH PRIVATE KEY-----\nsecret"),
		"settings.txt：这不是文本文件":    says("secret\x00"),
		"settings.txt 第 2 行：没有等号": says("无线网密码 =\r\nsecret123"),
		"第 1 行：等号前面的项目不认识":        says("无线网密码 secret=123"),
		"第 3 行：这一项在第 1 行已经写过了":    says("大喇叭=有\n\nloudspeaker=no"),
		"第 1 行：等号后面请写“有”或“无”":     says("大喇叭 = aplay -q"),
		"第 1 行：写了无线网名称，没写无线网密码":   says("wifi=东村\n无线网密码="),
		"第 1 行：写了无线网密码，没写无线网名称":   says("无线网密码=secret123"),
		"第 1 行：无线网密码应是":           says("无线网密码=secret"),
		"第 2 行：无线网密码应是":           says("wifi=东村\n无线网密码=secret123！"),
		"第 1 行：无线网名称太长":           says("wifi=" + strings.Repeat("村", 17)),
		"第 1 行：# 后面如果是说明":         says("wifi = 东村 # 二楼"),
		"第 1 行：这不是完整的 SSH 公钥":     says("SSH公钥=" + sshPub[:60]),
		"第 1 行：授时服务器请只写":          says("授时服务器=10.0.0.500"),

		"第 1 行：这不是能用的 IP 地址":  says("固定地址=192.168.001.050\n网关=192.168.1.1"),
		"第 2 行：这不是能用的 IP 地址":  says("固定地址=192.168.1.50\n网关=0.0.0.0"),
		"第 3 行：这不是能用的 IP 地址":  says("固定地址=192.168.1.50\n网关=192.168.1.1\nDNS=10.0.0.5 dns.example"),
		"第 2 行：子网掩码不对":        says("固定地址=192.168.1.50\n子网掩码=255.0.255.0"),
		"第 2 行：子网掩码和固定地址斜杠":   says("固定地址=192.168.1.50/24\n子网掩码=255.255.0.0"),
		"第 1 行：这是网段的第一个或最后一个": says("固定地址=192.168.1.255\n网关=192.168.1.1"),
		"第 1 行：写了固定地址，没写网关":   says("固定地址=192.168.1.50"),
		"第 2 行：网关应是同一网段":      says("固定地址=192.168.1.50\n网关=192.168.0.1"),
		"第 2 行：这一项要和固定地址一起写":  says("固定地址=自动\n网关=192.168.0.1"),
		"第 1 行：更新源请只写":        says("更新源=http://yu:secret@mirror.example"),
		"第 2 行：更新源请只写":        says("\n更新源=http://mirror.example/debian trixie main"),
		"第 1 行：屏幕旋转请写":        says("屏幕旋转=-90"),
		"第 1 行：音量请写 10 到 100": says("音量=0"),
	} {
		written, printed := boot(t, t.TempDir(), changes)
		if !strings.Contains(printed, want) || len(written) > 0 {
			t.Errorf("want %q and no files; got %v and\n%s", want, written, printed)
		}
		if strings.Contains(printed, "secret") || strings.Contains(printed, "%!") {
			t.Errorf("not fit for the screen: %s", printed)
		}
	}
}

func TestNothingStaysOfAnInterruptedBoot(t *testing.T) {
	for _, settings := range []string{absent, shippedTemplate(), strings.ReplaceAll(shippedTemplate(), " =\n", " = 无\n")} {
		root := t.TempDir()
		boot(t, root, nil)
		got, printed := boot(t, root, files{"settings.txt": settings})
		if diff := cmp.Diff(files{countyFile: countyJSON, release.KeyFile: releasePub}, got); diff != "" {
			t.Error(printed, diff)
		}
	}
}

func TestALaterBootChangesOnlyWhatItIsToldAndMay(t *testing.T) {
	for name, c := range map[string]struct {
		settings, says string
		changed        files // an empty one is removed
	}{
		"nothing": {},
		"volume":  {"音量 = 35", "", files{volumeFile: "VOLUME=35\n"}},
		"defaults": {"无线网名称=无\n固定地址=自动\n更新源=无\n屏幕旋转=0", "",
			files{wifiFile: "", wifiFileNext: "", cableFile: "", sourcesFile: "", aptFile: "", rotationFile: "", touchFile: ""}},
		"an address": {"固定地址=192.168.1.50\n网关=192.168.1.1", "", files{cableFile: "[connection]\nid=cable\ntype=ethernet\nautoconnect-retries=0\n\n" +
			"[match]\npath=!*-usb-*;\n\n[ipv4]\nmethod=manual\naddress1=192.168.1.50/24,192.168.1.1\ndns=192.168.1.1;\n"}},
		"too late":       {"音量=35\nSSH公钥=无\n大喇叭=无\n授时服务器=?", "只在第一次开机时读取", files{volumeFile: "VOLUME=35\n"}},
		"a mistake":      {"音量=35\n屏幕旋转=45", "都没有采用", nil},
		"half the Wi-Fi": {"无线网密码=无", "没写无线网名称", nil},
	} {
		root := t.TempDir()
		want, _ := boot(t, root, nil)
		maps.Copy(want, c.changed)
		maps.DeleteFunc(want, func(_, content string) bool { return content == "" })
		got, printed := bootWith(t, change, root, files{
			"settings.txt": shipped("later.txt") + shipped("settings.txt") + c.settings, "county.json": countyAt("other.example:9080"), "release.pub": "other",
		})
		if diff := cmp.Diff(want, got); diff != "" || !strings.Contains(printed, c.says) || (printed == "") != (c.says == "") {
			t.Errorf("%s: %s%s", name, printed, diff)
		}
	}
}

func TestAnOpenNetwork(t *testing.T) {
	got, printed := boot(t, t.TempDir(), files{"settings.txt": "wifi = \"a #1\"\n无线网密码 = 无"})
	if !strings.HasSuffix(got[wifiFile], "ssid=97;32;35;49;\n") || got[wifiFileNext] != "" {
		t.Error(printed, got)
	}
}

func TestThePageShowsTheFirstMistakesAsText(t *testing.T) {
	_, printed := boot(t, t.TempDir(), files{"<b>.key": "x", "settings.txt": "a\nb\nc\nd"})
	var rendered strings.Builder
	if err := page(&rendered, strings.NewReader(printed), false); err != nil {
		t.Fatal(err)
	}
	html := rendered.String()
	for _, want := range []string{"<li>&lt;b&gt;.key 里是私钥", "<li>settings.txt 第 2 行", `"en">settings.txt, line 2`, "另外还有 2 处"} {
		if !strings.Contains(html, want) {
			t.Errorf("no %q in %s", want, html)
		}
	}
}
