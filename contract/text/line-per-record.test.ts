import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '#ops/build/root.ts';
import { linePerRecord } from './line-per-record.ts';

test('each record takes one line, and the content stays the same', () => {
  const value = { 'a "b"': { rule: 3 }, gone: undefined, trace: { cited: [1, 2], events: [{ sent: [{}] }, 'end'] } };
  expect(JSON.parse(linePerRecord(value))).toEqual(value);
  expect(linePerRecord(value)).toBe(String.raw`{
  "a \"b\"": {"rule":3},
  "trace": {
    "cited": [1,2],
    "events": [
      {"sent":[{}]},
      "end"
    ]
  }
}
`);
});

// To lay out a new recording, run: npm run unit -- line-per-record --update
test('the recordings and generated JSON that the formatter skips have one line per record', async () => {
  const read = (file: string): object => JSON.parse(readFileSync(join(root, file), 'utf8')) as object;
  const { ignorePatterns } = read('.oxfmtrc.json') as { ignorePatterns: string[] };
  const patterns = ignorePatterns.filter((pattern) => /^content\/.*\.json$/.test(pattern));
  const files = globSync(patterns, { cwd: root });
  expect(files).toContain('content/front-door/example.json');
  for (const file of files) await expect(linePerRecord(read(file))).toMatchFileSnapshot(join(root, file), file);
});
