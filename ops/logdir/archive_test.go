package logdir

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"io"
	"slices"
	"testing"
	"testing/fstest"
	"testing/iotest"

	"github.com/stretchr/testify/require"

	"highwater/ops/inspect"
)

const segmentEntry = "t-0/00000000000000000000.log"

// tarball returns a tar.gz with one header and no content.
func tarball(t *testing.T, h tar.Header) []byte {
	var out bytes.Buffer
	z := gzip.NewWriter(&out)
	require.NoError(t, tar.NewWriter(z).WriteHeader(&h))
	_, err := z.Write(make([]byte, 10240))
	require.NoError(t, err)
	require.NoError(t, z.Close())
	return out.Bytes()
}

func fromBytes(p []byte) (*Source, error) {
	return FromFiles([]inspect.File{{Name: "a.tgz", Size: int64(len(p)), Data: bytes.NewReader(p)}})
}

func TestBadArchivesAreRejected(t *testing.T) {
	corrupt := tarball(t, tar.Header{Name: segmentEntry})
	corrupt[len(corrupt)-6]++
	for want, archive := range map[string][]byte{
		"8 GiB for one file": tarball(t, tar.Header{Name: segmentEntry, Size: 10 << 30}),
		"unexpected EOF":     tarball(t, tar.Header{Name: segmentEntry, Size: 1 << 20}),
		"is a link":          tarball(t, tar.Header{Name: segmentEntry, Typeflag: tar.TypeLink}),
		"no segment files":   tarball(t, tar.Header{Name: "empty/"}),
		"checksum":           corrupt,
	} {
		_, err := fromBytes(archive)
		require.ErrorContains(t, err, want)
	}
	_, err := (&spool{used: spoolMax}).store(bytes.NewReader([]byte{1}))
	require.ErrorIs(t, err, errSpoolFull)
}

func TestEntryNamesStayInsideTheArchive(t *testing.T) {
	for _, prefix := range []string{"./", "/", "../../", `..\`} {
		s, err := fromBytes(tarball(t, tar.Header{Name: prefix + segmentEntry}))
		require.NoError(t, err)
		require.Equal(t, "a.tgz/t-0", s.Dirs[0].Path)
	}
}

func TestPreallocatedSpaceIsNotStored(t *testing.T) {
	var s spool
	defer s.close()
	content := slices.Concat([]byte("head"), make([]byte, 2*blockSize), []byte("tail\x00"))
	stored, err := s.store(bytes.NewReader(content))
	require.NoError(t, err)
	require.EqualValues(t, 12, s.used)
	read, err := io.ReadAll(iotest.HalfReader(io.NewSectionReader(stored, 0, 1<<30)))
	require.NoError(t, err)
	require.True(t, bytes.Equal(content, read))
}

func TestEachLimitIsNamed(t *testing.T) {
	var packed bytes.Buffer
	w := tar.NewWriter(&packed)
	require.NoError(t, w.AddFS(fstest.MapFS{"0.log": {Data: []byte("data")}}))
	require.NoError(t, w.Close())
	f := inspect.File{Name: "a.tar", Size: int64(packed.Len()),
		Data: bytes.NewReader(packed.Bytes())}
	for want, u := range map[string]unpacker{
		"200000 entries":                      {entries: entriesMax},
		"64 GiB including preallocated space": {size: unpackedMax - 1},
		"8 GiB of data":                       {spool: &spool{used: spoolMax - 1}},
	} {
		_, err := u.unpack(f)
		require.ErrorContains(t, err, "exceeds the limit of "+want+" at 0.log")
	}
}

func TestADirectoryThatCannotBeListedIsAnError(t *testing.T) {
	s, err := FromFiles([]inspect.File{{Name: "kafka/t-1/", Fault: "NotReadableError"},
		{Name: "kafka/" + segmentEntry, Data: bytes.NewReader(nil)}})
	require.NoError(t, err)
	require.Len(t, s.Dirs, 2)
	require.NoError(t, new(Checker).Summarize(s.Dirs[0]).Err)
	require.EqualError(t, new(Checker).Summarize(s.Dirs[1]).Err,
		"kafka/t-1: NotReadableError")
}
