package amount

import "strings"

const (
	second = 1000
	minute = 60 * second
	hour   = 60 * minute
	day    = 24 * hour
)

var units = []struct {
	milliseconds int64
	words        string
}{
	{1, "ms msec millis millisecond milliseconds мс миллисекунда миллисекунды миллисекунд"},
	{second, "s sec secs second seconds с сек секунда секунду секунды секунд"},
	{minute, "m min mins minute minutes м мин минута минуту минуты минут"},
	{hour, "h hr hrs hour hours ч час часа часов"},
	{day, "d day days д дн день дня дней сут сутки суток"},
	{7 * day, "w wk week weeks нед неделя неделю недели недель"},
	{30 * day, "month months мес месяц месяца месяцев"},
	{365 * day, "y yr year years год года лет"},
}

var byWord = func() map[string]int64 {
	lengths := map[string]int64{}
	for _, unit := range units {
		for word := range strings.FieldsSeq(unit.words) {
			lengths[word] = unit.milliseconds
		}
	}
	return lengths
}()

// UnitMS is the length of the unit of time that a word in lower case names, or 0. Commands and
// forms both read it here.
func UnitMS(word string) int64 { return byWord[word] }
