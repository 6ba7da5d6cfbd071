package trust

import (
	"bufio"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/internal/busy"
	"hivemesh/cluster/wire"
)

const (
	joinVersion     = 1
	joinTimeout     = 30 * time.Second // the whole exchange, over a slow link
	joinDialTimeout = 8 * time.Second  // four tries of TCP; then the token's next address
	joinPatience    = 10 * time.Second // how long a busy station is asked again
	maxJoinRequest  = 8 << 10          // bytes; the sender is unknown
	maxJoinResponse = 1 << 20          // bytes; includes the county's configuration
)

type joinRequest struct {
	Version     uint64           `cbor:"1,keyasint"`
	Token       string           `cbor:"2,keyasint"`
	Key         []byte           `cbor:"3,keyasint"`
	RequestedID alerts.StationID `cbor:"4,keyasint,omitempty"`
	Sig         []byte           `cbor:"5,keyasint"` // of the token, with Key: proves that the sender has the private key
}

type joinResponse struct {
	Version uint64 `cbor:"1,keyasint"`
	Error   string `cbor:"2,keyasint,omitempty"` // shown to whoever runs `hive join`
	Cert    []byte `cbor:"3,keyasint,omitempty"`
	Root    []byte `cbor:"4,keyasint,omitempty"`
	Gossip  []byte `cbor:"5,keyasint,omitempty"`
	Config  []byte `cbor:"6,keyasint,omitempty"`

	HostNames []string `cbor:"7,keyasint,omitempty"` // only in the answer to a joinInquiry
}

// Enrol answers one joining station on c, and closes c. It receives a token and a public key, and sends the
// certificate, the root, the gossip key and config, which it does not read. It returns who joined and the new
// certificate, or ErrInquiry.
func (a *Authority) Enrol(c net.Conn, config []byte) (w Who, der []byte, err error) {
	defer c.Close()
	if err := c.SetDeadline(time.Now().Add(joinTimeout)); err != nil {
		return Who{}, nil, err
	}
	var req joinRequest
	if err := wire.ReadFrameMax(bufio.NewReader(c), &req, maxJoinRequest); err != nil {
		return Who{}, nil, fmt.Errorf("read a request to join: %w", err)
	}
	if req.Version == joinInquiry {
		return Who{}, nil, errors.Join(ErrInquiry, wire.WriteFrame(c, joinResponse{Version: joinVersion, HostNames: a.answerInquiry(req)}))
	}
	w, der, err = a.answer(req)
	resp := joinResponse{Version: joinVersion, Cert: der, Root: a.Root.Raw, Gossip: a.gossipKey(), Config: config}
	if err != nil {
		resp = joinResponse{Version: joinVersion, Error: err.Error()}
	}
	return w, der, errors.Join(err, wire.WriteFrame(c, resp))
}

// RelayJoin passes a joining station's request on to the station that holds the authority, and its answer back. It
// closes both connections.
func RelayJoin(newcomer, authority net.Conn) error {
	defer newcomer.Close()
	defer authority.Close()
	deadline := time.Now().Add(joinTimeout)
	if err := errors.Join(newcomer.SetDeadline(deadline), authority.SetDeadline(deadline)); err != nil {
		return err
	}
	var req joinRequest
	if err := wire.ReadFrameMax(bufio.NewReader(newcomer), &req, maxJoinRequest); err != nil {
		return fmt.Errorf("read a request to join: %w", err)
	}
	if err := wire.WriteFrame(authority, req); err != nil {
		return err
	}
	_, err := io.Copy(newcomer, io.LimitReader(authority, maxJoinResponse))
	return err
}

// gossipKey returns the present gossip key. It reads the disk, since a command may have changed the key while a station
// with this authority runs.
func (a *Authority) gossipKey() []byte {
	if key, err := os.ReadFile(filepath.Join(a.dir, gossipFile)); err == nil && len(key) == gossipKeyLen {
		return key
	}
	return a.GossipKey
}

func (a *Authority) answer(req joinRequest) (Who, []byte, error) {
	if req.Version != joinVersion {
		return Who{}, nil, fmt.Errorf("the newcomer's program speaks version %d of joining, this one %d", req.Version, joinVersion)
	}
	if len(req.Key) != ed25519.PublicKeySize || !verify(req.Key, forJoin, []byte(req.Token), req.Sig) {
		return Who{}, nil, fmt.Errorf("%w: the newcomer does not hold the key it shows", ErrSignature)
	}
	der, w, err := a.Redeem(req.Token, req.Key, req.RequestedID)
	return w, der, err
}

