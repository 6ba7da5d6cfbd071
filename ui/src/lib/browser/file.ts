/** Saves a file. The token is in the tab's storage, so a plain link to the station would be refused. */
export function keepFile(file: Blob, name: string): void {
  const url = URL.createObjectURL(file);
  const a = document.createElement('a');
  [a.href, a.download] = [url, name];
  a.click();
  URL.revokeObjectURL(url);
}
