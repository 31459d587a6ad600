import { expect, test } from 'vitest';
import { countGoLines } from './go-line-count.ts';

const count = (...lines: string[]) => {
  const counted = countGoLines(['package solution', '', ...lines, ''].join('\n'), 'Pay');
  return counted.kind === 'counted' ? counted.lines : counted.kind;
};
const long = (opening: string) => [opening, '\ta()', '\tb()', '\tc()', '}'];

test.each<[string, number, string[]]>([
  ['from signature to closing brace', 5, [...long('func Pay() {'), ...long('func other() {')]],
  ['a function on one line', 1, ['func Pay() int { return 1 }', ...long('func other() {')]],
  ['a signature on several lines', 4, ['func Pay(', '\ta struct{ b int },', ') interface{ c() } {', '}']],
  [
    'no blank lines or comments',
    3,
    ['// Pay }', 'func Pay() {', '', '\t// }', '\t/* }', '}', '\t*/', '\ta() // b', '}'],
  ],
  ['code after a comment', 4, ['/* a */ func Pay() {', '\t/* b */ c() /* d', '\t*/e()', '}']],
  ['a raw string, but not its blank lines', 6, ['func Pay() {', '\ta(`\\', '}', '', '// b', '`)', '}']],
  [
    'past braces and comment marks in literals',
    5,
    ['func Pay() {', '\ta("}\\"/*")', "\tb('}', '\"', '\\'')", '\tc("`")', '}'],
  ],
  ['function literals inside it', 5, ['func Pay() {', '\tgo func() {', '\t\ta()', '\t}()', '}']],
  ['not a method of that name', 5, ['func (s server) Pay() {}', ...long('func Pay() {'), 'func (c client) Pay() {}']],
  [
    'not a string or comment that quotes it',
    1,
    ['const a = `', ...long('func Pay() {'), '`', '/*', ...long('func Pay() {'), '*/', 'func Pay() {}'],
  ],
  ['not a longer name', 1, [...long('func Payé() {'), ...long('func Pay2() {'), 'func Pay() {}']],
  ['a function literal in a variable', 5, long('var Pay = func() {')],
  ['a variable in a group', 3, ['var (', '\ta = 1', '\tPay handler = func() {', '\t\tb()', '\t}', '\tc = 2', ')']],
  ['the whole call that produces it', 3, ['var Pay = logged(func() {', '\ta()', '})']],
  ['the function behind aliases', 5, ['var a, Pay = 1, (b)', 'var b = c', ...long('func c() {')]],
  ['not the function that returns it', 1, ['var Pay = build()', ...long('func build() handler {')]],
  [
    'the init function that replaces it',
    5,
    ['var Pay = func() {}', 'func init() {', '\tPay = func() {', '\t\ta()', '\t}', '}'],
  ],
])('Go’s line counter counts %s', (_, lines, source) => {
  expect(count(...source)).toBe(lines);
});

test('Go’s line counter finds no function in a method or a local variable', () => {
  expect(count('func (s server) Pay() {}', 'func other() {', '\tvar Pay = func() {}', '}')).toBe('absent');
});

test.each([
  'func Pay() { `',
  'func Pay() { /*',
  'func Pay() { "',
  'var Pay = a\nvar a = Pay',
  `func Pay() ${'{'.repeat(60_000)}`,
])('Go’s line counter copes with text that does not compile (%#)', (source) => expect(count(source)).toBe(1));
