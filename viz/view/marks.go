package view

import (
	"fmt"
)

// Times is the label of n folded records.
func Times[N int | int64](n N) string { return fmt.Sprint("×", n) }
