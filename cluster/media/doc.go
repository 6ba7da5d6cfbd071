// Package media stores photos and voice messages. It re-encodes what a camera or microphone sent, stores the result under
// the SHA-256 of its bytes, and fetches missing ones from other stations. The store, the exchange and their comments call
// both photos: they handle them alike.
//
// It never puts one into an event, and never decides who may see, hear or hold it.
//
// The one rule: only what Prepare made is stored or sent, a JPEG or a WAV, so none reveals where or with which device it was
// taken, and none is shown whose bytes do not match the requested hash.
package media
