package media

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"image"
	"image/color"
	"image/jpeg"
	"image/png"
	"testing"
)

var red, blue = color.RGBA{220, 20, 20, 255}, color.RGBA{20, 20, 220, 255}

// halves returns a picture whose left half is red and whose right half is blue.
func halves(w, h int) *image.RGBA {
	p := image.NewRGBA(image.Rect(0, 0, w, h))
	for y := range h {
		for x := range w {
			p.Set(x, y, map[bool]color.RGBA{true: red, false: blue}[x < w/2])
		}
	}
	return p
}

// camera returns a JPEG like a phone's, with orientation and position in its Exif data.
func camera(t *testing.T, p image.Image, orientation uint16) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := jpeg.Encode(&b, p, &jpeg.Options{Quality: 90}); err != nil {
		t.Fatal(err)
	}
	tiff := []byte("II*\x00\x08\x00\x00\x00\x01\x00")
	tiff = binary.LittleEndian.AppendUint16(tiff, 0x0112)
	tiff = binary.LittleEndian.AppendUint16(tiff, 3)
	tiff = binary.LittleEndian.AppendUint32(tiff, 1)
	tiff = binary.LittleEndian.AppendUint16(tiff, orientation)
	tiff = append(tiff, "\x00\x00\x00\x00\x00\x00GPS 39.3200N 116.5000E"...)
	part := append([]byte("Exif\x00\x00"), tiff...)
	out := append([]byte("\xff\xd8\xff\xe1"), binary.BigEndian.AppendUint16(nil, uint16(len(part)+2))...)
	return append(append(out, part...), b.Bytes()[2:]...)
}

func TestAPhotoIsDrawnAnewUprightAndSmall(t *testing.T) {
	raw := camera(t, halves(2400, 1200), 6) // held upright: the sensor's left edge is the top
	if !bytes.Contains(raw, []byte("GPS")) {
		t.Fatal("the camera says not where it was")
	}
	photo, err := Prepare(raw)
	if err != nil {
		t.Fatal(err)
	}
	for _, trace := range []string{"Exif", "GPS", "39.32"} {
		if bytes.Contains(photo, []byte(trace)) {
			t.Errorf("the photo still says %q", trace)
		}
	}
	p, err := jpeg.Decode(bytes.NewReader(photo))
	if err != nil {
		t.Fatal(err)
	}
	if size := p.Bounds().Size(); size != image.Pt(800, 1600) {
		t.Errorf("the photo is %v", size)
	}
	near := func(at image.Point, want color.RGBA) {
		r, _, b, _ := p.At(at.X, at.Y).RGBA()
		if (r > b) != (want == red) {
			t.Errorf("at %v it is %v", at, p.At(at.X, at.Y))
		}
	}
	near(image.Pt(400, 200), red)
	near(image.Pt(400, 1400), blue)
}

// Checks where the red half ends up for each Exif orientation.
func TestEveryWayToHoldACamera(t *testing.T) {
	top, bottom, left, right := image.Pt(50, 10), image.Pt(50, 90), image.Pt(10, 50), image.Pt(90, 50)
	for orientation, want := range map[uint16]image.Point{1: left, 2: right, 3: right, 4: left, 5: top, 6: top, 7: bottom, 8: bottom, 9: left} {
		photo, err := Prepare(camera(t, halves(100, 100), orientation))
		if err != nil {
			t.Fatal(err)
		}
		p, err := jpeg.Decode(bytes.NewReader(photo))
		if err != nil {
			t.Fatal(err)
		}
		if r, _, b, _ := p.At(want.X, want.Y).RGBA(); r < b {
			t.Errorf("orientation %d: %v is not red", orientation, want)
		}
	}
}

