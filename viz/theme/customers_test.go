package theme_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/text/cast"
	"highwater/viz/theme"
)

func TestNoOtherTintComesNearACustomers(t *testing.T) {
	const least = 20 // in CIE L*a*b*, where 2 is just noticeable
	each(t, func(t *testing.T, th *theme.Theme) {
		others := pairs(th)
		for i := range 3 {
			others[fmt.Sprint("site ", i)] = th.Site(i)
		}
		for colour, customer := range cast.Customers {
			own := th.Key(colour)
			for name, other := range others {
				if name == fmt.Sprint("key ", colour) {
					continue
				}
				eyes := vision["normal"]
				distance := apart(eyes, own.Fill, other.Fill) + apart(eyes, own.Edge, other.Edge)
				assert.Greater(t, distance, float64(least), "%s and %s", customer, name)
			}
		}
	})
}
