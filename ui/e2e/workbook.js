// Writes workbooks as offices keep them: several sheets, merged cells, numbers stored as numbers.
import { crc32 } from 'node:zlib';

const main = 'http://schemas.openxmlformats.org/spreadsheetml/2006/main';
const related = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
const packaged = 'http://schemas.openxmlformats.org/package/2006';
const spreadsheet = 'application/vnd.openxmlformats-officedocument.spreadsheetml';

/** A file to upload. Each sheet is {name, rows, merged}: rows of at most 26 texts and numbers, and ranges such as A1:F1. */
export function workbook(name, sheets) {
  const each = (part) => sheets.map((sheet, k) => part(k + 1, sheet)).join('');
  const link = (id, type, target) => `<Relationship Id="r${id}" Type="${related}/${type}" Target="${target}"/>`;
  const links = (all) => `<Relationships xmlns="${packaged}/relationships">${all}</Relationships>`;
  const type = (part, of) => `<Override PartName="/xl/${part}.xml" ContentType="${spreadsheet}.${of}+xml"/>`;
  const buffer = zip([
    ['[Content_Types].xml', `<Types xmlns="${packaged}/content-types"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>${type('workbook', 'sheet.main')}${each((n) => type(`worksheets/sheet${n}`, 'worksheet'))}</Types>`],
    ['_rels/.rels', links(link(1, 'officeDocument', 'xl/workbook.xml'))],
    ['xl/workbook.xml', `<workbook xmlns="${main}" xmlns:r="${related}"><sheets>${each((n, s) => `<sheet name="${s.name}" sheetId="${n}" r:id="r${n}"/>`)}</sheets></workbook>`],
    ['xl/_rels/workbook.xml.rels', links(each((n) => link(n, 'worksheet', `worksheets/sheet${n}.xml`)))],
    ...sheets.map((sheet, k) => [`xl/worksheets/sheet${k + 1}.xml`, worksheet(sheet)]),
  ]);
  return { name, mimeType: `${spreadsheet}.sheet`, buffer };
}

function worksheet({ rows, merged }) {
  const cell = (value, at) => (typeof value === 'number' ? `<c r="${at}"><v>${value}</v></c>` : `<c r="${at}" t="inlineStr"><is><t xml:space="preserve">${value}</t></is></c>`);
  const row = (cells, k) => `<row r="${k + 1}">${cells.map((value, c) => (value === '' ? '' : cell(value, String.fromCharCode(65 + c) + (k + 1)))).join('')}</row>`;
  return `<worksheet xmlns="${main}"><sheetData>${rows.map(row).join('')}</sheetData><mergeCells>${merged.map((range) => `<mergeCell ref="${range}"/>`).join('')}</mergeCells></worksheet>`;
}

/** A zip archive without compression. */
function zip(files) {
  const words = (...values) => Buffer.from(Uint16Array.from(values).buffer);
  const long = (n) => [n & 0xffff, n >>> 16];
  const [entries, directory] = [[], []];
  let offset = 0;
  for (const [path, text] of files) {
    const [name, data] = [Buffer.from(path), Buffer.from(text)];
    const about = [20, 0, 0, 0, 33, ...long(crc32(data)), ...long(data.length), ...long(data.length), name.length, 0];
    entries.push(words(...long(0x04034b50), ...about), name, data);
    directory.push(words(...long(0x02014b50), 20, ...about, 0, 0, 0, 0, 0, ...long(offset)), name);
    offset += 30 + name.length + data.length;
  }
  const listed = Buffer.concat(directory);
  return Buffer.concat([...entries, listed, words(...long(0x06054b50), 0, 0, files.length, files.length, ...long(listed.length), ...long(offset), 0)]);
}
