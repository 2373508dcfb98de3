package subject

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"highwater/text/cast"
)

// The theme's colours of keys are first the customers', then Shared ones that any other key can ask
// for, and last a grey.
const (
	FirstShared = len(cast.Customers)
	Shared      = 4
	Grey        = FirstShared + Shared
)

// Colour is the colour that a key asks for, so that it has the same one in every lesson. A customer
// has its own. For other keys it follows from the number at the key's end, or else from its first
// letter: keys that are named in sequence get different colours.
func Colour(key string) int {
	if colour, isCustomer := cast.Colour(key); isCustomer {
		return colour
	}
	number := key[len(Series(key)):]
	if number == "" {
		first, _ := utf8.DecodeRuneInString(key)
		return FirstShared + int(unicode.ToLower(first)+Shared-'a'%Shared)%Shared
	}
	colour := 0
	for _, digit := range number {
		colour = (colour*10 + int(digit-'0')) % Shared
	}
	return FirstShared + colour
}

// Series is a key without the number at its end.
func Series(key string) string { return strings.TrimRight(key, "0123456789") }

// IsName reports whether a key names somebody, unlike an empty one or a number such as #1.
func IsName(key string) bool { return key != "" && Series(key) == key }
