package lessonsearch

// Symptoms are the lessons offered by symptom; the symptom is the text front.symptom-LESSON.
var Symptoms = []string{"lost-response", "reorder", "leader-change", "high-watermark",
	"stuck-lso", "deleted-comes-back", "aborted-becomes-committed", "why-not-compacted",
	"retention", "tombstone-calendar", "recovery", "offsets-mm2"}
