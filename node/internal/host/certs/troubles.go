package certs

import (
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/monitor"
)

// troubles reports the worst that is wrong with the station's own certificates, with all the rest as its details, and the
// certificates that it hands out.
func (st *Store) troubles() (out []monitor.Trouble) {
	details := st.certificate.warnings()
	if st.acme != nil {
		details = append(details, st.acmeWarnings()...)
	} else if st.lacksCertificate() && len(details) == 0 {
		details = append(details, st.certificate.missingWarning())
	}
	if t, has := st.worst(); has {
		out = append(out, t.With(details...))
	}
	if st.cfg.Demo {
		return out
	}
	for _, s := range st.ownCertificates() {
		// All stations have the same web root, so only posts and centres report that.
		if s.Soon && (s.Use == UseMesh || s.Use == UseWebRoot && st.self.Kind.Trusted()) {
			out = append(out, st.ending(s).With(alerts.Textf("%s 的证书（%s）：%s", "certificate of %s (%s): %s", s.Name, s.Use, s.end())))
		}
	}
	return append(out, st.handedOutTroubles()...)
}

// lacksCertificate reports whether the station listens for other machines, and has no certificate to show them.
func (st *Store) lacksCertificate() bool {
	return st.Shown() == nil && (st.acme != nil || !st.cfg.Demo && !config.IsLoopback(st.cfg.HTTP))
}

// worst returns the trouble of the certificate that browsers see, if it has one.
func (st *Store) worst() (monitor.Trouble, bool) {
	if shown := st.certificate.shown.Load(); shown != nil {
		web := certificateStatus(UseWeb, shown.Leaf, st.peer.Now())
		switch err := st.certificate.problem(shown); {
		case err != nil && !st.peer.Now().After(shown.Leaf.NotAfter):
			return monitor.Troublef("certificate_refused", "浏览器不认本站的证书，手机和电脑都打不开本站。%v。请技术人员把网址（url）改成证书上的名字，或换一张证书。",
				"Browsers refuse this station's certificate, so no phone or PC opens it. Have a technician set url to a name in the certificate, or get another one. The cause: %v.", err), true
		case err != nil:
			return monitor.Troublef("certificate_ends", "证书已过期，手机和电脑都打不开本站。%s", "The certificate has expired, so no phone or PC opens this station. %s", st.advice(UseWeb)), true
		case web.Soon:
			return st.ending(web), true
		}
	}
	switch why := st.failure(); {
	case why.En != "" && st.Shown() == nil:
		return monitor.Troublef("certificate_fails", "没有拿到证书，手机和电脑都打不开本站。%s", "It gets no certificate, so no phone or PC opens it. %s", why), true
	case why.En != "":
		return monitor.Troublef("certificate_fails", "没有拿到新证书，现在这张到期后就打不开本站。%s", "It gets no new certificate. %s", why), true
	case st.lacksCertificate():
		return monitor.Troublef("certificate_missing", "本站还没有证书，手机和电脑都打不开它。站点屏和站点之间不受影响。请确认中心在线；还不行就请技术人员按手册的 HTTPS 一页设置。",
			"This station has no certificate, so no phone or PC opens it; its kiosk and the other stations work. Check that the centre is online, or have a technician follow the manual's page on HTTPS."), true
	}
	return monitor.Trouble{}, false
}

func (st *Store) ending(s Status) monitor.Trouble {
	return monitor.Troublef("certificate_ends", "证书没有按时续期，有效期到 %s，过期后就连不上本站。%s", "A certificate was not renewed and is valid until %s. %s",
		time.Time(s.Until).In(alerts.ChinaTime).Format(time.DateOnly), st.advice(s.Use))
}

// failure says why ACME or the configured files gave no new web certificate, and what to do; empty if nothing has failed.
func (st *Store) failure() alerts.Text {
	if st.acme != nil {
		return st.acme.Explanation()
	}
	if err, _ := st.certificate.failures(); err != nil {
		return alerts.Textf("证书文件不能用，请技术人员换上有效、配套的证书和私钥（%v）。", "Have a technician put a valid certificate and its key into the files (%v).", err)
	}
	return alerts.Text{}
}

// advice says why a certificate was not renewed, as far as that is known, and what to do.
func (st *Store) advice(use Use) alerts.Text {
	switch failure := st.failure(); {
	case use == UseMesh:
		return alerts.Textf("请让保管全县签发密钥的站点（一般是中心）开机联网，并确认全县的时间没有分歧，之后会自动续期。",
			"Bring the station with the county's authority online, and settle any dispute about the time. It then renews by itself.")
	case use == UseWebRoot:
		return alerts.Textf("这是本县的网页根证书。请技术人员运行 hive authority web --anew，再把它装到每台办公电脑上。",
			"It is the county's web root. Have a technician run hive authority web --anew, and install it on each office PC.")
	case failure.En != "":
		return failure
	case st.acme != nil:
		return alerts.Textf("正在向证书机构申请新证书。", "A new one is being ordered.")
	case st.cfg.Certificate.Cert != "":
		return alerts.Textf("请技术人员把新证书存为 %s，并换上它的私钥。", "Have a technician save a new one as %s, and replace its key.", st.cfg.Certificate.Cert)
	}
	text := alerts.Textf("请技术人员检查发证书的中心是否联网，是否有给本站的新证书。", "Have a technician check that the centre is online, and has a new one for this station.")
	if _, err := st.certificate.failures(); err != nil {
		return alerts.Textf("%s（%v）", "%s (%v)", text, err)
	}
	return text
}
