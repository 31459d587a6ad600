/** The command's options. */
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { OperatorError } from '../../contract/command/failure.ts';

function whole(least: number, most: number, usual: number) {
  const message = `must be a whole number between ${least} and ${most}`;
  return z.coerce.number(message).int(message).min(least, message).max(most, message).default(usual);
}

const optionsSchema = z.object({
  learners: whole(1, 2000, 200),
  /** Short enough that no attempt reaches its deadline. */
  seconds: whole(1, 600, 180),
  seed: whole(0, 1_000_000, 1),
  json: z.boolean().default(false),
});
export type Options = z.infer<typeof optionsSchema>;

export function readOptions(args: string[]): Options {
  const parsed = optionsSchema.safeParse(flagsOf(args));
  if (parsed.success) return parsed.data;
  const { path, message } = parsed.error.issues[0]!;
  throw new OperatorError(`--${String(path[0])} ${message}.`);
}

function flagsOf(args: string[]): unknown {
  const text = { type: 'string' } as const;
  try {
    return parseArgs({ args, options: { learners: text, seconds: text, seed: text, json: { type: 'boolean' } } })
      .values;
  } catch {
    throw new OperatorError('the options are --learners N, --seconds N, --seed N and --json.');
  }
}
