// Package fate says what has become of each call of send: what its producer was told, what each log
// has done with its record, and how often each consumer got that.
//
// All of it is observed. The core says which call a record comes from and what holds it, a log's
// last state says whether it is there, and the events of a replay say what has removed it.
package fate
