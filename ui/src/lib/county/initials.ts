// Initials, by which people type a name without an input method: the first pinyin letter of each character.

/** The first character of each letter in pinyin order; no syllable begins with I, U or V. */
const firsts: readonly (readonly [letter: string, first: string])[] = [
  ['a', '阿'], ['b', '八'], ['c', '嚓'], ['d', '咑'], ['e', '妸'], ['f', '发'], ['g', '旮'], ['h', '哈'], ['j', '丌'], ['k', '咔'], ['l', '垃'], ['m', '妈'],
  ['n', '拏'], ['o', '噢'], ['p', '妑'], ['q', '七'], ['r', '呥'], ['s', '仨'], ['t', '他'], ['w', '屲'], ['x', '夕'], ['y', '丫'], ['z', '帀'],
];
/** Surnames whose reading differs from the character's usual one. */
const surnames: Readonly<Record<string, string>> = { 单: 's', 仇: 'q', 解: 'x', 查: 'z', 翟: 'z', 曾: 'z', 盖: 'g', 区: 'o', 乐: 'y', 尉: 'w', 朴: 'p', 缪: 'm', 冼: 'x' };

const order = new Intl.Collator('zh-CN-u-co-pinyin');

function initial(character: string): string {
  if (!/\p{Script=Han}/u.test(character)) return character.toLowerCase();
  return firsts.filter(([, first]) => order.compare(first, character) <= 0).pop()?.[0] ?? '';
}

/** 马军 → mj. A browser without pinyin collation returns wrong letters; names can still be found by their characters. */
export function initials(name: string): string {
  const [first = '', ...rest] = Array.from(name.replace(/\s/g, ''));
  return (surnames[first] ?? initial(first)) + rest.map(initial).join('');
}
