/** What a version's editor says to its site, and server actions as they travel over HTTP. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { timePath } from '#contract/attempt/server-time.ts';

export interface Dialect {
  /** The built site's ids of its actions, by their functions' names. */
  actionIds: ReadonlyMap<string, string>;
  /** With actions, the editor also refreshes its page after every verdict. */
  jobs: 'routes' | 'actions';
  /** Whether the editor downloads a runner, and plays TypeScript's and JavaScript's runs in it. */
  hasRunner: boolean;
  /** Whether Run saves the draft, and a run in the browser sends its code to the site. */
  keepsRuns: boolean;
  /** Whether a countdown has a route of its own for the time, rather than its attempt's. */
  tellsTime: boolean;
  hasExams: boolean;
  /** Whether an attempt's stream says when an exam is due, so that its editor need not ask. */
  streamsDue: boolean;
  /** Whether an exam starts on `/exam` and by its title, rather than on its kata's page. */
  hasExamPage: boolean;
}

const newsFile = 'contract/attempt/attempt-events.ts';

const manifestSchema = z.object({ node: z.record(z.string(), z.object({ exportedName: z.string() })) });

/** `root` may hold an earlier commit, so these paths must fit that too. */
export function readDialect(root: string): Dialect {
  const read = (path: string): string => readFileSync(join(root, path), 'utf8');
  const manifest = read(join(process.env.NEXT_DIST_DIR ?? '.next', 'server/server-reference-manifest.json'));
  const { node } = manifestSchema.parse(JSON.parse(manifest));
  return {
    actionIds: new Map(Object.entries(node).map(([id, { exportedName }]) => [exportedName, id])),
    jobs: read('contract/access/addresses.ts').includes(`'POST /api/submissions'`) ? 'routes' : 'actions',
    hasRunner: existsSync(join(root, 'grader/browser')),
    keepsRuns: read('contract/access/addresses.ts').includes('/api/drafts/[attempt]/run'),
    tellsTime: read('contract/access/addresses.ts').includes(timePath),
    hasExams: existsSync(join(root, 'app/exam')),
    streamsDue: existsSync(join(root, newsFile)) && read(newsFile).includes('dueMark'),
    hasExamPage: existsSync(join(root, 'app/exam/_start')),
  };
}

/** React sends numbered rows. The action's result is the row that holds one of our tagged unions. */
export function returnedBy(answer: string): unknown {
  const row = /[0-9a-f]:(\{"kind":.*)$/m.exec(answer)?.[1];
  if (row === undefined) throw new Error('the action returned nothing');
  return JSON.parse(row);
}
