package lesson

// Skim reads just enough of a file to list it: what its lesson line declares, and the blocks,
// unchecked and without their texts. It takes a fraction of Parse's time. Do not play the result.
func Skim(name string, src []byte) (*Lesson, error) {
	found := problems{file: name}
	blocks, ok := split(linesOf(string(src)), &found)
	if !ok {
		return nil, found.err()
	}
	l, err := build(&Lesson{Name: found.file, Blocks: blocks[:min(len(blocks), 1)]}, &found)
	if err != nil {
		return nil, err
	}
	l.Blocks = blocks
	return l, nil
}
