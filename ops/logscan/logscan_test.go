package logscan

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/klauspost/compress/zstd"
	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"

	"highwater/ops/archive"
)

func sample(t testing.TB, name string) string {
	data, err := os.ReadFile("testdata/" + name)
	require.NoError(t, err)
	return string(data)
}

func scan(t *testing.T, text string) Report {
	s := New()
	require.NoError(t, s.Read("log", strings.NewReader(text)))
	return s.Report()
}

func counts(r Report) (out []string) {
	for _, f := range r.Findings {
		out = append(out, fmt.Sprint(f.Count, " ", f.Key))
	}
	return out
}

func gzipped(t *testing.T, text string) string {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	_, err := w.Write([]byte(text))
	require.NoError(t, err)
	require.NoError(t, w.Close())
	return b.String()
}

const segmentBytes = "\x00\x00\x3a\x00\x00\x02"

// archived packs a log and a binary file.
func archived(t *testing.T, format, log string) string {
	var b bytes.Buffer
	var w interface {
		AddFS(fs.FS) error
		Close() error
	} = tar.NewWriter(&b)
	if format == "zip" {
		w = zip.NewWriter(&b)
	}
	require.NoError(t, w.AddFS(fstest.MapFS{
		"logs/server.log": {Data: []byte(log)}, "0.log": {Data: []byte(segmentBytes)}}))
	require.NoError(t, w.Close())
	return b.String()
}

func eachLine(format, text string) string {
	var b strings.Builder
	for line := range strings.Lines(text) {
		fmt.Fprintf(&b, format, line)
	}
	return b.String()
}

func TestEveryFormOfALogGivesTheSameFindings(t *testing.T) {
	log := sample(t, "server.txt")
	wide, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(log)
	require.NoError(t, err)
	unmarked, err := unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM).NewEncoder().String(log)
	require.NoError(t, err)
	encoder, err := zstd.NewWriter(nil)
	require.NoError(t, err)
	for name, text := range map[string]string{
		"plain":           log,
		"BOM and CRLF":    "\ufeff" + strings.ReplaceAll(log, "\n", "\r\n"),
		"no-break spaces": strings.ReplaceAll(log, " ", "\u00a0"),
		"after rotation":  strings.Repeat("\x00", 5000) + log,
		"UTF-16":          wide,
		"UTF-16, no mark": unmarked,
		"a stray zero":    strings.Replace(log, "\n", "\x00\n", 1),
		"blank lines":     strings.ReplaceAll(log, "\n[", "\n\n\n\n["),
		"gzipped UTF-16":  gzipped(t, wide),
		"bzip2":           sample(t, "server.txt.bz2"),
		"xz":              sample(t, "server.txt.xz"),
		"zstd":            string(encoder.EncodeAll([]byte(log), nil)),
		"zip":             archived(t, "zip", gzipped(t, log)),
		"tar.gz":          gzipped(t, archived(t, "tar", log)),
		"wrapped":         sample(t, "wrapped.txt"),
		"compose":         eachLine("\x1b[36mkafka-1 |\x1b[0m %s", log),
		"JSON export":     sample(t, "events.json"),
		"JSON lines":      eachLine(`{"log":%q,"stream":"stdout"}`+"\n", log),
		"long JSON line": "[" + strings.Repeat(`{"message":"INFO all is well"},`, 9000) +
			eachLine(`{"message":%q},`, log) + "{}]",
	} {
		r := scan(t, text)
		require.Equal(t, []string{"3 directory-failed", "1 sequence-gap", "1 isr-shrinks"},
			counts(r), name)
		require.Equal(t, []string{"disk-full"}, r.Findings[0].LikelyCauses(), name)
		require.Equal(t, "12", r.Findings[1].Number("incoming"), name)
		require.Empty(t, r.Unrecognised, name)
	}
}

