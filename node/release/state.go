package release

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"time"

	"hivemesh/alerts"
)

// StateFile holds the installer's answer on a box. Only root writes it.
const StateFile = "/var/lib/hive-install/state.json"

// TrialTime is how long a new version has to become healthy.
const TrialTime = 5 * time.Minute

// State is what became of the last request. The version before and the version after both read it: only add to it.
type State struct {
	Request    string `json:"request,omitempty"`     // Request.ID
	Version    string `json:"version,omitempty"`     // that was asked for
	From       string `json:"from,omitempty"`        // the version that was installed before: the way back
	FromFormat int    `json:"from_format,omitempty"` // the latest format that the way back reads
	Phase      Phase  `json:"phase"`
	// Reason says why the phase is Refused or WentBack. In Installing and Trial it is set while the box is going back.
	Reason Reason `json:"reason,omitempty"`
	Detail string `json:"detail,omitempty"` // for a technician: one line of English, at most 400 bytes
}

// Phase is a step of an upgrade.
type Phase string

// The phases. Kept, WentBack and Refused are final; Refused has changed nothing.
const (
	Installing Phase = "installing"
	Trial      Phase = "trial"
	Kept       Phase = "kept"
	WentBack   Phase = "went_back"
	Refused    Phase = "refused"
)

// MayGoBack reports whether the box may yet return to From. Until then, the station must not announce more than FromFormat.
func (s State) MayGoBack() bool { return s.Phase == Installing || s.Phase == Trial }

// ReadState reads the installer's answer, which is the zero State if there has been none.
func ReadState(path string) (State, error) {
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return State{}, nil
	}
	if err != nil {
		return State{}, err
	}
	var s State
	if err := json.Unmarshal(b, &s); err != nil {
		return State{}, fmt.Errorf("read %s: %w", path, err)
	}
	return s, nil
}

// Reason is the code of why an upgrade did not stay.
type Reason string

// Reasons to refuse.
const (
	NoKey        Reason = "no_key"
	BadSpool     Reason = "bad_spool"
	BadSignature Reason = "bad_signature"
	BadPackage   Reason = "bad_package"
	NotNewer     Reason = "not_newer"
	NoWayBack    Reason = "no_way_back"
	NoSpace      Reason = "no_space"
	Dependencies Reason = "dependencies"
	Busy         Reason = "busy"
	Withdrawn    Reason = "withdrawn"
	Failed       Reason = "failed"
)

// Reasons to go back.
const (
	InstallFailed Reason = "install_failed"
	Interrupted   Reason = "interrupted"
	Unhealthy     Reason = "unhealthy"
)

var reasonTexts = map[Reason]alerts.Text{
	NoKey: {Zh: "这台设备没有可用的发布公钥。请技术人员把 release.pub 放到 /etc/hive，并且只允许 root 修改。",
		En: "This box has no usable release key. Have a technician put release.pub into /etc/hive, writable only by root."},
	BadSpool: {Zh: "设备上的升级文件不完整。请重试。", En: "The upgrade's files on the box are incomplete. Try again."},
	BadSignature: {Zh: "升级包的签名与这台设备的发布公钥不符。请用本县的发布密钥重新签名。",
		En: "The signature does not match this box's release key. Sign the release with the county's key."},
	BadPackage: {Zh: "软件包已损坏，或不适用于这台设备。请检查升级包后重新上传。",
		En: "A package is damaged or does not fit this box. Check the release and upload it again."},
	NotNewer: {Zh: "这台设备已装有相同或更新的版本。请发布版本号更高的升级包。",
		En: "This box already has that version or a newer one. Release a higher version."},
	NoWayBack: {Zh: "无法保存现有版本以备退回，因此没有升级。请技术人员在这台设备上重新安装现有版本和 dpkg-repack。",
		En: "The installed version could not be saved as a way back. Have a technician reinstall it, and dpkg-repack, on this box."},
	NoSpace: {Zh: "磁盘空间不足。请清理后重试。", En: "The disk is too full. Free some space and try again."},
	Dependencies: {Zh: "这台设备缺少新版本需要的 Debian 软件包。请技术人员安装后重试。",
		En: "This box lacks Debian packages that the new version needs. Have a technician install them, and try again."},
	Busy:      {Zh: "设备正在安装其他更新。请稍后重试。", En: "The box was busy installing other updates. Try again later."},
	Withdrawn: {Zh: "站点在安装开始前撤回了请求。", En: "The station withdrew its request before the installation began."},
	Failed: {Zh: "安装程序出错，没有做任何改动。请重试；如仍失败，请联系技术人员。",
		En: "The installer failed and changed nothing. Try again; if it fails again, call a technician."},
	InstallFailed: {Zh: "新版本安装失败。请把情况告知提供升级包的人员。",
		En: "The new version failed to install. Tell whoever supplied the release."},
	Interrupted: {Zh: "升级因断电或重启而中断。请重试。", En: "A power cut or a restart interrupted the upgrade. Try again."},
	Unhealthy: {Zh: "新版本没有按时就绪并连上本县网络。请检查这台设备的网络；如网络正常，请告知提供升级包的人员。",
		En: "The new version was not ready and in reach of the county in time. Check the box's link; if it is fine, tell whoever supplied the release."},
}

// Text says what happened and what to do. A code of a later version is quoted.
func (r Reason) Text() alerts.Text {
	if t, known := reasonTexts[r]; known || r == "" {
		return t
	}
	return alerts.Textf("安装程序报告：%.40q", "The installer reports %.40q.", string(r))
}
