/** A base map is one PMTiles file, or any number of other files; the station tells their format. */
export const isTiles = (file: File): boolean => /\.pmtiles$/i.test(file.name);

/** Adds files to the selection, replacing those of the same name. */
export const withFiles = (chosen: File[], more: File[]): File[] => [...chosen.filter((f) => !more.some((g) => g.name === f.name)), ...more];

/** Whether the files can be combined. */
export const fitTogether = (files: File[]): boolean => files.length === 1 || !files.some(isTiles);

/** "3.2 MB" */
export function sizeWords(bytes: number): string {
  if (bytes < 2 ** 20) return `${Math.max(1, Math.round(bytes / 2 ** 10))} KB`;
  return `${(bytes / 2 ** 20).toFixed(bytes < 10 * 2 ** 20 ? 1 : 0)} MB`;
}
