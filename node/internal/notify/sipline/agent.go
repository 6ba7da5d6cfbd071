package sipline

import (
	"cmp"
	"context"
	"log/slog"
	"net/netip"
	"net/url"
	"strings"
	"sync"

	"github.com/emiago/diago"
	"github.com/emiago/diago/media"
	"github.com/emiago/sipgo"
	"github.com/emiago/sipgo/sip"
)

// silenceLibraries discards their logs, which quote whole packets. The loggers are global.
var silenceLibraries = sync.OnceFunc(func() {
	sip.SetDefaultLogger(slog.New(slog.DiscardHandler))
	media.SetDefaultLogger(slog.New(slog.DiscardHandler))
})

func codecs() []media.Codec {
	return []media.Codec{media.CodecAudioAlaw, media.CodecAudioUlaw, media.CodecTelephoneEvent8000}
}

// agent is diago on one socket.
type agent struct {
	*diago.Diago
	socket *socket
	ua     *sipgo.UserAgent
	client *sipgo.Client
	target sip.Uri // the gateway, as requests name it

	mu     sync.RWMutex
	closed bool // a request would open the port again
}

// newAgent returns once the socket is read: before that, a request would try to open its port again.
func (l *Line) newAgent(s *socket) *agent {
	silenceLibraries()
	a := &agent{socket: s, target: sip.Uri{Scheme: "sip", Host: l.cfg.Domain}}
	if l.cfg.Domain == "" {
		a.target.Host, _ = splitAddress(l.cfg.Gateway)
		if port := int(s.gateway.Port()); port != sip.DefaultUdpPort {
			a.target.Port = port
		}
	}
	login, _, _ := strings.Cut(l.cfg.Login, "@")
	// The constructors fail only for options that are not used here.
	a.ua, _ = sipgo.NewUA(sipgo.WithUserAgent(cmp.Or(url.PathEscape(login), l.cfg.ownNumber(), "hive")), sipgo.WithUserAgentHostname(a.target.Host))
	a.client, _ = sipgo.NewClient(a.ua, sipgo.WithClientNAT())
	server, _ := sipgo.NewServer(a.ua)
	a.client.TxRequester = a
	a.Diago = diago.NewDiago(a.ua, diago.WithClient(a.client), diago.WithServer(server),
		diago.WithTransport(diago.Transport{Transport: "udp", BindHost: s.self.Addr().String(), BindPort: int(s.self.Port())}),
		diago.WithMediaConfig(diago.MediaConfig{Codecs: codecs()}),
		diago.WithServerRequestMiddleware(func(next sipgo.RequestHandler) sipgo.RequestHandler {
			return func(req *sip.Request, tx sip.ServerTransaction) {
				defer l.survive()
				next(req, withoutVideo(req, tx))
			}
		}))
	a.HandleFunc(l.takeCall)
	reading := make(chan struct{})
	s.ready = sync.OnceFunc(func() { close(reading) })
	l.reading.Go(func() { _ = server.ServeUDP(s) }) // until the socket is closed
	<-reading
	return a
}

// Request sends every request to the gateway's address. sipgo would follow Contact and Route to any host.
func (a *agent) Request(ctx context.Context, req *sip.Request) (sip.ClientTransaction, error) {
	a.mu.RLock()
	defer a.mu.RUnlock()
	if a.closed {
		return nil, errClosed
	}
	req.SetTransport("UDP")
	if to, _ := netip.ParseAddrPort(req.Destination()); to.Addr() != a.socket.gateway.Addr() || !req.To().Params.Has("tag") {
		req.SetDestination(a.socket.gateway.String())
	}
	req.Laddr = sip.Addr{IP: a.socket.self.Addr().AsSlice(), Port: int(a.socket.self.Port())}
	if req.IsAck() {
		return nil, a.ua.TransportLayer().WriteMsg(req)
	}
	tx, err := a.ua.TransactionLayer().Request(ctx, req)
	if err != nil {
		return nil, err
	}
	return tx, nil
}

func (a *agent) close() {
	a.mu.Lock()
	a.closed = true
	a.mu.Unlock()
	_ = a.ua.Close()
	_ = a.socket.Close()
}

// survive is deferred wherever the libraries work on a packet. They panic on some malformed ones.
func (l *Line) survive() {
	if recover() != nil {
		l.logDropped("malformed")
	}
}

// header returns the values of a header, joined by commas.
func header(msg sip.Message, name string) string {
	var values []string
	for _, h := range msg.GetHeaders(name) {
		values = append(values, h.Value())
	}
	return strings.Join(values, ",")
}
