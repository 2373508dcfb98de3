package symptom

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"highwater/book/premise"
)

// fact is something that a reader's sentences state, and that some causes contradict. It does for
// words what list.excludeIf does for a pasted value. A wrong fact would hide the right cause, so
// each has a wide veto, and none rules out a cause to which a log message points.
type fact struct {
	// key is what a link holds, so it stays.
	key string
	// The fact holds if the words match all of stated, and do not match veto, which may be nil.
	// Without stated, it is a premise.
	stated []*regexp.Regexp
	veto   *regexp.Regexp
	// vetoArea is the heading of a kind of config whose paste is a veto too.
	vetoArea string
	// symptoms are not suggested, and causes are not listed under any symptom.
	symptoms, causes []string
}

// beginning matches a lower-case word that begins in one of the ways that are listed with |.
func beginning(ways string) *regexp.Regexp { return regexp.MustCompile(`(^|\PL)(` + ways + `)`) }

// The words of the facts. \b knows only Latin letters, so a Russian word ends with endOfWord.
const (
	endOfWord = `(\PL|$)`
	negation  = `not\b|no\b|never|nothing|\w+n['’]t\b|cannot|unable|н(е|ет|ичего)` + endOfWord

	producerWords = `produc|publish|send|sent|writ|про[дь]+[юу]сер|производител|отправ|пиш|писа|` +
		`запис(ь в|ать|ыва)`
	consumerWords = `consum|reader|listener|subscriber|lag|конс[ьюуа]+мер|потребител|читател|лаг`
	// readingWords may be about a consumer without naming one.
	readingWords = consumerWords + `|read|poll|group|receiv|get|got|arriv|see|offset|commit|` +
		`process|handl|rebalanc|\pL*чит|чтен|групп|получ|[пд]\pL+ход|` +
		`виж|вид|оф+сет|\pL*коммит|обраб`
	mirrorWords = `mirror|mm2|target|source|fail ?over|cop(y|ie)|clusters|data ?cent|dc\b|dr\b|` +
		`replicat(es|ing|or)|(other|second|backup|standby|remote|new) cluster|checkpoint|зеркал|` +
		`при[её]мник|источник|переключ|копи[яиюр]|кластерами|цод|реплицир|резервн|` +
		`друг\pL+ кластер|` +
		`region|sites?\b|translat|migrat|регион|площадк|трансл|миграц|` +
		`(cluster|кластер\pL*) [a-c1-3аб]` + endOfWord
	stopWords = negation + `|stop|fail|halt|hang|block|stuck|stall|time[sd]? ?out|перест|встал|` +
		`останов|останавл|прекрат|завис|таймаут`

	behindWords = `fall\w* (\w+ ){0,3}behind|отста[её]т`

	keptWords = `stay|remains?\b|still (there|in|has|have|hold|see|show)|holds|` +
		`(not|never|n['’]t) (\w+ )?(delet|remov|clean|empt)|` +
		`оста[юё]тся|остал[аи]сь|леж[аи]т|не удал`
	goneWords = `los[est]|miss|disappear|vanish|too early|теря|потер|пропа[дл]|исчез|слишком рано`

	several  = `([2-9]|two|three|four|five|дв[аеу]\pL*|тр[иеё]\pL*|четыр\pL+|пят\pL+)`
	replicas = `(replicas|реплик\pL*)`
)

const producerStops = "producer-stops"

var mirrorSymptoms = []string{"no-copy", "no-group", "other-offsets", "copy-start", "names",
	"copy-lags", "copy-differs"}

// facts are compiled only once the box hears a complaint.
var facts = sync.OnceValue(func() []fact {
	return slices.Concat(clientFacts(), recordFacts(), setupFacts(), premiseFacts())
})

// clientFacts say who is in trouble.
func clientFacts() []fact {
	return []fact{
		{key: "client", stated: []*regexp.Regexp{beginning(producerWords + "|" + consumerWords)},
			veto: beginning(mirrorWords), vetoArea: "area-mirror",
			symptoms: mirrorSymptoms},
		{key: producerStops,
			stated: []*regexp.Regexp{beginning(producerWords), beginning(stopWords)},
			veto:   beginning(readingWords), vetoArea: "area-consumer",
			symptoms: []string{"nothing-read", "slow-read", "lag-stays", "rebalances",
				"idle-members", "reread", "wrong-start", "not-redelivered", "offsets"},
			causes: []string{"offsets-replicas", "no-coordinator", "silent-wait", "missed-marker"}},
		{key: "consumer-only", stated: []*regexp.Regexp{beginning(consumerWords)},
			veto: beginning(producerWords), vetoArea: "area-producer",
			symptoms: []string{"timeout", "no-retry", "hangs", "slow"}},
		{key: "lag-grows",
			stated: []*regexp.Regexp{beginning(`lag|лаг|отставани|` + behindWords), beginning(
				`grow|increas|ris(e|ing)|climb|раст[её]т|растущ|увеличива|нараста|` + behindWords)},
			veto:   beginning(`transaction|транзакц`),
			causes: []string{"starts-at-end", "offset-gaps"}},
		{key: "consumer-stops",
			stated: []*regexp.Regexp{beginning(consumerWords), beginning(`stuck|frozen|` +
				`stop\w* (read|consum|poll|process)|завис(ла?|ает)?` + endOfWord +
				`|перестал\pL* чит`)},
			veto: beginning(`slow|медлен|тормоз`), symptoms: []string{"slow-read"}},
	}
}

