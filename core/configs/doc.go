// Package configs is the one table of the settings that an answer can name: whose each is, its
// other names, the rules that read it, and the values worth trying.
//
// It has no defaults and checks no value, because the node that owns a setting does both. A
// setting's unit follows from the ending of its name.
package configs
