/** Finds a class's `#private` fields in its text, because no reflection shows them. */

/** Comments, strings and templates. Each ends at the latest with the text, so that nothing is searched twice. */
const skipped = /\/\/.*|\/\*[^]*?(?:\*\/|$)|"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?|`(?:\\[^]|[^`\\])*`?/g;
const tokens = /#?[\p{ID_Continue}$]+|\S/gu;

/** The names of its instances' fields, without methods, accessors and static fields. A regular expression may mislead it. */
export function privateNamesIn(classText: string): string[] {
  if (!classText.includes('#')) return [];
  const words = classText.replace(skipped, ' 0 ').match(tokens) ?? [];
  const names = new Set<string>();
  let depth = 0;
  words.forEach((word, index) => {
    if ('{(['.includes(word)) depth++;
    else if ('})]'.includes(word)) depth--;
    else if (depth === 1 && word.length > 1 && word.startsWith('#')) {
      const before = words[index - 1];
      const after = words[index + 1];
      if (before !== '.' && before !== 'static' && after !== '(' && after !== 'in') names.add(word);
    }
  });
  // A warm isolate adds this field to a class with private methods (warm/warm-module.ts).
  names.delete('#$frozen$');
  return [...names];
}
