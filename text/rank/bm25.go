package rank

import "math"

// The parameters of BM25. Frequencies are weighted by where a word stands (BM25F), with a mention
// in a caption counting as one. Lessons repeat their subject often, so it saturates slowly.
const (
	saturation   = 3.0  // k1
	lengthEffect = 0.75 // b
	// lengthMin keeps scenarios, which have little text, from outranking lessons for that alone.
	lengthMin = 1.0
	// scoreScale makes scores integers, so that the page adds them up to the same ranking.
	scoreScale = 100
)

// score replaces the weighted frequencies in Words with scores, and fills in Documents.
func (x *Index) score() {
	documentOf, lengths := x.Owners, map[int]int{}
	total := 0
	for _, weights := range x.Words {
		for place, weight := range weights {
			lengths[documentOf[place]] += weight
			total += weight
		}
	}
	documents := float64(len(lengths))
	for word, weights := range x.Words {
		frequencies, headed := map[int]int{}, map[int]bool{}
		for place, weight := range weights {
			frequencies[documentOf[place]] += weight
			if weight >= TitleWeight/2 {
				headed[documentOf[place]] = true
			}
		}
		rarity := rarityOf(len(frequencies), len(lengths))
		if len(headed) > 0 { // most lessons mention compaction, but few are about it
			rarity = (rarity + rarityOf(len(headed), len(lengths))) / 2
		}
		for document, weight := range frequencies {
			relativeLength := float64(lengths[document]) * documents / float64(total)
			frequencies[document] = bm25(rarity, weight, max(relativeLength, lengthMin))
		}
		for place, weight := range weights {
			weights[place] = bm25(rarity, weight, 1)
		}
		x.Documents[word] = frequencies
	}
}

// weaken lowers the scores of words that are rare in the documents but common in questions.
func (x *Index) weaken(words []string) {
	const divisor = 5
	for _, word := range words {
		for _, scores := range []map[int]int{x.Words[x.Term(word)], x.Documents[x.Term(word)]} {
			for place, score := range scores {
				scores[place] = (score + divisor - 1) / divisor
			}
		}
	}
}

// bm25 scores a word with a weighted frequency in a text whose length is relative to the average.
func bm25(rarity float64, weight int, length float64) int {
	frequency := float64(weight) / CaptionWeight
	damping := saturation * (1 - lengthEffect + lengthEffect*length)
	saturated := frequency * (saturation + 1) / (frequency + damping)
	return int(math.Ceil(scoreScale * rarity * saturated))
}

// rarityOf is the inverse document frequency of a word that some of all documents have.
func rarityOf(some, all int) float64 {
	return math.Log(1 + (float64(all-some)+0.5)/(float64(some)+0.5))
}

// Scale multiplies the finished scores of each place by a percentage.
func (x *Index) Scale(percent func(place int) int) {
	const whole = 100
	for term := range x.Words {
		for _, scores := range []map[int]int{x.Words[term], x.Documents[term]} {
			for place, score := range scores {
				scores[place] = (score*percent(place) + whole - 1) / whole
			}
		}
	}
}
