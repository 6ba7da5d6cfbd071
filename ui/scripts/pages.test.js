import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { generated, moduleOf, pagesIn } from './pages.js';

describe('pages', () => {
  it('derives the entry point, the name and the offline copy of a new page from its HTML file', () => {
    const folder = mkdtempSync(join(tmpdir(), 'hive-pages-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, 'index.html'), '<html lang="zh-CN"><p data-offline></p></html>');
    writeFileSync(join(folder, 'shelters.html'), '<html lang="zh-CN" data-offline></html>');
    writeFileSync(join(folder, 'notes.txt'), '');

    const pages = pagesIn(folder);
    expect(pages.map((p) => p.entry)).toEqual(['index', 'shelters']);
    expect(moduleOf(pages)).toContain("Page = 'start' | 'shelters';");
    expect(moduleOf(pages)).toContain("offlinePages = ['/shelters'];");
  });

  it('has an up-to-date generated module', () => {
    expect(readFileSync(generated, 'utf8')).toBe(moduleOf(pagesIn('.')));
  });
});
