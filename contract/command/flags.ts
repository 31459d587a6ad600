/** The flag parser for commands, checks and benchmarks. ops/bootstrap.cjs has answered `--help` before it runs. */
import { parseArgs } from 'node:util';
import { OperatorError } from './failure.ts';

/** The value that each kind of flag yields. A `list` may be given several times. */
interface Values {
  switch: boolean;
  text: string | undefined;
  list: string[] | undefined;
}

/** Each flag's kind, by its name without the dashes. */
type Kinds = Readonly<Record<string, keyof Values>>;

export type Flags<Known extends Kinds> = { [Name in keyof Known]: Values[Known[Name]] };

interface Syntax<Known extends Kinds> {
  flags: Known;
  allowPositionals?: boolean;
  /** Builds the error for a wrong argument. `problem` is one sentence, such as "Unknown option '--fast'." */
  refusal?: (problem: string) => Error;
}

const nodeOptions = {
  switch: { type: 'boolean', default: false },
  text: { type: 'string' },
  list: { type: 'string', multiple: true },
} as const;

const usualRefusal = (problem: string): Error => new OperatorError(`${problem} Add --help to see the options.`);

/** Throws the refusal for an unknown flag, a missing or unwanted value, or an unexpected positional argument. */
export function parseFlags<const Known extends Kinds>(
  args: readonly string[],
  { flags, allowPositionals = false, refusal = usualRefusal }: Syntax<Known>,
): { flags: Flags<Known>; positionals: string[] } {
  const options = Object.fromEntries(Object.entries(flags).map(([name, kind]) => [name, nodeOptions[kind]]));
  try {
    const { values, positionals } = parseArgs({ args, options, allowPositionals });
    return { flags: { ...values } as Flags<Known>, positionals };
  } catch (error) {
    // Node.js goes on to explain its own syntax, over several lines.
    const [firstSentence] = (error as Error).message.split(/\.(?:\s|$)/);
    throw refusal(`${firstSentence}.`);
  }
}

/**
 * Takes out the named switches and refuses nothing. It suits a command that checks the other arguments itself, because
 * they may start with a dash: `npm test -- -on-etcd` names part of a path.
 */
export function takeSwitches<const Name extends string>(
  args: readonly string[],
  names: readonly Name[],
): { switches: Name[]; rest: string[] } {
  const nameOf = (arg: string): Name | undefined => names.find((name) => arg === `--${name}`);
  return {
    switches: args.map(nameOf).filter((name) => name !== undefined),
    rest: args.filter((arg) => nameOf(arg) === undefined),
  };
}
