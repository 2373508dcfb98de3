package clientconfig

import (
	"cmp"
	"crypto/tls"
	"fmt"
	"io"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/sasl"

	"highwater/ops/kafkaconfig"
)

const maxFileSize = 4 << 20

// Config says how to connect to brokers. The zero value means PLAINTEXT.
type Config struct {
	ClientID string
	TLS      *tls.Config
	SASL     sasl.Mechanism
	// OtherLogin, if set, has the credentials of the file read as UTF-8 instead of as Java reads
	// it. It is to be tried if the broker rejects SASL.
	OtherLogin sasl.Mechanism
}

// settings holds trimmed values: Kafka trims every setting, including passwords.
type settings map[string]string

// Load reads a properties file and the key stores that it names.
func Load(path string) (Config, error) {
	data, err := readFile(path)
	if err != nil {
		return Config{}, err
	}
	readings, err := kafkaconfig.PropertyReadings(data)
	if err != nil {
		return Config{}, fmt.Errorf("%s: %w", path, err)
	}
	java, utf8 := settings(readings[0]), settings(readings[len(readings)-1])
	config, err := java.config()
	switch {
	case len(readings) == 1:
	case err != nil: // A path or a store's password may be meant as UTF-8.
		var again error
		config, again = utf8.config()
		if again == nil || again.Error() == err.Error() {
			err = again
		} else {
			err = fmt.Errorf("%w; read as UTF-8: %w", err, again)
		}
	case config.SASL != nil && java["sasl.jaas.config"] != utf8["sasl.jaas.config"]:
		config.OtherLogin, err = utf8.mechanism()
	}
	if err != nil {
		return Config{}, fmt.Errorf("%s: %w", path, err)
	}
	return config, nil
}

func (s settings) config() (c Config, err error) {
	for _, key := range slices.Sorted(maps.Keys(s)) {
		used := strings.HasPrefix(key, "ssl.") || strings.HasPrefix(key, "sasl.")
		if used && s["config.providers"] != "" && strings.Contains(s[key], "${") {
			return c, fmt.Errorf("%s: config.providers are not supported; give the value", key)
		}
	}
	c.ClientID = s["client.id"]
	protocol := strings.ToUpper(cmp.Or(s["security.protocol"], "PLAINTEXT"))
	if !slices.Contains([]string{"PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"}, protocol) {
		return c, unsupported("security.protocol", protocol,
			"PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL")
	}
	if strings.HasPrefix(protocol, "SASL") {
		c.SASL, err = s.mechanism()
		if err != nil {
			return c, err
		}
	}
	if strings.HasSuffix(protocol, "SSL") {
		c.TLS, err = s.tls()
	}
	return c, err
}

var singleWord = regexp.MustCompile(`^[\w.-]{1,30}$`)

// unsupported quotes only single words: a stray backslash can join a password to any value.
func unsupported(key, value, choices string) error {
	if strings.IndexAny(value, `"'`) == 0 {
		return fmt.Errorf("%s: remove the quotes, which Kafka reads as part of the value", key)
	}
	if !singleWord.MatchString(value) {
		value = "this value"
	}
	return fmt.Errorf("%s: %s is not supported; use %s", key, value, choices)
}

func readFile(path string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	data, err := io.ReadAll(io.LimitReader(f, maxFileSize+1))
	if len(data) > maxFileSize {
		return nil, fmt.Errorf("%s is larger than %d MiB", path, maxFileSize>>20)
	}
	return data, err
}
