package clientconfig

import (
	"bytes"
	"crypto/cipher"
	"crypto/des"
	"crypto/hmac"
	"crypto/sha1"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/binary"
	"slices"
	"unicode/utf16"
)

// This file covers what Java reads and the PKCS libraries do not. See RFC 7292.

var (
	oidData          = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 7, 1}
	oidSHA1          = asn1.ObjectIdentifier{1, 3, 14, 3, 2, 26}
	oidSHA1TripleDES = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 12, 1, 3}
)

// maxIterations is Java's limit for a PKCS12 store.
const maxIterations = 5_000_000

type pfx struct {
	Version  int
	AuthSafe struct {
		Type    asn1.ObjectIdentifier
		Content []byte `asn1:"explicit,tag:0"`
	}
	MAC asn1.RawValue `asn1:"optional"`
}

// algorithmAndData is both a DigestInfo and an EncryptedPrivateKeyInfo.
type algorithmAndData struct {
	Algorithm pkix.AlgorithmIdentifier
	Data      []byte
}

// withMAC adds a MAC to a store that has none, since go-pkcs12 takes a password only with one.
// It returns any other data unchanged.
func withMAC(data []byte, password string) ([]byte, error) {
	var store pfx
	if _, err := asn1.Unmarshal(data, &store); err != nil || len(store.MAC.FullBytes) > 0 {
		return data, nil
	}
	salt := make([]byte, 8)
	mac := hmac.New(sha1.New, deriveKey(password, salt, 1, purposeMAC, sha1.Size))
	mac.Write(store.AuthSafe.Content)
	var err error
	store.MAC.FullBytes, err = asn1.Marshal(struct {
		Digest algorithmAndData
		Salt   []byte
	}{algorithmAndData{pkix.AlgorithmIdentifier{Algorithm: oidSHA1}, mac.Sum(nil)}, salt})
	if err != nil {
		return nil, err
	}
	return asn1.Marshal(store)
}

// unencryptedPart returns what Java reads of a store without its password: it skips the MAC and
// all that is encrypted. It returns nil if nothing is left.
func unencryptedPart(data []byte) []byte {
	var store pfx
	type safe struct {
		Type    asn1.ObjectIdentifier
		Content asn1.RawValue
	}
	var safes []safe
	if _, err := asn1.Unmarshal(data, &store); err != nil {
		return nil
	}
	if _, err := asn1.Unmarshal(store.AuthSafe.Content, &safes); err != nil {
		return nil
	}
	safes = slices.DeleteFunc(safes, func(s safe) bool { return !s.Type.Equal(oidData) })
	content, err := asn1.Marshal(safes)
	if err != nil || len(safes) == 0 {
		return nil
	}
	store.AuthSafe.Content, store.MAC = content, asn1.RawValue{}
	data, err = asn1.Marshal(store)
	if err != nil {
		return nil
	}
	return data
}

// decryptTripleDES decrypts a PKCS#8 key that uses PBE-SHA1-3DES, and returns nil for any other.
// The result keeps its padding, which the key's parser ignores.
func decryptTripleDES(der []byte, password string) []byte {
	var key algorithmAndData
	var params struct {
		Salt       []byte
		Iterations int
	}
	if _, err := asn1.Unmarshal(der, &key); err != nil ||
		!key.Algorithm.Algorithm.Equal(oidSHA1TripleDES) || len(key.Data)%des.BlockSize != 0 {
		return nil
	}
	if _, err := asn1.Unmarshal(key.Algorithm.Parameters.FullBytes, &params); err != nil ||
		params.Iterations > maxIterations {
		return nil
	}
	block, err := des.NewTripleDESCipher(
		deriveKey(password, params.Salt, params.Iterations, purposeKey, 3*des.BlockSize))
	if err != nil {
		return nil
	}
	iv := deriveKey(password, params.Salt, params.Iterations, purposeIV, des.BlockSize)
	cipher.NewCBCDecrypter(block, iv).CryptBlocks(key.Data, key.Data)
	return key.Data
}

const purposeKey, purposeIV, purposeMAC = 1, 2, 3

// deriveKey is the function of RFC 7292, appendix B.2, with SHA-1.
func deriveKey(password string, salt []byte, iterations int, purpose byte, size int) (key []byte) {
	const block = sha1.BlockSize
	fillBlocks := func(pattern []byte) []byte {
		filled := make([]byte, (len(pattern)+block-1)/block*block)
		for i := range filled {
			filled[i] = pattern[i%len(pattern)]
		}
		return filled
	}
	var secret []byte
	for _, unit := range utf16.Encode([]rune(password + "\x00")) {
		secret = binary.BigEndian.AppendUint16(secret, unit)
	}
	input := append(fillBlocks(salt), fillBlocks(secret)...)
	for len(key) < size {
		digest := sha1.Sum(append(bytes.Repeat([]byte{purpose}, block), input...))
		for range iterations - 1 {
			digest = sha1.Sum(digest[:])
		}
		key = append(key, digest[:]...)
		addend := fillBlocks(digest[:])
		for part := range slices.Chunk(input, block) {
			for i, carry := block-1, 1; i >= 0; i-- {
				carry += int(part[i]) + int(addend[i])
				part[i], carry = byte(carry), carry>>8
			}
		}
	}
	return key[:size]
}
