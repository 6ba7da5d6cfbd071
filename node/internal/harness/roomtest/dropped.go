package roomtest

// Dropped returns how many messages of a way the station's monitor has counted as dropped for a reason.
func (c *Cluster) Dropped(way, reason string) int {
	families, _ := c.Monitor.Metrics().Gather() // what it could not gather counts as none
	for _, f := range families {
		for _, m := range f.GetMetric() {
			labels := map[string]string{}
			for _, l := range m.GetLabel() {
				labels[l.GetName()] = l.GetValue()
			}
			if f.GetName() == "hive_dropped_total" && labels["way"] == way && labels["reason"] == reason {
				return int(m.GetCounter().GetValue())
			}
		}
	}
	return 0
}
