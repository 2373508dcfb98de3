// Package symptom suggests causes for what a reader complains of, and leaves the choice to the
// reader. The complaint's words order the symptoms. Each kind of config lists the causes that its
// values allow, and a Case orders them by those values and by the log messages.
//
// complaints.txt has the words for each symptom, causes.txt what is declared of each cause, and
// assets/symptoms.txt the texts.
package symptom
