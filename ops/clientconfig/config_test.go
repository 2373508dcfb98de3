package clientconfig

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"os"
	"strings"
	"testing"

	"github.com/pavlo-v-chernykh/keystore-go/v4"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/youmark/pkcs8"
	"software.sslmate.com/src/go-pkcs12"

	"highwater/tests/support/testcert"
)

const (
	secret    = "s3cret"
	keys      = "ssl.keystore.password=s3cret\nssl.keystore.location="
	trust     = "ssl.truststore.password=s3cret\nssl.truststore.location="
	keySecret = "\nssl.key.password=s3cret-key"
	overSASL  = "security.protocol=sasl_plaintext\nsasl.mechanism="
)

// writeStores fills a new working directory with stores in every format.
func writeStores(t *testing.T) (ca, user *testcert.Identity) {
	t.Chdir(t.TempDir())
	ca = testcert.New(t, "ca", nil)
	user = testcert.New(t, "user", ca)
	must := func(data []byte, err error) []byte {
		require.NoError(t, err)
		return data
	}
	jks := keystore.New()
	encodeJKS := func(err error) []byte {
		var out bytes.Buffer
		require.NoError(t, err)
		require.NoError(t, jks.Store(&out, []byte(secret)))
		return out.Bytes()
	}
	trustJKS := encodeJKS(jks.SetTrustedCertificateEntry("ca", keystore.TrustedCertificateEntry{
		Certificate: keystore.Certificate{Type: "X.509", Content: ca.Cert.Raw}}))
	keysJKS := encodeJKS(jks.SetPrivateKeyEntry("user", keystore.PrivateKeyEntry{
		PrivateKey:       user.PKCS8,
		CertificateChain: []keystore.Certificate{{Type: "X.509", Content: user.Cert.Raw}},
	}, []byte(secret+"-key")))
	chain, cas := user.CertPEM+ca.CertPEM, []*x509.Certificate{ca.Cert}
	for name, data := range map[string][]byte{
		"ca.pem": []byte(ca.CertPEM), "ca.jks": trustJKS, "user.jks": keysJKS,
		"cut.jks": keysJKS[:100], "empty": nil,
		"ca.p12":     must(pkcs12.Modern2023.EncodeTrustStore(cas, secret)),
		"user.p12":   must(pkcs12.Modern2023.Encode(user.Key, user.Cert, cas, secret)),
		"legacy.p12": must(pkcs12.LegacyDES.Encode(user.Key, user.Cert, cas, secret)),
		"user.pem":   []byte("\ufeff" + strings.ReplaceAll(user.KeyPEM+chain, "\n", " \r\n")),
		"ec.pem": []byte(chain + testcert.PEM("EC PRIVATE KEY",
			must(x509.MarshalECPrivateKey(user.Key)))),
		"encrypted.pem": []byte(chain + testcert.PEM("ENCRYPTED PRIVATE KEY",
			must(pkcs8.MarshalPrivateKey(user.Key, []byte(secret+"-key"), nil)))),
	} {
		require.NoError(t, os.WriteFile(name, data, 0o600))
	}
	return ca, user
}

func load(t *testing.T, text string) (Config, error) {
	require.NoError(t, os.WriteFile("config", []byte("security.protocol=SSL\n"+text), 0o600))
	return Load("config")
}

func inline(pem string) string {
	return strings.ReplaceAll(strings.TrimSpace(pem), "\n", " \\\n  ") + "\n"
}

func TestEveryStoreFormat(t *testing.T) {
	ca, user := writeStores(t)
	for _, text := range []string{keys + "user.pem", keys + "ec.pem", keys + "user.p12",
		keys + "legacy.p12", keys + "encrypted.pem" + keySecret, keys + "user.jks" + keySecret,
		"ssl.keystore.key=" + inline(user.KeyPEM) +
			"ssl.keystore.certificate.chain=" + inline(user.CertPEM+ca.CertPEM)} {
		c, err := load(t, text)
		require.NoError(t, err, text)
		assert.True(t, user.Key.Equal(c.TLS.Certificates[0].PrivateKey), text)
		assert.Equal(t, [][]byte{user.Cert.Raw, ca.Cert.Raw}, c.TLS.Certificates[0].Certificate)
	}
	for _, text := range []string{trust + "ca.pem", trust + "ca.p12", trust + "ca.jks",
		trust + "user.jks", trust + "user.p12", "ssl.truststore.location=ca.jks",
		"ssl.truststore.certificates=" + inline(ca.CertPEM)} {
		c, err := load(t, text)
		require.NoError(t, err, text)
		_, err = testcert.New(t, "broker", ca).Cert.Verify(x509.VerifyOptions{Roots: c.TLS.RootCAs})
		assert.NoError(t, err, text)
		assert.False(t, c.TLS.InsecureSkipVerify)
	}
}

func TestChainIsVerifiedWithoutTheHostName(t *testing.T) {
	_, user := writeStores(t)
	c, err := load(t, trust+"ca.pem\nssl.endpoint.identification.algorithm=")
	require.NoError(t, err)
	verify := func(peer ...*x509.Certificate) error {
		return c.TLS.VerifyConnection(tls.ConnectionState{PeerCertificates: peer})
	}
	assert.NoError(t, verify(user.Cert))
	assert.Error(t, verify(testcert.New(t, "stranger", nil).Cert))
}

func TestErrorsNameTheCauseButNoSecret(t *testing.T) {
	writeStores(t)
	const wrong = "\nssl.keystore.password=s3cret?"
	for _, c := range [][2]string{
		{keys + "user.p12" + wrong, "password is wrong"},
		{keys + "user.jks" + wrong, "password is wrong"},
		{keys + "user.jks", "ssl.key.password"},
		{keys + "encrypted.pem" + keySecret + "?", "ssl.key.password"},
		{keys + "ca.pem", "no private key"},
		{keys + "cut.jks", "damaged JKS"},
		{keys + "empty", "not in PEM, PKCS12 or JKS"},
		{keys + "user.jks\\" + keySecret, "ssl.keystore.location"},
		{"ssl.keystore.type=PKCS11", "PKCS11 is not supported"},
		{"security.protocol=SSL\\" + keySecret, "security.protocol"},
		{"config.providers=file\nssl.key.password=${file:s3cret}", "config.providers"},
		{overSASL, "not set, and Kafka's default GSSAPI is not supported"},
		{`security.protocol="SSL"`, "remove the quotes"},
		{overSASL + "OAUTHBEARER", "OAUTHBEARER is not supported"},
		{overSASL + "PLAIN\nsasl.jaas.config=M required username=u password=\"s3cret", "expected"},
		{`ssl.key.password=s3cret\us3cret`, "line 2"},
	} {
		_, err := load(t, c[0])
		require.ErrorContains(t, err, c[1])
		assert.NotContains(t, strings.ToLower(err.Error()), secret)
	}
}

func TestJAASQuoting(t *testing.T) {
	for text, want := range map[string]string{`"a b;c=d"`: "a b;c=d", `'a"b'`: `a"b`, `a-b`: "a-b",
		`"a\"\\\t\101"`: "a\"\\\tA", `"a//b" /* password="old" */`: "a//b"} {
		assert.Equal(t, want, jaasOptions("Module required password = " + text + ";")["password"])
	}
}
