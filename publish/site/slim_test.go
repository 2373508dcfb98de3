package site

import (
	"bytes"
	"encoding/binary"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// TestDataIsLaidOutAlike: whatever the memory, the new segments give it back, and there are few.
func TestDataIsLaidOutAlike(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var memory []byte
		for range rapid.IntRange(0, 6).Draw(t, "pieces") {
			memory = append(memory, make([]byte, rapid.IntRange(0, 3*leastGap).Draw(t, "gap"))...)
			memory = append(memory, rapid.SliceOfN(rapid.Byte(), 0, 90).Draw(t, "bytes")...)
		}
		body := writeData(memory)
		got, err := readData(body)
		require.NoError(t, err)
		require.True(t, bytes.Equal(bytes.TrimRight(memory, "\x00"), got))
		count, _ := binary.Uvarint(body)
		require.LessOrEqual(t, count, uint64(7))
	})
}

// FuzzSlim: what is no program of the linker is refused in words and never changed halfway.
func FuzzSlim(f *testing.F) {
	f.Add([]byte(wasmHeader))
	f.Add([]byte(wasmHeader + "\x0b\x07\x01\x00\x41\x08\x0b\x01x"))
	f.Add([]byte(wasmHeader + "\x0b\x02\xff\x01"))
	tab := make([]byte, 200)
	copy(tab, tabMagic)
	tab[tabCount], tab[tabUnits], tab[tabByPC], tab[tabFunctions] = 1, 72, 80, 90
	data := writeData(tab)
	f.Add(append([]byte(wasmHeader+"\x0b"), append(binary.AppendUvarint(nil, uint64(len(data))),
		data...)...))
	f.Fuzz(func(t *testing.T, program []byte) {
		light, err := slim(program)
		if err != nil {
			require.Nil(t, light)
			return
		}
		_, err = readSections(light)
		require.NoError(t, err)
	})
}
