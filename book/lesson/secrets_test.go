package lesson

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/mirrormaker"
	"highwater/core/producer"
	"highwater/text/secret"
)

// In the scenarios, « and » mark what is removed. Each paste is tried as it is, and commented out.
var pastes = []string{
	// Names that nobody has listed.
	`Pass: "«swordfish»",`,
	`magic.word=«open sesame»`,
	`magic.word: «swordfish»`,
	`magic.word «hunter2»`,
	`export DB_CONN=«swordfish»`,
	`dbConn = "«swordfish»"`,
	`magic=«hunter2»`,
	`magic: «hunter2»`,
	`magic=«correct-horse-battery»`,
	`pin=«1234»`,
	`Пароль: «рыба»`,
	"acks=all\nmagic=«swordfish»\nlinger.ms=5",
	`ssl.keystore.password=«x,y.z=tail»`,
	`magic.word=«x,y.z=tail»,acks=1`,
	`webhook.url=«https://hooks.example/services/abc/def»`,
	`sasl.oauthbearer.extensions=«logicalCluster=abc»`,
	`listener.name.tls.magic=«swordfish»`,
	`ssl.keystore.location=/etc/client.jks`,
	`spring.kafka.producer.transactional-id=pay7x`,
	"KAFKA_CFG_LOG_CLEANUP_POLICY=compact,delete\nmagic.enabled=true\nmagic.timeout=30s",
	// Documents.
	"kafka:\n  magic: «open sesame»\n  topic: orders\n  words:\n    - «swordfish»\n  size: 5",
	"env:\n  - name: KAFKA_SASL_PASSWORD\n    value: \"«123456»\"",
	"- name: MAGIC_PIN\n  value: «1234»\n- name: KAFKA_NUM_PARTITIONS\n  value: 3",
	"magic_word: |\n  «open sesame»\n  «and more»\nacks: 1",
	"magic_word:\n  «swordfish»",
	"magic.word=«one» \\\n  «two» \\\n  «three»\nacks=1",
	"magic_word = \"\"\"\n«open sesame»\n\"\"\"\nacks = 1",
	"magic_word = <<EOF\n«open sesame»\nEOF\nacks = 1",
	"{\n  \"acks\": \"all\",\n  \"magic\": \"«swordfish»\"\n}",
	`{"bootstrap.servers": "kafka1:9092", "magic.word": "«swordfish»"}`,
	`<magic>«swordfish»</magic>`,
	`<add key="ApiCode" value="«swordfish»"/>`,
	`| sasl.password | «hunter2» |`,
	// Code and commands.
	`props.put("magic.word", "«swordfish»");`,
	`kgo.SASL(plain.Auth{User: "«bob»", Pass: "«swordfish»"}.AsMechanism())`,
	`client = Registry(url, auth=("«bob»", "«swordfish»"))`,
	`builder.withMagic("«hunter2»")`,
	`rpk topic list --pass «swordfish» --brokers kafka1:9092`,
	`docker login -p «hunter2»`,
	`default login bob password «hunter2»`,
	`CREATE USER bob WITH PASSWORD '«swordfish»';`,
	`It failed with magic.word=«swordfish» too.`,
	`See https://files.example/a?sv=2024&sig=«swordfish»`,
	`echo "«swordfish»" > secrets/keystore_creds`,
	`htpasswd -b users.txt bob «hunter22»`,
	"<match app.**>\n  password «swordfish»\n</match>",
	`openssl pkcs12 -export -passout «pass:swordfish»`,
	"cat jmxremote.password\nmonitorRole «Lighthouse09»",
	// Key material.
	"«MIIEvQIBADANBgkqhkiG9w0BAQEFAASC»\n«AbCd==»",
	`It was signed with «Zq7Xv9Kp2Lm4» at first.`,
	`echo -n '«Tr0ub4dor&3»' | base64`,
}

