package trust

import (
	"bufio"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

// gossipKeyLen makes gossip's encryption AES-256.
const gossipKeyLen = 32

// Errors of an authority.
var (
	ErrUsed  = alerts.Mistakef("这个令牌已经用过了，请用 hive token 再生成一个", "this join token has been used already")
	ErrTaken = alerts.Mistakef("这个站点编号已经用过", "this station id is taken")
)

// Authority is the county's certificate authority: it signs certificates, revocations and join tokens. It lives in the
// directory where it was created, is never copied to stations, and records there which tokens were used and which ids
// were issued.
type Authority struct {
	County    string
	Root      *x509.Certificate
	GossipKey []byte

	dir string
	key ed25519.PrivateKey
	now func() (time.Time, error) // dates certificates; nil: the machine's clock

	names func(Who, alerts.StationID) []string // see NameBy

	mu   sync.Mutex
	used map[string]tokenUse                    // by token number
	keys map[alerts.StationID]ed25519.PublicKey // issued ids
}

// DateBy makes now date the certificates instead of the machine's clock; its error refuses them. Call it before any is issued.
func (a *Authority) DateBy(now func() (time.Time, error)) { a.now = now }

func (a *Authority) date() (time.Time, error) {
	if a.now == nil {
		return time.Now(), nil
	}
	return a.now()
}

// ErrNeverIssued says that the authority never issued this id.
var ErrNeverIssued = alerts.Mistakef("本县从来没有这个编号的站点", "no station of this id was ever let into the county")

// Revoke returns a signed revocation of a station's id, which is never issued again. Revoking it once more returns the
// same revocation.
func (a *Authority) Revoke(s alerts.StationID, why Reason) ([]byte, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if _, ok := a.keys[s]; !ok {
		return nil, fmt.Errorf("%w: %s", ErrNeverIssued, s)
	}
	path := filepath.Join(a.dir, issuedDir, string(s)+revocationExt)
	if raw, err := readIfExists(path); err != nil {
		return nil, err
	} else if n, err := a.openOwnRevocation(raw); err == nil && (n.Reason == why || n.Reason == Expelled) {
		return raw, nil
	}
	raw, err := sealRevocation(Revocation{Version: revocationVersion, County: a.County, Station: s, Reason: why, At: time.Now().Unix()}, a.key, nil)
	if err != nil {
		return nil, err
	}
	return raw, disk.WriteFile(path, raw, 0o600)
}

// SignBytes signs anything that is not a certificate, revocation or token; Keyring.VerifyRoot checks it.
func (a *Authority) SignBytes(b []byte) []byte { return Signer{a.key}.SignBytes(b) }

// HasIssued reports whether the id was issued to a station.
func (a *Authority) HasIssued(s alerts.StationID) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	_, ok := a.keys[s]
	return ok
}

// openOwnRevocation reads a revocation that this authority signed.
func (a *Authority) openOwnRevocation(raw []byte) (Revocation, error) {
	return (&Keyring{root: a.Root}).openRevocation(raw)
}

// isRevoked reports whether the id was revoked. It reads the disk, since a command may have revoked it while a station
// with this authority runs.
func (a *Authority) isRevoked(s alerts.StationID) bool {
	raw, err := readIfExists(filepath.Join(a.dir, issuedDir, string(s)+revocationExt))
	if err != nil || raw == nil {
		return err != nil
	}
	_, err = a.openOwnRevocation(raw)
	return err == nil
}

// tokenUse records who used a token. The same key may use it again: the answer may have been lost.
type tokenUse struct {
	pub     string // hex
	station alerts.StationID
}

// The files of an authority in its directory.
const (
	rootKeyFile = "root.key"
	usedFile    = "tokens.used"
	issuedDir   = "issued"
)

