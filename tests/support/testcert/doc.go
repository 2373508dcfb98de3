// Package testcert generates certificates for TLS tests, so that no key is kept in the repository.
package testcert
