/** The command's options. */
import { z } from 'zod';
import { halfBuiltKatas } from '#content/testing/half-built/programs.ts';
import { OperatorError } from '#contract/command/failure.ts';
import { parseFlags } from '#contract/command/flags.ts';
import { languages } from '#contract/language/languages.ts';
import { withOr } from '#contract/text/lists.ts';
import { habitsNames } from './people/habits.ts';

function whole(least: number, most: number, usual: number) {
  const message = `must be a whole number between ${least} and ${most}`;
  return z.coerce.number(message).int(message).min(least, message).max(most, message).default(usual);
}

const oneOf = <Name extends string>(names: readonly Name[]) => z.enum(names, `must be ${withOr(names)}`);

/** A lesson mixes the katas, but a hall sits one exam. */
const examKata = 'idempotent-payments';

const phases = ['costs', 'lesson'] as const;

const optionsSchema = z
  .object({
    learners: whole(1, 2000, 200),
    /** Short enough that no attempt runs out of minutes. */
    seconds: whole(1, 600, 180),
    seed: whole(0, 1_000_000, 1),
    habits: oneOf(habitsNames).default('busy'),
    language: oneOf(languages).default('typescript'),
    kata: oneOf(halfBuiltKatas).optional(),
    /** More would not fit the built-in PostgreSQL's connections. */
    machines: whole(1, 2, 1),
    only: oneOf(phases).optional(),
    against: z.string().min(1, 'must name a commit').optional(),
    kill: z.boolean(),
    json: z.boolean(),
  })
  .transform(({ only, kata, ...rest }) => {
    const usualKatas = rest.habits === 'exam' ? [examKata] : halfBuiltKatas;
    return {
      ...rest,
      katas: kata ? [kata] : usualKatas,
      examKata: kata ?? examKata,
      phases: only ? [only] : [...phases],
    };
  })
  .refine(({ against, machines }) => against === undefined || machines === 1, {
    path: ['against'],
    message: 'compares costs on one machine; leave out --machines',
  })
  .refine(({ kill, phases }) => !kill || phases.includes('lesson'), {
    path: ['kill'],
    message: 'needs the lesson; leave out --only',
  })
  .refine(({ against, kill, phases }) => against === undefined || !kill || phases.includes('costs'), {
    path: ['against'],
    message: 'compares undisturbed lessons; leave out --kill',
  });
export type Options = z.infer<typeof optionsSchema>;

const flagKinds = {
  learners: 'text',
  seconds: 'text',
  seed: 'text',
  habits: 'text',
  language: 'text',
  kata: 'text',
  machines: 'text',
  only: 'text',
  against: 'text',
  kill: 'switch',
  json: 'switch',
} as const;

const usage =
  'the options are --learners N, --seconds N, --seed N, --habits NAME, --language NAME, --kata SLUG, --machines N, --only PHASE, --against COMMIT, --kill and --json.';

export function readOptions(args: string[]): Options {
  const { flags } = parseFlags(args, { flags: flagKinds, refusal: () => new OperatorError(usage) });
  const parsed = optionsSchema.safeParse(flags);
  if (parsed.success) return parsed.data;
  const { path, message } = parsed.error.issues[0]!;
  throw new OperatorError(`--${String(path[0])} ${message}.`);
}
