package wire

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
)

// MaxFrame is the maximum length of a frame in bytes: a batch of 256 entries of maximum length.
const MaxFrame = 256*MaxEntry + 64<<10

// WriteFrame writes v as one frame: its length in four bytes, big-endian, and its CBOR. It calls Write once, so that
// frames of several writers do not mix and a small one is sent as one packet.
func WriteFrame(w io.Writer, v any) error {
	var b bytes.Buffer
	b.Write(make([]byte, 4))
	if err := Canonical.NewEncoder(&b).Encode(v); err != nil {
		return fmt.Errorf("encode frame: %w", err)
	}
	n := b.Len() - 4
	if n > MaxFrame {
		return fmt.Errorf("frame of %d bytes: at most %d fit", n, MaxFrame)
	}
	binary.BigEndian.PutUint32(b.Bytes(), uint32(n))
	_, err := w.Write(b.Bytes())
	return err
}

// ReadFrame reads one frame of at most MaxFrame bytes into v. It returns io.EOF at the end of the stream and
// io.ErrUnexpectedEOF within a frame. After an error that wraps ErrMalformed the stream is unusable.
func ReadFrame(r *bufio.Reader, v any) error { return ReadFrameMax(r, v, MaxFrame) }

// ReadFrameMax is ReadFrame with another limit, for peers that have not authenticated and for protocols with short
// frames.
func ReadFrameMax(r *bufio.Reader, v any, limit int) error {
	var head [4]byte
	if _, err := io.ReadFull(r, head[:]); err != nil {
		return err
	}
	n := int64(binary.BigEndian.Uint32(head[:]))
	if n > int64(limit) {
		return fmt.Errorf("%w: frame of %d bytes, at most %d are taken", ErrMalformed, n, limit)
	}
	b, err := readBody(r, int(n))
	if err == io.EOF {
		return io.ErrUnexpectedEOF
	}
	if err != nil {
		return err
	}
	if err := Strict.Unmarshal(b, v); err != nil { // copies what it keeps
		return fmt.Errorf("%w: frame: %w", ErrMalformed, err)
	}
	return nil
}

// readBody returns the next n bytes. They are valid until r is read again.
func readBody(r *bufio.Reader, n int) ([]byte, error) {
	if n > r.Size() {
		var b bytes.Buffer // grows as data arrives: a length alone must not allocate memory
		_, err := io.CopyN(&b, r, int64(n))
		return b.Bytes(), err
	}
	b, err := r.Peek(n)
	if err == nil {
		_, err = r.Discard(n)
	}
	return b, err
}
