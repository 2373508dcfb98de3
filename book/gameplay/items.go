package gameplay

import "strings"

// ItemSeparator parts the items of a list in a link, as in moves=2s_off~b1_9s.
const ItemSeparator = "_"

var (
	packItem   = strings.NewReplacer("%", "%25", "_", "%5F", "~", "%7E", " ", "~")
	unpackItem = strings.NewReplacer("%25", "%", "%5F", "_", "%7E", "~", "~", " ")
)

// PackItems writes a list as one value of a link.
func PackItems(items []string) string {
	packed := make([]string, len(items))
	for i, item := range items {
		packed[i] = packItem.Replace(item)
	}
	return strings.Join(packed, ItemSeparator)
}

// UnpackItems is the inverse of PackItems.
func UnpackItems(text string) (items []string) {
	for item := range strings.SplitSeq(text, ItemSeparator) {
		if item != "" {
			items = append(items, unpackItem.Replace(item))
		}
	}
	return items
}
