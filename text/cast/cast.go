package cast

import (
	"slices"
	"strconv"
)

// Producer is the application that writes the customers' orders.
const Producer = "shop"

// Customers are the keys that own a colour: each has the theme's key colour with its index, so
// blue, pink and yellow. Nothing else in the book is drawn in those.
var Customers = [...]string{"alice", "bob", "carol"}

// extra joins the customers in a topic of three partitions. Kafka's partitioner sends none of their
// keys to partition 1, and this one there.
const extra = "dave"

// Few is how many keys it takes to reach each of three partitions.
const Few = int64(len(Customers) + 1)

// Colour returns the index of a customer's colour, and false for any other key.
func Colour(key string) (int, bool) {
	index := slices.Index(Customers[:], key)
	return index, index >= 0
}

// Key returns the key of the shop's customer with an index. After the first few, they are numbered.
func Key(index int64) string {
	switch {
	case index < int64(len(Customers)):
		return Customers[index]
	case index < Few:
		return extra
	}
	return "user" + strconv.FormatInt(index+1, 10)
}

// HotKey returns the key that takes most of uneven traffic, among the customers or among k0, k1…
func HotKey(ofCustomers bool) string {
	if ofCustomers {
		return Customers[0]
	}
	return "hot"
}
