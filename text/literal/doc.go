// Package literal finds the JSON values and quoted texts in a command. Their commas, spaces and
// parentheses separate nothing, so everything that splits a command skips them with At.
package literal
