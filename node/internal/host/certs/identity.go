package certs

import (
	"context"
	"errors"
	"math/rand/v2"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
)

const (
	// identityRenewal is how long before its end a station renews its certificate for the mesh. It is long because
	// nobody admits a station whose certificate has expired, and the authority may be off for months.
	identityRenewal = 365 * 24 * time.Hour
	// identityCheck is how often a station looks whether it is time, and then asks certificateAskMax stations.
	identityCheck = time.Hour
)

var errNoAuthority = errors.New("no station with the county's authority was reached")

// issueIdentity renews a station's certificate for the mesh, where the county's authority is.
func (st *Store) issueIdentity(s alerts.StationID) (reply trust.WebCertResponse) {
	if st.authority == nil {
		reply.Error = errNoAuthority.Error()
		return reply
	}
	var err error
	if reply.Identity, err = st.authority.Renew(s, identityRenewal); err != nil {
		reply.Error = err.Error()
		return reply
	}
	st.log.Info("certificate for the mesh renewed", zap.String("station", string(s)))
	return reply
}

// keepIdentityNew renews this station's certificate for the mesh in the last year of its life, until ctx ends.
func (st *Store) keepIdentityNew(ctx context.Context) {
	first := 0
	for wait := time.Minute; ; wait = identityCheck { // a station that is mostly off must get to it, too
		select {
		case <-ctx.Done():
			return
		case <-time.After(wait + rand.N(wait)):
		}
		own, err := st.MeshCertificate()
		if err == nil && own.NotAfter.Sub(st.peer.Now()) > identityRenewal {
			first = 0
			continue
		}
		if err == nil {
			err = st.renewIdentity(ctx, first)
		}
		if first += certificateAskMax; err != nil {
			st.log.Debug("certificate for the mesh not renewed yet", zap.Error(err))
		}
	}
}

// renewIdentity asks this station itself, then certificateAskMax others starting at index first.
func (st *Store) renewIdentity(ctx context.Context, first int) error {
	if st.authority != nil {
		return st.useIdentity(st.issueIdentity(st.self.Station))
	}
	others, err := st.certificateSources(), errNoAuthority
	for n := range min(certificateAskMax, len(others)) {
		reply, dial := st.peer.RequestWebCert(ctx, others[(first+n)%len(others)], trust.WebCertRequest{Identity: true})
		if dial != nil { // most stations issue none and refuse the handshake
			continue
		}
		if err = st.useIdentity(reply); err == nil {
			return nil
		}
	}
	return err
}

// useIdentity puts a renewed certificate into the keyring, from which the mesh port takes it. The keyring refuses one
// that the authority did not sign or that is for another key.
func (st *Store) useIdentity(reply trust.WebCertResponse) error {
	if reply.Error != "" {
		return errors.New(reply.Error)
	}
	s, err := st.keyring.Add(reply.Identity)
	if err != nil {
		return err
	}
	if s != st.self.Station {
		return errors.New("the renewed certificate is another station's")
	}
	return nil
}
