package certs

import (
	"cmp"
	"context"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/monitor"
)

// Use is what a certificate is for.
type Use string

// The certificates on which a station depends.
const (
	UseWeb     Use = "web"     // browsers see it at this station
	UseMesh    Use = "mesh"    // other stations know this one by it
	UseWebRoot Use = "webroot" // office PCs trust the county's stations by it
	UseOther   Use = "other"   // handed out to another station, for its browsers
)

// Status says when a certificate ends and who renews it.
type Status struct {
	Use     Use          `json:"use"`
	Name    string       `json:"name"` // of its host or station
	From    alerts.Stamp `json:"from"`
	Until   alerts.Stamp `json:"until"`
	Days    int          `json:"days"` // left by the county's time; negative: it has ended
	Soon    bool         `json:"soon"` // it should have been renewed by now
	Renewal string       `json:"renewal"`
	File    string       `json:"file,omitempty"`
	Error   string       `json:"error,omitempty"` // why the file cannot be read; the other fields are empty then

	RenewalZh string `json:"renewal_zh,omitempty"` // Renewal in Chinese; an older station sends none
}

// handedOutRefresh is how often a centre reads the certificates that it hands out, of which there may be thousands.
const handedOutRefresh = 10 * time.Minute

// Certificates lists the certificates on which this station depends, and those that it hands out.
func (st *Store) Certificates() []Status {
	st.readHandedOut()
	return append(st.ownCertificates(), st.handedOutCertificates()...)
}

func (st *Store) ownCertificates() (list []Status) {
	now := st.peer.Now()
	if shown := st.certificate.shown.Load(); shown != nil {
		s := certificateStatus(UseWeb, shown.Leaf, now)
		s.RenewalZh, s.Renewal = "由本县签发，每天申请两次", "the county issues a new one; asked for twice a day"
		if s.File = st.cfg.Certificate.Cert; s.File != "" {
			s.RenewalZh, s.Renewal = "由写这个文件的程序续期，10 秒内重新读取", "whatever writes the file; read again within 10 s"
		} else if st.acme != nil {
			s.RenewalZh, s.Renewal = "有效期剩三分之一时通过 ACME 自动续期", "by itself, by ACME, when a third of its life is left"
		}
		list = append(list, s)
	}
	if own, err := st.MeshCertificate(); err == nil {
		s := certificateStatus(UseMesh, own, now)
		s.Name = string(st.self.Station)
		s.RenewalZh, s.Renewal = "最后一年自动续期", "by itself, in its last year"
		list = append(list, s)
	}
	if root, err := x509.ParseCertificate(st.WebRoot()); err == nil {
		s := certificateStatus(UseWebRoot, root, now)
		s.RenewalZh, s.Renewal = "运行 hive authority web --anew，再装到每台办公电脑上", "hive authority web --anew; then install it on each office PC"
		list = append(list, s)
	}
	return list
}

// MeshCertificate returns the certificate by which other stations know this one.
func (st *Store) MeshCertificate() (*x509.Certificate, error) {
	der, ok := st.keyring.Cert(st.self.Station)
	if !ok {
		return st.firstCert, nil
	}
	return x509.ParseCertificate(der)
}

func certificateStatus(use Use, c *x509.Certificate, now time.Time) Status {
	name := c.Subject.CommonName
	if len(c.DNSNames) > 0 {
		name = strings.Join(c.DNSNames, ",")
	}
	return Status{
		Use: use, Name: name, From: alerts.Stamp(c.NotBefore), Until: alerts.Stamp(c.NotAfter), Days: daysLeft(c, now), Soon: expiresSoon(c, now),
	}
}

// watchHandedOut reads the certificates of other stations until ctx ends. /readyz and /metrics must not: the disk may hang.
func (st *Store) watchHandedOut(ctx context.Context) {
	for st.cfg.Certificate.Others != "" {
		st.readHandedOut()
		select {
		case <-ctx.Done():
			return
		case <-time.After(handedOutRefresh):
		}
	}
}

// handedOutCertificates returns what readHandedOut read last.
func (st *Store) handedOutCertificates() []Status {
	if list := st.handedOut.Load(); list != nil {
		return *list
	}
	return nil
}

func (st *Store) readHandedOut() {
	if st.cfg.Certificate.Others == "" {
		return
	}
	files, _ := filepath.Glob(filepath.Join(st.cfg.Certificate.Others, "*.crt")) // fails for a malformed pattern only
	list := make([]Status, 0, len(files))
	for _, file := range files {
		s := Status{Use: UseOther}
		if leaf, err := readLeaf(file); err != nil {
			s.Error = err.Error()
		} else {
			s = certificateStatus(UseOther, leaf, st.peer.Now())
		}
		s.Name, s.File = strings.TrimSuffix(filepath.Base(file), ".crt"), file
		s.RenewalZh, s.Renewal = "由写这个文件的程序续期，该站每天来取两次", "whatever writes the file; the station fetches it twice a day"
		list = append(list, s)
	}
	st.handedOut.Store(&list)
}

// readLeaf reads the first certificate of a PEM file.
func readLeaf(path string) (*x509.Certificate, error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	block, _ := pem.Decode(b)
	if block == nil || block.Type != "CERTIFICATE" {
		return nil, fmt.Errorf("%s: it does not begin with a certificate as PEM", path)
	}
	c, err := x509.ParseCertificate(block.Bytes)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return c, nil
}

// handedOutTroubles reports certificates of other stations that should have been renewed.
func (st *Store) handedOutTroubles() []monitor.Trouble {
	late := slices.DeleteFunc(slices.Clone(st.handedOutCertificates()), func(s Status) bool { return !s.Soon && s.Error == "" })
	if len(late) == 0 {
		return nil
	}
	first := slices.MinFunc(late, func(a, b Status) int { return cmp.Compare(a.Days, b.Days) })
	return []monitor.Trouble{monitor.Troublef("certificate_ends", "本站发放的证书有 %d 张没有续期，过期后那些站点就打不开。最早的是 %s：%s。请技术人员续期，hive certs 可列出全部。",
		"Of the certificates that this station hands out, %d were not renewed, first %s: %s. Have a technician renew them; hive certs lists them.", len(late), first.File, first.end())}
}

// end says when the certificate ends, or why that is unknown.
func (s Status) end() alerts.Text {
	switch {
	case s.Error != "":
		return alerts.Textf("读不出来（%s）", "%s", s.Error)
	case s.Days < 0:
		return alerts.Textf("已于 %s 过期", "it expired on %s", time.Time(s.Until).Format(time.DateOnly))
	}
	return alerts.Textf("%s 到期，还有 %d 天", "it expires on %s, in %d days", time.Time(s.Until).Format(time.DateOnly), s.Days)
}