func TestTheExceptionNamesTheCause(t *testing.T) {
	f := scan(t, sample(t, "denied.txt")).Findings[0]
	require.Equal(t, []string{"file-access"}, f.LikelyCauses())
	require.Contains(t, f.RootCause, "AccessDeniedException")
}

func TestAWrapperGivesWayToItsCause(t *testing.T) {
	const wrapper = "KafkaException: Cannot execute transactional method because we are in an " +
		"error state\n\tat errors.ProducerFencedException.<init>(ProducerFencedException.java:1)\n"
	require.Equal(t, []string{"1 producer-error-state"}, counts(scan(t, wrapper)))
	require.Equal(t, []string{"1 acl-missing"},
		counts(scan(t, wrapper+"Caused by: errors.ClusterAuthorizationException")))
	require.Equal(t, []string{"1 foreign-directory", "1 recovery"},
		counts(scan(t, sample(t, "fatal.txt"))))
}

func TestAFlattenedStackTraceKeepsItsMessage(t *testing.T) {
	require.Equal(t, []string{"1 transaction-misused"},
		counts(scan(t, "Operation not valid in state Ready, at Shop.Commit() at Shop.Main()")))
}

func TestUnrecognisedErrorsAreListed(t *testing.T) {
	r := scan(t, `10:01 ERROR Plugin 1 failed
10:02 INFO No ERROR here
10:03 ERROR Plugin 2 failed
com.example.PluginException: no licence
{"msg":"giving up","level":"fatal"}`)
	require.Equal(t, []Unrecognised{
		{Location{"log", 1, "10:01 ERROR Plugin 1 failed"}, 2},
		{Location{"log", 4, "com.example.PluginException: no licence"}, 1},
		{Location{"log", 5, "FATAL giving up"}, 1},
	}, r.Unrecognised)
}

func TestTheLastErrorSurvivesAFlood(t *testing.T) {
	var log strings.Builder
	for i := range 2 * maxUnrecognised {
		fmt.Fprintf(&log, "ERROR user %c\n", '一'+i)
	}
	r := scan(t, log.String()+"FATAL the end")
	require.Equal(t, 2*maxUnrecognised+1, r.UnrecognisedLines)
	require.Equal(t, "FATAL the end", r.Unrecognised[maxUnrecognised].Text)
}

func TestUnreadInputIsNamed(t *testing.T) {
	require.Equal(t, []string{"log/0.log"}, scan(t, archived(t, "zip", "")).Skipped)
	nested := "text"
	for range archive.DepthMax + 1 {
		nested = gzipped(t, nested)
	}
	for problem, text := range map[string]string{
		"not a text log":        segmentBytes,
		"cannot decompress":     "\x1f\x8bnot so",
		"unexpected EOF":        gzipped(t, sample(t, "server.txt"))[:400],
		"levels of archives":    nested,
		"line 1 exceeds 64 MiB": strings.Repeat("x", maxLine+1),
	} {
		require.ErrorContains(t, New().Read("log", strings.NewReader(text)), problem)
	}
}

func FuzzRead(f *testing.F) {
	for _, name := range []string{"events.json", "wrapped.txt", "fatal.txt"} {
		f.Add(sample(f, name))
	}
	f.Fuzz(func(t *testing.T, text string) {
		s := New()
		if s.Read("", strings.NewReader(text)) == nil {
			for _, found := range s.Report().Findings {
				require.LessOrEqual(t, found.Line, s.Report().Lines)
			}
		}
	})
}

// BenchmarkRead scans a log in which a quarter of the lines are errors and their stack traces.
func BenchmarkRead(b *testing.B) {
	block := sample(b, "server.txt") + strings.Repeat("[2025-06-15 10:00:04,311] INFO [Partition "+
		"orders-3 broker=1] Log loaded for partition orders-3 with initial high watermark 500 "+
		"(kafka.cluster.Partition)\n", 17) +
		strings.Repeat("\tlog.cleaner.min.cleanable.ratio = 0.5\n", 30)
	for _, megabytes := range []int{10, 100} {
		b.Run(fmt.Sprint(megabytes, "MB"), func(b *testing.B) {
			log := strings.Repeat(block, megabytes*1e6/len(block))
			b.SetBytes(int64(len(log)))
			for b.Loop() {
				require.NoError(b, New().Read("", strings.NewReader(log)))
			}
		})
	}
}