// recordFacts tell records that stay from those that go.
func recordFacts() []fact {
	return []fact{
		{key: "kept", stated: []*regexp.Regexp{beginning(keptWords)},
			veto: beginning(goneWords + `|gone|skip|empty|back|again|reappear|resurrect|stale|` +
				`arriv|reach|drop|пропуск|пуст|верн|снова|воскр|появ|доход|дош`),
			symptoms: []string{"lost", "comes-back"}},
		{key: "gone", stated: []*regexp.Regexp{beginning(goneWords)},
			veto: beginning(keptWords + "|" + negation), symptoms: []string{"old-records"}},
	}
}

// setupFacts are settings that are given in words.
func setupFacts() []fact {
	return []fact{
		{key: "replicated",
			stated: []*regexp.Regexp{beginning(several + ` ` + replicas +
				`|(rf|replication.factor|фактор\pL* репликации)\W*(\pL+ ){0,2}` + several +
				endOfWord + `|реплик ` + several + endOfWord +
				`|replicated (twice|` + several + ` times)`)},
			// Those of an application are its instances, and another topic may have only one.
			veto: beginning(replicas + ` of (my|our|the) (app|service|consumer|producer)|pods?\b|` +
				`deployment|__consumer|(one|single|1) replica|одн\pL+ реплик|` +
				`под(а|ов|ы)` + endOfWord),
			causes: []string{"default-replicas", "single-why"}},
	}
}

// premiseFacts have no words here, because the search reads the same ones.
func premiseFacts() []fact {
	missed := []string{"missed-commit", "missed-abort", "missed-marker"}
	return []fact{
		{key: "uncompacted", symptoms: []string{"comes-back", "not-compacted", "tombstones"},
			causes: slices.Concat(missed,
				[]string{"key-overwritten", "missed-tombstone", "key-missing",
					"compacted-growth"})},
		{key: "no-transactions", symptoms: []string{"transaction"},
			causes: slices.Concat(missed, []string{"open-transaction", "hanging-transaction",
				"aborted-run", "fenced", "transaction-log", "isolation"})},
		{key: "no-mirror", symptoms: mirrorSymptoms},
		{key: "no-tiers", causes: []string{"upload-first"}},
		{key: "no-unclean", causes: []string{"unclean-on"}},
		{key: "no-restart", causes: []string{"restarted"}},
		{key: "no-outage", symptoms: []string{"outage"},
			causes: []string{"leader-down", "last-in-sync", "unflushed", "recovering"}},
		// Idempotence needs acks=all and retries, whatever the client's defaults are.
		{key: "idempotent", causes: []string{"retry-duplicates", "retry-overtaken", "one-in-flight",
			"acks-none", "acks-leader", "no-retries", "java-defaults", "librdkafka-defaults",
			"python-defaults", "sarama-defaults", "kafkajs-defaults", "other-defaults"}},
		{key: "acks-all", causes: []string{"acks-none", "acks-leader"}},
		{key: "no-auto-commit", causes: []string{"auto-commit-late", "auto-commit-early"}},
	}
}

var premiseReader = sync.OnceValue(premise.NewReader)

// Premises finds those of a text. Its rest is what the reader complains of.
func Premises(text string) premise.Reading { return premiseReader().Read(text) }

// WithoutDenials drops words such as "not a compacted topic", which sound like a complaint.
func WithoutDenials(sentences []string) []string {
	const between = " \x00" // no text has it
	read := Premises(strings.Join(sentences, "."+between))
	return strings.Split(read.Rest, between)
}

var (
	clause = regexp.MustCompile(`[,;!?]|\.( |$)| (but|while|although|though|но|а|хотя) `)
	// isWell matches the end of a clause such as "consumers are fine", which names no victim.
	isWell = regexp.MustCompile(`(\b(fine|ok|okay|unaffected|works?|working|normally|carr\w+ on)|` +
		`работа[ею]т|в порядке|нормально|ид[её]т)$`)
	isTroubled = beginning(stopWords)
)

// FactsIn returns the keys of what a reader's sentences state.
func FactsIn(sentences []string) (keys []string) {
	read := Premises(strings.Join(sentences, ". "))
	troubles := slices.DeleteFunc(clause.Split(read.Rest, -1), func(part string) bool {
		return isWell.MatchString(part) && !isTroubled.MatchString(part)
	})
	text := strings.Join(troubles, ", ")
	isMissing := func(words *regexp.Regexp) bool { return !words.MatchString(text) }
	for _, f := range facts() {
		isStated := f.stated != nil && !slices.ContainsFunc(f.stated, isMissing)
		if isStated && (f.veto == nil || isMissing(f.veto)) || slices.Contains(read.Keys, f.key) {
			keys = append(keys, f.key)
		}
	}
	return keys
}

// IsFact reports whether FactsIn can return a key.
func IsFact(key string) bool {
	return slices.ContainsFunc(facts(), func(f fact) bool { return f.key == key })
}

// contradicted returns what the case's facts rule out. lists are those of the case.
func (c Case) contradicted(lists []*list) (symptoms, causes []string) {
	for _, f := range facts() {
		isVeto := func(l *list) bool { return l.isPasted && l.area == f.vetoArea }
		if !slices.Contains(c.Facts, f.key) || slices.ContainsFunc(lists, isVeto) {
			continue
		}
		symptoms, causes = append(symptoms, f.symptoms...), append(causes, f.causes...)
		if f.key == producerStops {
			for _, l := range lists[:len(c.Pasted)] {
				causes = append(causes, l.sparesWrites...)
			}
		}
	}
	return symptoms, slices.DeleteFunc(causes, c.isLogged)
}
