package main

import (
	"encoding/binary"
	"sync/atomic"
	"time"
)

const maxPadding = 1 << 20 // the largest value_bytes, as in collect/model/client-settings.ts

// padding returns the additional bytes of a write, as an argument of an SQL statement.
func padding(op *Operation) interface{} {
	if op.Padding == 0 {
		return nil
	}
	return paddingBytes(op)
}

// paddingBytes returns new bytes on every call. SQLite does not log a page that an overwrite leaves unchanged, and equal
// rows make a snapshot small.
func paddingBytes(op *Operation) []byte {
	if op.HasConstantPadding {
		return filler[:op.Padding]
	}
	return randomBytes(op.Padding)
}

// wordsTaken starts at the time, so that a second client does not repeat the bytes of the first.
var wordsTaken = uint64(time.Now().UnixNano())

// randomBytes takes the next words of one SplitMix64 sequence. It needs no lock, unlike math/rand.
func randomBytes(length int) []byte {
	words := (length + 7) / 8
	end := atomic.AddUint64(&wordsTaken, uint64(words))
	bytes := make([]byte, 8*words)
	for i := 0; i < words; i++ {
		word := (end - uint64(i)) * 0x9e3779b97f4a7c15
		word = (word ^ word>>30) * 0xbf58476d1ce4e5b9
		word = (word ^ word>>27) * 0x94d049bb133111eb
		binary.LittleEndian.PutUint64(bytes[8*i:], word^word>>31)
	}
	return bytes[:length]
}

// filler is the padding of every write if constant_padding is set.
var filler = func() []byte {
	bytes, state := make([]byte, maxPadding), uint32(2463534242)
	for i := range bytes {
		state ^= state << 13
		state ^= state >> 17
		state ^= state << 5
		bytes[i] = byte(state)
	}
	return bytes
}()
