package box

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// order is an imperative, and what it acts on within the next words of its clause.
type order struct {
	verbs   []string
	objects *regexp.Regexp
}

func newOrder(verbs, objects string) order {
	const adjectives = `^([^ ]*[^ .,;:] ){0,3}?`
	return order{strings.Fields(verbs), regexp.MustCompile(adjectives + "(" + objects + ")")}
}

// in returns the words that give the order, or "". follows says whether a verb is an imperative
// after a word.
func (o order) in(words []string, follows func(word string) bool) string {
	const reach = 9 // words
	for i, word := range words {
		if !slices.Contains(o.verbs, word) || i > 0 && !follows(words[i-1]) {
			continue
		}
		rest := strings.Join(words[i+1:min(len(words), i+reach)], " ")
		if o.objects.MatchString(rest) {
			return word + " " + rest
		}
	}
	return ""
}

// An English imperative starts a clause, unlike in "do not remove".
func startsClause(after string) bool {
	return strings.TrimRight(after, ".,;:") != after ||
		slices.Contains([]string{"and", "or", "then", "first", "you"}, after)
}

func isNotNegated(after string) bool { return after != "не" }

const (
	files     = "`[^`]*(checkpoint|\\.lock|meta|state)"
	retention = "`retention\\.(ms|bytes)`"
	copies    = "`[\\w.]*(min\\.insync|min\\.isr|replication\\.factor)"
)

// destructiveSteps are what no remedy may tell the reader to do. Each has an example.
var destructiveSteps = []struct {
	en, ru  order
	example adviceText
}{
	{
		newOrder("remove delete wipe clear discard",
			"director|partition|replica|segment|index|volume|topic|record|key|state|group|"+files),
		newOrder("удалите удаляйте удалить уберите очистите очищайте сотрите",
			"каталог|партицию|реплик|только индекс|индексы|том|топик |ключи|локальное|"+files),
		adviceText{"It can outlive a crash: remove `.lock`.", "На `NFS` удалите `.lock`."},
	},
	{
		newOrder("empty", "the |it "),
		newOrder("очистите очищайте", "его|диск"),
		adviceText{"Empty it only if you can do without it.", "Очищайте его, если он не нужен."},
	},
	{
		newOrder("move", "(director|partition)[^.]*(away|aside|out of)|away|`[^`]*` aside"),
		newOrder("вынесите отложите", "каталог|партиц|реплик"),
		adviceText{"Move the directory out of `log.dirs`.", "Вынесите каталог из `log.dirs`."},
	},
	{
		newOrder("lower shorten reduce", "`?(local\\.)?retention|both and keep less"),
		newOrder("уменьшите сократите снизьте", "`?(local\\.)?retention|срок|оба значения"),
		adviceText{"Add space, then lower `retention.ms`.", "Затем уменьшите `retention.ms`."},
	},
	{
		newOrder("set add", retention+"|`delete`"),
		newOrder("задайте добавьте", retention+"|`delete`"),
		adviceText{"It is refused until you add `delete`.", "Затем добавьте `delete`."},
	},
	{
		newOrder("lower reduce ask", "minimum and|fewer replicas|replication factor|"+copies),
		newOrder("уменьшите снизьте запросите", "минимум,|меньше реплик|фактор|"+copies),
		adviceText{"With fewer, lower `transaction.state.log.replication.factor`.",
			"Если брокеров меньше, снизьте `transaction.state.log.replication.factor`."},
	},
	{
		newOrder("reset skip seek move", `offsets?\b|past\b|record|batch|its group|consumer to`),
		newOrder("сбросьте пропустите перейдите переведите сдвиньте",
			"offset|запис|за батч|консьюмер"),
		adviceText{"As a last resort, seek past the batch.", "Перейдите за батч через `seek`."},
	},
	{
		newOrder("lowering emptying", "the total retention|the directory|that gives|"+copies),
		newOrder("снижение очистка", "каталога|"+copies),
		adviceText{"Lowering `min.insync.replicas` lets writes pass.", "Очистка каталога поможет."},
	},
	{
		newOrder("turn disable switch", `idempotence off|off idempotence|idempotence\.`),
		newOrder("отключите выключите", "идемпотентность"),
		adviceText{"Or turn idempotence off.", "Либо отключите идемпотентность."},
	},
	{
		newOrder("give", "old id[.,]"),
		newOrder("верните", "прежний номер"),
		adviceText{"Give the broker its old ID, or reassign.", "Верните брокеру прежний номер."},
	},
}

