// Package api has the types that a station and its clients share: the bodies of requests and responses, the frames of
// the live feed, and the errors that become problem documents. It never serves or sends anything.
//
// Names and tags of these types are the published API: the OpenAPI and AsyncAPI documents are made from them. Add
// fields; never rename or remove one.
package api
