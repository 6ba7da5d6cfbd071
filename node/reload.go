package node

// ReadCertificate reloads the certificate files now, or has a failed ACME order repeated in the background.
func (n *Node) ReadCertificate() { n.certs.ReadCertificate() }

// SetVoter applies a new value of the key voter, which Config.Check has accepted, to the running station.
func (n *Node) SetVoter(value string) {
	n.peer.SetVoter(Config{Voter: value, Demo: n.cfg.Demo}.Candidacy())
}

// ReloadBackups applies the key backup of a config that was read again. Backups hold this config from now on.
func (n *Node) ReloadBackups(cfg Config) { n.backups.Reload(cfg) }
