package main

// filler has the bytes for padding. They look random (Marsaglia's xorshift), so that compression would not make them
// smaller.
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

const maxPadding = 1 << 20 // the largest value_bytes, as in collect/model/client-settings.ts

func padding(op *Operation) interface{} {
	if op.Padding == 0 {
		return nil
	}
	return filler[:op.Padding]
}
