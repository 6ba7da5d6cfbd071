// Writes NAME.br beside each text file of the built screens, which the station serves to browsers that accept Brotli.
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { brotliCompress } from 'node:zlib';

const folder = new URL('../dist/app/', import.meta.url);
/** Below this size, in bytes, compression saves no packet. */
const least = 1400;

async function compress(name) {
  const text = await readFile(new URL(name, folder));
  if (text.length >= least) await writeFile(new URL(`${name}.br`, folder), await promisify(brotliCompress)(text));
}

const names = await readdir(folder, { recursive: true });
await Promise.all(names.filter((name) => /\.(html|js|css)$/.test(name)).map(compress));
