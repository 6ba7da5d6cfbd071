package main

import (
	"errors"
	"net"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/crypto/ssh"
	"golang.org/x/text/width"

	"hivemesh/alerts"
)

// settings are what settings.txt says.
type settings struct {
	wifi, wifiPassword string // no password: an open network
	modem, loudspeaker bool
	sshKeys            string // as in authorized_keys
	timeServers        []string
	cable              cable
	mirror             string // without /debian
	rotation           int    // degrees clockwise
	volume             int    // percent; 0 leaves it to the sound card

	given map[string]bool // the keys that have a value, if only 无
}

// The keys, as the template writes them.
const (
	keyWiFi        = "无线网名称"
	keyPassword    = "无线网密码"
	keyModem       = "短信模块"
	keyLoudspeaker = "大喇叭"
	keySSH         = "SSH公钥"
	keyTimeServer  = "授时服务器"
	keyAddress     = "固定地址"
	keyMask        = "子网掩码"
	keyGateway     = "网关"
	keyDNS         = "DNS"
	keyMirror      = "更新源"
	keyRotation    = "屏幕旋转"
	keyVolume      = "音量"
)

// firstBootKeys are not read at a later boot.
var firstBootKeys = []string{keyModem, keyLoudspeaker, keySSH, keyTimeServer}

// minVolume keeps a slip from silencing alarms.
const minVolume = 10

const maxSSID = 32 // bytes, by IEEE 802.11

var (
	assignment = regexp.MustCompile(`^(.*?)[=＝:：](.*)$`)
	quoted     = regexp.MustCompile(`^(?:["“”](.*)["“”]|['‘’](.*)['‘’])$`)
	remark     = regexp.MustCompile(`[\s\p{Zs}][#＃]`)
	passphrase = regexp.MustCompile(`^([ -~]{8,63}|[[:xdigit:]]{64})$`) // by WPA
	hostName   = regexp.MustCompile(`^[a-z0-9][a-z0-9-]*(\.[a-z0-9-]+)*$`)
	yes        = regexp.MustCompile(`^(有|是|开|自动|yes|on|true|auto|1)$`)
	no         = regexp.MustCompile(`^(无|没有|否|关|no|none|off|false|0)$`)
)

// fold removes the differences that an input method or the shift key makes.
func fold(s string) string { return strings.ToLower(width.Fold.String(s)) }

// keyOf returns the key that somebody means, or "".
func keyOf(typed string) string {
	switch strings.NewReplacer(" ", "", "-", "", "_", "").Replace(fold(strings.TrimSpace(typed))) {
	case keyWiFi, "wifi名称", "wifi", "wifiname", "ssid":
		return keyWiFi
	case keyPassword, "wifi密码", "wifipassword":
		return keyPassword
	case keyModem, "modem":
		return keyModem
	case keyLoudspeaker, "喇叭", "loudspeaker":
		return keyLoudspeaker
	case fold(keySSH), "sshkey":
		return keySSH
	case keyTimeServer, "timeserver":
		return keyTimeServer
	case keyAddress, "固定ip", "ip地址", "ip", "address", "fixedaddress":
		return keyAddress
	case keyMask, "掩码", "netmask":
		return keyMask
	case keyGateway, "默认网关", "gateway":
		return keyGateway
	case fold(keyDNS), "dns服务器":
		return keyDNS
	case keyMirror, "镜像源", "mirror":
		return keyMirror
	case keyRotation, "旋转", "rotation":
		return keyRotation
	case keyVolume, "volume":
		return keyVolume
	}
	return ""
}

// parseSettings does not read the values of firstBootKeys at a later boot, but notes them as given.
func parseSettings(name, text string, later bool) (s settings, _ error) {
	var errs []error
	report := func(line int, err error) {
		if err != nil {
			errs = append(errs, alerts.Mistakef("%s 第 %d 行：%v", "%s, line %d: %v", name, line, err))
		}
	}
	lineOf := map[string]int{}
	// Text that is pasted from a chat or a page brings invisible characters.
	text = strings.NewReplacer("\u200b", "", "\ufeff", "", "\u00a0", " ").Replace(text)
	for k, line := range strings.Split(text, "\n") {
		switch key, value, err := splitLine(line); {
		case err != nil:
			report(k+1, err)
		case value == "":
		case lineOf[key] != 0 && key != keySSH:
			report(k+1, alerts.Mistakef("这一项在第 %d 行已经写过了。请只留一行。", "line %d sets this already. Keep one of them.", lineOf[key]))
		default:
			lineOf[key] = k + 1
			s.give(key)
			if !later || !slices.Contains(firstBootKeys, key) {
				report(k+1, s.set(key, value))
			}
		}
	}
	switch {
	case len(errs) > 0: // the other half may be in a line that was not understood
	case s.wifi != "" && lineOf[keyPassword] == 0:
		report(lineOf[keyWiFi], alerts.Mistakef("写了无线网名称，没写无线网密码。请补上；不要密码的网络，密码写“无”。",
			`the Wi-Fi has no password. Add it, or write "wifi password = none" for an open network.`))
	case s.wifi == "" && s.wifiPassword != "", later && s.given[keyPassword] && !s.given[keyWiFi]:
		report(lineOf[keyPassword], alerts.Mistakef("写了无线网密码，没写无线网名称。请补上名称。", `the Wi-Fi has no name. Add "wifi name =".`))
	default:
		key, err := s.cable.complete(s.given)
		report(lineOf[key], err)
	}
	return s, errors.Join(errs...)
}

