package sweep

import "slices"

// Tally counts the histories of a study, seed by seed.
type Tally struct {
	// Runs is how many histories of each value have been played; Broken is how many of them broke,
	// by value, and Seeds the first one that did, 0 if none has.
	Runs   int
	Broken []int
	Seeds  []uint64
}

// Enough is how many histories of each value show the shape: with eight values a thousand in all.
const Enough = 125

// Clone is a copy that stays as it is.
func (t *Tally) Clone() Tally {
	return Tally{Runs: t.Runs, Broken: slices.Clone(t.Broken), Seeds: slices.Clone(t.Seeds)}
}

// NewTally has counted nothing.
func (s *Study) NewTally() Tally {
	return Tally{Broken: make([]int, len(s.Values)), Seeds: make([]uint64, len(s.Values))}
}

// Next plays one more history of each value.
func (s *Study) Next(t *Tally) error {
	seed := uint64(t.Runs + 1)
	for i, v := range s.Values {
		breaks, err := s.Roll(v, seed)
		if err != nil {
			return err
		}
		if breaks {
			t.Broken[i]++
			if t.Seeds[i] == 0 {
				t.Seeds[i] = seed
			}
		}
	}
	t.Runs++
	return nil
}

// Named finds a study; nil if there is none of that name.
func Named(name string) *Study {
	for _, s := range Studies() {
		if s.Name == name {
			return &s
		}
	}
	return nil
}
