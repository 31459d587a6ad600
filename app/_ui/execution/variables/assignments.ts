/**
 * Searches a source for the lines that assign to a field, in JavaScript, Python or Go. The judge sees only calls, so
 * this reads the text: it cannot tell whether a line ran, and misses a change through an alias.
 */

/** Only this much of a line is searched, which bounds the work on a hostile source. */
const columnsMax = 300;

/** A string, or a comment. In `this.#next` the sign begins none. */
const notCode = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\/\*.*?\*\/|^\s*(?:\/\*|\* |\/\/).*|(?<![.\w])#.*/g;
/** In Python, `//` divides, so only a comment after the end of a statement counts. */
const lateComment = /(?<=[;{}]\s*)\/\/.*/;

/** A line without its comments and the contents of its strings. */
export const codeOf = (line: string): string =>
  line.slice(0, columnsMax).replace(notCode, '""').replace(lateComment, '');

/** The methods that change a list, a set or a map, in the three languages. */
const mutators = new Set(
  `add append appendleft clear copywithin delete difference_update discard extend extendleft fill insert
  intersection_update pop popitem popleft push pushback pushfront remove reverse set setdefault shift sort splice store
  unshift update`.split(/\s+/),
);

/** `++this.n`, `del self.votes[id]`, `delete(n.next, id)`. */
const changingPrefix = /(?:\+\+|--|\bdel(?:ete)? +|\b(?:delete|clear|copy|heappush|heappop|insort|Object\.assign)\()$/;
/** `= 1`, `+= 1`, `??= 1`, `++`. */
const changingOperator = /^(?:!(?!=))?\s*(?:\+\+|--|(?:[-+*/%&|^]|\*\*|\/\/|<<|>>|&&|\|\||\?\?|&\^)?=(?![=>]))/;
/** The rest of `self.a, self.b = …`, `[this.a, this.b] = …` or `self.a: int = …`, and what may come before it. */
const laterTargets = /^[,:\]][\w .,#[\]|]* = /;
const earlierTargets = /^\s*\[?(?:[\w.#]+(?:\[\w*\])?, *)*$/;

/** Line numbers, from 1. */
export function linesAssigning(lines: readonly string[], field: string): number[] {
  if (!/^#?[\p{L}\p{N}_$]+$/u.test(field)) return [];
  // Python stores `self.__next` as `_Node__next`.
  const name = field.replace(/^_[A-Z]\w*?(?=__\w)/, '');
  const use = new RegExp(`(?<![\\w$.])[\\w$]+\\.${name.replaceAll('$', '\\$')}(?![\\p{L}\\p{N}_$])`, 'gu');
  return lines.flatMap((line, index) => {
    if (!line.includes(name)) return [];
    const code = codeOf(line);
    const uses = [...code.matchAll(use)];
    return uses.some(({ index: at, 0: text }) => assigns(code.slice(0, at), code.slice(at + text.length)))
      ? index + 1
      : [];
  });
}

/** Follows a use of the field through its members, indices and calls, to the operation at its end. */
function assigns(before: string, after: string): boolean {
  if (changingPrefix.test(before)) return true;
  let rest = after;
  for (;;) {
    const member = /^[!?]?\.([\w$]+)(\()?/.exec(rest);
    if (member?.[2] && mutators.has(member[1]!.toLowerCase())) return true;
    if (member) rest = rest.slice(member[0].length - (member[2]?.length ?? 0));
    else if (/^!?[[(]/.test(rest)) rest = afterBrackets(rest);
    else return changingOperator.test(rest) || (laterTargets.test(rest) && earlierTargets.test(before));
  }
}

/** What follows the first pair of brackets; empty if the line does not close it. */
function afterBrackets(text: string): string {
  let depth = 0;
  for (const { 0: bracket, index } of text.matchAll(/[()[\]]/g)) {
    depth += '(['.includes(bracket) ? 1 : -1;
    if (depth === 0) return text.slice(index + 1);
  }
  return '';
}
