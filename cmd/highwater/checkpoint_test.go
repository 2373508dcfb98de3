package main

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestEmptyCheckpointsOfANewBroker(t *testing.T) {
	dir := writeTopic(t)
	for _, name := range []string{cleanerCheckpoint, hwCheckpoint, startCheckpoint} {
		put(t, filepath.Dir(dir), name, nil)
	}
	for _, args := range [][]string{{"why", dir}, {"clean", dir}, {"compare", dir, dir}} {
		status, text := highwater(args...)
		require.Equal(t, exitOK, status, text)
	}
}

func TestOffsetCheckpointEncodings(t *testing.T) {
	dir := writeTopic(t)
	const plain = "0\n1\norders 3 6\n"
	utf16 := "\xff\xfe"
	for _, r := range plain {
		utf16 += string(r) + "\x00"
	}
	for _, content := range []string{plain, "\ufeff" + plain, utf16, "0\r\n1\r\norders 3 6\r\n",
		"0 \n1 \norders 3 6 \n\n", "0\r1\rorders 3 6"} {
		put(t, filepath.Dir(dir), cleanerCheckpoint, []byte(content))
		_, text := highwater("clean", dir)
		require.Contains(t, text, "-dirty 6 from", "%q", content)
	}
}

func TestPartitionFilesWithWindowsLineEndings(t *testing.T) {
	dir := writeTopic(t)
	put(t, dir, "leader-epoch-checkpoint", []byte("0\r\n1\r\n0 0\r\n"))
	put(t, dir, "partition.metadata", []byte("version: 0\r\ntopic_id: WmRCT0ioQruAmlG3Z7R9DA\r\n"))
	for _, command := range []string{"inspect", "clean"} {
		status, text := highwater(command, dir)
		require.Equal(t, exitOK, status, text)
	}
}
