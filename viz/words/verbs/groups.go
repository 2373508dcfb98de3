package verbs

// Sentences for commands that shape a consumer group.

func processingTime(a *action) string {
	key := "acted.processing-time"
	if a.command.Who == "" {
		key += "-group"
	}
	if a.command.Span == 0 {
		key += "-none"
	}
	return a.format(key, "group", a.command.Group)
}

func restartGroup(a *action) string {
	key := "acted.restart-group"
	if len(a.command.Settings) > 0 {
		key += "-with"
	}
	return a.format(key, "group", a.command.Group)
}
