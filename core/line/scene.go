package line

func screenSpec() Spec {
	return choice("screen", "stage", "calendar", "checklist", "index", "producer", "replicas",
		"mirror", "settings", "start", "cluster")
}

func sceneVerb() Verb {
	return Verb{Name: "scene", Group: OnStory,
		Help: "Begins a scene, whose stops share one layout. cast= is who is on stage, large= " +
			"the parts that get the spare room, play= the events that get playback time, and " +
			"control= the parameter that the reader changes. if= limits the mark to certain " +
			"conditions.",
		Args: []Spec{
			place("name", IsName),
			screenSpec(),
			{Name: "cast", Kind: IsList},
			{Name: "large", Kind: IsList},
			{Name: "play", Kind: IsList},
			{Name: "control", Kind: IsName},
			choice("as", "handle", "switch", "buttons", "arrows"),
			{Name: "if", Kind: IsList},
		}}
}
