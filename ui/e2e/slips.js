// Reads printed slips as a phone's camera does.
import decodeQR from 'qr/decode.js';

/** The slip of a person on an open sheet. Its data-link is the text of its code. */
export const slipOf = (page, name) => page.locator('[data-link]').filter({ hasText: name });

/** Photographs a slip and returns the link in its code. */
export async function scan(page, name) {
  const photo = await slipOf(page, name).screenshot();
  const { width, height, data } = await page.evaluate(async (png) => {
    const image = new Image();
    image.src = `data:image/png;base64,${png}`;
    await image.decode();
    const canvas = Object.assign(document.createElement('canvas'), { width: image.width, height: image.height }).getContext('2d');
    canvas.drawImage(image, 0, 0);
    const pixels = canvas.getImageData(0, 0, image.width, image.height).data;
    return { width: image.width, height: image.height, data: btoa(Array.from(pixels, (b) => String.fromCharCode(b)).join('')) };
  }, photo.toString('base64'));
  return decodeQR({ width, height, data: Buffer.from(data, 'base64') });
}
