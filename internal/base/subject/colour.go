package subject

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Colours is how many colours keys can ask for.
const Colours = 7

// Colour is the colour that a key asks for, so that it has the same one in every lesson. It follows
// from the number at the key's end, or else from its first letter: keys that are named in sequence
// get different colours.
func Colour(key string) int {
	number := key[len(strings.TrimRight(key, "0123456789")):]
	if number == "" {
		first, _ := utf8.DecodeRuneInString(key)
		return int(unicode.ToLower(first)+Colours-'a'%Colours) % Colours
	}
	colour := 0
	for _, digit := range number {
		colour = (colour*10 + int(digit-'0')) % Colours
	}
	return colour
}
