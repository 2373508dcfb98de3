package box

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/ops/advice"
	"highwater/text/amount"
	"highwater/text/i18n"
)

// adviceText is a block of assets/explain.txt or assets/symptoms.txt, with its references to
// procedures and documentation unresolved.
type adviceText struct{ en, ru string }

const sourceSuffix = ".source"

func adviceTexts() map[string]adviceText {
	texts := map[string]adviceText{}
	for block := range strings.SplitSeq(assets.Explained+"\n\n"+assets.Symptoms, "\n\n") {
		lines := strings.Split(strings.TrimSpace(block), "\n")
		key, _, _ := strings.Cut(lines[0], " ")
		if key == "#" {
			continue
		}
		var text adviceText
		for _, line := range lines[1:] {
			switch lang, words, _ := strings.Cut(line, ": "); lang {
			case "en":
				text.en = words
			case "ru":
				text.ru = words
			default:
				text = adviceText{en: words, ru: words}
			}
		}
		texts[key] = text
	}
	return texts
}

// adviceFor returns the meaning and the remedy of a message.
func adviceFor(t *testing.T, texts map[string]adviceText, message string) adviceText {
	t.Helper()
	f := paste(t, message).log.lead()
	said := texts["explain.kind-"+f.Key]
	for _, key := range f.RemediesFor(f.LikelyCauses()[0]) {
		remedy := texts["explain.remedy-"+key]
		said.en += " " + remedy.en
		said.ru += " " + remedy.ru
	}
	return said
}

// expectation is a pattern for each language. It names references by their placeholders.
type expectation struct{ rule, en, ru string }

func (e expectation) check(t *testing.T, text adviceText) {
	t.Helper()
	assert.Regexp(t, e.en, text.en, e.rule)
	assert.Regexp(t, e.ru, text.ru, e.rule)
}

func inBoth(rule, pattern string) expectation {
	return expectation{rule: rule, en: pattern, ru: pattern}
}

const (
	corruptBatch = "CorruptRecordException: Record is corrupt (stored crc = 1, computed crc = 2)"
	noReplica    = "NoReplicaOnlineException: No replica for partition [orders,0] is alive"
	cutSegment   = "WARN Found invalid messages in log segment /data/t-0/0.log at byte offset 9."
)

func TestTheAdviceOnAMessageKeepsTheRecords(t *testing.T) {
	texts := adviceTexts()
	for _, c := range []struct {
		message string
		expectation
	}{
		{noReplica, inBoth("an offline partition has an empty ISR",
			"`Elr`.*`LastKnownElr`.*procedure-elect-unclean")},
		{noReplica, expectation{"an empty broker erases the other replicas",
			"Do not start it with an empty disk", "Не запускайте его с пустым диском"}},
		{"LEADER_NOT_AVAILABLE", expectation{"the old ID needs the old data",
			"old ID only with its data", "только вместе с данными"}},
		{failedDelete + "/data\nIOException: Input/output error",
			inBoth("a new disk is empty", "procedure-replace-broker")},
		{"No readable meta.properties files found.",
			inBoth("a formatted disk is empty", "procedure-replace-broker")},
		{"Records of partition t-0 can not be deleted due to the configured policy",
			inBoth("adding delete turns retention on", "retention.*procedure-delete-records")},
		{"WARN [ReplicaFetcher replicaId=2] Partition orders-0 marked as failed",
			inBoth("a stopped follower can stay eligible", "compare.*procedure-rebuild-replica")},
		{corruptBatch, expectation{"a damaged leader is copied again, and keeps its indexes",
			"the leader or a follower.*procedure-rebuild-replica.*Leave the indexes in place",
			"лидер или фолловер.*procedure-rebuild-replica.*Не трогайте индексы"}},
		{cutSegment, expectation{"a hole is not fetched again",
			"never a hole.*procedure-rebuild-replica} now",
			"но не пропуск.*сразу.*procedure-rebuild-replica"}},
		{"OffsetOutOfRangeException: Offsets out of range with no configured reset policy",
			expectation{"a reset leaves healthy partitions alone",
				"Only that partition.*procedure-reset-offsets",
				"только этой партиции.*procedure-reset-offsets"}},
		{"INFO Custom metadata size 1000 exceeds configured limit 128. Copying will be stopped",
			expectation{"retention keeps what is not uploaded",
				"no retention setting frees", "никакая настройка retention не удалит"}},
		{failedDelete + "/data\nIOException: No space left on device",
			inBoth("a moved replica can stay eligible", "procedure-rebuild-in-place")},
		{"INCONSISTENT_TOPIC_ID",
			inBoth("a moved replica can stay eligible", "procedure-rebuild-in-place")},
	} {
		c.check(t, adviceFor(t, texts, c.message))
	}
}

