package symptom

import (
	"regexp"
	"slices"
	"strings"
	"sync"
)

// fact is something that a reader's sentences state, and that some causes contradict. It does for
// words what list.excludeIf does for a pasted value. A wrong fact would hide the right cause, so
// each has a wide veto, and none rules out a cause to which a log message points.
type fact struct {
	// key is what a link holds, so it stays.
	key string
	// The fact holds if the words match all of stated, and do not match veto, which may be nil.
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

// facts are compiled only once the box hears a complaint.
var facts = sync.OnceValue(func() []fact {
	return slices.Concat(clientFacts(), recordFacts(), setupFacts())
})

// clientFacts say who is in trouble.
func clientFacts() []fact {
	return []fact{
		{key: "client", stated: []*regexp.Regexp{beginning(producerWords + "|" + consumerWords)},
			veto: beginning(mirrorWords), vetoArea: "area-mirror",
			symptoms: []string{"no-copy", "no-group", "other-offsets", "copy-start", "names",
				"copy-lags", "copy-differs"}},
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
		{key: "uncompacted",
			stated: []*regexp.Regexp{beginning(`(not|n['’]t) a compacted|(non-?|un)compacted|` +
				`(without|no|(not|n['’]t) use) (log )?compaction|compaction is (off|disabled)|` +
				`(that|which) is not compacted|без компакции|компакция (вы|от)ключена`)},
			// "There is no compaction" is a complaint of its own.
			veto:     beginning(keptWords + `|duplicat|old|key|дубл|стар|ключ` + endOfWord),
			symptoms: []string{"comes-back"},
			causes: []string{"key-overwritten", "missed-commit", "missed-abort", "missed-marker",
				"missed-tombstone", "key-missing"}},
		{key: "no-transactions",
			stated: []*regexp.Regexp{beginning(`(without|us(e|ing) no|\w*(not|n['’]t) us(e|ing)) ` +
				`transactions|no transactions(,|\.?$| are used)|(non-?|not )transactional|` +
				`без транзакций|не использу\pL+ транзакци|транзакци\pL+ (нет|не использу)`)},
			// An open transaction is easily missed, and a comparison names both cases.
			veto:     beginning(`with (them|transactions)|с транзакци|с ними|открыт`),
			symptoms: []string{"transaction"},
			causes: []string{"open-transaction", "hanging-transaction", "aborted-run", "fenced",
				"missed-marker", "missed-commit", "missed-abort", "transaction-log", "isolation"}},
		{key: "idempotent",
			stated: []*regexp.Regexp{beginning(`idempoten\w+ (is )?(enabled|on\b|turned on)|` +
				`(enabled|with) idempoten[ct][ey]|(an|our|my) idempotent producer|` +
				`идемпотентность (\pL+ ){0,2}включена|включ(ил\pL*|ена) идемпотентность|` +
				`идемпотентн\pL+ продюсер`)},
			// A reader who lacks it, or asks about it, needs just these causes.
			veto: beginning(`(not|never|\w*n['’]t|cannot) (\w+ )?(enabled|an\b|idempoten)|` +
				`disabled|off\b|false|without|need|should|would|if\b|не включ|(вы|от)ключ|` +
				`нуж[не]|(без|ли|если)` + endOfWord),
			causes: []string{"retry-duplicates", "retry-overtaken", "one-in-flight"}},
	}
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
	whole := strings.ToLower(strings.Join(sentences, ". "))
	troubles := slices.DeleteFunc(clause.Split(whole, -1), func(part string) bool {
		return isWell.MatchString(part) && !isTroubled.MatchString(part)
	})
	text := strings.Join(troubles, ", ")
	isMissing := func(words *regexp.Regexp) bool { return !words.MatchString(text) }
	for _, f := range facts() {
		if !slices.ContainsFunc(f.stated, isMissing) && (f.veto == nil || isMissing(f.veto)) {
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
