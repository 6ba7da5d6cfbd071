// Package sectors divides the ground around a sighting into sectors that one person can search, along roads and waterways where
// there are any, and north to south or east to west elsewhere. It reads no file and no clock.
//
// The ground is a raster of square cells. Main roads and rivers cut it into blocks. These are cut in two again and again along
// the cheapest seam, on which a lane costs little and a field much, until each piece is small enough. The pieces' borders are
// then moved from the raster onto the lines that they follow. A raster needs no polygon arithmetic, and is not upset by lines
// that miss each other by a metre.
//
// The rule not to break: the whole raster is divided, whatever the ring's radius and the number of sectors wanted. They only
// select. So two stations that cannot reach each other draw the same outlines, which count as the same sectors.
package sectors
