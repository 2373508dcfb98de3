package clientconfig

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"net"
	"slices"
	"time"
)

// DialTLS returns a function that connects with c.TLS, and checks the host name as Java does.
func (c Config) DialTLS(timeout time.Duration,
) func(ctx context.Context, network, address string) (net.Conn, error) {
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		host, _, err := net.SplitHostPort(address)
		if err != nil {
			return nil, err
		}
		config := c.TLS.Clone()
		if config.VerifyConnection == nil {
			verifyPeer(config, host)
		}
		dialer := tls.Dialer{NetDialer: &net.Dialer{Timeout: timeout}, Config: config}
		return dialer.DialContext(ctx, network, address)
	}
}

// verifyPeer replaces Go's verification. The chain must be trusted; the host name must match
// unless it is empty.
func verifyPeer(config *tls.Config, host string) {
	config.InsecureSkipVerify = true
	config.VerifyConnection = func(state tls.ConnectionState) error {
		options := x509.VerifyOptions{Roots: config.RootCAs, Intermediates: x509.NewCertPool()}
		for _, certificate := range state.PeerCertificates[1:] {
			options.Intermediates.AddCert(certificate)
		}
		chains, err := state.PeerCertificates[0].Verify(options)
		if err == nil && host != "" {
			err = verifyHostName(chains[0], host)
		}
		if err != nil {
			return &tls.CertificateVerificationError{Err: err}
		}
		return nil
	}
}

// verifyHostName falls back on the common name if the certificate has no DNS name, as Java's
// HostnameChecker does. That never applies to an IP address. Nor does it apply under name
// constraints, which Go has not checked against the common name.
func verifyHostName(chain []*x509.Certificate, host string) error {
	leaf := *chain[0]
	constrained := slices.ContainsFunc(chain, func(c *x509.Certificate) bool {
		return len(c.PermittedDNSDomains)+len(c.ExcludedDNSDomains) > 0
	})
	if len(leaf.DNSNames) == 0 && leaf.Subject.CommonName != "" && !constrained {
		leaf.DNSNames, leaf.Subject.CommonName = []string{leaf.Subject.CommonName}, ""
	}
	return leaf.VerifyHostname(host)
}
