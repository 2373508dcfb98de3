package published

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOnlyClientNamesChange(t *testing.T) {
	for released, want := range map[string]string{
		"send orders order_events key=orders":         "send shop order_events key=orders",
		"send orders order_events records=( orders )": "send shop order_events records=( orders )",
		"drop b1>orders":            "drop b1>shop",
		"txn app offsets of=orders": "txn app offsets of=shop",
		"producer shop":             "producer orders",
	} {
		assert.Equal(t, want, ExchangeNames("reorder", released))
		assert.Equal(t, released, ExchangeNames("segments", released))
	}
}