// NewAuthority creates a county's authority in dir; fs.ErrExist if there is one.
func NewAuthority(county, dir string) (*Authority, error) {
	if !slug.MatchString(county) {
		return nil, alerts.Mistakef("县的编号“%s”只能由 1 到 63 个小写字母、数字、- 和 _ 组成", "county %q: want 1 to 63 of a-z 0-9 - _", county)
	}
	path := filepath.Join(dir, rootFile)
	if _, err := os.Stat(path); err == nil {
		return nil, alerts.Mistakef("%[1]s 已经存在：一个县只有一份根密钥", "%s: %v: a county has one authority", dir, fs.ErrExist)
	}
	if err := disk.MakeDir(filepath.Join(dir, issuedDir)); err != nil {
		return nil, err
	}
	key := newKey()
	root, err := newRoot(county, key.Public().(ed25519.PublicKey), key, time.Now())
	if err != nil {
		return nil, err
	}
	gossip := make([]byte, gossipKeyLen)
	rand.Read(gossip) // never fails
	if err := writeKey(filepath.Join(dir, rootKeyFile), key); err != nil {
		return nil, err
	}
	if err := disk.WriteFile(filepath.Join(dir, gossipFile), gossip, 0o600); err != nil {
		return nil, err
	}
	if err := writeCert(path, root.Raw); err != nil { // last: with this file the authority is complete
		return nil, err
	}
	return OpenAuthority(dir)
}

// OpenAuthority opens the authority in dir; without one the error wraps fs.ErrNotExist.
func OpenAuthority(dir string) (*Authority, error) {
	root, err := readCert(filepath.Join(dir, rootFile))
	if err != nil {
		return nil, err
	}
	key, err := readKey(filepath.Join(dir, rootKeyFile))
	if err != nil {
		return nil, err
	}
	gossip, err := os.ReadFile(filepath.Join(dir, gossipFile))
	if err != nil {
		return nil, err
	}
	a := &Authority{
		County: countyOf(root), Root: root, GossipKey: gossip, dir: dir, key: key,
		used: make(map[string]tokenUse), keys: make(map[alerts.StationID]ed25519.PublicKey),
	}
	if err := a.readIssued(); err != nil {
		return nil, err
	}
	return a, a.readUsed()
}

func (a *Authority) readIssued() error {
	files, err := disk.Glob(a.dir, issuedDir+"/*"+certExt)
	if err != nil {
		return err
	}
	for _, f := range files {
		c, err := readCert(f)
		if err != nil {
			return err
		}
		_, who, err := parseStation(a.Root, c.Raw)
		if err != nil {
			return fmt.Errorf("%s: %w", f, err)
		}
		a.keys[who.Station] = c.PublicKey.(ed25519.PublicKey)
	}
	return nil
}

