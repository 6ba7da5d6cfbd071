package bench

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"strconv"
	"strings"
	"sync"
	"time"
)

// natsConn is a connection to a nats-server, with as much of its text protocol as the benchmark needs: the client
// library would go into every station's program for it.
type natsConn struct {
	conn    net.Conn
	inbox   string
	done    chan struct{}
	writeMu sync.Mutex

	mu      sync.Mutex
	lastID  int
	deliver map[string]func(natsMessage) // by the id of the subscription
	answers map[string]chan []byte       // by the subject that the answer goes to
	err     error                        // why the connection ended
}

type natsMessage struct {
	body []byte
	at   time.Time
}

const inboxID = "0" // the subscription that gets all answers

func dialNATS(ctx context.Context, addr string) (*natsConn, error) {
	var d net.Dialer
	conn, err := d.DialContext(ctx, "tcp", addr)
	if err != nil {
		return nil, err
	}
	c := &natsConn{conn: conn, inbox: "_INBOX." + strings.ReplaceAll(conn.LocalAddr().String(), ".", "-"), done: make(chan struct{}), deliver: map[string]func(natsMessage){}, answers: map[string]chan []byte{}}
	in := bufio.NewReader(conn)
	if _, err := in.ReadString('\n'); err != nil { // INFO, whatever it says
		return nil, errors.Join(err, conn.Close())
	}
	if err := c.write("CONNECT {\"verbose\":false}\r\nSUB " + c.inbox + ".* " + inboxID + "\r\n"); err != nil {
		return nil, errors.Join(err, conn.Close())
	}
	go func() {
		defer close(c.done)
		err := c.read(in)
		c.mu.Lock()
		defer c.mu.Unlock()
		c.err = err
		for _, to := range c.answers {
			close(to)
		}
		clear(c.answers)
	}()
	return c, nil
}

func (c *natsConn) close() {
	_ = c.conn.Close()
	<-c.done
}

func (c *natsConn) write(text string) error {
	c.writeMu.Lock()
	defer c.writeMu.Unlock()
	_, err := io.WriteString(c.conn, text)
	return err
}

func (c *natsConn) read(in *bufio.Reader) error {
	for {
		line, err := in.ReadString('\n')
		if err != nil {
			return err
		}
		switch f := strings.Fields(line); {
		case len(f) == 0:
		case f[0] == "PING":
			if err := c.write("PONG\r\n"); err != nil {
				return err
			}
		case f[0] == "-ERR":
			return errors.New("nats-server: " + strings.TrimSpace(line))
		case f[0] == "MSG" && len(f) >= 4: // subject, subscription, perhaps where to answer, size
			size, err := strconv.Atoi(f[len(f)-1])
			if err != nil || size < 0 || size > maxMessage {
				return fmt.Errorf("nats-server sent %q", line)
			}
			body := make([]byte, size+len("\r\n"))
			if _, err := io.ReadFull(in, body); err != nil {
				return err
			}
			c.take(f[1], f[2], natsMessage{body: body[:size], at: time.Now()})
		}
	}
}

func (c *natsConn) take(subject, id string, m natsMessage) {
	c.mu.Lock()
	deliver, answer := c.deliver[id], c.answers[subject]
	delete(c.answers, subject)
	c.mu.Unlock()
	if deliver != nil {
		deliver(m)
	}
	if answer != nil {
		answer <- m.body
	}
}

// subscribe calls deliver for each message of a subject. deliver must not block.
func (c *natsConn) subscribe(subject string, deliver func(natsMessage)) error {
	c.mu.Lock()
	c.lastID++
	id := strconv.Itoa(c.lastID)
	c.deliver[id] = deliver
	c.mu.Unlock()
	return c.write("SUB " + subject + " " + id + "\r\n")
}

// unsubscribe ends all subscriptions but that for answers.
func (c *natsConn) unsubscribe() error {
	c.mu.Lock()
	var text strings.Builder
	for id := range c.deliver {
		text.WriteString("UNSUB " + id + "\r\n")
	}
	clear(c.deliver)
	c.mu.Unlock()
	return c.write(text.String())
}

func (c *natsConn) publish(subject, answerTo, body string) error {
	return c.write(fmt.Sprintf("PUB %s %s %d\r\n%s\r\n", subject, answerTo, len(body), body))
}

// request publishes a message and waits for the answer.
func (c *natsConn) request(ctx context.Context, subject, body string) ([]byte, error) {
	answer := make(chan []byte, 1)
	c.mu.Lock()
	if c.err != nil {
		defer c.mu.Unlock()
		return nil, c.err
	}
	c.lastID++
	to := c.inbox + "." + strconv.Itoa(c.lastID)
	c.answers[to] = answer
	c.mu.Unlock()
	if err := c.publish(subject, to, body); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, reachTimeout)
	defer cancel()
	select {
	case b, ok := <-answer:
		if !ok {
			return nil, errors.New("the connection to nats-server ended")
		}
		return b, nil
	case <-ctx.Done():
		return nil, fmt.Errorf("nats-server did not answer on %s: %w", subject, ctx.Err())
	}
}
