package draw

// PathUpTo returns the beginning of a path, up to a share of its length.
func PathUpTo(way []Pt, share float32) []Pt {
	var left float32
	for i := 1; i < len(way); i++ {
		left += float32(share * Length(way[i-1:i+1], false))
	}
	for i := 1; i < len(way); i++ {
		a, b := way[i-1], way[i]
		if t := left / Length(way[i-1:i+1], false); t < 1 {
			return append(way[:i:i], P(Lerp(a.X, b.X, t), Lerp(a.Y, b.Y, t)))
		}
		left -= Length(way[i-1:i+1], false)
	}
	return way
}