// comments stay as they are.
var comments = []string{
	`Note: alice=paid comes twice`,
	`Ticket: INC-42`,
	`alice=paid`,
	`key=alice value=paid`,
	`key=customer1 value=paid`,
	`order-17=refunded`,
	`order_id=A17 is written twice`,
	`todo: retry`,
	`token expired`,
	`The secret: acks=all alone does not save you`,
	`<b>Never</b> do this`,
	`b1: leader`,
	`billing-service: restarted twice`,
	`NOT_ENOUGH_REPLICAS: the ISR is too small`,
	`Owner: payments-platform-team`,
	`Commit: 08f1dc1f, host kafka-3.prod.internal:9092, at 2027-01-09T10:32:01Z`,
	`See https://cwiki.apache.org/confluence/display/KAFKA/KIP-1279%3A+Cluster+Mirroring`,
	`Graph: https://grafana.example/d/Zq7Xv9Kp2Lm4/lag?var-group=pay7x&from=now-6h`,
	`bootstrap.servers=kafka-1.example.org:9092,kafka-2.example.org:9092`,
	`fixed in commit 9fceb02d0ae598e95dc970b74767f19372d61af8`,
	`cluster id MkU3OEVBNTcwNTJENDM2Qk, TopicId: WmRCT0ioQruAmlG3Z7R9DA`,
	`kafka-console-consumer.sh --topic orders --property print.key=true`,
	`see: https://kafka.apache.org/documentation/#compaction`,
	`Payload: {"id": 42, "status": "paid", "email": "bob@example.com"}`,
	`Expect: no. alice=secret stays because of min.compaction.lag.ms, and bob=null is a value.`,
	`With acks=all, cleanup.policy=compact and group.id=billing2 nothing is lost.`,
	`The second pass removes the tombstone. First pass: it only gets a horizon.`,
	`The password rotation on Friday restarted MirrorMaker2 and the Log4jAppender.`,
	`"Broker may not be available." is all that it says.`,
	`It calls producer.send("orders", "alice"), and then flush().`,
	`produce shop users records=(user.name=Bob7x, b=2)`,
	`kafka-topics.sh --bootstrap-server kafka1:9092 --describe --topic orders.v2`,
	"Steps:\n  1. kill b1\n  2. wait\nExpected:\n  alice=paid",
	"acks=1\nTicket: INC-42",
	`Причина: продюсер повторил батч, и заказ=оплачен записан дважды.`,
}

var marked = regexp.MustCompile(`«[^»]*»`)

func assertRemoved(t *testing.T, scenario string) {
	t.Helper()
	want := marked.ReplaceAllString(scenario, secret.Hidden)
	assert.Equal(t, want, WithoutSecrets(strings.NewReplacer("«", "", "»", "").Replace(scenario)))
	assert.Equal(t, want, WithoutSecrets(want), "a second call")
}

func withMargin(margin, text string) string {
	return margin + strings.ReplaceAll(text, "\n", "\n"+margin)
}

func TestAPastedSettingKeepsOnlyAHarmlessValue(t *testing.T) {
	for _, paste := range pastes {
		for _, margin := range []string{"", "# ", "#", "> "} {
			assertRemoved(t, "cluster brokers=1\n"+withMargin(margin, paste)+"\ntopic orders")
		}
	}
}

func TestRecordsAndSentencesStay(t *testing.T) {
	for _, comment := range comments {
		assertRemoved(t, withMargin("# ", comment))
	}
}

