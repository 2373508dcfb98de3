package clientconfig

import (
	"cmp"
	"crypto"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"slices"
	"strings"
)

func (s settings) tls() (*tls.Config, error) {
	config := &tls.Config{MinVersion: tls.VersionTLS12}
	if s["ssl.enabled.protocols"] == "TLSv1.3" {
		config.MinVersion = tls.VersionTLS13
	}
	trust, err := s.openStore("ssl.truststore", s["ssl.truststore.certificates"], false)
	if err != nil {
		return nil, err
	}
	if trust != nil {
		config.RootCAs = x509.NewCertPool()
		for _, certificate := range trust.certificates {
			config.RootCAs.AddCert(certificate)
		}
	}
	keys, err := s.openStore("ssl.keystore",
		s["ssl.keystore.key"]+s["ssl.keystore.certificate.chain"], true)
	if err != nil {
		return nil, err
	}
	if keys != nil {
		config.Certificates, err = keys.identities()
		if err != nil {
			return nil, fmt.Errorf("ssl.keystore: %w", err)
		}
	}
	if algorithm, set := s["ssl.endpoint.identification.algorithm"]; set && algorithm == "" {
		verifyPeer(config, "")
	}
	return config, nil
}

// openStore reads the store configured under a prefix. It returns nil if there is none.
func (s settings) openStore(prefix, inline string, withKeys bool) (*store, error) {
	data, path := []byte(inline), s[prefix+".location"]
	kind := strings.ToUpper(s[prefix+".type"])
	switch {
	case !slices.Contains([]string{"", "PEM", "PKCS12", "JKS"}, kind):
		return nil, unsupported(prefix+".type", kind, "PEM, PKCS12 or JKS")
	case inline == "" && path == "":
		return nil, nil
	case inline != "" && path != "":
		return nil, fmt.Errorf("%s: give either a location or inline PEM text, not both", prefix)
	case path != "":
		var err error
		data, err = readFile(path)
		if err != nil {
			// Leave out the path: it may be a pasted key, or be joined with the next line.
			err = cmp.Or(errors.Unwrap(err), err)
			return nil, fmt.Errorf("%s.location: %w", prefix, err)
		}
	}
	st := &store{password: s[prefix+".password"], keyPassword: s["ssl.key.password"],
		withKeys: withKeys}
	if err := st.decode(data); err != nil {
		return nil, fmt.Errorf("%s: %w", prefix, err)
	}
	if len(st.certificates) == 0 {
		return nil, fmt.Errorf("%s: %w", prefix,
			cmp.Or(st.skipped, errors.New("no certificate found")))
	}
	return st, nil
}

// identities pairs each key with its chain. Stores list certificates in any order, and often hold
// unrelated ones.
func (st *store) identities() ([]tls.Certificate, error) {
	var identities []tls.Certificate
	for _, key := range st.keys {
		signer, ok := key.(crypto.Signer)
		if !ok {
			continue
		}
		rest := slices.Clone(st.certificates)
		next := slices.IndexFunc(rest, func(c *x509.Certificate) bool {
			public, ok := c.PublicKey.(interface{ Equal(crypto.PublicKey) bool })
			return ok && public.Equal(signer.Public())
		})
		identity := tls.Certificate{PrivateKey: key}
		for next >= 0 {
			child := rest[next]
			identity.Certificate = append(identity.Certificate, child.Raw)
			rest = slices.DeleteFunc(rest, child.Equal)
			next = slices.IndexFunc(rest, func(c *x509.Certificate) bool {
				return child.CheckSignatureFrom(c) == nil
			})
		}
		if len(identity.Certificate) > 0 {
			identities = append(identities, identity)
		}
	}
	if len(identities) == 0 {
		return nil, errors.Join(errors.New("no private key with a matching certificate found"),
			st.skipped)
	}
	return identities, nil
}
