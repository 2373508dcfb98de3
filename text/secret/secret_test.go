package secret

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"pgregory.net/rapid"
)

// In the scenarios, « and » mark what is removed.
var scenarios = []string{
	`producer shop ssl.key.password=«hunter2» acks=1`,
	`producer shop password=«hunter2»`,
	`producer shop ssl.key.password=«(two words)» acks=1`,
	`producer shop ssl.key.password="«two words»" acks=1`,
	`producer shop ssl.key.password=«"never closed acks=1»` + "\nwait 1s",
	`producer shop ssl.key.password=«a)b,c"d» acks=1`,
	`producer shop sasl.jaas.config=«(Plain required username="a" password="b) c";)» acks=1`,
	`producer shop sasl.jaas.config=«Plain required username="a" password="b;c";» acks=1`,
	`cluster listener.name.tls.plain.sasl.jaas.config=«(Plain required user_bob="b";)»`,
	`mirrormaker mm A->B.producer.override.ssl.keystore.key=«abc» topics=(orders)`,
	`produce shop orders records=(a=1) sasl.password=«hunter2»`,
	`# It failed with ssl.truststore.password=«hunter2» too.`,
	`kafka-configs.sh --add-config 'ssl.key.password=«hunter2»,retention.ms=5' --alter`,
	`kafka-configs.sh --add-config 'retention.ms=5,ssl.key.password=«hunter2»' --alter`,
	`kafka-configs.sh --add-config 'SCRAM-SHA-256=[password=«hunter2]»'`,
	"ssl.key.password = «two words»\nacks=1",
	"sasl.jaas.config=«Plain required»\n  password=\"«b»\"\n  user_bob=\"«c»\" clientSecret='«d»';",
	"KAFKA_SSL_KEY_PASSWORD: «hunter2»\nKAFKA_NUM_PARTITIONS: 3",
	"- name: KAFKA_SSL_KEY_PASSWORD\n  value: \"«hunter2»\"",
	"  key-store-password: «hunter2» # of the client",
	"data:\n  password: «aHVudGVy»\n  user.p12: «aHVudGVy»",
	"password: |\n  «hunter2»\nacks: 1",
	`{"basic.auth.user.info": "«bob:hun\"ter2»", "acks": "1"}`,
	`props.put("sasl.password", "«hunter2»");`,
	`props.put(SslConfigs.SSL_KEY_PASSWORD_CONFIG, "«hunter2»");`,
	`producer shop schema.registry.url=https://«bob:hun@ter2»@registry:8081,https://«a:b/c»@other`,
	`send shop orders records=(db=postgres://«bob:hunter2»@db/orders)`,
	`# https://registry/ids?access_token=«hunter2»&subject=orders`,
	"-----BEGIN PRIVATE KEY-----«MIIEvQ+/=»-----END PRIVATE KEY-----",
	`send shop orders records=(a=1) KAFKA_SSL_KEY_PASSWORD=«hunter2» basic.auth.user.info=«a:b»`,
	"ssl.key.password «hunter2»\nacks 1",
	"password:\n  «hunter2»\nacks: 1",
	"{\n  \"password\":\n    \"«hunter2»\",\n  \"acks\": 1\n}",
	`password: '«it''s hunter2»'`,
	"password: |2 # of the client\n  «hunter2»",
	`sasl: { mechanism: 'plain', username: 'app', password: '«hunter2»' },`,
	`{"name": "KAFKA_SASL_PASSWORD", "value": "«hunter2»"}`,
	`<property name="ssl.key.password" value="«hunter2»"`,
	`props.put("password", "«hunter2»");`,
	`props.put("sasl.jaas.config", "«Plain required password='" + "hunter2" + "';»");`,
	`rd_kafka_conf_set(conf, "sasl.password", "«hunter2»", errstr);`,
	`mapOf("sasl.password" to "«hunter2»", "acks" to "1")`,
	`Map("sasl.password" -> "«hunter2»")`,
	`KAFKA_CLIENT_PASSWORDS=«hunter2,hunter3»`,
	`secretAccessKey: «hunter2»`,
	`  user_bob = "«hunter2»"`,
	`rpk topic list --password «hunter2» --user app`,
	`keytool -storepass «hunter2» -list`,
	`schema.registry.url=https\://«bob\:hunter2»@registry`,
	`{"url": "https:\/\/«bob:hunter2»@registry"}`,
	`producer shop ssl.key.password:«1234»`,
	`producer shop sasl.jaas.config=«Plain required password=a;b;» acks=1`,
	`docker run -e DB_PASS=«hunter2» -e MYSQL_PWD=«hunter2» kafka`,
	"export KAFKA_PASS='«hunter2»'\nkeystore_pass: «hunter2»",
	`curl -u «bob:hunter2» https://registry`,
	"curl -X POST \\\n  -sSu '«bob:hunter 2»' https://registry",
	`# curl --user «bob:"hunter 2"» -U«a:b» https://registry`,
	`curl -H "Authorization: Basic «Ym9iOmh1bnRlcjI=»" https://registry`,
	`Proxy-Authorization: bearer «hunter2»`,
	`{"Authorization": "Bearer «eyJh.bGci-O_i»"}`,
	"Authorization: Token «abcDEF123456»\nauthorization: ApiKey «Ym9iOmh1bnRlcjI=»",
	"Authorization: SSWS «00QCjAl4MlV-WPXM-ABCDEF»\nAuthorization: «eyJhbGciOiJIUzI1NiJ9.e30.abc»",
	"Authorization: Zoho-oauthtoken «1000.abcdef0123»\nAuthorization: AWS «AKIA44QH8:frJIUN8=»",
	`request.setHeader("Authorization", "OAuth2 «1000.abcdef0123»");`,
	`Authorization: Token token="«abcdef0123456789abcdef»"`,
	`Authorization: Bearer token="«hunter2»"`,
	`Authorization: ApiKey api_key="«hunter2»"`,
	`Authorization: oauth2_client_secret=«hunter2»`,
	`# Authorization, listener.name.sasl1.ssl.key.password=«hunter2»`,
	`<db password="«hunter4»"/><db password='«hunter5»'>text</db>`,
	`request.setHeader("Authorization", "Basic «YTpi»");`,
	`# It sent Bearer «eyJhbGciOiJIUzI1NiJ9.e30.abc» twice.`,
	`<user>bob</user><password>«hunter 2»</password>`,
	"<ns:keyStorePassword type=\"plain\">\n  «hunter2»\n</ns:keyStorePassword>",
	`<password>«<![CDATA[a<b]]>»</password>`,
	`<entry key="ssl.key.password">«hunter2»</entry>`,
	"<name>ssl.key.password</name>\n<value>«hunter2»</value>",
	`"-----BEGIN RSA PRIVATE KEY-----«\nProc-Type: 4,ENCRYPTED\nDEK-Info: DES-CBC,0A\n\nMIIE»\n"`,

	// These have no secret.
	`produce shop pwd records=(pass=1, DB_PASS=2, pwd=3) value=<password>x</password>`,
	"topic pwd partitions=1\nPWD=/home\npass: 1\nsecond_pass=2\nBYPASS=1",
	"docker run -u 1000:1000 kafka\ncurl -u bob https://registry:8081",
	`en: Authorization: Basic authentication is enough. Bearer tokens expire.`,
	`Authorization: org.apache.kafka.common.errors.TopicAuthorizationException`,
	`produce shop users records=(Authorization=order-2027-01-09-000001)`,
	`produce shop users value={"Authorization":"order-2027-01-09-000001"}`,
	`{"cardAuthorization":"order-2027-01-09-000001"}`,
	`mirror a-to-b pause topics=(Authorization, payment-settlement-events-v2)`,
	`ERROR Failed authorization: token expired`,
	"en: <b>Write <password> there</b>, between `<password>` and `</password>`.",
	`<secret><name>tls</name></secret> <password/> <token></token>`,
	`kafka-consumer-groups.sh --reset-offsets --topic auth-token:0,1 --to-earliest`,
	`move send do=(produce shop users records=(token=1,b=2))`,
	`producer shop ssl.key.password= acks=1`,
	"secret:\n  secretName: tls\npassword:\n  - a",
	`ssl.key.password is not the cause`,
	`kafka-console-consumer.sh --ask-password --topic orders`,
	`produce shop users records=(password=1, token=2) value={"password":"x"}`,
	"send shop users \\\n  records=(password=1)",
	`expect users-0.value.password=1`,
	`en: The password: nobody needs it. The secret, "token", "key" and so on are words.`,
	`ssl.key.password = null`,
	`producer shop ssl.keystore.location=/etc/client.jks ssl.key.password=`,
	`# See https://medium.com/@bob and http://host:8080/a@b.`,
}

