// Package basemap makes the county's base map (roads, water and houses under everything that a screen draws): one PMTiles
// file, converted from the files of land bureaus and OpenStreetMap, or supplied as PMTiles.
//
// It knows neither stations nor screens. The rule not to break: a file of 200 MB is read as a stream, and only a fraction of
// its size is kept in memory.
package basemap
