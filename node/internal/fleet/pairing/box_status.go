package pairing

import (
	"slices"
	"strings"

	"hivemesh/alerts"
)

// BoxState is where a waiting box stands.
type BoxState string

// The states of a waiting box.
const (
	Connecting  BoxState = "connecting"
	Waiting     BoxState = "waiting" // it has a code
	Paired      BoxState = "paired"
	NoNetwork   BoxState = "no_network"
	NoAnswer    BoxState = "no_answer"
	OtherCounty BoxState = "other_county"
	NoAuthority BoxState = "no_authority"
	Busy        BoxState = "busy"
	NotSaved    BoxState = "not_saved"
)

// The states of a retired box, until it has wiped itself.
const (
	Replaced         BoxState = "replaced"
	ReplacedNoAnswer BoxState = "replaced_no_answer"
	ReplacedNotTaken BoxState = "replaced_not_taken"
	Expelled         BoxState = "expelled"
)

// BoxStatus is what the box shows, and answers at /pairing.json.
type BoxStatus struct {
	State  BoxState    `json:"state"`
	Code   string      `json:"code,omitempty"` // in groups of three digits
	County string      `json:"county"`
	Title  alerts.Text `json:"title"`
	Advice alerts.Text `json:"advice"`
	Cause  string      `json:"cause,omitempty"` // for a technician, in English
}

// NewBoxStatus returns a state with its words.
func NewBoxStatus(county string, state BoxState, code string, cause error) BoxStatus {
	var groups []string
	for group := range slices.Chunk([]byte(code), 3) {
		groups = append(groups, string(group))
	}
	s := BoxStatus{State: state, Code: strings.Join(groups, " "), County: county}
	if cause != nil {
		s.Cause = cause.Error()
	}
	s.Title, s.Advice = state.words()
	return s
}

func (s BoxState) words() (title, advice alerts.Text) {
	t := func(zh, en string) alerts.Text { return alerts.Text{Zh: zh, En: en} }
	replaced := t("这台设备已被替换", "This box has been replaced")
	switch s {
	case Replaced:
		return replaced, t("正在把存着的报警和照片交给县里，请不要断电、断网。交完后设备会自己清空，再显示配对码。",
			"It is handing its reports and photos to the county. Leave it plugged in. It then wipes itself and shows a pairing code.")
	case ReplacedNoAnswer:
		return replaced, t("存着的报警和照片还没交完：连不上县里，或者派出所的站点还没升级。请接好网络，并告诉县里的管理员。设备会自己重试。",
			"It cannot hand over its reports and photos: the county does not answer, or its posts need an upgrade. Connect it, and tell the county's admin. The box keeps trying.")
	case ReplacedNotTaken:
		return replaced, t("存着的报警和照片还没交完：本片区派出所的站点可能不在线，或者存储出了问题。请告诉县里的管理员。设备会自己重试。",
			"It has not handed over all its reports and photos: its cell's post may be down, or a disk full or broken. Tell the county's admin. The box keeps trying.")
	case Expelled:
		return t("这台设备已被清退", "This box has been expelled"), t("设备正在清空，之后会显示配对码。", "It is wiping itself, and then shows a pairing code.")
	case Waiting:
		return t("配对码", "Pairing code"), t("请打电话给县里的管理员，报上村名和这个号码。配对后，这里会自动变成站点屏。",
			"Call the county's admin, and read out the name of your village and this code. The kiosk then opens by itself.")
	case Paired:
		return t("配对成功", "Paired"), t("站点正在启动，请不要断电。", "The station is starting. Do not unplug it.")
	case NoNetwork:
		return t("没有网络", "No network"), t("请检查网线是否插好，路由器或 4G 设备是否开着。网络一通，这里就会显示配对码。",
			"Check the network cable, and that the router or 4G modem is on. The code appears once there is a network.")
	case NoAnswer:
		return t("连不上县里", "The county does not answer"), t("请检查路由器能不能上网、流量卡是否欠费。如果能上网，请告诉县里的管理员。设备会自己重试。",
			"Check that the router reaches the internet and its SIM card is paid for. If so, tell the county's admin. The box keeps trying.")
	case OtherCounty:
		return t("应答的不是本县的系统", "Something other than this county answers"), t("可能是这个网络要先登录，也可能是设备里的县文件不对。请告诉县里的管理员。",
			"This network may require a sign-in, or the box has the wrong county file. Tell the county's admin.")
	case NoAuthority:
		return t("县里暂时不能配对", "The county cannot pair boxes now"), t("这里的网络正常，但县里保管密钥的站点没有应答。请告诉县里的管理员。设备会自己重试。",
			"The network here works, but the station with the county's authority does not answer. Tell the county's admin. The box keeps trying.")
	case Busy:
		return t("县里正忙", "The county is busy"), t("请稍等，设备会自己重试。", "Please wait. The box keeps trying.")
	case NotSaved:
		return t("设备存不了数据", "The box cannot save its data"), t("存储可能满了或坏了。请告诉县里的管理员。", "Its disk may be full or broken. Tell the county's admin.")
	}
	return t("正在连接县里…", "Connecting to the county…"), t("请稍等。", "Please wait.")
}
