// Package choice lets a run choose its picture. Each harm and each kind of decision names the layer
// that shows its operands. Histories, tries, the steps and the sandbox all ask here.
package choice