func TestACommandLosesOnlyWhatTheSimulatorDoesNotRead(t *testing.T) {
	for _, scenario := range []string{
		`producer shop sasl.jaas.config=«Plain required username="a" password="b"» acks=1`,
		`consumer c t sasl.jaas.config=«Plain required debug=true password="b"» group=g`,
		`producer shop ssl.key.password=«"never» acks=1`,
		`producer shop ssl.key.password=«correct horse battery» acks=1`,
		`producer ssl.key.password=«hunter2» shop`,
		`producer shop ssl.keystore.password=«x,y.z=tail» transactional.id=Zq7Xv9Kp2Lm4`,
		`cluster brokers=1 rsm.config.magic=«(open sesame)» rsm.config.threads=4`,
		"producer shop magic.word=«swordfish» \\\n  acks=1 # or magic.word=«sesame»",
		`link #lesson=segments&ui=figure&hide=time-axis&set.size=large&j=Zq7Xv9Kp2Lm4`,
		`producer shop cleanup.polcy=compact grup=billing2`,
		`produce shop users records=(user.name=Bob, pin=1234) value={"magic.word":"x"}`,
		`kafka-configs.sh --alter --topic Team1x2y --add-config 'magic.word=«x»,retention.ms=5'`,
		"# sasl.jaas.config=«Plain required \\»\ncluster brokers=1",
		"# -----BEGIN PRIVATE KEY-----\ncluster brokers=1",
		"lesson id=own screen=replicas\nen: With magic.word=x, the\n" +
			"  producer sets app.mode=safe and goes on.\n\n# magic.word=«x»",
	} {
		assertRemoved(t, scenario)
	}
}

func TestACommentedSecretOfSeveralLinesStaysAComment(t *testing.T) {
	for _, paste := range []string{
		"sasl.jaas.config=Plain required \\\n  username=\"app\" \\\n  password=\"swordfish\";",
		"ssl.keystore.key=-----BEGIN PRIVATE KEY----- \\\nswordfish \\\n-----END PRIVATE KEY-----",
		"-----BEGIN PRIVATE KEY-----\nMIIEvQ\nswordfish\n-----END PRIVATE KEY-----",
	} {
		l, err := LoadHistory("h", []byte(withMargin("# ", paste)+"\ncluster brokers=1"))
		require.NoError(t, err)
		assert.Equal(t, []string{"cluster brokers=1"}, l.Lines())
		assert.NotContains(t, l.History.Text, "swordfish")
	}
}

func TestEverySettingThatTheSimulatorReadsIsHarmless(t *testing.T) {
	_, ofMaker := mirrormaker.Ignored("A", "B", nil)
	for _, name := range slices.Concat(ownSettings(), producer.SettingNames(), ofMaker) {
		assertRemoved(t, "mirrormaker mm "+name+"=some.Value7x")
	}
}

func TestRemovingSecretsFromCommentsChangesNoCommand(t *testing.T) {
	commands := []string{"cluster brokers=1", "topic orders", "producer shop acks=1", "wait 1s"}
	pieces := strings.Split(strings.Join(pastes, "|")+`|password=|"|'|(| \|: |=|`+
		"\n|sasl.jaas.config=|-----BEGIN KEY-----|<<EOF", "|")
	rapid.Check(t, func(t *rapid.T) {
		var text string
		for _, command := range commands {
			paste := rapid.SliceOfN(rapid.SampledFrom(pieces), 0, 5).Draw(t, "paste")
			text += withMargin("# ", strings.Join(paste, "")) + "\n" + command + "\n"
		}
		clean := Normalize([]byte(text))
		assert.Equal(t, strings.Count(text, "\n"), strings.Count(clean, "\n"))
		assert.Equal(t, clean, Normalize([]byte(clean)))
		l, err := ParseLines("h", []byte(text))
		require.NoError(t, err)
		assert.Equal(t, commands, l.Lines())
	})
}

func BenchmarkWithoutSecrets(b *testing.B) {
	for name, piece := range map[string]string{"pastes": strings.Join(pastes, "\n") + "\n",
		"commands": "produce shop orders records=(a=1, b=2) partition=0\n",
		"one line": `a.b=1,c("d"), `, "one command": "x.y=1 "} {
		text := "producer " + strings.Repeat(piece, BytesMax/len(piece))
		if name == "one line" {
			text = "# " + text
		}
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				WithoutSecrets(text)
			}
		})
	}
}
