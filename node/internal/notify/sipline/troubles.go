package sipline

import "hivemesh/alerts"

// ErrStarting is a line's Trouble until the gateway has first answered, or failed to.
var ErrStarting = alerts.Mistakef("电话线路正在连接语音网关，请稍等", "the line is connecting to the gateway; wait a moment")

var (
	errClosed = alerts.Mistakef("电话线路已关闭，请稍后再试", "the line is closed; try again later")
	errSilent = alerts.Mistakef("语音网关没有回应：请检查它的电源、网线和 carriers.sip.gateway，并把本站的地址加入网关的白名单，否则网关可能封禁本站",
		"the gateway does not answer: check its power, its cable and carriers.sip.gateway, and put this station's address on its allow list, or it may block the station")
	errNoRoute = alerts.Mistakef("找不到语音网关：请检查本站的网络和 carriers.sip.gateway",
		"the gateway cannot be found: check this station's network and carriers.sip.gateway")
	errLogin = alerts.Mistakef("语音网关不接受账号或密码：请检查 carriers.sip 的 login 和 secret",
		"the gateway refuses the login or password: check login and secret in carriers.sip")
	errFull = alerts.Mistakef("语音网关一直没有空闲的外线：请把 carriers.sip.lines 改为实际的线数",
		"the gateway had no free line: set carriers.sip.lines to the number of lines it has")
	errCodec = alerts.Mistakef("语音网关的声音格式不对：请在网关上启用不加密的 G.711（PCMA 或 PCMU）",
		"the gateway offers no usable audio: enable unencrypted G.711 (PCMA or PCMU) on it")
)

func cannotListen(err error) error {
	return alerts.Mistakef("电话线路打不开端口（%v）：请检查 carriers.sip.listen",
		"the line cannot open its port (%v): check carriers.sip.listen", err)
}

func callRefused(status int) error {
	return alerts.Mistakef("语音网关拒绝呼叫（SIP %d）：请检查外线、话费和本站的呼出权限",
		"the gateway refuses calls (SIP %d): check its trunk, the bill, and that this station may call out", status)
}

func registrationRefused(status int) error {
	return alerts.Mistakef("语音网关拒绝注册（SIP %d）：请检查网关上的账号，以及 carriers.sip 的 login 和 domain",
		"the gateway refuses to register the line (SIP %d): check its account, and login and domain in carriers.sip", status)
}
