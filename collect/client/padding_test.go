package main

import (
	"bytes"
	"compress/flate"
	"testing"
)

func compressedSize(t *testing.T, op *Operation, writes int) int {
	var compressed bytes.Buffer
	writer, err := flate.NewWriter(&compressed, flate.BestCompression)
	if err != nil {
		t.Fatal(err)
	}
	for i := 0; i < writes; i++ {
		value := paddingBytes(op)
		if len(value) != op.Padding {
			t.Fatalf("expected %d bytes, received %d", op.Padding, len(value))
		}
		writer.Write(value)
	}
	writer.Close()
	return compressed.Len()
}

func TestEveryWriteHasNewBytes(t *testing.T) {
	if size := compressedSize(t, &Operation{Padding: 1001}, 100); size < 100*1001 {
		t.Errorf("100 values of 1,001 bytes compress to %d bytes", size)
	}
}

func TestConstantPaddingRepeatsItsBytes(t *testing.T) {
	if size := compressedSize(t, &Operation{Padding: 1001, HasConstantPadding: true}, 100); size > 3*1001 {
		t.Errorf("100 equal values of 1,001 bytes compress to %d bytes", size)
	}
}
