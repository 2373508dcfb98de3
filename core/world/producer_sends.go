package world

// Pending is the number of sends whose result the application still waits for.
func (p *Producer) Pending() int64 {
	if p.Client.Closed {
		return 0
	}
	return p.Client.Pending()
}

// Abandoned is the number of sends that had no result when their process ended.
func (p *Producer) Abandoned() int64 { return p.Sent - p.Acked - p.Failed - p.Pending() }
