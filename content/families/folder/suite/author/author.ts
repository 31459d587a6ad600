/** The judge's end of the line to an author's suite. It trusts no answer, and throws a `KataError` for nonsense. */
import type { Description } from '#contract/folder/description.ts';
import { valueUnitsMax } from '#contract/folder/limits.ts';
import { type AskSuite, type Breach, KataError, type Question, type Witnessed } from '#contract/judge/suite-link.ts';
import type { SuiteReply } from '#contract/judge/suite-link.ts';
import { described } from '#grader/sim/described.ts';
import type { Json } from '../../kit.d.ts';
import { type Asked, misfitOf, type Signatures } from './signatures.ts';

export interface Outline {
  eventually: ReadonlySet<string>;
  finalRequest: Asked | undefined;
}

export interface Plan {
  requests: Asked[];
  /** See `Planned`. */
  pinned: readonly unknown[];
  namesNodes: boolean;
}

const partsMax = 200;

function refuse(error: string): never {
  throw new KataError({ error });
}

const fieldsOf = (value: unknown): Record<string, unknown> => Object(value) as Record<string, unknown>;

const listOf = (value: unknown): unknown[] =>
  Array.isArray(value) ? value : refuse('The suite’s answer is malformed.');

export class Author {
  /** Whether the current execution is a candidate for a smaller counterexample. */
  isShrinking = false;
  readonly #description: Description;
  readonly #signatures: Signatures;
  #ask: AskSuite | undefined;
  #outline: Outline | undefined;

  constructor(description: Description, signatures: Signatures) {
    this.#description = description;
    this.#signatures = signatures;
  }

  link(ask: AskSuite): void {
    this.#ask = ask;
    this.#outline = undefined;
  }

  get outline(): Outline {
    return (this.#outline ??= this.#readOutline());
  }

  /** Makes up one request for each of the `targets`, which are ids. */
  plan(seed: number, nodes: readonly number[], targets: readonly number[]): Plan {
    const { requests, pinned, namesNodes } = fieldsOf(this.#answer({ kind: 'plan', seed, nodes, targets }));
    if (listOf(requests).length !== targets.length) refuse('The suite planned the wrong number of requests.');
    return {
      requests: listOf(requests).map((request) => this.#readRequest(request, 'The suite’s `request` returned')),
      pinned: listOf(pinned),
      namesNodes: namesNodes === true,
    };
  }

  judge(seen: Witnessed): Breach[] {
    const citable = seen.events.length + (seen.ending?.lateMessage ? 1 : 0);
    const isPart = (part: unknown): part is string | number =>
      typeof part === 'string' || (Number.isInteger(part) && (part as number) >= 0 && (part as number) < citable);
    return listOf(this.#answer({ kind: 'judge', seed: 0, isShrinking: this.isShrinking, ...seen })).map((breach) => {
      const { rule, sentence } = fieldsOf(breach);
      if (typeof rule !== 'string' || !Object.hasOwn(this.#description.rules, rule))
        return refuse(`The suite reported the rule ${described(rule)}, which kata.json does not have.`);
      const parts = listOf(sentence).slice(0, partsMax);
      if (!parts.every(isPart)) return refuse(`The rule \`${rule}\` cites something that is no event of its history.`);
      if (parts.join('').trim() === '') refuse(`The rule \`${rule}\` returned an empty sentence.`);
      return { rule, sentence: parts };
    });
  }

  #answer(question: Question): unknown {
    const reply = JSON.parse(this.#ask!(JSON.stringify(question))) as SuiteReply;
    if (reply.failure) throw new KataError(reply.failure);
    return reply.answer;
  }

  #readOutline(): Outline {
    const { always, eventually, finalRequest } = fieldsOf(this.#answer({ kind: 'outline', seed: 0 }));
    const checked = listOf(always).concat(listOf(eventually));
    const listed: unknown[] = Object.keys(this.#description.rules);
    for (const rule of checked)
      if (!listed.includes(rule)) refuse(`The suite has the rule ${JSON.stringify(rule)}. Add it to kata.json.`);
    for (const rule of listed)
      if (checked.filter((one) => one === rule).length !== 1)
        refuse(`kata.json has the rule ${JSON.stringify(rule)}. Put it in either \`always\` or \`eventually\`.`);
    const final =
      finalRequest === undefined ? undefined : this.#readRequest(finalRequest, 'The suite’s `finalRequest` is');
    if (final && !final.operation.reply) refuse('The suite’s `finalRequest` must be an operation with a reply.');
    return { eventually: new Set(eventually as string[]), finalRequest: final };
  }

  #readRequest(request: unknown, whose: string): Asked {
    const fields = fieldsOf(request);
    const operation = this.#signatures.operations.get(fields['operation'] as string);
    const because = (why: string): never => refuse(`${whose} ${JSON.stringify(request)?.slice(0, 120)}, but ${why}.`);
    if (!operation)
      return because(`its \`operation\` must be one of: ${[...this.#signatures.operations.keys()].join(', ')}`);
    const given = operation.parameters.map(({ name }) => fields[name] as Json);
    const misfit = misfitOf(operation, given);
    if (misfit !== undefined) because(misfit);
    if (Object.keys(fields).length > given.length + 1) because(`kata.json gives ${operation.name} fewer arguments`);
    if (given.length > 0 && JSON.stringify(given).length > valueUnitsMax)
      because(`its arguments may have at most ${valueUnitsMax} characters of JSON`);
    return { operation, given };
  }
}
