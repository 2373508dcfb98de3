package lesson

import (
	"strings"
	"testing"
	"unicode"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const shopLesson = `lesson id=shop part=own screen=replicas
en: A shop
----

variant plain
en: Plain
----

variant article rename=(orders=foo, alice=K)
en: Article
----

cluster brokers=1
----

topic orders
----

producer app
----

produce app orders records=(alice=1, alice-2=2, bob=3)
----

consume search orders
----

say at=orders focus=b1/orders-0/0
en: All orders of ` + "`alice` are in `orders-0`, and `search` has read {search.records}." + `
----
`

func renamed(t *testing.T, variant, names string) (*Run, error) {
	l, err := Parse("shop.lesson", []byte(shopLesson))
	require.NoError(t, err)
	return l.Play(variant, []Setting{{Name: "rename", Value: names}})
}

func TestRenameChangesCommandsCodeAndFactsButNotProse(t *testing.T) {
	r, err := renamed(t, "", "orders=sales, alice=bob bob=alice search=отчёт")
	assert.ErrorContains(t, err, `rename "search=отчёт": lesson shop does not play`,
		"a client's name is ASCII")
	assert.NotRegexp(t, `shop.lesson|column|\n`, err.Error())
	assert.Nil(t, r)

	r, err = renamed(t, "", "orders=sales, alice=bob bob=Алиса search=report")
	require.NoError(t, err)
	stop := r.Stops[0]
	assert.Equal(t, "All orders of `bob` are in `sales-0`, and `report` has read 3.", stop.Say.EN)
	assert.Equal(t, []string{"orders", "b1/sales-0/0"}, []string{stop.ID, stop.Focus})
	assert.Contains(t, r.Timeline.Journal().Lines[3].Text, "(bob=1, alice-2=2, Алиса=3)")
}

func TestAReaderRenamesWhatTheVariantHasNamed(t *testing.T) {
	r, err := renamed(t, "article", "K=key")
	require.NoError(t, err)
	assert.Contains(t, r.Stops[0].Say.EN, "`key` are in `foo-0`")
}

func TestRenameSaysWhatIsWrong(t *testing.T) {
	for names, want := range map[string]string{
		"carol=x":     `no topic, key or client "carol"; it has orders, app`,
		"b1=x":        `no topic, key or client "b1"`,
		"value:9=x":   `no value "value:9"; it has value:1, value:2, value:3`,
		"3=x":         "for the value, write value:3=NEW",
		"b1=0":        "for the broker, write broker:1=NEW",
		"broker:2=0":  `no broker "broker:2"; it has broker:1`,
		"broker:1=b0": "expected a number from 0 to 9999",
		"value:1=2":   `value:1 and value:2 would both be "value:2"`,
		"value:1=bob": `"bob" would be both a value and a topic, ` +
			"key or client",
		"value:1=x bob=x":                  `"x" would be both a value and`,
		"alice=bob":                        `alice and bob would both be "bob"`,
		"alice=a alice=b":                  "given twice",
		"alice":                            "expected OLD=NEW",
		"alice=$x":                         "expected OLD=NEW",
		"alice=a)":                         "expected OLD=NEW",
		"alice=" + strings.Repeat("a", 41): "up to 40 bytes",
	} {
		_, err := renamed(t, "", names)
		assert.ErrorContains(t, err, want, names)
	}
}

func TestRenameChangesValuesAndBrokersOnlyWhereTheyAreMeant(t *testing.T) {
	const caption = "Brokers 1, 2 and 3 have `a` = 1 at offset 1, and broker {t-0.leader} leads. " +
		"`a 1`, `a=1`, `1`, `acks=1`, `stop b1`, {b1.value.a}."
	l, err := Parse("own.lesson", []byte("lesson id=own screen=replicas\nen: T\n\n"+
		"cluster brokers=3\ntopic t replicas=3\nproducer p acks=1\n"+
		"produce p t records=(a=1, b=11)\nproduce p t key=c value=1 count=1\nwait 1s\n"+
		"expect b1.value.c=1 b1.value.b=11\nsay at=s subject=(key:a=1)\nen: "+caption+"\n"))
	require.NoError(t, err)
	play := func(names string) (*Run, error) {
		return l.Play("", []Setting{{Name: "rename", Value: names}})
	}
	r, err := play("value:1=V broker:1=0 broker:2=1 broker:3=1003")
	require.NoError(t, err)
	assert.Empty(t, r.Failed)
	assert.Equal(t, "Brokers 0, 1 and 1003 have `a` = V at offset 1, and broker 0 leads. "+
		"`a V`, `a=V`, `V`, `acks=1`, `stop b1`, V.",
		strings.Join(strings.Fields(r.Stops[0].Say.EN), " "))
	_, err = play("broker:1=2")
	assert.ErrorContains(t, err, `broker:1 and broker:2 would both be "broker:2"`)
}

func TestEveryValueAndBrokerOfEveryLessonCanBeRenamed(t *testing.T) {
	for _, file := range lessonFiles(t) {
		l := parseFile(t, file)
		t.Run(l.ID, func(t *testing.T) {
			known := l.renamable(l.worldCommands(nil), nil)
			var pairs []string
			for _, broker := range known.brokers {
				pairs = append(pairs, broker+"="+broker+"00")
			}
			for _, value := range known.values[:min(len(known.values), renamesMax/2)] {
				// The same length keeps the sizes that a lesson expects.
				other := strings.Map(func(r rune) rune {
					if unicode.IsDigit(r) {
						return 'A' + r - '0'
					}
					return unicode.ToUpper(r)
				}, strings.TrimPrefix(value, valuePrefix))
				pairs = append(pairs, value+"="+other)
			}
			r, err := l.Play("", []Setting{{Name: "rename", Value: strings.Join(pairs, " ")}})
			require.NoError(t, err)
			assert.Empty(t, r.Failed)
			for _, stop := range r.Stops {
				assert.NotRegexp(t, `(?i)(brokers?|брокер\pL*)\s[1-9]\b`, stop.Say.EN+stop.Say.RU)
			}
		})
	}
}

func TestEveryNameOfEveryLessonCanBeRenamed(t *testing.T) {
	for _, file := range lessonFiles(t) {
		l := parseFile(t, file)
		t.Run(l.ID, func(t *testing.T) {
			set, err := l.Settings("", nil)
			require.NoError(t, err)
			var pairs []string
			names := l.renamable(l.worldCommands(set), set).names
			names = names[:min(len(names), renamesMax)]
			for _, name := range names {
				pairs = append(pairs, name+"="+strings.ToUpper(name[:1])+name[1:])
			}
			r, err := l.Play("", []Setting{{Name: "rename", Value: strings.Join(pairs, " ")}})
			require.NoError(t, err)
			for _, stop := range r.Stops {
				for _, name := range names {
					if name[0] >= 'a' {
						assert.NotContains(t, stop.Say.EN+stop.Say.RU, "`"+name+"`", stop.ID)
					}
				}
			}
		})
	}
}

func TestAReaderMayTakeANameInALessonWithScenes(t *testing.T) {
	l, err := Parse("own.lesson", []byte("lesson id=own screen=replicas\nen: T\n\n"+
		"cluster brokers=2\ntopic a\ntopic b\ntopic b_2\n"+
		"scene one\nsay at=one\nen: `a-0`\n\nscene two\nsay at=two\nen: `b-0`\n"))
	require.NoError(t, err)
	r, err := l.Play("", []Setting{{Name: "rename", Value: "a=b"}})
	require.NoError(t, err)
	assert.Equal(t, "`b-0`", r.Stops[0].Say.EN)
	assert.Equal(t, "`b_3-0`", r.Stops[1].Say.EN)
	assert.Equal(t, []Setting{{Name: "b", Value: "b_3"}}, r.Displaced)

	for _, names := range []string{"a=c b=c", "broker:1=2"} {
		_, err = l.Settings("", []Setting{{Name: "rename", Value: names}})
		assert.ErrorContains(t, err, "would both be", names)
	}
}