func (s *settings) give(key string) {
	if s.given == nil {
		s.given = map[string]bool{}
	}
	s.given[key] = true
}

// splitLine returns no value for a line that sets nothing.
func splitLine(line string) (key, value string, _ error) {
	line = strings.TrimSpace(line)
	if line == "" || strings.HasPrefix(fold(line), "#") {
		return "", "", nil
	}
	parts := assignment.FindStringSubmatch(line)
	if parts == nil {
		return "", "", alerts.Mistakef("没有等号。请写成“项目 = 内容”，一项一行，中间不要换行。", `there is no equals sign. Write "key = value", all on one line.`)
	}
	key, value = keyOf(parts[1]), strings.TrimSpace(parts[2])
	if key == "" {
		return "", "", alerts.Mistakef("等号前面的项目不认识。只能写：无线网名称、无线网密码、固定地址、子网掩码、网关、DNS、更新源、屏幕旋转、音量、短信模块、大喇叭、SSH公钥、授时服务器。",
			"unknown key. The keys are: wifi name, wifi password, address, netmask, gateway, dns, mirror, rotation, volume, modem, loudspeaker, ssh key, time server.")
	}
	if within := quoted.FindStringSubmatch(value); within != nil {
		return key, within[1] + within[2], nil
	}
	if remark.MatchString(parts[2]) {
		return "", "", alerts.Mistakef("# 后面如果是说明，请另起一行；如果是内容的一部分，请给整个内容加上双引号。",
			"put a comment on a line of its own. If # is part of the value, put the value in double quotes.")
	}
	return key, value, nil
}

func (s *settings) set(key, value string) (err error) {
	if meansNone(key, fold(value)) {
		return nil
	}
	switch key {
	case keyWiFi:
		s.wifi = value
		if len(ssids(value)) == 0 {
			err = alerts.Mistakef("无线网名称太长，超过了 %d 个字节。请照手机上显示的名称填写。", "the name is longer than %d bytes. Write it as a phone shows it.", maxSSID)
		}
	case keyPassword:
		s.wifiPassword = value
		if !passphrase.MatchString(value) {
			err = alerts.Mistakef("无线网密码应是 8 到 63 个字母、数字或英文符号。请切换到英文输入法，重新输入。",
				"a Wi-Fi password has 8 to 63 ASCII letters, digits or signs. Type it again without the Chinese input method.")
		}
	case keyModem:
		s.modem, err = true, checkYes(value)
	case keyLoudspeaker:
		s.loudspeaker, err = true, checkYes(value)
	case keySSH:
		value, err = parseSSHKey(value)
		s.sshKeys += value
	case keyTimeServer:
		s.timeServers, err = parseHosts(value)
	case keyAddress, keyMask, keyGateway, keyDNS:
		err = s.cable.set(key, value)
	case keyMirror:
		s.mirror, err = parseMirror(value)
	case keyRotation:
		s.rotation, err = parseNumber(value, "度°")
		if err != nil || !slices.Contains([]int{0, 90, 180, 270}, s.rotation) {
			err = alerts.Mistakef("屏幕旋转请写 0、90、180 或 270，是画面顺时针转的度数。", "write 0, 90, 180 or 270: the degrees by which the picture turns clockwise.")
		}
	case keyVolume:
		s.volume, err = parseNumber(value, "%")
		if err != nil || s.volume < minVolume || s.volume > 100 {
			err = alerts.Mistakef("音量请写 %d 到 100 之间的整数。不能静音，不然听不到报警。",
				"write a whole number from %d to 100. A kiosk cannot be muted, since nobody would hear an alarm.", minVolume)
		}
	}
	return err
}

// meansNone reports whether a folded value asks for the default.
func meansNone(key, value string) bool {
	switch key {
	case keyVolume: // "0" and "off" ask for silence
		return value == "无" || value == "none"
	case keyAddress:
		return no.MatchString(value) || value == "自动" || value == "dhcp"
	}
	return no.MatchString(value)
}

func parseNumber(value, units string) (int, error) {
	return strconv.Atoi(strings.TrimRight(fold(value), units+" "))
}

func checkYes(value string) error {
	if !yes.MatchString(fold(value)) {
		return alerts.Mistakef("等号后面请写“有”或“无”。", "write yes or no.")
	}
	return nil
}

func parseSSHKey(value string) (string, error) {
	key, _, options, _, err := ssh.ParseAuthorizedKey([]byte(value))
	if err != nil || len(options) > 0 || key.Type() == "ssh-dss" { // sshd no longer takes DSA
		return "", alerts.Mistakef("这不是完整的 SSH 公钥。请用记事本打开 .pub 文件，复制以 ssh-ed25519 或 ssh-rsa 开头的一整行。",
			"this is not a whole SSH public key. Copy the line that begins with ssh-ed25519 or ssh-rsa from the .pub file.")
	}
	return string(ssh.MarshalAuthorizedKey(key)), nil
}

// words splits a list of names or addresses.
func words(value string) []string {
	return strings.Fields(strings.NewReplacer(",", " ", "、", " ", ";", " ", "。", ".").Replace(fold(value)))
}

func isHost(host string) bool {
	isName := hostName.MatchString(host) && strings.Trim(host, "0123456789.") != ""
	return isName || net.ParseIP(host) != nil
}

func parseHosts(value string) ([]string, error) {
	hosts := words(value)
	for _, host := range hosts {
		if !isHost(host) {
			return nil, alerts.Mistakef("授时服务器请只写域名或 IP 地址，例如 10.0.0.5。", "write only a host name or an IP address, such as 10.0.0.5.")
		}
	}
	return hosts, nil
}
