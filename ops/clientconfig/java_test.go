package clientconfig

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/asn1"
	"net"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"software.sslmate.com/src/go-pkcs12"

	"highwater/tests/support/testcert"
)

// dial connects to a server of its own on loopback, under a host name.
func dial(t *testing.T, c Config, server *testcert.Identity, host string) error {
	l, err := tls.Listen("tcp", "127.0.0.1:0", &tls.Config{Certificates: []tls.Certificate{
		{Certificate: [][]byte{server.Cert.Raw}, PrivateKey: server.Key}}})
	require.NoError(t, err)
	defer l.Close()
	go func() {
		if conn, err := l.Accept(); err == nil {
			conn.(*tls.Conn).Handshake()
			conn.Close()
		}
	}()
	_, port, _ := net.SplitHostPort(l.Addr().String())
	conn, err := c.DialTLS(time.Minute)(t.Context(), "tcp4", net.JoinHostPort(host, port))
	if err == nil {
		conn.Close()
	}
	return err
}

func TestTheCommonNameCountsOnlyWithoutADNSName(t *testing.T) {
	ca, _ := writeStores(t)
	c, err := load(t, trust+"ca.pem")
	require.NoError(t, err)
	withNames := func(names ...string) func(*x509.Certificate) {
		return func(c *x509.Certificate) { c.DNSNames, c.IPAddresses = names, nil }
	}
	assert.NoError(t, dial(t, c, testcert.New(t, "localhost", ca, withNames()), "localhost"))
	assert.NoError(t, dial(t, c, testcert.New(t, "localhost", ca), "localhost"))
	assert.NoError(t, dial(t, c, testcert.New(t, "x", ca, withNames("localhost")), "localhost"))
	assert.NoError(t, dial(t, c, testcert.New(t, "x", ca), "127.0.0.1"))
	for name, err := range map[string]error{
		"other CN":  dial(t, c, testcert.New(t, "other", ca, withNames()), "localhost"),
		"other SAN": dial(t, c, testcert.New(t, "localhost", ca, withNames("other")), "localhost"),
		"IP in CN":  dial(t, c, testcert.New(t, "127.0.0.1", ca, withNames()), "127.0.0.1"),
		"untrusted": dial(t, c, testcert.New(t, "localhost", nil, withNames()), "localhost"),
	} {
		var refused *tls.CertificateVerificationError
		assert.ErrorAs(t, err, &refused, name)
	}
}

func TestAKeyEncryptedWithTripleDES(t *testing.T) {
	path, err := filepath.Abs("testdata/3des.pem")
	require.NoError(t, err)
	t.Chdir(t.TempDir())
	c, err := load(t, keys+filepath.ToSlash(path)+keySecret)
	require.NoError(t, err)
	assert.Len(t, c.TLS.Certificates, 1)
	_, err = load(t, keys+filepath.ToSlash(path)+keySecret+"?")
	assert.ErrorIs(t, err, errKeyPassword)
}

func TestUnusualTrustStoresKeepTheirCertificates(t *testing.T) {
	ca, user := writeStores(t)
	data, err := os.ReadFile("ca.p12")
	require.NoError(t, err)
	var store pfx
	_, err = asn1.Unmarshal(data, &store)
	require.NoError(t, err)
	store.MAC = asn1.RawValue{}
	noMAC, err := asn1.Marshal(store)
	require.NoError(t, err)
	umlaut, err := pkcs12.Modern2023.EncodeTrustStore([]*x509.Certificate{ca.Cert}, "grün")
	require.NoError(t, err)
	for name, data := range map[string][]byte{"no-mac.p12": noMAC, "grün.p12": umlaut,
		"junk.pem": []byte(testcert.PEM("CERTIFICATE", []byte("junk")) + ca.CertPEM)} {
		require.NoError(t, os.WriteFile(name, data, 0o600))
	}
	const password = "\nssl.truststore.password="
	for _, text := range []string{"no-mac.p12", "junk.pem", "grün.p12" + password + "grün",
		"gr\xfcn.p12" + password + "gr\xfcn"} {
		c, err := load(t, trust+text)
		require.NoError(t, err, text)
		assert.NoError(t, dial(t, c, user, "127.0.0.1"), text)
	}
	for _, text := range []string{"no-mac.p12" + password + "wrong", "ca.p12" + password} {
		_, err = load(t, trust+text)
		assert.ErrorIs(t, err, errStorePassword, text)
	}
}