func TestRemoveLeavesAllButTheSecret(t *testing.T) {
	for _, scenario := range scenarios {
		text, want := strings.NewReplacer("«", "", "»", "").Replace(scenario), ""
		for piece := range strings.SplitSeq(scenario, "»") {
			kept, _, hasSecret := strings.Cut(piece, "«")
			want += kept
			if hasSecret {
				want += Hidden
			}
		}
		assert.Equal(t, want, Remove(text))
		assert.Equal(t, want, Remove(want), "a second call")
	}
}

func TestASecretOfSeveralLinesLeavesThemInPlace(t *testing.T) {
	assert.Equal(t, "producer shop sasl.jaas.config=[hidden] \\\n acks=1\nwait 1s",
		Remove("producer shop sasl.jaas.config=(Plain required \\\n password=\"b\";) acks=1\nwait 1s"))
	assert.Equal(t, "-----BEGIN PRIVATE KEY-----[hidden]\n\n\n-----END PRIVATE KEY-----",
		Remove("-----BEGIN PRIVATE KEY-----\nMIIEvQ\nAbCd==\n-----END PRIVATE KEY-----"))
	assert.NotContains(t, Remove("producer shop ssl.keystore.key=-----BEGIN PRIVATE KEY-----\n"+
		"MIIEvQ\nAbCd==\n-----END PRIVATE KEY-----"), "MIIEvQ")
}

