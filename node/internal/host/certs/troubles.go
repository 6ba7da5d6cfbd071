package certs

import (
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/monitor"
)

// troubles reports the first certificate that should have been renewed, or else a renewal that fails while there is still time.
// All stations have the same web root, so only posts and centres report that.
func (st *Store) troubles() []monitor.Trouble {
	if st.cfg.Demo {
		return nil
	}
	for _, s := range st.ownCertificates() {
		if s.Soon && (s.Use != UseWebRoot || st.self.Kind.Trusted()) {
			return []monitor.Trouble{{Code: "certificate_ends", Text: alerts.Textf(
				"证书没有按时续期，有效期到 %s，过期后就连不上本站。%s", "A certificate was not renewed and is valid until %s. %s",
				time.Time(s.Until).In(alerts.ChinaTime).Format(time.DateOnly), st.advice(s.Use))}}
		}
	}
	if why := st.failure(); why.En != "" {
		return []monitor.Trouble{{Code: "certificate_fails", Text: alerts.Textf("没有拿到新证书。%s", "It gets no new certificate. %s", why)}}
	}
	return nil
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
