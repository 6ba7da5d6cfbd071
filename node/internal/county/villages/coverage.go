// Package villages counts in how many villages and posts the boxes are used. A station and its audit both count here, and so agree.
package villages

import (
	"slices"
	"strings"

	"hivemesh/alerts"
)

// Coverage recounts a report's coverage for the stations that have a box, which history cannot tell from the record. A township
// without any keeps its row.
func Coverage(r alerts.Report, span alerts.Span, boxes []alerts.Placed) []alerts.Cover {
	active := map[string]bool{}
	for _, g := range r.Groupings {
		for _, row := range g.Groups {
			active[row.Key] = active[row.Key] || g.By == alerts.ByStation && row.Incidents > row.Unvisited
		}
	}
	raised, reached := map[alerts.StationID]bool{}, map[alerts.StationID]bool{}
	for _, box := range boxes {
		raised[box.Station] = active[string(box.Station)]
		_, reached[box.Station] = slices.BinarySearch(r.Reached, box.Station)
	}
	rows := alerts.CoverageOf(boxes, span, raised, reached)
	for _, listed := range r.Coverage {
		k, found := slices.BinarySearchFunc(rows, listed.Township, func(c alerts.Cover, name string) int { return strings.Compare(c.Township, name) })
		if !found && listed.Township != "" {
			rows = slices.Insert(rows, k, alerts.Cover{Township: listed.Township})
		}
	}
	return rows
}
