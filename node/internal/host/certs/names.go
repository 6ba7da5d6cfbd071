package certs

import (
	"crypto/x509"
	"slices"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
)

// replacedBy returns the ids that a station's certificate names besides its own, the earliest first: those of the stations whose
// place an admin gave it, also by way of others. byToken is the one that its token names, or "". Nothing here comes from the station.
func (st *Store) replacedBy(who trust.Who, byToken alerts.StationID) []alerts.StationID {
	line := []alerts.StationID{who.Station}
	for k := 0; k < len(line); k++ {
		if k > 0 {
			who, _ = st.keyring.Who(line[k])
			byToken = ""
		}
		if byToken == "" && st.authority != nil {
			byToken = st.authority.ReplacedByToken(line[k])
		}
		for _, old := range append(st.predecessors(who), byToken) {
			if old != "" && !slices.Contains(line, old) {
				line = append(line, old)
			}
		}
	}
	slices.Reverse(line)
	return line[:len(line)-1]
}

// HostNames returns the names for which a new station will get a certificate, the place's lasting one first. It returns none
// unless this station has its own from the county's web authority: otherwise the county has other sources, which may fit any name.
func (st *Store) HostNames(newcomer trust.Who, replaces alerts.StationID) []string {
	web, err := st.authority.WebAuthority()
	if err != nil || !st.AsksTheCounty() || st.cfg.Certificate.Others != "" {
		return nil
	}
	return web.NamesOf(newcomer.Station, st.replacedBy(newcomer, replaces))
}

// hasNames reports whether a certificate is for these names and no others.
func hasNames(der []byte, names []string) bool {
	c, err := x509.ParseCertificate(der)
	return err == nil && slices.Equal(c.DNSNames, names)
}
