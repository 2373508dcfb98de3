package amount

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestEveryWordHasItsLength(t *testing.T) {
	want := map[string]int64{}
	for length, words := range map[int64]string{
		1: "ms msec millis millisecond milliseconds мс миллисекунда миллисекунды " +
			"миллисекунд",
		1000:           "s sec secs second seconds с сек секунда секунду секунды секунд",
		60_000:         "m min mins minute minutes м мин минута минуту минуты минут",
		3_600_000:      "h hr hrs hour hours ч час часа часов",
		86_400_000:     "d day days д дн день дня дней сут сутки суток",
		604_800_000:    "w wk week weeks нед неделя неделю недели недель",
		2_592_000_000:  "month months мес месяц месяца месяцев",
		31_536_000_000: "y yr year years год года лет",
	} {
		for word := range strings.FieldsSeq(words) {
			want[word] = length
		}
	}
	assert.Equal(t, want, byWord)
	assert.Zero(t, UnitMS("fortnight"))
}