// destructiveCode are the commands and values that lose, skip or repeat records.
var destructiveCode = strings.Fields(`--reset-offsets --delete-offsets --execute --cancel
	kafka-leader-election kafka-delete-records kafka-streams-application-reset cleanUp
	compact,delete idempotence=false failOnDataLoss=false errors.tolerance=all snapshot.mode
	delete.on.disable=true election.enable=true offset.reset=latest LogAppendTime
	ConsecutiveOffsets=true at-least-once ` + "`abort`")

// describingTexts have such words only to say what has happened.
var describingTexts = []string{"explain.cause-delete-records", "explain.kind-connect-send-failed",
	"explain.kind-connect-conversion", "explain.kind-connect-offsets-change",
	"explain.kind-throttled", "symptoms.age-by-timestamp"}

const startsAtEnd = "`auto.offset.reset=latest`"

// prices are what a remedy must name in both languages, because its step sounds harmless. To warn
// of such a value is no destructive step.
var prices = map[string][]string{
	"symptoms.added-partitions.cure":  {startsAtEnd},
	"symptoms.partition-count.cure":   {startsAtEnd},
	"symptoms.shared-group.cure":      {startsAtEnd},
	"symptoms.separate-groups.cure":   {startsAtEnd},
	"symptoms.unrelated-members.cure": {startsAtEnd},
	"symptoms.no-commits.cure":        {startsAtEnd},
	"symptoms.new-topics.cure":        {startsAtEnd},
	"symptoms.starts-at-end.cure":     {"`earliest`"},
	"symptoms.zookeeper-start.cure":   {"`smallest`"},
	"symptoms.whole-segments.cure":    {"`retention.ms`"},
	"symptoms.not-in-effect.cure":     {"{procedure-shorten-retention}"},
	"symptoms.watermark-held.cure":    {"`__consumer_offsets`", "`__transaction_state`"},
	"symptoms.small-isr.cure":         {"`__consumer_offsets`", "`__transaction_state`"},
}

func TestARemedyNamesItsDeclaredPrice(t *testing.T) {
	texts := adviceTexts()
	for key, names := range prices {
		for _, name := range names {
			inBoth(key, regexp.QuoteMeta(name)).check(t, texts[key])
		}
	}
	for key, text := range texts {
		if strings.HasSuffix(key, ".cure") && strings.Contains(text.en, "`group.id`") {
			assert.Contains(t, prices, key, "another group starts elsewhere")
		}
	}
}

func destructiveIn(text adviceText) (found []string) {
	words := func(text string) []string {
		return strings.Fields(strings.ToLower(strings.ReplaceAll(text, "*", "")))
	}
	en, ru := words(text.en), words(text.ru)
	for _, step := range destructiveSteps {
		found = append(found, step.en.in(en, startsClause), step.ru.in(ru, isNotNegated))
	}
	for _, code := range destructiveCode {
		if strings.Contains(text.en, code) || strings.Contains(text.ru, code) {
			found = append(found, code)
		}
	}
	return slices.DeleteFunc(found, func(words string) bool { return words == "" })
}

func TestOnlyAProcedureHasADestructiveStep(t *testing.T) {
	for key, text := range adviceTexts() {
		for _, name := range prices[key] {
			text.en = strings.Replace(text.en, name, "", 1)
			text.ru = strings.Replace(text.ru, name, "", 1)
		}
		if slices.Contains(describingTexts, key) {
			assert.Len(t, destructiveIn(text), 1, key)
		} else {
			assert.Empty(t, destructiveIn(text), key)
		}
	}
}

func TestADestructiveStepIsToldFromAWarning(t *testing.T) {
	for _, step := range destructiveSteps {
		assert.NotEmpty(t, destructiveIn(adviceText{en: step.example.en}), step.example.en)
		assert.NotEmpty(t, destructiveIn(adviceText{ru: step.example.ru}), step.example.ru)
	}
	assert.Empty(t, destructiveIn(adviceText{"Do not remove `.lock`. Retention deletes records.",
		"Не удаляйте `.lock`. Retention удаляет записи."}))
}
