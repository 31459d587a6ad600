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

test.each([
  ['a paragraph becomes one line', '    """One\n    two.\n    """', '    """One two.\n    """'],
  ['each list item becomes one line', '"""Two:\n- a\n  b;\n- c.\n"""', '"""Two:\n- a b;\n- c.\n"""'],
])('in a Python contract’s docstrings, %s', (_, stub, shown) => expect(flowingContract('python', stub)).toBe(shown));

test.each([
  ['two paragraphs', '"""One.\n\nTwo.\n"""'],
  ['the lines of an example', '"""As in:\n\n    a = 1\n    b = 2\n"""'],
  ['the fields between two docstrings', '    """One."""\n    a: int\n    b: int\n    """Two."""'],
])('a Python contract keeps %s apart', (_, stub) => expect(flowingContract('python', stub)).toBe(stub));
