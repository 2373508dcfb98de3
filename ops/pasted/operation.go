package pasted

import "slices"

// Operation returns the key of the operation whose failure a line reports, or "". It complements
// the line's kind: an append and a deletion can both fail because the disk is full.
func (r *Reader) Operation(line string) string {
	for _, operation := range r.catalog.operations {
		if operation.matches(line) {
			return operation.key
		}
	}
	return ""
}

// Operations lists the keys that Reader.Operation returns.
func Operations() []string {
	var keys []string
	for _, operation := range loadCatalog().operations {
		keys = append(keys, operation.key)
	}
	return slices.Compact(keys)
}
