package secret

import (
	"regexp"
	"slices"
	"strings"
)

// endings are how the names of secrets end. Kafka's prefixes nest, as in listener.name.tls. or
// A->B.producer., so a name's beginning says nothing. Besides Kafka's configs of type PASSWORD,
// these are those of librdkafka, Schema Registry, Spring Boot, Strimzi and storage plugins.
var endings = strings.Fields(`password passwords passwd passphrase secret token jaas.config
	key.store.key certificate.chain trust.store.certificates
	secret.key master.key access.key account.key api.key private.key key.pem storepass keypass
	sasl.username oauthbearer.config user.info user.key user.p12`)

func isSecretName(name string) bool {
	return isPasswordVariable(name) || slices.ContainsFunc(endings, func(ending string) bool {
		return endsWith(name, ending) || endsWith(strings.TrimSuffix(name, "_CONFIG"), ending)
	})
}

// shortPassword needs capitals or an owner before pass, which is also a word, as in second_pass.
var shortPassword = regexp.MustCompile(
	`\w_PASS$|(?i:\w_pwd|(db|key|store|user|admin|sasl|kafka)_pass)$`)

func isPasswordVariable(name string) bool {
	return (endsWith(name, "pass") || endsWith(name, "pwd")) && shortPassword.MatchString(name)
}

// endsWith ignores the case. An ending's dot may also be the _ of a variable or the - of Spring, or
// be missing, as in secretKey.
func endsWith(name, ending string) bool {
	at := len(name) - 1
	for i := len(ending) - 1; i >= 0; i-- {
		switch {
		case at < 0:
			return false
		case ending[i] == '.':
			if isJoiner(name[at]) {
				at--
			}
		case name[at]|0x20 == ending[i]:
			at--
		default:
			return false
		}
	}
	return true
}

func isJoiner(c byte) bool { return c == '.' || c == '_' || c == '-' }

func isNamePart(c byte) bool {
	return 'a' <= c|0x20 && c|0x20 <= 'z' || '0' <= c && c <= '9' || isJoiner(c)
}

// ofKafka tells a config's name from one that a record's key or a topic may have too.
var ofKafka = regexp.MustCompile(`(?i)(ssl|sasl|(basic|bearer)[._]auth)[._]`)
