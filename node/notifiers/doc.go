// Package notifiers has the messages to people whom no connected device reached, and the webhook. The other channels are the
// packages below it. Queue, Modem and Loudspeaker are for programs that only send; a station has its own exchange.
//
// Nothing here runs inline: each notifier has a bounded queue and its own goroutine, and a failure affects only the
// outcome that is reported to the caller. Addresses and texts are never logged and never part of an error. A notifier
// proves sending only: nobody counts as reached by it.
package notifiers
