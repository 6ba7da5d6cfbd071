import { parse } from 'svelte/compiler';
import { describe, expect, it } from 'vitest';
import { keysIn } from './words.js';

const keys = ['door.fire', 'door.fire.hint', 'end.person.means', 'end.person', 'role.officer', 'roles.title'];
const named = (code) => keysIn(parse(`<script>${code}</script>`, { modern: true }).instance.content, keys);

describe('the keys that code names', () => {
  it.each([
    ["const title = urgent ? 'door.fire' : 'end.person'", ['door.fire', 'end.person']],
    ['const key = `door.${id}`', ['door.fire', 'door.fire.hint']],
    ['say(`end.${kind}.means`)', ['end.person.means']],
    ['say(`${door}.hint`)', ['door.fire.hint']],
    ["sayName$1('role', id)", ['role.officer']],
    ["new Draft(`${form}.${id}`, 'door')", []],
  ])('%s', (code, expected) => expect(named(code)).toEqual(expected));

  it.each(['sayName(family, id)', 'say(`${family}.${id}`)', "isKey('door.' + id)"])('cannot be told from %s, which stops the build', (code) => {
    expect(() => named(code)).toThrow(/write/);
  });
});