func TestAnEncryptedKeyGoesWithItsHeaders(t *testing.T) {
	const begin, end = "-----BEGIN RSA PRIVATE KEY-----", "\n-----END RSA PRIVATE KEY-----\nwait 1s"
	const key = "\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,0A1B\n\nMIIEvQ\nAbCd=="
	assert.Equal(t, begin+"[hidden]\n\n\n\n\n"+end, Remove(begin+key+end))
	assert.Equal(t, "ssl.keystore.key=[hidden]\n\n\n\n\n\n\nwait 1s",
		Remove("ssl.keystore.key="+begin+key+end))
}

func TestAQuotedValueOfYAMLGoesOnToItsClosingQuote(t *testing.T) {
	for text, want := range map[string]string{
		"password: \"one\n  two\"\nacks: 1":        "password: \"[hidden]\n\"\nacks: 1",
		"password: 'one\n\n  it''s\n  two' # note": "password: '[hidden]\n\n\n' # note",
		"password:\n  \"one two\n  three\"":        "password:\n  \"[hidden]\n\"",
		"password: \"open\n  name: \"kept\"":       "password: [hidden]\n  name: \"kept\"",
		"password: 'open\nwait 1s\nen: Users'":     "password: [hidden]\nwait 1s\nen: Users'",
	} {
		assert.Equal(t, want, Remove(text))
	}
}

func TestAnyTextKeepsItsLinesAndSettles(t *testing.T) {
	pieces := strings.Split(`password|sasl.jaas.config|=|=|: | | |"|'|(|)|[|]|;|,|\|x|a.b=1|`+
		"https://|@|-----BEGIN KEY-----|abcd|send |\n|\\\n|>|+|{|-|:|1|value|"+
		"A_PWD|curl -u |Authorization: Basic |<password>|</password>|Proc-Type: 4", "|")
	rapid.Check(t, func(t *rapid.T) {
		text := strings.Join(rapid.SliceOfN(rapid.SampledFrom(pieces), 0, 14).Draw(t, "text"), "")
		clean := Remove(text)
		assert.Equal(t, strings.Count(text, "\n"), strings.Count(clean, "\n"))
		assert.Equal(t, clean, Remove(clean))
	})
}

func TestTheAPIKeyOfKafkasRequestsIsNoSecret(t *testing.T) {
	const header = "RequestHeader(apiKey=FETCH, apiVersion=13, clientId=c)"
	assert.Equal(t, header, Remove(header))
	assert.Equal(t, "apiKey="+Hidden, Remove("apiKey=FETCH"))
}