func TestTheAdviceFitsKafka4(t *testing.T) {
	texts := adviceTexts()
	controllersFile := expectation{"the tools take the controller's defaults",
		"`default.replication.factor`.* controllers", "`default.replication.factor`.* контроллеров"}
	deprecated := expectation{"log.cleaner.enable is on its way out",
		"Remove `log.cleaner.enable`, which is deprecated", "`log.cleaner.enable`, устаревшую"}
	for key, want := range map[string]expectation{
		"symptoms.new-broker-id.cure": {"an empty broker erases the other replicas",
			"only if it still has its data.*elect-unclean.*only then.*{procedure-replace-broker",
			"только если сохранились данные.*elect-unclean.*только затем.*replace-broker"},
		"symptoms.last-in-sync.cure": {"an empty broker erases the other replicas",
			"`Elr`.*only with \\w+ data", "`Elr`.*только с \\S+ данными"},
		"symptoms.emptying.cure": inBoth("adding delete turns retention on",
			"procedure-delete-records"),
		"explain.kind-remote-snapshot-missing": {"retention keeps what is not uploaded",
			"retention does not delete", "retention не удаляет"},
		"symptoms.setting-applied":       controllersFile,
		"symptoms.default-replicas.cure": controllersFile,
		"symptoms.not-in-effect": inBoth("a dynamic default wins over the file",
			"`min.insync.replicas`"),
		"symptoms.not-in-effect.cure": inBoth("it shows that default", "--entity-default"),
		"symptoms.cleaner-off.cure":   deprecated,
		"explain.remedy-cleaner-on":   deprecated,
		"explain.remedy-setting-name": inBoth("librdkafka has it for share consumers",
			"`max.poll.records`.*share"),
		"explain.remedy-fetch-size": {"the first batch comes whole",
			`^Since 0\.10\.1.*neither a Java consumer`, `^С версии 0\.10\.1.*ни Java-консьюмер`},
	} {
		want.check(t, texts[key])
	}
}

func TestOnlyARepairWithStepsIsToBeFollowed(t *testing.T) {
	followed := regexp.MustCompile(`(?:[Ff]ollow|процедуру) \{procedure-([a-z-]+)`)
	for key, text := range adviceTexts() {
		for _, found := range followed.FindAllStringSubmatch(text.en+text.ru, -1) {
			assert.NotEmpty(t, advice.Find(found[1]).Steps, key)
		}
	}
}

// A copy such as orders-0.bak inside log.dirs keeps the broker from starting.
func TestEveryBackupGoesOutsideTheLogDirectories(t *testing.T) {
	backup := regexp.MustCompile(`[Bb]ack (it )?up |[Cc]opy (the|this) [\w' ]*directory`)
	found := 0
	for key, text := range adviceTexts() {
		if backup.MatchString(text.en) {
			found++
			assert.Contains(t, text.en, "outside `log.dirs`", key)
			assert.Contains(t, text.ru, "вне `log.dirs`", key)
		}
	}
	assert.NotZero(t, found)
}

var namesRelease = regexp.MustCompile(`\b[0-4]\.(\d|x)|Kafka 4`)

// tests/record/README.md says how the list is generated.
func TestARemovedSettingIsNamedWithItsReleases(t *testing.T) {
	list, err := os.ReadFile("testdata/removed-settings.txt")
	require.NoError(t, err)
	removed := strings.Fields(string(list))
	require.Contains(t, removed, "message.format.version")
	for key, text := range adviceTexts() {
		for _, name := range removed {
			if strings.Contains(text.en, "`"+name+"`") || strings.Contains(text.en, "`"+name+"=") {
				assert.Regexp(t, namesRelease, text.en, "%s names %s", key, name)
				assert.Regexp(t, namesRelease, text.ru, "%s names %s", key, name)
			}
		}
	}
}

// Kinds and causes may name ZooKeeper freely: they say what a line from such a cluster means.
func TestAdviceForZooKeeperNamesItsReleases(t *testing.T) {
	for key, text := range adviceTexts() {
		isAdvice := strings.HasPrefix(key, "explain.remedy-") || strings.HasPrefix(key, "symptoms.")
		if isAdvice && strings.Contains(text.en+text.ru, "ZooKeeper") {
			assert.Regexp(t, namesRelease, text.en, key)
			assert.Regexp(t, namesRelease, text.ru, key)
		}
	}
}

func TestEverySourceBelongsToAText(t *testing.T) {
	texts, sources := adviceTexts(), 0
	for key, source := range texts {
		if owner, ok := strings.CutSuffix(key, sourceSuffix); ok {
			sources++
			assert.Contains(t, texts, owner)
			assert.Regexp(t, `^[A-Z]\w+(\.\w+)?(, [A-Z]\w+(\.\w+)?)*$`, source.en, key)
		}
	}
	assert.NotZero(t, sources)
}

func TestEveryReferenceIsResolved(t *testing.T) {
	texts, err := i18n.Parse(assets.Explained + "\n" + assets.Symptoms)
	require.NoError(t, err)
	notes := advice.Notes{Lang: amount.EN}
	for _, key := range texts.Keys() {
		text := notes.Say(texts, key)
		assert.NotContains(t, text, "{procedure-", key)
		assert.NotContains(t, text, "{docs-", key)
	}
	assert.Len(t, notes.Procedures(), len(advice.Procedures), "each procedure is named")
}
