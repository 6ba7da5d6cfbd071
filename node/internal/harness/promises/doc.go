// Package promises tests what must hold where features meet: sealed stays sealed, no incident is orphaned, a merge loses nothing,
// what is offered is accepted, no alarm fails on a detail, a change says what it takes away, a correction takes back what the rules
// set going, there is no dead end, a slip can be taken back, a right ends with its source, and the facts decide, not the first button.
//
// It has only tests. They play seeded sequences of what people do against the county's rules, without stations or a network, and
// check every promise for every role after each step. A sequence that fails is cut down to the steps that it needs.
//
// What is allowed is written down here a second time, from what was played. It must never be asked of the code under test.
package promises
