/** The command's options. */
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { OperatorError } from '#contract/command/failure.ts';
import { habitsNames } from './people/habits.ts';

function whole(least: number, most: number, usual: number) {
  const message = `must be a whole number between ${least} and ${most}`;
  return z.coerce.number(message).int(message).min(least, message).max(most, message).default(usual);
}

const phases = ['costs', 'lesson'] as const;

const optionsSchema = z
  .object({
    learners: whole(1, 2000, 200),
    /** Short enough that no attempt reaches its deadline. */
    seconds: whole(1, 600, 180),
    seed: whole(0, 1_000_000, 1),
    habits: z.enum(habitsNames, `must be ${habitsNames.join(' or ')}`).default('busy'),
    only: z.enum(phases, 'must be costs or lesson').optional(),
    against: z.string().min(1, 'must name a commit').optional(),
    kill: z.boolean().default(false),
    json: z.boolean().default(false),
  })
  .transform(({ only, ...rest }) => ({ ...rest, phases: only ? [only] : [...phases] }))
  .refine(({ kill, phases }) => !kill || phases.includes('lesson'), {
    path: ['kill'],
    message: 'needs the lesson; leave out --only',
  })
  .refine(({ against, phases }) => against === undefined || phases.includes('costs'), {
    path: ['against'],
    message: 'compares costs; leave out --only',
  });
export type Options = z.infer<typeof optionsSchema>;

export function readOptions(args: string[]): Options {
  const parsed = optionsSchema.safeParse(flagsOf(args));
  if (parsed.success) return parsed.data;
  const { path, message } = parsed.error.issues[0]!;
  throw new OperatorError(`--${String(path[0])} ${message}.`);
}

function flagsOf(args: string[]): unknown {
  const [text, flag] = [{ type: 'string' }, { type: 'boolean' }] as const;
  const texts = { learners: text, seconds: text, seed: text, habits: text, only: text, against: text };
  try {
    return parseArgs({ args, options: { ...texts, kill: flag, json: flag } }).values;
  } catch {
    throw new OperatorError(
      'the options are --learners N, --seconds N, --seed N, --habits NAME, --only PHASE, --against COMMIT, --kill and --json.',
    );
  }
}
