import { afterEach, describe, expect, it } from 'vitest';
import { en } from './en';
import { chosen, fill, say, sayName } from './words.svelte';
import { zh } from './zh';

const marks = (text: string): string[] => [...text.matchAll(/\{(\w+)\}/g)].map((m) => m[1] ?? '').sort();
const sources = import.meta.glob<string>(['../**/*.svelte', '../**/*.ts', '!../**/*.test.ts', '!./zh.ts', '!./en.ts', '!./zh/*.ts', '!./en/*.ts'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

afterEach(async () => {
  if (chosen.language === 'en') await chosen.toggle();
});

describe('catalogue', () => {
  it('has the same keys in both languages, and no empty text', () => {
    expect(Object.keys(en).sort()).toEqual(Object.keys(zh).sort());
    for (const text of [...Object.values(zh), ...Object.values(en)]) expect(text.trim()).not.toBe('');
  });

  it('has the same placeholders in both languages', () => {
    for (const key of Object.keys(zh) as (keyof typeof zh)[]) expect(marks(en[key]), key).toEqual(marks(zh[key]));
  });

  it('is the only place with visible text: no Chinese in markup or code', () => {
    // Numerals of grades are shapes; the story, the gallery's people the pinyin table and a village's suffix are data, as is what
    // stations send for missing texts; tab titles are in the pages' HTML.
    const allowed = ['GradeMark.svelte', 'map/incidents.ts', 'story.svelte.ts', 'samples.ts', 'initials.ts', 'places.ts', 'texts.ts'];
    for (const [file, text] of Object.entries(sources)) {
      if (allowed.some((a) => file.endsWith(a))) continue;
      const code = text.replace(/\/\/.*|\/\*[\s\S]*?\*\/|<!--[\s\S]*?-->/g, '');
      expect(code.match(/[\u4e00-\u9fff]+/)?.[0], file).toBeUndefined();
    }
  });
});

describe('texts', () => {
  it('are Chinese by default, English on request, and set the language of the page', async () => {
    expect(say('phone.go')).toBe('我去');
    await chosen.toggle();
    expect(say('phone.go')).toBe('I am going');
    expect(document.documentElement.lang).toBe('en');
  });

  it('fill placeholders and leave unknown ones visible', () => {
    expect(fill('{a} {b}', { a: 1 })).toBe('1 {b}');
  });

  it('never show the id of an unknown value', () => {
    expect(sayName('role', 'officer')).toBe('民警');
    expect(sayName('role', 'beekeeper')).toBe('其他人员');
  });
});
