package line

// The limits of a promise's search.
const (
	promiseStepsMax = 16
	attacksMax      = 1 << 30
)

// levelVerbs declare a level: a machine whose reader chooses the settings, and a search the moves.
func levelVerbs() []Verb {
	return []Verb{
		{Name: "configs", Group: OnStory,
			Help: "Adds to what a reader of a level copies for a topic=, a client=, or else the " +
				"brokers: the settings of add=, and the text as their reason.",
			Args: []Spec{{Name: "topic", Kind: IsName}, {Name: "client", Kind: IsName},
				{Name: "add", Kind: IsList}, on()}},
		{Name: "round", Group: OnStory,
			Help: "Makes a machine's variant a round of a level. dials= are the parameters that " +
				"the reader sets to keep the promises below it. A winner is shown against the " +
				"accident of the design in rival=. The outcomes in price= tell what a design " +
				"costs, after the moves of trial=.",
			Args: []Spec{place("variant", IsName), must("dials", IsList),
				{Name: "rival", Kind: IsList}, {Name: "price", Kind: IsList},
				{Name: "trial", Kind: IsList}}},
		{Name: "promise", Group: OnStory,
			Help: "Promises that a row of the card never turns bad. A search makes up to steps= " +
				"of the moves=, within limits=, each after one of the pauses=, and then lets the " +
				"cluster run for the aftermath=.",
			Args: []Spec{place("row", IsName), must("moves", IsList),
				{Name: "limits", Kind: IsList}, must("pauses", IsList),
				number("steps", 1, promiseStepsMax), must("aftermath", IsSpan)}},
		{Name: "verdict", Group: OnStory,
			Help: "Stores what highwater find has found for a design: an accident=, or none in " +
				"so many attacks=. It counts only while rules= is the checksum of the level.",
			Args: []Spec{place("round", IsName), place("promise", IsName), must("design", IsList),
				{Name: "accident", Kind: IsList}, number("attacks", 1, attacksMax),
				must("rules", IsText)}},
	}
}
