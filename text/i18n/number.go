package i18n

import "highwater/text/amount"

// NBSP is the ordinary no-break space.
const NBSP = amount.NBSP

// Number writes a whole number; from five digits on in groups of three: 5070, 12 288, 1 044 420.
func Number(n int64) string { return amount.Number(n) }

// Bytes writes a length to the byte: 953 160 B.
func Bytes(l Lang, n int64) string { return amount.Bytes(amount.Lang(l), n) }

// Size writes a length in short, with three digits: 421 B, 1.04 MB.
func Size(l Lang, n int64) string { return amount.Size(amount.Lang(l), n) }

// Duration writes milliseconds exactly, in the units a person would say: 5.25 s, 26 h 4 min 11 s.
func Duration(l Lang, ms int64) string { return amount.Duration(amount.Lang(l), ms) }

// Share writes parts per million as a percentage: 1 %, 50.11 %.
func Share(l Lang, ppm int64) string { return amount.Share(amount.Lang(l), ppm) }
