package app

import "testing"

// BenchmarkRunAgain starts from a ten-minute history that the study has never seen, as after a
// link.
func BenchmarkRunAgain(b *testing.B) {
	for name, work := range map[string]func(*Session){
		"first-comparison": func(s *Session) { perform(b, s, "again acks=1") },
		"measured-list":    func(s *Session) { study(s) },
	} {
		b.Run(name, func(b *testing.B) {
			s := operate(b, "kill b1; wait 1m; start b1; wait 9m; pause")
			for b.Loop() {
				s.incident.whatIf = whatIf{}
				work(s)
				perform(b, s, "again")
			}
		})
	}
}

// study finishes the trying of other settings.
func study(s *Session) {
	for s.Study(1000) {
	}
}
