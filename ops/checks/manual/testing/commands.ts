/** The shell commands in the manual. e2e/manual.spec.ts runs every one that is not excused here. */
import { blocksOf } from './pages.ts';

export interface Command {
  line: string;
  exitCode: number;
}

export const excused: readonly { command: RegExp; because: string }[] = [
  { command: /^npm test$/, because: 'it is what runs these tests' },
  { command: /^npm run start:(web|worker)$/, because: 'e2e/stopping.spec.ts runs both' },
  {
    command: /^npm run seed:demo\b/,
    because: 'it judges a whole term; the tests in ops/commands/demo seed a small one',
  },
  { command: /^git |npm run (format|dev)$/, because: 'it would change the checkout under test' },
  { command: /\bSLUG\b/, because: 'it is a template' },
  {
    command: /^npm run --silent live /,
    because: 'it needs a real server; the tests in ops/commands/live use those that they find',
  },
  { command: /-language go$/, because: 'it needs Go; ops/commands/operator/language-commands.test.ts runs both' },
  { command: /^sudo /, because: 'it would change the machine' },
  { command: /^npx quorum-dojo|npm install /, because: 'e2e/package.spec.ts installs and runs the package' },
  { command: /^docker | > [.]env[)]$/, because: 'it needs a container engine' },
];

/** The commands of a page's `sh` blocks, one per line. A comment such as `# exits 1` gives the exit code to expect. */
export const commandsOf = (page: string): Command[] =>
  blocksOf(page, 'sh')
    .flatMap((block) => block.trim().split('\n'))
    .map((text) => ({
      line: text.replace(/\s+#.*/, '').trim(),
      exitCode: Number(/# exits (\d+)/.exec(text)?.[1] ?? 0),
    }));

export const commandsToRun = (page: string): Command[] =>
  commandsOf(page).filter(({ line }) => !excused.some(({ command }) => command.test(line)));
