package clientconfig

import (
	"bytes"
	"cmp"
	"crypto/sha1"
	"crypto/x509"
	"encoding/asn1"
	"encoding/base64"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/pavlo-v-chernykh/keystore-go/v4"
	"github.com/youmark/pkcs8"
	"software.sslmate.com/src/go-pkcs12"
)

// store is a key store or trust store.
type store struct {
	password, keyPassword string
	withKeys              bool

	certificates []*x509.Certificate
	keys         []any
	// skipped says why a certificate could not be parsed. The others are still used.
	skipped error
}

var (
	jksMagic = []byte{0xfe, 0xed, 0xfe, 0xed}
	// pemBlock needs no line breaks, unlike encoding/pem: a properties file removes them.
	pemBlock = regexp.MustCompile(`(?s)-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END`)

	errStorePassword = errors.New("the store's password is wrong or missing")
	errKeyPassword   = errors.New("cannot decrypt the private key: ssl.key.password is wrong " +
		"or missing")
)

// decode detects the format from the content. So does Java, whose keytool writes PKCS12 even to a
// file named .jks.
func (st *store) decode(data []byte) error {
	// PEM is ASCII, so dropping the zero bytes decodes UTF-16.
	blocks := pemBlock.FindAllStringSubmatch(strings.ReplaceAll(string(data), "\x00", ""), -1)
	const asn1Sequence = 0x30
	switch {
	case bytes.HasPrefix(data, jksMagic):
		return st.decodeJKS(data)
	case len(blocks) > 0:
		for _, block := range blocks {
			if err := st.decodePEM(block[1], block[2]); err != nil {
				return err
			}
		}
		return nil
	case len(data) > 0 && data[0] == asn1Sequence:
		return st.decodePKCS12(data)
	}
	return errors.New("not in PEM, PKCS12 or JKS format")
}

func (st *store) decodePEM(label, body string) error {
	if label != "CERTIFICATE" && !(st.withKeys && strings.HasSuffix(label, "PRIVATE KEY")) {
		return nil
	}
	const convert = "convert a copy with openssl pkcs8 -topk8 -v1 PBE-SHA1-3DES"
	if strings.Contains(body, "Proc-Type:") {
		return errors.New("the key uses OpenSSL's legacy encryption; " + convert)
	}
	der, err := base64.StdEncoding.DecodeString(strings.Join(strings.Fields(body), ""))
	if err != nil {
		return fmt.Errorf("PEM block %s: %w", label, err)
	}
	switch label {
	case "CERTIFICATE":
		st.addCertificate(der)
		return nil
	case "RSA PRIVATE KEY":
		return st.addKey(x509.ParsePKCS1PrivateKey(der))
	case "EC PRIVATE KEY":
		return st.addKey(x509.ParseECPrivateKey(der))
	case "ENCRYPTED PRIVATE KEY":
		if plain := decryptTripleDES(der, st.keyPassword); plain != nil {
			if st.addKey(x509.ParsePKCS8PrivateKey(plain)) != nil {
				return errKeyPassword
			}
		} else if st.addKey(pkcs8.ParsePKCS8PrivateKey(der, []byte(st.keyPassword))) != nil {
			return fmt.Errorf("%w, or the key uses neither PBES2 nor PBE-SHA1-3DES (%s)",
				errKeyPassword, convert)
		}
		return nil
	}
	return st.addKey(x509.ParsePKCS8PrivateKey(der))
}

func (st *store) decodePKCS12(data []byte) error {
	if st.password == "" && !st.withKeys {
		if certificates, err := pkcs12.DecodeTrustStore(unencryptedPart(data), ""); err == nil {
			st.certificates = certificates
			return nil
		}
	}
	stored := len(data)
	data, err := withMAC(data, st.password)
	if err != nil {
		return err
	}
	if certificates, err := pkcs12.DecodeTrustStore(data, st.password); err == nil {
		st.certificates = certificates
		return nil
	}
	key, first, rest, err := pkcs12.DecodeChain(data, st.password)
	// Without a MAC, about one wrong password in 256 decrypts to garbage with valid padding.
	_, malformed := errors.AsType[asn1.StructuralError](err)
	_, truncated := errors.AsType[asn1.SyntaxError](err)
	isRejected := errors.Is(err, pkcs12.ErrIncorrectPassword) ||
		errors.Is(err, pkcs12.ErrDecryption)
	isGarbage := len(data) != stored && (malformed || truncated)
	if isRejected || isGarbage {
		return errStorePassword
	}
	if err != nil {
		return fmt.Errorf("expected a PKCS12 store with trusted certificates, or with one key "+
			"under the store's password: %w", err)
	}
	st.keys, st.certificates = []any{key}, append(rest, first)
	return nil
}

func (st *store) decodeJKS(data []byte) error {
	jks := keystore.New(keystore.WithOrderedAliases(), keystore.WithCaseExactAliases())
	in := bytes.NewReader(data)
	err := jks.Load(in, jksPassword(st.password))
	if err != nil && strings.Contains(err.Error(), "invalid digest") {
		if st.password != "" || st.withKeys {
			return errStorePassword
		}
		// Java reads a trust store without its password, but keystore-go insists on the digest.
		err = jks.Load(bytes.NewReader(withoutJKSPassword(data[:len(data)-in.Len()])), nil)
	}
	if err != nil {
		return fmt.Errorf("damaged JKS file: %w", err)
	}
	for _, alias := range jks.Aliases() {
		if err := st.addJKSEntry(jks, alias); err != nil {
			return err
		}
	}
	return nil
}

// withoutJKSPassword replaces the digest that ends a JKS file with that of an empty password.
func withoutJKSPassword(file []byte) []byte {
	const salt = "Mighty Aphrodite"
	body := file[:len(file)-sha1.Size]
	digest := sha1.Sum(slices.Concat([]byte(salt), body))
	return slices.Concat(body, digest[:])
}

// jksPassword encodes a password for keystore-go, which takes each byte for a character.
func jksPassword(password string) (encoded []byte) {
	for _, r := range password {
		encoded = append(encoded, byte(r))
	}
	return encoded
}

func (st *store) addJKSEntry(jks keystore.KeyStore, alias string) error {
	if trusted, err := jks.GetTrustedCertificateEntry(alias); err == nil {
		st.addCertificate(trusted.Certificate.Content)
		return nil
	}
	chain, err := jks.GetPrivateKeyEntryCertificateChain(alias)
	if !st.withKeys {
		chain = chain[:min(1, len(chain))] // Java does not trust a key entry's issuers.
	}
	for _, certificate := range chain {
		st.addCertificate(certificate.Content)
	}
	if err != nil || !st.withKeys {
		return err
	}
	entry, err := jks.GetPrivateKeyEntry(alias, jksPassword(cmp.Or(st.keyPassword, st.password)))
	if err != nil {
		return errKeyPassword
	}
	return st.addKey(x509.ParsePKCS8PrivateKey(entry.PrivateKey))
}

func (st *store) addCertificate(der []byte) {
	certificate, err := x509.ParseCertificate(der)
	if err != nil {
		st.skipped = err
		return
	}
	st.certificates = append(st.certificates, certificate)
}

func (st *store) addKey(key any, err error) error {
	if err != nil {
		return errors.New("the private key is damaged, or is not an RSA, ECDSA or Ed25519 key")
	}
	st.keys = append(st.keys, key)
	return nil
}
