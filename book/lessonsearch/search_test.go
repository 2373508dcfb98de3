package lessonsearch

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/text/i18n"
)

func builtIn(t *testing.T) ([]*lesson.Lesson, *Index) {
	var lessons []*lesson.Lesson
	for _, name := range assets.LessonNames() {
		text, err := fs.ReadFile(assets.Lessons(), name+".lesson")
		require.NoError(t, err)
		l, err := lesson.Parse(name, text)
		require.NoError(t, err)
		lessons = append(lessons, l)
	}
	x, err := Build(lessons, Book{})
	require.NoError(t, err)
	return lessons, x
}

func TestBestMatchComesFirst(t *testing.T) {
	_, x := builtIn(t)
	for query, want := range map[string]string{
		"min.insync.replicas":         "high-watermark#stuck",
		"isolation.level":             "transactions#open",
		"OutOfOrderSequenceException": "idempotence#checked",
		"Tiered storage":              "tiers#",
		"duplicates":                  "lost-response#",
		"дубли":                       "lost-response#",
		"что такое компактация": "compaction#",
		"томбст":         "tombstone-calendar#",
		"failb":          "failback#",
		"compaction bug": "deleted-comes-back#",
		"баг компакции":  "deleted-comes-back#",

		"what is Kafka":          "basics#",
		"Basics of Apache Kafka": "basics#",
		"что такое кафка":        "basics#",
		"what is a broker":       "basics-replicas#",
		"что такое топик":        "basics-partitions#",
		"UNSTABLE_OFFSET_COMMIT": "transactions#hung",

		"org.apache.kafka.common.errors.ProducerFencedException:": "transactions#fenced",
	} {
		if found, _ := x.Search(query); assert.NotEmpty(t, found, query) {
			assert.Equal(t, want, found[0].Lesson+"#"+found[0].Stop, query)
		}
	}
}

func TestWholeSentences(t *testing.T) {
	_, x := builtIn(t)
	for query, want := range map[string]string{
		"Why do I get NotEnoughReplicasException when one of my brokers is down?": "high-watermark",
		"Does Kafka fsync every message to disk before it acknowledges?":          "power-loss",
		"Our team would like to know whether zstd is any good for small events":   "codecs",
		"Консьюмер повторно читает одни и те же сообщения после ребаланса":        "consumer-groups",
	} {
		if found, _ := x.Search(query); assert.NotEmpty(t, found, query) {
			assert.Equal(t, want, found[0].Lesson, query)
		}
	}
}

func TestOtherWordsFindTheSameLessons(t *testing.T) {
	_, x := builtIn(t)
	storage := []string{"retention", "segments"}
	replication := []string{"basics-replicas", "leader-change"}
	for query, want := range map[string][]string{
		"Почему Kafka не удаляет отдельные сообщения?":    storage,
		"Почему из топика не удаляются единичные записи":  storage,
		"Why can't Kafka delete individual messages?":     storage,
		"Что будет с сообщениями на сломанном брокере?":   replication,
		"Сообщения на неисправном брокере":                replication,
		"Куда денутся сообщения отказавшего брокера":      replication,
		"What happens to the records on a faulty broker?": replication,
		"How to delete a specific message from a topic":   {"compaction"},
	} {
		found, _ := x.Search(query)
		var first []string
		for _, place := range found[:min(len(found), len(want))] {
			first = append(first, place.Lesson)
		}
		assert.ElementsMatch(t, want, first, query)
	}
}

func TestScenariosAreResultsOfTheirOwn(t *testing.T) {
	_, x := builtIn(t)
	for query, want := range map[string]string{
		"rolling restart":          "",
		"static membership":        "",
		"KRaft quorum lost":        "challenge-quorum",
		"consumer lag is growing":  "challenge-lag",
		"cooperative rebalance":    "restart-eager",
		"отказ зоны доступности":   "zones",
		"перекос лага по разделам": "challenge-hot-key",
	} {
		found, _ := x.Search(query)
		require.NotEmpty(t, found, query)
		assert.Equal(t, "sandbox/"+want, found[0].Lesson+"/"+found[0].Variant, query)
		assert.Equal(t, want != "", found[0].Scenario.RU != "", query)
		assert.NotEmpty(t, found[0].Summary.RU, query)
	}
}