func TestJSONValueWithoutItsOpeningQuote(t *testing.T) {
	r := scan(t, `{"message":"Send failed","broker":HOST","error":"NOT_ENOUGH_REPLICAS"}`)
	require.Len(t, r.Findings, 1)
	require.Equal(t, "too-few-in-sync", r.Findings[0].Key)
}

func TestATransientErrorThatStopsTheBrokerComesFirst(t *testing.T) {
	r := scan(t, `INFO Recovering unflushed segment 0
INFO Recovering unflushed segment 9
ERROR Exiting Kafka due to fatal exception
org.apache.kafka.common.errors.DuplicateBrokerRegistrationException: id 1`)
	require.Equal(t, []string{"1 broker-id-taken", "2 recovery"}, counts(r))
	first := r.Findings[0]
	require.Equal(t, "stuck", first.Weight.String())
	require.Len(t, first.Related, 1)
	require.Equal(t, "startup-failed", first.Related[0].Key)
}

func TestStartUpMessagesDoNotHideAFailure(t *testing.T) {
	startUp := strings.Repeat(`INFO Found no committed offset for partition orders-0
INFO The loader is still catching up because we have loaded up to offset -1
`, 3)
	r := scan(t, startUp+"ERROR Error occurred while reading the remote data for orders-0")
	require.Equal(t, []string{"1 remote-read-failed", "3 metadata-catching-up", "3 position-reset"},
		counts(r))
}

func TestAnErrorThatIsFatalToTheProducerIsNotTransient(t *testing.T) {
	r := scan(t, "INFO Transiting to fatal error state due to InvalidTxnStateException")
	require.Equal(t, "stuck", r.Findings[0].Weight.String())
}

func TestAFindingNamesTheFailedOperation(t *testing.T) {
	const appendFailed = "ERROR Error processing append operation on partition orders-0"
	for log, want := range map[string]string{
		appendFailed: "request-failed append",
		appendFailed + "\nNotEnoughReplicasException: ISR":         "too-few-in-sync append",
		"ERROR Error while flushing log for orders-0 in dir /data": "directory-failed flush",
		"Failed to acquire transactional PID from broker 0: Broker: Request timed out": "" +
			"request-timed-out init-producer",
		"NOT_ENOUGH_REPLICAS": "too-few-in-sync ",
		appendFailed + "\nINFO Rolled new log segment at offset 5 in 1 ms.": "" +
			"request-failed append",
	} {
		first := scan(t, log).Findings[0]
		require.Equal(t, want, first.Key+" "+first.Operation, log)
	}
}

func TestAnErrorThatTheClientCallsFatalIsNotTransient(t *testing.T) {
	for line, want := range map[string]string{
		"Broker: Not leader for partition":                            "passing",
		"|FATAL|rdkafka#producer-1| Broker: Not leader for partition": "stuck",
		"KafkaJSNumberOfRetriesExceeded: The request timed out":       "stuck",
		"Fatal error: Local: Message timed out":                       "loss",
	} {
		require.Equal(t, want, scan(t, line).Findings[0].Weight.String(), line)
	}
}

func TestAWrapperAlsoExplainsTheExceptionInItsLine(t *testing.T) {
	task := scan(t, "ERROR Task threw an uncaught and unrecoverable exception. KafkaException: "+
		"Cannot execute transactional method because we are in an error state").Findings[0]
	require.Equal(t, "connect-task-failed", task.Key)
	require.Len(t, task.Related, 1)
	require.Equal(t, "producer-error-state", task.Related[0].Key)
}