// readUsed reads lines of token number, key, station. It skips a line cut off by a power failure: its answer was never
// sent.
func (a *Authority) readUsed() error {
	f, err := os.Open(filepath.Join(a.dir, usedFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	defer f.Close()
	for s := bufio.NewScanner(f); ; {
		if !s.Scan() {
			return s.Err()
		}
		if part := strings.Fields(s.Text()); len(part) == 4 && part[3] == "." {
			a.used[part[0]] = tokenUse{part[1], alerts.StationID(part[2])}
		}
	}
}

// Issue signs a certificate (DER) for the station w with the public key pub; w.County may be empty. An id belongs to
// one key for life (ErrTaken).
func (a *Authority) Issue(pub ed25519.PublicKey, w Who) ([]byte, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.issueLocked(pub, w)
}

func (a *Authority) issueLocked(pub ed25519.PublicKey, w Who) ([]byte, error) {
	w.County = a.County
	if err := w.Check(); err != nil {
		return nil, err
	}
	if len(pub) != ed25519.PublicKeySize {
		return nil, fmt.Errorf("public key of %d bytes, want %d", len(pub), ed25519.PublicKeySize)
	}
	if known, ok := a.keys[w.Station]; ok && !known.Equal(pub) {
		return nil, fmt.Errorf("%w: %s", ErrTaken, w.Station)
	}
	if a.isRevoked(w.Station) {
		return nil, alerts.Mistakef("%v：%s。请给新站点换一个编号", "%v: %s; give the newcomer another id", ErrRevoked, w.Station)
	}
	now, err := a.date()
	if err != nil {
		return nil, err
	}
	der, err := newStation(a.Root, a.key, w, pub, now)
	if err != nil {
		return nil, err
	}
	if err := writeCert(a.certPath(w.Station), der); err != nil {
		return nil, err
	}
	a.keys[w.Station] = pub
	return der, nil
}

// CreateStation creates a station's identity in dir, on the authority's own machine; fs.ErrExist if there is one. The
// key is on disk before the id is issued, so it can be repeated after an interruption.
func (a *Authority) CreateStation(w Who, dir string) (*Identity, error) {
	if _, err := os.Stat(filepath.Join(dir, certFile)); err == nil {
		return nil, alerts.Mistakef("%[1]s 里已经有一个站点", "%s: %v: it holds a station already", dir, fs.ErrExist)
	}
	key, err := loadOrCreateKey(dir)
	if err != nil {
		return nil, err
	}
	der, err := a.Issue(key.Public().(ed25519.PublicKey), w)
	if err != nil {
		return nil, err
	}
	id, err := newIdentity(a.Root, der, key, a.GossipKey)
	if err != nil {
		return nil, err
	}
	return id, id.SaveTo(dir)
}

// Renew returns a station's certificate with a new lifetime, for the same key and particulars, or the present one if more
// than before is left of it. Errors: ErrNeverIssued, ErrRevoked.
func (a *Authority) Renew(s alerts.StationID, before time.Duration) ([]byte, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	pub, ok := a.keys[s]
	if !ok {
		return nil, fmt.Errorf("%w: %s", ErrNeverIssued, s)
	}
	old, err := readCert(a.certPath(s))
	if err != nil {
		return nil, err
	}
	now, err := a.date()
	if err != nil {
		return nil, err
	}
	_, who, err := parseStation(a.Root, old.Raw)
	if err != nil || old.NotAfter.Sub(now) > before {
		return old.Raw, err
	}
	return a.issueLocked(pub, who)
}

// NewStation creates an identity in memory, for tests and tools.
func (a *Authority) NewStation(w Who) (*Identity, error) {
	key := newKey()
	der, err := a.Issue(key.Public().(ed25519.PublicKey), w)
	if err != nil {
		return nil, err
	}
	return newIdentity(a.Root, der, key, a.GossipKey)
}

// Redeem issues a certificate for the key pub in exchange for a join token. A token works once, and its use is on disk
// before Redeem returns; the same key may redeem it again and gets the same id. If requestedID is empty, the id is made
// of the kind and a random suffix. Errors: those of ParseToken, ErrTokenExpired, ErrForeign, ErrUsed, ErrTaken.
func (a *Authority) Redeem(text string, pub ed25519.PublicKey, requestedID alerts.StationID) (der []byte, w Who, err error) {
	t, err := ParseToken(text)
	if err != nil {
		return nil, Who{}, err
	}
	if err := t.check(a.Root, time.Now()); err != nil {
		return nil, Who{}, err
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	number := hex.EncodeToString(t.Number)
	before, again := a.used[number]
	if again && before.pub != hex.EncodeToString(pub) {
		return nil, Who{}, ErrUsed
	}
	w = Who{County: a.County, Cell: t.Cell, Kind: t.Kind, Name: t.Name, Station: t.Station}
	switch {
	case again:
		w.Station = before.station
	case w.Station == "" && a.looksLikeSuccessorLocked(requestedID):
		return nil, Who{}, fmt.Errorf("%w: %s", ErrTaken, requestedID)
	case w.Station == "" && requestedID != "":
		w.Station = requestedID
	case w.Station == "":
		w.Station = alerts.StationID(strings.ReplaceAll(string(t.Kind), "_", "-") + "-" + randomSuffix())
	}
	if der, err = a.issueLocked(pub, w); err != nil {
		return nil, Who{}, err
	}
	if !again {
		if err := a.markUsedLocked(number, tokenUse{hex.EncodeToString(pub), w.Station}); err != nil {
			return nil, Who{}, fmt.Errorf("record the use of the token: %w", err)
		}
	}
	return der, w, nil
}

func (a *Authority) markUsedLocked(number string, u tokenUse) error {
	err := a.appendLocked(usedFile, fmt.Sprintf("%s %s %s .", number, u.pub, u.station))
	if err == nil {
		a.used[number] = u
	}
	return err
}

// appendLocked adds a line to a file of the authority, and waits until it is on disk.
func (a *Authority) appendLocked(name, line string) error {
	f, err := os.OpenFile(filepath.Join(a.dir, name), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	// The leading newline ends a line that a power failure cut off.
	_, err = f.WriteString("\n" + line)
	if err == nil {
		err = f.Sync()
	}
	if e := f.Close(); err == nil {
		err = e
	}
	if err == nil {
		err = disk.SyncDir(a.dir)
	}
	return err
}

// randomSuffix returns 6 hex digits.
func randomSuffix() string {
	var b [3]byte
	rand.Read(b[:]) // never fails
	return hex.EncodeToString(b[:])
}