// A PNG of a few bytes that claims to be forty thousand pixels wide and high is refused before it is decoded.
func TestASmallFileThatUnpacksToTooMuch(t *testing.T) {
	var b bytes.Buffer
	if err := png.Encode(&b, image.NewGray(image.Rect(0, 0, 1, 1))); err != nil {
		t.Fatal(err)
	}
	bomb := b.Bytes()
	binary.BigEndian.PutUint32(bomb[16:], 40_000)
	binary.BigEndian.PutUint32(bomb[20:], 40_000)
	binary.BigEndian.PutUint32(bomb[29:], crc32.ChecksumIEEE(bomb[12:29]))
	for what, c := range map[string]struct {
		raw  []byte
		want error
	}{
		"a bomb":    {bomb, ErrTooLarge},
		"a drawing": {[]byte(`<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>`), ErrNotAPicture},
		"a page":    {[]byte("<!doctype html><script>alert(1)</script>"), ErrNotAPicture},
		"half one":  {camera(t, halves(400, 400), 1)[:900], ErrNotAPicture},
		"too heavy": {make([]byte, MaxUpload+1), ErrTooHeavy},
		"nothing":   {nil, ErrNotAPicture},
	} {
		if _, err := Prepare(c.raw); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", what, err, c.want)
		}
	}
}

// The number of pixels alone does not bound the memory: the encoding multiplies it by up to 24.
func TestWhatDecodingWouldTakeIsCheckedFirst(t *testing.T) {
	asPNG := func(w, h uint32, depth, interlace byte) []byte {
		b := binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32([]byte("\x89PNG\r\n\x1a\n\x00\x00\x00\x0dIHDR"), w), h)
		b = append(b, depth, 6, 0, 0, interlace)
		return binary.BigEndian.AppendUint32(b, crc32.ChecksumIEEE(b[12:]))
	}
	asJPEG := func(w, h uint16, marker, sampling byte) []byte {
		b := append([]byte("\xff\xd8\xff\xe0\x00\x07JFIF\x00junk\xff\xff"), marker, 0, 17, 8)
		b = binary.BigEndian.AppendUint16(binary.BigEndian.AppendUint16(b, h), w)
		return append(b, 3, 1, sampling, 0, 2, 0x11, 1, 3, 0x11, 1)
	}
	for what, c := range map[string]struct {
		header  []byte
		refused bool
	}{
		"a PNG of 25 megapixels":    {asPNG(5000, 5000, 8, 0), false},
		"with 16 bits a colour":     {asPNG(5000, 5000, 16, 0), true},
		"interlaced":                {asPNG(5000, 5000, 8, 1), true},
		"one long row":              {asPNG(25_000_000, 1, 8, 0), true},
		"a JPEG of 25 megapixels":   {asJPEG(5000, 5000, 0xc0, 0x11), false},
		"progressive":               {asJPEG(5000, 5000, 0xc2, 0x22), true},
		"a phone's progressive one": {asJPEG(4032, 3024, 0xc2, 0x22), false},
		"with all its colour":       {asJPEG(4032, 3024, 0xc2, 0x11), true},
	} {
		// A header that passes fails later, since nothing follows it.
		if _, err := Prepare(c.header); errors.Is(err, ErrTooLarge) != c.refused {
			t.Errorf("%s: %v", what, err)
		}
	}
}

// Any input results in a small JPEG without Exif, or in an error.
func FuzzPrepare(f *testing.F) {
	f.Add([]byte("\xff\xd8\xff\xe1\x00\x08Exif\x00\x00"))
	f.Add([]byte("\x89PNG\r\n\x1a\n"))
	var b bytes.Buffer
	if err := jpeg.Encode(&b, halves(8, 4), nil); err != nil {
		f.Fatal(err)
	}
	f.Add(b.Bytes())
	f.Fuzz(func(t *testing.T, raw []byte) {
		photo, err := Prepare(raw)
		if err != nil {
			return
		}
		c, err := jpeg.DecodeConfig(bytes.NewReader(photo))
		if err != nil || c.Width > MaxSide || c.Height > MaxSide || len(photo) > MaxPhoto || bytes.Contains(photo, []byte("Exif")) {
			t.Errorf("%d bytes, %d by %d: %v", len(photo), c.Width, c.Height, err)
		}
	})
}
