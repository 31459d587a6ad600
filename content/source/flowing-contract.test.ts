import { expect, test } from 'vitest';
import { flowingContract } from './flowing-contract.ts';

test.each([
  ['a paragraph becomes one line', '\t// One\n\t// two\n\t// three.\n\tA int', '\t// One two three.\n\tA int'],
  ['each list item becomes one line', '// Two:\n//   - a\n//     b;\n//   - c.', '// Two:\n//   - a b;\n//   - c.'],
])('in a Go contract’s comments, %s', (_, contract, shown) => expect(flowingContract('go', contract)).toBe(shown));

test.each([
  ['two paragraphs', '// One.\n//\n// Two.'],
  ['lines of code', '//\tfunc A(\n//\t\tb int,\n//\t)'],
  ['a field’s comment and the next one’s', '\tA int // one\n\t// B is two.\n\tB int'],
])('a Go contract keeps %s apart', (_, contract) => expect(flowingContract('go', contract)).toBe(contract));
