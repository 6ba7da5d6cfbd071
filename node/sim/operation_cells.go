package sim

import (
	"cmp"
	"context"
	"math/rand/v2"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// cellOperation changes the county's cells as an admin does (hive cells), while alerts are raised.
type cellOperation struct {
	// fits completes the plan, or returns false if the county does not suit the operation.
	fits func(p *Plan) bool
	path string
	body any
	done func(d *alerts.Directory) bool
}

// borderTownship belongs to the home cell until the operation.
const borderTownship = "border"

// minForBorder leaves enough stations in both cells when one of them changes its cell.
const minForBorder = minForTwoCells + 1

var (
	formCell = cellOperation{
		fits: func(p *Plan) bool {
			return !p.County.TwoCells && len(p.County.Stations) >= minForTwoCells && p.County.moveStations(founders, outerTownship)
		},
		path: "/v1/cells", body: api.ChangeCellRequest{Cell: outerCell, Townships: []string{outerTownship}},
		done: func(d *alerts.Directory) bool { _, is := d.CellOfTownship(outerTownship); return is },
	}
	moveTownship = cellOperation{
		fits: func(p *Plan) bool {
			n := len(p.County.Stations)
			return p.County.TwoCells && n >= minForBorder && p.County.moveStations(n-1, borderTownship)
		},
		path: "/v1/cells", body: api.ChangeCellRequest{Cell: outerCell, Townships: []string{borderTownship}},
		done: func(d *alerts.Directory) bool { _, is := d.CellOfTownship(borderTownship); return is },
	}
	mergeCells = cellOperation{
		fits: func(p *Plan) bool { return p.County.TwoCells },
		path: "/v1/cells/" + string(outerCell) + "/merge", body: api.MergeCellRequest{Into: cellName},
		done: func(d *alerts.Directory) bool { return d.CurrentCell(outerCell) == cellName },
	}
)

// moveStations assigns the stations from an index on to a township.
func (c *County) moveStations(from int, township string) bool {
	for k := from; k < len(c.Stations); k++ {
		c.Stations[k].Township = township
	}
	return true
}

// changesCells reports whether a kind is an operation on the county's cells.
func changesCells(k Kind) bool {
	_, is := operations[k].(cellOperation)
	return is
}

func (c cellOperation) draw(p *Plan, f *Fault, r *rand.Rand) bool {
	return !slices.ContainsFunc(p.Faults, func(o Fault) bool { return changesCells(o.Kind) }) && c.fits(p)
}

func (c cellOperation) do(ctx context.Context, w *world, f Fault) error {
	asked := false
	return retry(ctx, operationTimeout, func(ctx context.Context) error {
		n := w.node(w.authorityStation())
		if n == nil {
			return errNotRunning
		}
		done := false
		n.Record(w.plan.County.Cell, func(s *alerts.State) { done = c.done(s.Directory()) })
		if done {
			return nil
		}
		if asked {
			return errNotYet
		}
		ack, err := w.changeCells(w.authorityStation(), c.path, c.body)
		asked = err == nil && ack.Acknowledged()
		return cmp.Or(err, errNotYet)
	})
}

// followUp raises alerts on both sides.
func (c cellOperation) followUp(p *Plan, f Fault, r *rand.Rand) []Work {
	ids := p.stations()
	return []Work{{Do: "raise", Station: ids[r.IntN(founders)]}, {Do: "raise", Station: ids[len(ids)-1]}}
}
