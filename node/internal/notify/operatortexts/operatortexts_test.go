package operatortexts

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"hivemesh/node/internal/host/monitor"
)

func TestWhoIsAnOperator(t *testing.T) {
	in := New(t.TempDir(), time.Now, monitor.New("box", zap.NewNop()))
	for from, want := range map[string]bool{
		"10086": true, "10010": true, "10000": true, "10001": true, "10099": true, "+8610086": true, "1008611": true, "10010198": true,
		"+8613800010086": false, "01010086": false, "+861008": false, "10690010086": false, "10086<b>": false, "": false,
	} {
		if in.Take(from, "救命") != want {
			t.Errorf("%q: want %v", from, want)
		}
	}
}

func TestCodesNumbersAndLinksAreTakenOut(t *testing.T) {
	const balance = "截至2026年12月31日08时，您的余额为-3.50元，已用1024.55MB，详询10086。"
	for words, want := range map[string]string{
		balance: balance,
		"您的验证码为482913，5分钟内有效":                                         "您的验证码为****，****分钟内有效",
		"动态密码：abXY，余额5元":                                              "动态密码：****，余额5元",
		"请输入 482 913 或４８\u200b２９１３ 或 a8Kq2 登录":                        "请输入 **** 或**** 或 **** 登录",
		"欠费请点 https://10086.example/a?b 或pay.example，或拨138-0013-8000": "欠费请点 **** 或****，或拨****",
		"<b>余额\x1b\u202e\r\n不足":                                       "<b>余额 不足",
		strings.Repeat("费", 999):                                      strings.Repeat("费", MaxChars-1) + "…",
	} {
		if got := masked(words); got != want {
			t.Errorf("%q is kept as %q, want %q", words, got, want)
		}
	}
}

func TestAWarningOutlastsAdvertisementsAndARestart(t *testing.T) {
	dir, now := t.TempDir(), time.Now()
	open := func() *Inbox { return New(dir, func() time.Time { return now }, monitor.New("box", zap.NewNop())) }
	in := open()
	shows := func(want string, troubles int) {
		t.Helper()
		var got []string
		for _, text := range in.Texts() {
			got = append(got, text.Text)
		}
		if strings.Join(got, " ") != want || len(in.monitor.Troubles()) != troubles {
			t.Errorf("shows %q and %v, want %q and %d troubles", got, in.monitor.Troubles(), want, troubles)
		}
	}
	for _, words := range []string{"余额不足", "甲", "乙", "验证码482913", "丙", "丙"} {
		in.Take("10086", words)
	}
	in = open()
	shows("丙 验证码**** 余额不足", 1)
	if saved, _ := os.ReadFile(filepath.Join(dir, savedFile)); strings.Contains(string(saved), "验证码482913") {
		t.Error("the code is on the disk")
	}
	in.Take("10086", "充值成功")
	shows("充值成功 丙 验证码****", 0)
	in.Take("10086", "已欠费")
	shows("已欠费 充值成功 丙", 1)
	now = now.Add(warnsFor + time.Hour)
	shows("已欠费 充值成功 丙", 0)
	now = now.Add(shownFor)
	shows("", 0)
}
