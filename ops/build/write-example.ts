/** Writes the front door's data. The file is committed, because a machine that only serves pages may have no judge. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { createJudge } from '#grader/judge.ts';
import { judgeExample } from './judge-example.ts';
import { root } from './root.ts';

const file = 'content/front-door/example.json';

export async function writeExample(log: (line: string) => void): Promise<void> {
  const judge = createJudge({ katas: suiteFiles(), children: 1, log });
  const example = await judgeExample(judge).finally(() => judge.close());
  writeFileSync(join(root, file), JSON.stringify(example));
  execFileSync(process.execPath, ['node_modules/.bin/oxfmt', file], { cwd: root });
  log(`Wrote ${file}.`);
}
