package main

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/sim/trace"
	packing "highwater/text/packed"
	"highwater/text/secret"
	"highwater/viz/app"
)

// secretMark is a part of every password of these tests.
const secretMark = "hunter2"

// lineWithSecret draws a line that plays, one that is refused, or a comment.
func lineWithSecret(t *rapid.T) string {
	password := rapid.StringMatching(`[a-zA-Z0-9!%*+/,.:^~-]{0,4}`+secretMark+`[a-z]{0,4}`).
		Draw(t, "password")
	setting := rapid.SampledFrom([]string{"ssl.key.password=%s", `ssl.keystore.password="a %s"`,
		`sasl.jaas.config=(PlainLoginModule required username="app" password="%s";)`,
		`sasl.jaas.config=PlainLoginModule required password="%s";`, "sasl.password=%s",
		"basic.auth.user.info=app:%s", "listener.name.tls.ssl.truststore.password=%s",
		"A->B.producer.ssl.keystore.key=%s", "KAFKA_SSL_KEY_PASSWORD=%s",
		"sasl.oauthbearer.token.endpoint.url=https://app:x%s@login.example/token"}).Draw(t, "name")
	command := rapid.SampledFrom([]string{"producer pay", "consumer billing orders group=g",
		"restart shop", "cluster brokers=1", "configure b1", "prodcer pay", "#",
		"kafka-configs.sh --alter --entity-type brokers --entity-name 1 --add-config"}).
		Draw(t, "command")
	return command + " " + fmt.Sprintf(setting, password)
}

var packedText = regexp.MustCompile(`(?:history|[#&]j|&amp;j)=([\w-]+)`)

// assertNoSecret also looks into the links that an output has.
func assertNoSecret(t assert.TestingT, what, output string) {
	for _, found := range packedText.FindAllStringSubmatch(output, -1) {
		text, err := packing.Unpack(found[1], trace.LinkBytesMax, lesson.BytesMax)
		assert.NoError(t, err, what)
		output += string(text)
	}
	assert.False(t, strings.Contains(output, secretMark), "%s has the secret", what)
}

const beforeSecret = "cluster brokers=1\ntopic orders\nproducer shop\n"

func TestNoOutputOfAFileHasItsSecret(t *testing.T) {
	lines := rapid.Custom(lineWithSecret)
	for seed := range 12 {
		dir, out := t.TempDir(), t.TempDir()
		history := beforeSecret + lines.Example(seed) + "\nproduce shop orders records=(a=1)\n"
		told := "lesson id=own part=replication screen=replicas\nen: Own\n\n" + history +
			"\nsay at=end\nen: Done.\n"
		write := func(name, text string) string {
			require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
			return filepath.Join(dir, name)
		}
		file := write("history.txt", history)
		if seed%2 == 1 {
			history, file = told, write("own.lesson", told)
		}
		post := write("post.md", "# Post\n\nText.\n\n```highwater\n"+history+"```\n")
		for _, args := range [][]string{{"run", file}, {"run", file, "-json"},
			{"run", file, "-steps"}, {"run", post}, {"explain", file},
			{"export", file, "-as", "test", "-o", filepath.Join(out, "test")},
			{"shot", file, "-o", filepath.Join(out, "shot.svg")},
			{"article", post, "-site", "https://book.example/", "-o", filepath.Join(out, "post")},
		} {
			_, printed, errs := runWith(args...)
			assertNoSecret(t, fmt.Sprint(args, history), printed+errs)
		}
		require.NoError(t, filepath.WalkDir(out, func(name string, e fs.DirEntry, err error) error {
			if err == nil && !e.IsDir() {
				var text []byte
				text, err = os.ReadFile(name)
				assertNoSecret(t, name, string(text))
			}
			return err
		}))
	}
}

