package lesson

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
)

// TestFactsAreSaidAsThePictureSaysThem: one way to write a number and a time, also below zero.
func TestFactsAreSaidAsThePictureSaysThem(t *testing.T) {
	for want, v := range map[string]value{
		"0":                        {n: 0},
		"−1":                       {n: -1},
		"5070":                     {n: 5070},
		"1\u202f044\u202f420":      {n: 1_044_420},
		"−12\u202f345":             {n: -12_345},
		"0\u00a0мс":                {n: 0, time: true},
		"25\u00a0ч\u00a015\u00a0с": {n: int64(25*api.Hour + 15*api.Second), time: true},
		"−2\u00a0с":                {n: -int64(2 * api.Second), time: true},
		"5,25\u00a0с":              {n: int64(5250 * api.Millisecond), time: true},
		"—":                        {none: true},
	} {
		require.Equal(t, want, v.words("ru"))
	}
}