// Join brings a new station into the county with a token and stores its identity in dir; fs.ErrExist if there is one.
// The key is on disk before the token is used, so Join can be repeated if the answer was lost. config is what the
// answering station sent.
func Join(ctx context.Context, nw Network, token string, dir string, requestedID alerts.StationID) (id *Identity, config []byte, err error) {
	t, err := ParseToken(token)
	if err != nil {
		return nil, nil, err
	}
	if _, err := os.Stat(filepath.Join(dir, certFile)); err == nil {
		return nil, nil, alerts.Mistakef("%[1]s 里已经有一个站点", "%s: %v: it holds a station already", dir, fs.ErrExist)
	}
	key, err := loadOrCreateKey(dir)
	if err != nil {
		return nil, nil, err
	}
	sig := ed25519.Sign(key, append([]byte(forJoin), token...))
	resp, asked, err := askCounty(ctx, nw, t, joinRequest{Version: joinVersion, Token: token, Key: key.Public().(ed25519.PublicKey), RequestedID: requestedID, Sig: sig})
	if err != nil {
		return nil, nil, err
	}
	if resp.Error != "" {
		return nil, nil, alerts.Mistakef("%s 不让本站加入：%s", "%s does not let this station in: %s", asked, refusalText(resp.Error))
	}
	return saveJoined(t, resp, key, dir)
}

// askCounty sends a request to the token's addresses until one answers, and returns that one.
func askCounty(ctx context.Context, nw Network, t Token, req joinRequest) (resp joinResponse, asked string, err error) {
	err = busy.Ask(ctx, joinPatience, t.Addrs, func(addr string) (err error) {
		asked = addr
		if resp, err = requestJoin(ctx, nw, addr, t, req); err != nil {
			return fmt.Errorf("%s: %w", addr, busy.Mark(err))
		}
		return nil
	})
	if err != nil {
		return resp, asked, alerts.Mistakef("令牌里县 %s 的地址都连不上：%v。生成令牌的站点必须开着，令牌里的 TCP 端口要映射到它，并在防火墙上放行",
			"join county %s: no address of the token answers: %v (the station that created the token must be running, "+
				"and the TCP port in the token forwarded to it and open in its firewall)", t.County, err)
	}
	return resp, asked, nil
}

// refusalText adds Chinese to the reason for a refusal, which stations of every version send in English.
func refusalText(en string) alerts.Text {
	for _, known := range []error{ErrTokenExpired, ErrUsed, ErrTaken, ErrRevoked} {
		if strings.Contains(en, known.Error()) {
			return alerts.Text{Zh: alerts.TextOf(known).Zh, En: en}
		}
	}
	return alerts.Text{Zh: en, En: en}
}

// loadOrCreateKey returns the station's key in dir, and creates it if there is none.
func loadOrCreateKey(dir string) (ed25519.PrivateKey, error) {
	if err := disk.MakeDir(dir); err != nil {
		return nil, err
	}
	key, err := readKey(filepath.Join(dir, keyFile))
	if errors.Is(err, fs.ErrNotExist) {
		key = newKey()
		err = writeKey(filepath.Join(dir, keyFile), key)
	}
	return key, err
}

func requestJoin(ctx context.Context, nw Network, addr string, t Token, req joinRequest) (joinResponse, error) {
	ctx, cancel := context.WithTimeout(ctx, joinTimeout)
	defer cancel()
	dialCtx, dialled := context.WithTimeout(ctx, joinDialTimeout)
	defer dialled()
	raw, err := nw.Dial(dialCtx, addr)
	if err != nil {
		return joinResponse{}, err
	}
	defer raw.Close()
	// Closing the connection unblocks reads when ctx ends.
	defer context.AfterFunc(ctx, func() { raw.Close() })()
	c := tls.Client(raw, &tls.Config{
		MinVersion: tls.VersionTLS13, NextProtos: []string{ProtoJoin}, InsecureSkipVerify: true,
		VerifyConnection: func(s tls.ConnectionState) error { return checkPinnedRoot(t, s.PeerCertificates) },
	})
	if err := c.HandshakeContext(ctx); err != nil {
		return joinResponse{}, err
	}
	if err := wire.WriteFrame(c, req); err != nil {
		return joinResponse{}, err
	}
	var resp joinResponse
	if err = wire.ReadFrameMax(bufio.NewReader(c), &resp, maxJoinResponse); err == io.EOF {
		err = alerts.Mistakef("%v，或者它连不上存有本县根密钥的站点", "%v, or does not reach the one that holds the county's authority", ErrBusy)
	}
	return resp, err
}

// checkPinnedRoot checks, before the token is sent, that the other end is a station of the county that the token names.
func checkPinnedRoot(t Token, chain []*x509.Certificate) error {
	if len(chain) < 2 {
		return alerts.Mistakef("%v：对方没有出示根证书", "%v: the station shows no root", ErrForeign)
	}
	if print := sha256.Sum256(chain[1].Raw); string(print[:]) != string(t.Root) {
		return alerts.Mistakef("%v：对方的根密钥与令牌里写的不同", "%v: the station's authority is not the one that the token names", ErrForeign)
	}
	_, _, err := parseStation(chain[1], chain[0].Raw)
	return err
}

func saveJoined(t Token, resp joinResponse, key ed25519.PrivateKey, dir string) (*Identity, []byte, error) {
	root, err := x509.ParseCertificate(resp.Root)
	if err != nil {
		return nil, nil, fmt.Errorf("the county's root: %w", err)
	}
	if print := Fingerprint(root); string(print[:]) != string(t.Root) {
		return nil, nil, fmt.Errorf("%w: another root than the token names", ErrForeign)
	}
	id, err := newIdentity(root, resp.Cert, key, resp.Gossip)
	if err != nil {
		return nil, nil, err
	}
	return id, resp.Config, id.SaveTo(dir)
}
