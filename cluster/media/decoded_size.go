package media

import (
	"encoding/binary"
	"image"
	"image/color"
)

// The decoders take their memory by what a file's header claims. These functions return that memory in bytes for each
// pixel, for a file whose header the decoder has accepted.

func pngBytesPerPixel(raw []byte, c image.Config) float64 {
	const bitDepth, interlace = 24, 28 // offsets in the file, whose first chunk is IHDR
	if string(raw[12:16]) != "IHDR" {
		return 16 // the decoder skips chunks before it; assume the worst
	}
	size := 4.0 // grey too, if a chunk after the header makes a colour transparent
	if _, paletted := c.ColorModel.(color.Palette); paletted {
		size = 1
	} else if raw[bitDepth] == 16 {
		size = 8
	}
	if raw[interlace] != 0 {
		size *= 2 // each pass is a picture of its own
	}
	return size
}

func jpegBytesPerPixel(raw []byte, c image.Config) float64 {
	samples, progressive := jpegFrame(raw)
	size := samples
	if progressive {
		size += 4 * samples // all coefficients are kept until the last scan
	}
	if c.ColorModel != color.YCbCrModel && c.ColorModel != color.GrayModel {
		size += 4 // converted into a second picture
	}
	return size
}

// jpegFrame reads the frame header (ITU-T T.81, B.2.2): the samples for each pixel, and whether they come in several
// scans. Without a header it returns the worst case.
func jpegFrame(raw []byte) (samples float64, progressive bool) {
	const baseline, progressiveDCT, firstRestart, lastRestart = 0xc0, 0xc2, 0xd0, 0xd7
	for at := 2; at+4 <= len(raw); {
		marker := raw[at+1]
		if raw[at] != 0xff || marker == 0 || marker == 0xff || marker >= firstRestart && marker <= lastRestart {
			at++ // the decoder skips these, too
			continue
		}
		end := min(len(raw), at+2+int(binary.BigEndian.Uint16(raw[at+2:])))
		if marker < baseline || marker > progressiveDCT {
			at = end
			continue
		}
		all, most := 0, 1
		for k := at + 11; k < end; k += 3 { // each component's sampling factors
			blocks := int(raw[k]>>4) * int(raw[k]&0xf)
			all, most = all+blocks, max(most, blocks)
		}
		return float64(all) / float64(most), marker == progressiveDCT
	}
	return 4, true
}