func TestEveryLessonAndScenarioHasQuestionsThatFindIt(t *testing.T) {
	const questionsMin = 4
	_, x := builtIn(t)
	asked := map[int]map[lesson.Say]bool{}
	for i, place := range x.Places {
		owner := x.Owners[i]
		if i == owner {
			asked[owner] = map[lesson.Say]bool{}
		}
		if place.Question == (lesson.Say{}) {
			continue
		}
		asked[owner][place.Question] = true
		assert.Regexp(t, `\p{Cyrillic}`, place.Question.RU)
		assert.NotRegexp(t, `\p{Cyrillic}`, place.Question.EN)
		for _, question := range []string{place.Question.EN, place.Question.RU} {
			found, _ := x.Search(question)
			assert.True(t, slices.ContainsFunc(found[:min(len(found), 3)], func(p Place) bool {
				return p.Lesson == place.Lesson && p.Scenario == place.Scenario
			}), question)
		}
	}
	for owner, questions := range asked {
		assert.GreaterOrEqual(t, len(questions), questionsMin, "%+v", x.Places[owner])
	}
}

func TestAResultAnswersAndDoesNotAskAgain(t *testing.T) {
	_, x := builtIn(t)
	for _, place := range x.Places {
		assert.Regexp(t, `^[^${]+[^?]$`, place.Summary.EN, place.Lesson)
	}
	for _, query := range []string{"Is my cluster affected by the compaction bug?",
		"Затронут ли мой кластер багом компакции?"} {
		found, _ := x.Search(query)
		assert.Contains(t, found[0].Summary.EN, "highwater audit", query)
	}
}

func TestMistakesInQuestionsAreRejected(t *testing.T) {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	_, x := builtIn(t)
	for text, want := range map[string]string{
		"nothing":                     `:1: there is no lesson, stop or scenario "nothing"`,
		"\nretention nowhere":         `:2: there is no lesson, stop or scenario`,
		"answer: nothing":             "there is no",
		"sandbox/nothing":             "there is no",
		"sandbox/restart-cooperative": "there is no", // a part of restart-eager
		"en: Why?\nru: Почему?":       "needs a place",
		"retention\nen: Why?":         ":2: a question needs",
		"retention\nen: Why?\nru:":    ":2: a question needs",
	} {
		assert.ErrorContains(t, x.addQuestions(text, texts), want, text)
	}
}

func TestEveryLessonIsFoundByItsTitle(t *testing.T) {
	lessons, x := builtIn(t)
	for _, l := range lessons {
		for _, title := range []string{l.Title.EN, l.Title.RU} {
			if found, _ := x.Search(title); assert.NotEmpty(t, found, title) {
				assert.Equal(t, l.ID, found[0].Lesson, title)
			}
		}
	}
}

func TestQueriesWithoutAnAnswer(t *testing.T) {
	_, x := builtIn(t)
	for _, query := range []string{"", "the", "(*[", "\xff", "kubernetes"} {
		found, ok := x.Search(query)
		assert.True(t, ok)
		assert.Empty(t, found, query)
	}
	_, ok := x.Search(strings.Repeat("log ", WordsMax+1))
	assert.False(t, ok)
}

func TestASectionNeedsAClaimInBothLanguages(t *testing.T) {
	s := &Section{Title: lesson.Say{EN: "Limits"}, Paragraphs: []lesson.Say{{EN: "It does not."}},
		Claim: lesson.Say{EN: "A log only grows."}}
	_, err := Build(nil, Book{Sections: []*Section{s}})
	assert.ErrorContains(t, err, `the heading "Limits" needs {claim=`)
}

func TestAQuestionAboutAnotherProductFindsNothing(t *testing.T) {
	_, x := builtIn(t)
	for query, isCovered := range map[string]bool{
		"Why is my MySQL replica lagging?":                         false,
		"Postgres replication lost committed transactions":         false,
		"Почему отстаёт реплика Redis?":                            false,
		"Our consumer writes duplicates to MySQL after a restart":  true,
		"Does Kafka delete a message once it is read, as RabbitMQ": true,
	} {
		found, _ := x.Search(query)
		assert.Equal(t, isCovered, len(found) > 0, query)
	}
}
