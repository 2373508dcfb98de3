package testcert

import (
	"cmp"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// Identity is a key and its certificate.
type Identity struct {
	Key             *ecdsa.PrivateKey
	Cert            *x509.Certificate
	PKCS8           []byte
	KeyPEM, CertPEM string
}

// New issues a certificate for 127.0.0.1. Without an issuer, it creates a certificate authority.
// edits change the certificate before it is signed.
func New(t testing.TB, name string, issuer *Identity, edits ...func(*x509.Certificate)) *Identity {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	id := &Identity{Key: key, Cert: &x509.Certificate{Subject: pkix.Name{CommonName: name},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(24 * time.Hour),
		IsCA: issuer == nil, BasicConstraintsValid: true, IPAddresses: []net.IP{{127, 0, 0, 1}}}}
	for _, edit := range edits {
		edit(id.Cert)
	}
	issuer = cmp.Or(issuer, id)
	der, err := x509.CreateCertificate(rand.Reader, id.Cert, issuer.Cert, key.Public(), issuer.Key)
	require.NoError(t, err)
	id.Cert, err = x509.ParseCertificate(der)
	require.NoError(t, err)
	id.PKCS8, err = x509.MarshalPKCS8PrivateKey(key)
	require.NoError(t, err)
	id.KeyPEM, id.CertPEM = PEM("PRIVATE KEY", id.PKCS8), PEM("CERTIFICATE", der)
	return id
}

// PEM encodes one block.
func PEM(label string, der []byte) string {
	return string(pem.EncodeToMemory(&pem.Block{Type: label, Bytes: der}))
}