func TestASessionKeepsNoSecretOfACommandOrALink(t *testing.T) {
	s, err := newSession("", app.Full)
	require.NoError(t, err)
	check := func(t *rapid.T, what string) {
		assertNoSecret(t, what, fmt.Sprint(statusJSON(t, s), s.Link(),
			s.HistoryMarkdown("https://book.example/"), s.History().Timeline.Journal()))
	}
	rapid.Check(t, func(t *rapid.T) {
		line, lines := lineWithSecret(t), link.To(lesson.LinesID)
		require.NoError(t, s.OpenLink(lines.With("history", packing.Pack(beforeSecret)).String()))
		assertNoSecret(t, "the error", fmt.Sprint(s.Do(line)))
		check(t, "a command")
		failure := s.OpenLink(lines.With("history", packing.Pack(beforeSecret+line)).String())
		assertNoSecret(t, "the error", fmt.Sprint(failure))
		check(t, "a history's link")
	})
}

func TestTheAuthorIsToldOfARemovedSecret(t *testing.T) {
	file := filepath.Join(t.TempDir(), "history.txt")
	text := beforeSecret + "producer pay ssl.key.password=" + secretMark + "\n"
	require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
	for _, args := range [][]string{{"run", file}, {"run", file, "-json"}} {
		status, out, errs := runWith(args...)
		require.Zero(t, status, errs)
		assert.Contains(t, out, "A possible secret has been removed from this line", args)
	}
}

func statusJSON(t require.TestingT, s *app.Session) string {
	var text strings.Builder
	require.NoError(t, printJSON(&text, s.Status()))
	return text.String()
}

func TestExplainQuotesALogWithoutItsSecrets(t *testing.T) {
	for _, line := range []string{
		"ERROR Something odd happened with ssl.key.password=" + secretMark,
		"ERROR Something odd happened with magic=" + secretMark,
		"ERROR Something odd happened to '" + secretMark + "' today",
		"ERROR Request to https://app:" + secretMark + "@registry/ids failed",
		"org.apache.kafka.common.config.ConfigException: Invalid value https://app:" + secretMark +
			"@registry for configuration schema.registry.url: no such host",
	} {
		_, text, errs := runWith("explain", line)
		_, object, _ := runWith("explain", line, "-json")
		out := text + errs + object
		assertNoSecret(t, line, out)
		assert.Regexp(t, `…|\[hidden\]`, out, line)
	}
}

func TestAPublicAddressWithACredentialIsRefused(t *testing.T) {
	const address = "https://app:" + secretMark + "@book.example/"
	post, out := filepath.Join(t.TempDir(), "post.md"), filepath.Join(t.TempDir(), "out")
	require.NoError(t, os.WriteFile(post, []byte("# Post\n\nText.\n"), 0o644))
	for _, args := range [][]string{{"article", post, "-site", address, "-o", out},
		{"article", post, "-url", address, "-o", out},
		{"site", "segments", "-url", address, "-o", out}, {"sandbox", post, "-site", address},
	} {
		status, _, errs := runWith(args...)
		assert.Equal(t, exitUsage, status, args)
		assert.Contains(t, errs, "https://"+secret.Hidden+"@book.example/", args)
		assertNoSecret(t, fmt.Sprint(args), errs)
		assert.NoDirExists(t, out, args)
	}
}

func TestNoErrorEchoesTheSecretOfAnArgument(t *testing.T) {
	for _, given := range []string{"https://app:" + secretMark + "@registry.invalid/ids",
		`sasl.jaas.config=PlainLoginModule required username="app" password="` + secretMark + `";`,
	} {
		lines := [][]string{{given}, {"help", given}, {"run", "segments", "-variant", given},
			{"run", "segments", "-until", given}, {"run", "segments", "-lang=" + given},
			{"export", "segments", "-broker", given}, {"why", "-config", given},
			{"why", "-set", given}, {"clean", t.TempDir(), "-set", given}}
		for _, c := range commands() {
			lines = append(lines, []string{c.name, given}, []string{c.name, "-" + given})
		}
		for _, args := range lines {
			_, out, errs := runWith(args...)
			assertNoSecret(t, fmt.Sprint(args, out, errs), out+errs)
		}
		_, _, errs := runWith("export", "segments", "-broker", given)
		assert.Regexp(t, `\[hidden\].*" for flag -broker`, errs)
	}
}
