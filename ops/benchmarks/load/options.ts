/** The command's options. */
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { OperatorError } from '#contract/command/failure.ts';
import { habitsNames } from './people/habits.ts';

function whole(least: number, most: number, usual: number) {
  const message = `must be a whole number between ${least} and ${most}`;
  return z.coerce.number(message).int(message).min(least, message).max(most, message).default(usual);
}

const phases = ['build', 'costs', 'lesson'] as const;
const phaseSchema = z.enum(phases, 'must be build, costs or lesson, or several with commas between them');

const optionsSchema = z
  .object({
    learners: whole(1, 2000, 200),
    /** Short enough that no attempt reaches its deadline. */
    seconds: whole(1, 600, 180),
    seed: whole(0, 1_000_000, 1),
    habits: z.enum(habitsNames, `must be ${habitsNames.join(' or ')}`).default('busy'),
    only: z
      .string()
      .transform((list) => list.split(','))
      .pipe(z.array(phaseSchema))
      .optional(),
    against: z.string().min(1, 'must name a commit').optional(),
    /** A folder in which the other commit stays built for the next run. */
    keep: z.string().min(1, 'must name a folder').optional(),
    kill: z.boolean().default(false),
    json: z.boolean().default(false),
  })
  .transform(({ only, ...rest }) => ({
    ...rest,
    phases: only ?? phases.filter((phase) => phase !== 'build' || rest.against !== undefined),
  }))
  .refine(({ kill, phases }) => !kill || phases.includes('lesson'), {
    path: ['kill'],
    message: 'needs the lesson; add it to --only',
  })
  .refine(({ against, phases }) => against === undefined || phases.some((phase) => phase !== 'lesson'), {
    path: ['against'],
    message: 'compares builds and costs; add one of them to --only',
  })
  .refine(({ keep, against }) => keep === undefined || against !== undefined, {
    path: ['keep'],
    message: 'keeps the build of another commit; name one with --against',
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
  const texts = { learners: text, seconds: text, seed: text, habits: text, only: text, against: text, keep: text };
  try {
    return parseArgs({ args, options: { ...texts, kill: flag, json: flag } }).values;
  } catch {
    throw new OperatorError(
      'the options are --learners N, --seconds N, --seed N, --habits NAME, --only PHASES, --against COMMIT, --keep FOLDER, --kill and --json.',
    );
  }
}
