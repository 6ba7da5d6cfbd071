/** The longer side of a photo in pixels; stations reduce larger ones to the same size. */
const longest = 1600;
const quality = 0.85;

/**
 * Reduces a photo to a small upright JPEG without metadata, a tenth of its size, for metered connections. A file that
 * this browser cannot decode is returned unchanged; the station decides about it.
 */
export async function shrink(file: Blob): Promise<Blob> {
  // An image element is upright in all supported browsers. Safari 14 lacks createImageBitmap, and its options differ by version.
  const picture = new Image();
  try {
    picture.src = URL.createObjectURL(file);
    await picture.decode().catch(() => undefined); // it may reject a very large photo that can still be drawn
    if (!picture.naturalWidth) return file;
    const scale = Math.min(1, longest / Math.max(picture.width, picture.height));
    const canvas = document.createElement('canvas');
    canvas.width = Math.max(1, Math.round(picture.width * scale));
    canvas.height = Math.max(1, Math.round(picture.height * scale));
    const c = canvas.getContext('2d');
    if (!c) return file;
    c.fillStyle = 'white';
    c.fillRect(0, 0, canvas.width, canvas.height);
    c.drawImage(picture, 0, 0, canvas.width, canvas.height);
    return await new Promise((resolve) => canvas.toBlob((b) => resolve(b ?? file), 'image/jpeg', quality));
  } catch {
    return file;
  } finally {
    URL.revokeObjectURL(picture.src);
  }
}
