package media

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"
	"image/png"
)

const (
	// MaxUpload is the maximum size in bytes of a photo as a camera sends it: twelve megapixels at a phone's best
	// quality. Our own screens send a tenth of it. A minute of speech at studio quality fits, too.
	MaxUpload = 8 << 20
	// MaxPhoto is the maximum size in bytes of a stored photo.
	MaxPhoto = 2 << 20
	// MaxSide is the maximum length in pixels of a stored photo's longer side: enough to read a number plate across the
	// road.
	MaxSide = 1600
	// maxPixels and maxLength bound what is decoded, since a small file may claim any size. No JPEG has a longer side.
	maxPixels, maxLength = 25_000_000, 65_535
	// maxDecoded bounds the bytes that decoding takes, to what a village box can spare. An ordinary JPEG or PNG of
	// maxPixels stays below it; one with 16 bits a colour, or an interlaced or progressive one, does not.
	maxDecoded = 100 << 20
	// goodQuality is the usual JPEG quality, and roughQuality that of photos that would be too big, for example because
	// of noise.
	goodQuality, roughQuality = 80, 40
)

// Errors of Prepare.
var (
	ErrTooHeavy    = errors.New("the photo is too heavy")
	ErrTooLarge    = errors.New("the photo has too many pixels")
	ErrNotAPicture = errors.New("this is no JPEG or PNG picture that can be read")
	ErrNotAVoice   = errors.New("this recording cannot be read")
	ErrTooLong     = errors.New("the recording is too long")
)

// Prepare returns what to store, given a JPEG or PNG from a camera or a WAV from a microphone. A photo is upright, at most
// MaxSide pixels long, and re-encoded, so that no metadata is left (place, time, device); of a recording only the sound is
// left, as VoiceRate says. Errors wrap one of those above.
func Prepare(raw []byte) ([]byte, error) {
	if len(raw) > MaxUpload {
		return nil, fmt.Errorf("%w: %d bytes, at most %d are taken", ErrTooHeavy, len(raw), MaxUpload)
	}
	if IsVoice(raw) {
		return prepareVoice(raw)
	}
	picture, turn, err := decode(raw)
	if err != nil {
		return nil, err
	}
	drawn := rotated(scaled(picture, MaxSide), turn)
	for _, quality := range []int{goodQuality, roughQuality} {
		var out bytes.Buffer
		if err := jpeg.Encode(&out, drawn, &jpeg.Options{Quality: quality}); err != nil {
			return nil, fmt.Errorf("encode the photo: %w", err)
		}
		if out.Len() <= MaxPhoto {
			return out.Bytes(), nil
		}
	}
	return nil, fmt.Errorf("%w: it stays over %d bytes", ErrTooHeavy, MaxPhoto)
}

// decode checks a picture's size before decoding it.
func decode(raw []byte) (picture image.Image, turn int, err error) {
	size, read, perPixel, turn := png.DecodeConfig, png.Decode, pngBytesPerPixel, upright
	switch {
	case bytes.HasPrefix(raw, []byte("\xff\xd8\xff")):
		size, read, perPixel, turn = jpeg.DecodeConfig, jpeg.Decode, jpegBytesPerPixel, orientation(raw)
	case bytes.HasPrefix(raw, []byte("\x89PNG\r\n\x1a\n")):
	default:
		return nil, 0, ErrNotAPicture
	}
	c, err := size(bytes.NewReader(raw))
	if err != nil {
		return nil, 0, fmt.Errorf("%w: %w", ErrNotAPicture, err)
	}
	if c.Width <= 0 || c.Height <= 0 || c.Width > maxPixels/c.Height {
		return nil, 0, fmt.Errorf("%w: %d by %d, at most %d in all are taken", ErrTooLarge, c.Width, c.Height, maxPixels)
	}
	if max(c.Width, c.Height) > maxLength {
		return nil, 0, fmt.Errorf("%w: %d by %d, at most %d on a side are taken", ErrTooLarge, c.Width, c.Height, maxLength)
	}
	if most := int(maxDecoded / perPixel(raw, c)); c.Width*c.Height > most {
		return nil, 0, fmt.Errorf("%w: %d by %d, at most %d in all are taken in this encoding", ErrTooLarge, c.Width, c.Height, most)
	}
	picture, err = read(bytes.NewReader(raw))
	if err != nil {
		return nil, 0, fmt.Errorf("%w: %w", ErrNotAPicture, err)
	}
	return picture, turn, nil
}

// scaled draws a picture on white with a longer side of at most most pixels; each pixel is the mean of those it covers.
// It converts a band of rows at a time, since the whole picture would take a hundred megabytes.
func scaled(p image.Image, most int) *image.RGBA {
	from := p.Bounds()
	w, h := from.Dx(), from.Dy()
	long := max(w, h, most)
	out := image.NewRGBA(image.Rect(0, 0, max(1, w*most/long), max(1, h*most/long)))
	columns := edges(w, out.Rect.Dx())
	rows := edges(h, out.Rect.Dy())
	band := image.NewRGBA(image.Rect(0, 0, w, h/out.Rect.Dy()+1))
	for y := range out.Rect.Dy() {
		band.Rect.Max.Y = rows[y+1] - rows[y]
		draw.Draw(band, band.Rect, image.NewUniform(color.White), image.Point{}, draw.Src)
		draw.Draw(band, band.Rect, p, from.Min.Add(image.Pt(0, rows[y])), draw.Over)
		for x := range out.Rect.Dx() {
			out.SetRGBA(x, y, mean(band, columns[x], columns[x+1]))
		}
	}
	return out
}

// edges divides n pixels into parts, none of them empty if n is large enough.
func edges(n, parts int) []int {
	out := make([]int, parts+1)
	for k := range out {
		out[k] = k * n / parts
	}
	return out
}

// mean returns the mean colour of a band between two columns.
func mean(band *image.RGBA, left, right int) color.RGBA {
	var r, g, b, n int
	for y := range band.Rect.Dy() {
		row := band.Pix[y*band.Stride:]
		for x := left; x < right; x++ {
			r, g, b, n = r+int(row[4*x]), g+int(row[4*x+1]), b+int(row[4*x+2]), n+1
		}
	}
	n = max(n, 1)
	return color.RGBA{uint8(r / n), uint8(g / n), uint8(b / n), 255}
}
