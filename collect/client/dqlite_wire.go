//go:build !nodqlite

package main

import (
	"encoding/binary"
	"errors"
	"fmt"
	"net"
)

// wire is a connection to a node. It records what go-dqlite's errors can omit: the code of a failure, and whether a
// request was sent completely. It also halves the number of system calls: go-dqlite transfers the header
// and the body of each message separately, and wire transfers them together.
type wire struct {
	net.Conn
	address string
	clock   *Clock
	onClose func()
	frames  frames
	// versionSent is set after the first write, which sends the version of the protocol without a header.
	versionSent bool
	// header is kept here until go-dqlite writes the body of the same message.
	header []byte
	// bodyLeft is the number of bytes of the current body that go-dqlite has yet to write.
	bodyLeft int
	// unread has bytes from the node that go-dqlite has not read yet.
	unread []byte
	buffer [readBufferBytes]byte
	// opened is set once the node has opened the database. Connections that only search for the leader never open the
	// database.
	opened bool

	// sentNs is the time when the attempt sent its first byte. It is reset at the start of each attempt, not at
	// each call of go-dqlite.
	sentNs int64
	// Each statement resets these errors.
	failure  *failure
	writeErr error
	readErr  error
}

func (w *wire) Close() error {
	w.onClose()
	return w.Conn.Close()
}

func (w *wire) clearErrors() { w.failure, w.writeErr, w.readErr = nil, nil, nil }

const (
	wordBytes       = 8
	headerBytes     = 8
	readBufferBytes = 4096
)

// Write keeps a header until its body comes, and sends both together. It records errors, and when the first byte was
// sent.
func (w *wire) Write(bytes []byte) (int, error) {
	if w.versionSent && w.bodyLeft == 0 && len(w.header) == 0 && len(bytes) == headerBytes {
		if w.bodyLeft = int(binary.LittleEndian.Uint32(bytes)) * wordBytes; w.bodyLeft > 0 {
			w.header = append(w.header, bytes...)
			return len(bytes), nil
		}
	} else if w.versionSent {
		w.bodyLeft -= len(bytes)
	}
	w.versionSent = true
	heldBytes := len(w.header)
	message := append(w.header, bytes...)
	w.header = message[:0]
	now := w.clock.Now()
	n, err := w.Conn.Write(message)
	if n > 0 && w.sentNs == 0 {
		w.sentNs = now
	}
	if err != nil {
		w.writeErr = err
	}
	// the header was already reported as written
	if n -= heldBytes; n < 0 {
		n = 0
	}
	return n, err
}

// Read records failures that the node reports, and errors of the connection.
func (w *wire) Read(bytes []byte) (int, error) {
	if len(w.unread) == 0 {
		n, err := w.Conn.Read(w.buffer[:])
		w.unread = w.buffer[:n]
		w.frames.feed(w.unread, func(kind byte, body []byte) {
			switch kind {
			case answerFailure:
				reported := decodeFailure(body)
				w.failure = &reported
			case answerDatabase:
				w.opened = true
			}
		})
		if err != nil {
			w.readErr = err
		}
		if n == 0 {
			return 0, err
		}
	}
	n := copy(bytes, w.unread)
	w.unread = w.unread[n:]
	return n, nil
}

// replyForError turns an error of the current call into a Reply.
func (w *wire) replyForError(err error) Reply {
	switch {
	case err == nil:
		return Reply{}
	case w.failure != nil:
		reason := reasonOfFailure(*w.failure)
		return Reply{
			Reason: reason,
			Error:  fmt.Sprintf("%s (%d)", w.failure.message, w.failure.code),
			Broken: reason != Busy && reason != Refused,
		}
	case w.writeErr != nil:
		return Reply{Reason: Unsent, Error: w.writeErr.Error(), Broken: true}
	case w.readErr != nil:
		var network net.Error
		timedOut := errors.As(w.readErr, &network) && network.Timeout()
		return Reply{Reason: Lost, Error: w.readErr.Error(), TimedOut: timedOut, Broken: true}
	default:
		return Reply{Reason: Lost, Error: err.Error(), Broken: true}
	}
}
