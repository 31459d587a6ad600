import { expect, test } from 'vitest';
import { wordOurTexts } from '../kata-files/worded.ts';
import { promptFaults } from './prompt-faults.ts';

const prompt = `# Count

## Task

Count views. <!-- given -->

Keep to these:

- Add them. <!-- rules: adds -->

## Example

One and one make two.

~~~
## Example
~~~

## Fine print

### Merging: who wins

| Mine | Theirs |
|---|---|
| 1 | 2 |

<!-- rules: merges -->

### Sources: the paper

- Shapiro, 2011.
`;
const worded = (prompt: string, hints = '## Start\n\n<!-- rules: adds merges -->\n\nThink.') =>
  wordOurTexts({ prompt, hints, steps: '', familySteps: '' }, {});
const rules = ['adds', 'merges'];

test('a prompt in the right form has no faults', () => {
  expect(promptFaults(worded(prompt), rules)).toEqual([]);
});

test.each([
  ['a paragraph without a marker', ' <!-- given -->', '', '“Count views.” has no marker.'],
  ['a list item without a marker', '- Add them.', '- Be quick.\n- Add them.', '“Be quick.” has no marker.'],
  ['a table without a marker', '<!-- rules: merges -->', '', '“Mine\nTheirs\n1\n2” has no marker.'],
  ['a promise beside the sources', '- Shapiro', 'Be quick.\n\n- Shapiro', '“Be quick.” has no marker.'],
  ['a misspelt marker', 'given', 'gievn', 'A comment in “Task” is not a marker at the end of a block.'],
  [
    'a marker in mid-sentence',
    'Add',
    'Add <!-- given -->',
    'A comment in “Task” is not a marker at the end of a block.',
  ],
  [
    'a promise that nothing judges',
    'rules: adds',
    'rules: adds fast',
    'A marker names fast, which is not a rule of this kata.',
  ],
  ['a rule that it does not state', 'rules: adds', 'given', 'The prompt does not state adds.'],
  ['a rule in its example', 'two.', 'two. <!-- rules: adds -->', 'The example states a rule.'],
  ['no example', '## Example', '## More', 'The short part must end in one example.'],
  ['two examples', '## Fine print', '## Example\n\n## Fine print', 'The short part must end in one example.'],
  [
    'text that no page shows',
    '## Fine print',
    '## Fine print\n\nRead on.',
    'Text stands directly under the title or “Fine print”.',
  ],
  ['a bare fold', ': who wins', '', 'A fold’s heading does not say what is inside.'],
  ['no sources', 'Sources', 'More', 'The last fold does not hold the sources.'],
  [
    '351 words',
    'Count views.',
    'word '.repeat(346),
    'The short part has 351 words without its example, and may have 350.',
  ],
])('the check finds fault with a prompt that has %s', (_name, before, after, fault) => {
  expect(promptFaults(worded(prompt.replace(before, after)), rules)).toContain(fault);
});

test('every rule needs a hint, and a hint names only rules', () => {
  expect(promptFaults(worded(prompt, '## Start\n\n<!-- rules: adds sums -->'), rules)).toEqual([
    'A marker names sums, which is not a rule of this kata.',
    'No hint helps with merges.',
  ]);
});
