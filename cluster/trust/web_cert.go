package trust

import (
	"bufio"
	"context"
	"fmt"
	"net"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
)

// ProtoWeb requests the certificate that a station shows to browsers. Only stations that can issue one accept it.
const ProtoWeb = "hive-web/1"

const (
	webCertVersion  = 1
	webCertTimeout  = 15 * time.Second // a whole exchange, over a slow link
	maxWebCertFrame = 64 << 10         // bytes of either frame: some certificates and a key
)

// WebCertRequest asks for a certificate.
type WebCertRequest struct {
	Version uint64 `cbor:"1,keyasint"`
	Request []byte `cbor:"2,keyasint,omitempty"` // PKCS #10, DER; empty: only the root is wanted
	Leaf    []byte `cbor:"3,keyasint,omitempty"` // the certificate in use now, DER
	// Identity asks for a new certificate for the mesh instead. Earlier programs refuse a request with this field.
	Identity bool `cbor:"4,keyasint,omitempty"`
}

// WebCertResponse is the answer. If it has neither a chain nor an error, the certificate in use is still good.
type WebCertResponse struct {
	Version uint64   `cbor:"1,keyasint"`
	Error   string   `cbor:"2,keyasint,omitempty"` // for the log of the station that asked
	Chain   [][]byte `cbor:"3,keyasint,omitempty"` // DER, the station's own first
	Key     []byte   `cbor:"4,keyasint,omitempty"` // PKCS #8, of a public certificate that a centre got for the station
	Root    *WebRoot `cbor:"5,keyasint,omitempty"` // of the county's web authority, where it has one
	// Identity is the station's certificate for the mesh with a new lifetime, DER.
	Identity []byte `cbor:"6,keyasint,omitempty"`
}

// HandleWebCerts answers stations that request a certificate.
func (p *Port) HandleWebCerts(answer func(alerts.StationID, WebCertRequest) WebCertResponse) {
	p.Handle(ProtoWeb, func(peer alerts.StationID, c net.Conn) {
		defer c.Close()
		var req WebCertRequest
		if c.SetDeadline(time.Now().Add(webCertTimeout)) != nil || wire.ReadFrameMax(bufio.NewReader(c), &req, maxWebCertFrame) != nil {
			return
		}
		resp := WebCertResponse{Error: fmt.Sprintf("version %d of asking for certificates is not spoken here", req.Version)}
		if req.Version == webCertVersion {
			resp = answer(peer, req)
		}
		resp.Version = webCertVersion
		_ = wire.WriteFrame(c, resp) // on an error the station asks again
	})
}

// RequestWebCert requests this station's certificate from the station want at addr.
func (p *Port) RequestWebCert(ctx context.Context, addr string, want alerts.StationID, req WebCertRequest) (WebCertResponse, error) {
	ctx, cancel := context.WithTimeout(ctx, webCertTimeout)
	defer cancel()
	var resp WebCertResponse
	c, err := p.Dial(ctx, ProtoWeb, addr, want)
	if err != nil {
		return resp, err
	}
	defer c.Close()
	defer context.AfterFunc(ctx, func() { c.Close() })()
	req.Version = webCertVersion
	if err := wire.WriteFrame(c, req); err != nil {
		return resp, err
	}
	return resp, wire.ReadFrameMax(bufio.NewReader(c), &resp, maxWebCertFrame)
}
