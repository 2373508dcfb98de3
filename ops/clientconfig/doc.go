// Package clientconfig reads the TLS and SASL settings of a Java client's client.properties.
// Its errors name the property at fault and never quote a secret.
package clientconfig
