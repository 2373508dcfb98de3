// Package symptom lists Kafka's known causes of what a reader complains of, each with its
// condition, and leaves the choice to the reader. The complaint's words choose only the symptoms.
// Each kind of config lists the causes that its values allow, and a Case orders them by those
// values and by the log messages.
//
// complaints.txt has the words for each symptom, causes.txt what is declared of each cause, and
// assets/symptoms.txt the texts.
package symptom
