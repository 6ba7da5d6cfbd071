// Package view holds the incidents that a station shows: the fold of the record with the pending events on top. It rebuilds
// what has changed and publishes it to watchers. It never makes an event, and does not know who may see what.
//
// The rule not to break: incidents are published from here alone, and a watcher never gets an older state after a newer one.
package view
