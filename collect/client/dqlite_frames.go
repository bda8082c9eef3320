//go:build !nodqlite

package main

import (
	"bytes"
	"encoding/binary"
)

// Types of answers in dqlite's wire protocol (https://dqlite.io/docs/reference/wire-protocol).
const (
	answerFailure  = 0
	answerDatabase = 4
)

// frames splits the bytes from a node into messages. A message has a header of 8 bytes and a body. The header begins
// with the length of the body in words of 8 bytes, followed by the type.
type frames struct {
	header       [8]byte
	headerFilled int
	bodyLeft     int
	body         []byte // only kept for failures
}

// feed adds bytes, and calls onMessage for each message that is now complete.
func (f *frames) feed(bytes []byte, onMessage func(kind byte, body []byte)) {
	for len(bytes) > 0 {
		if f.headerFilled < len(f.header) {
			n := copy(f.header[f.headerFilled:], bytes)
			f.headerFilled += n
			bytes = bytes[n:]
			if f.headerFilled < len(f.header) {
				return
			}
			f.bodyLeft = int(binary.LittleEndian.Uint32(f.header[:])) * wordBytes
			f.body = f.body[:0]
		}
		n := f.bodyLeft
		if n > len(bytes) {
			n = len(bytes)
		}
		if f.header[4] == answerFailure {
			f.body = append(f.body, bytes[:n]...)
		}
		f.bodyLeft -= n
		bytes = bytes[n:]
		if f.bodyLeft == 0 {
			f.headerFilled = 0
			onMessage(f.header[4], f.body)
		}
	}
}

type failure struct {
	code    uint64
	message string
}

// decodeFailure reads the code and the text of a failure from the end of the body. If a query fails late, the body
// begins with columns and rows. The text is padded with zeros.
func decodeFailure(body []byte) failure {
	trimmed := bytes.TrimRight(body, "\x00")
	textStart := bytes.LastIndexByte(trimmed, 0) + 1
	if textStart < 8 {
		return failure{message: "the answer is incomplete"}
	}
	return failure{code: binary.LittleEndian.Uint64(body[textStart-8:]), message: string(trimmed[textStart:])}
}
