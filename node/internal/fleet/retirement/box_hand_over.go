package retirement

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/internal/incident/attachments"
)

var errNotTaken = errors.New("no post or centre of the cell can store them now")

// handOver is one attempt to have everything on this box confirmed over one link.
type handOver struct {
	HandOverConfig
	post    *link
	settled map[itemName]bool // also by earlier attempts
	events  map[alerts.Hash]alerts.Event
	left    int // items that were not confirmed
}

// run returns nil if everything is settled. The events of a cell go first, since they name the rest.
func (h *handOver) run(ctx context.Context) error {
	names := map[alerts.CellID][]itemName{}
	for _, cell := range h.Records.KnownCells() {
		pending := h.Records.PendingOf(cell) // before the record, into which they may move
		recorded, err := h.recordedOnlyHere(cell)
		if err != nil {
			return err
		}
		for _, e := range append(recorded, pending...) {
			h.events[e.ID] = e
			names[cell] = append(names[cell], itemName{Kind: kindEvent, Incident: e.Incident, Hash: e.ID})
		}
	}
	for _, e := range h.events { // the view may not have noted their photos yet
		for _, photo := range alerts.MediaIn(e.Body) {
			names[e.Cell] = append(names[e.Cell], itemName{Kind: kindAttachment, Sort: attachments.Evidence, Incident: e.Incident, Hash: photo})
		}
	}
	held, err := h.Attachments.AllHeld()
	for _, x := range held {
		cell := h.cellOf(x.Incident)
		names[cell] = append(names[cell], itemName{Kind: kindAttachment, Sort: x.Sort, Incident: x.Incident, Hash: x.Hash})
	}
	for cell, all := range names {
		if err := h.offer(ctx, cell, all); err != nil {
			return err
		}
	}
	if h.left > 0 {
		return fmt.Errorf("%d items are left: %w", h.left, errNotTaken)
	}
	return err
}

func (h *handOver) cellOf(in alerts.IncidentID) alerts.CellID {
	if header, shown := h.View.Header(in); shown {
		return header.Cell
	}
	for _, cell := range h.Records.Cells() {
		if _, archived := h.View.ArchivedIn(in, cell); archived {
			return cell
		}
	}
	if i, pending := h.View.Latest(in); pending {
		return i.Cell
	}
	return h.Records.OwnCell()
}

// recordedOnlyHere returns the events at the end of this box's record that the post's record may lack, as it does after a restore.
func (h *handOver) recordedOnlyHere(cell alerts.CellID) (events []alerts.Event, _ error) {
	status, _ := h.Records.Status(cell)
	for end := status.Index; end > 0; {
		count := min(end, maxItems)
		end -= count
		entries, err := h.Records.Entries(cell, end+1, int(count))
		if err != nil {
			return nil, err
		}
		if len(entries) == 0 {
			break
		}
		last := entries[len(entries)-1]
		receipts, err := h.post.ask(offer{cell, []item{{Name: itemName{Kind: kindChain, Index: last.Index, Hash: last.Chain}}}})
		if err != nil {
			return nil, err
		}
		if receipts[0] == later {
			h.left++
		}
		if receipts[0] != wanted {
			break
		}
		for _, entry := range slices.Backward(entries) {
			events = append(events, entry.Event)
		}
	}
	slices.Reverse(events)
	return events, nil
}

// offer names what is not settled yet, and sends the content of what the post wants.
func (h *handOver) offer(ctx context.Context, cell alerts.CellID, names []itemName) error {
	var open []item
	listed := map[itemName]bool{}
	for _, n := range names {
		if !h.settled[n] && !listed[n] {
			open, listed[n] = append(open, item{Name: n}), true
		}
	}
	for some := range slices.Chunk(open, maxItems) {
		lacking, err := h.send(cell, some)
		for err == nil && len(lacking) > 0 {
			var filled []item
			if filled, lacking, err = h.fill(ctx, lacking); err == nil {
				_, err = h.send(cell, filled)
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// send makes one request, and returns the items whose content is wanted.
func (h *handOver) send(cell alerts.CellID, items []item) (lacking []item, _ error) {
	receipts, err := h.post.ask(offer{cell, items})
	for k, r := range receipts {
		switch {
		case r == settled:
			h.settled[items[k].Name] = true
		case r == wanted && items[k].Content == nil:
			lacking = append(lacking, items[k])
		default:
			h.left++
		}
	}
	return lacking, err
}

// fill adds the content to as many items as fit in a request, and leaves out those that this box does not have either.
func (h *handOver) fill(ctx context.Context, items []item) (filled, rest []item, err error) {
	for size := 0; len(items) > 0 && size < batchBytes; items = items[1:] {
		it := items[0]
		if it.Name.Kind == kindEvent {
			e := h.events[it.Name.Hash]
			it.Content = e.Raw
			it.Cert, _ = h.Keyring.Cert(e.Station)
		} else if it.Content, err = h.Attachments.Content(ctx, it.Name.held()); err != nil {
			return nil, nil, err
		}
		if len(it.Content) > 0 {
			filled, size = append(filled, it), size+len(it.Content)
		}
	}
	return filled, items, nil
}
