package secret

import (
	"slices"
	"strings"
)

// endings are how the names of secrets end. Kafka's prefixes nest, as in listener.name.tls. or
// A->B.producer., so a name's beginning says nothing. Besides Kafka's configs of type PASSWORD,
// these are those of librdkafka, Schema Registry, Spring Boot, Strimzi and storage plugins.
var endings = strings.Fields(`password passwd passphrase secret token jaas.config
	keystore.key key.store.key certificate.chain truststore.certificates trust.store.certificates
	secret.key master.key access.key account.key api.key apikey private.key key.pem
	sasl.username oauthbearer.config user.info user.key user.p12`)

// isSecretName ignores the case, and takes the _ of a variable and the - of Spring for a dot.
func isSecretName(name string) bool {
	return slices.ContainsFunc(endings, func(ending string) bool {
		return endsWith(name, ending) || endsWith(strings.TrimSuffix(name, "_CONFIG"), ending)
	})
}

func endsWith(name, ending string) bool {
	if len(name) < len(ending) {
		return false
	}
	for i, c := range []byte(name[len(name)-len(ending):]) {
		isDot := ending[i] == '.' && (c == '_' || c == '-')
		if c|0x20 != ending[i] && !isDot {
			return false
		}
	}
	return true
}

func isNamePart(c byte) bool {
	return 'a' <= c|0x20 && c|0x20 <= 'z' || '0' <= c && c <= '9' ||
		c == '.' || c == '_' || c == '-'
}

// isOfKafka tells a config's name from one that a record's key may have too, such as password.
func isOfKafka(name string) bool {
	name = strings.ToLower(name)
	return strings.Contains(name, "ssl.") || strings.Contains(name, "sasl.")
}
