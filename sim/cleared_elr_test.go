package sim_test

import "fmt"

// electAfterClearedELR holds an unclean election where min.insync.replicas was changed while a
// partition had no leader. Kafka then forgets the ELR and the last leader, and elects nobody.
func (s *randomSandbox) electAfterClearedELR() {
	w := s.run.W
	for cluster := range w.Clusters {
		for index, topic := range w.Clusters[cluster].Image().Topics {
			for n, p := range topic.Partitions() {
				if len(p.ISR)+len(p.ELR)+len(p.LastELR) > 0 {
					continue
				}
				s.must("wait 20s") // for the brokers to be unfenced
				if w.Clusters[cluster].Partition(int32(index), n).Leader == 0 {
					s.must(fmt.Sprintf("elect %s unclean partition=%d on=%d", topic.Name, n,
						cluster+1))
				}
			}
		}
	}
}
