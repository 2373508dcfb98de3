package configs

// AllCures has a cure once for each cause that it suits.
func AllCures() (cures []Cure) {
	for _, row := range causes {
		for _, id := range row.cures.Words() {
			cures = append(cures, cureOf(id))
		}
	}
	return cures
}
