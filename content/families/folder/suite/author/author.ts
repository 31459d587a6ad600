/** The judge's end of the line to an author's suite. It trusts no answer, and throws a `KataError` for nonsense. */
import type { Description } from '#contract/folder/description.ts';
import { clientRequestsMax, openRequestsMax, valueUnitsMax } from '#contract/folder/limits.ts';
import { goalRules } from '#contract/folder/stages.ts';
import { type AskSuite, type Breach, KataError, type Question, type Witnessed } from '#contract/judge/suite-link.ts';
import type { Following, PlanSource, SentencePart, SuiteReply } from '#contract/judge/suite-link.ts';
import { described } from '#grader/sim/described.ts';
import type { Json } from '../../kit.d.ts';
import { askedNodes, groupsIn, idsByGroup } from './groups.ts';
import { type ListedMistake, readMistakes } from './mistakes.ts';
import { type Asked, misfitOf, type Signatures } from './signatures.ts';

export interface Outline {
  eventually: ReadonlySet<string>;
  finalRequests: Asked[];
  mistakes: ListedMistake[];
}

/** `node` is an index, if the suite has chosen one. */
export type Addressed = Asked & { node?: number };

export interface Plan {
  requests: Addressed[];
  /** See `Planned` for these. */
  pinned: readonly unknown[];
  namesNodes: boolean;
  reacting: readonly unknown[];
  calls: readonly unknown[][];
}

const partsMax = 200;

export function refuse(error: string): never {
  throw new KataError({ error });
}

const plannerIn = ({ scene }: PlanSource): string =>
  scene === undefined ? 'The suite’s `request`' : `The scene \`${scene}\``;

const fieldsOf = (value: unknown): Record<string, unknown> => Object(value) as Record<string, unknown>;

const listOf = (value: unknown): unknown[] =>
  Array.isArray(value) ? value : refuse('The suite’s answer is malformed.');

const isBlank = (part: SentencePart): boolean =>
  typeof part !== 'number' && (typeof part === 'string' ? part : part.value).trim() === '';

function readSentence(sentence: unknown, seen: Witnessed, whose: string): SentencePart[] {
  const citable = seen.events.length + (seen.ending?.lateMessage ? 1 : 0);
  const isPart = (part: unknown): part is SentencePart =>
    typeof part === 'string' ||
    typeof fieldsOf(part)['value'] === 'string' ||
    (Number.isInteger(part) && (part as number) >= 0 && (part as number) < citable);
  const parts = listOf(sentence).slice(0, partsMax);
  if (!parts.every(isPart)) return refuse(`${whose} cites something that is no event of its history.`);
  if (parts.every(isBlank)) refuse(`${whose} returned an empty sentence.`);
  return parts;
}

export class Author {
  /** Whether the current execution is a candidate for a smaller counterexample. */
  isShrinking = false;
  readonly #description: Description;
  readonly #signatures: Signatures;
  readonly #goals: readonly string[];
  #ask: AskSuite | undefined;
  #outline: Outline | undefined;

  constructor(description: Description, signatures: Signatures) {
    this.#description = description;
    this.#signatures = signatures;
    this.#goals = goalRules(description);
  }

  link(ask: AskSuite): void {
    this.#ask = ask;
    this.#outline = undefined;
  }

  get outline(): Outline {
    return (this.#outline ??= this.#readOutline());
  }

  plan(source: PlanSource): Plan {
    // The outline's errors say what a suite lacks.
    void this.outline;
    const { requests, pinned, namesNodes, reacting, calls = [] } = fieldsOf(this.#answer(this.#planning(source)));
    if (source.scene === undefined && listOf(requests).length !== source.targets.length)
      refuse('The suite planned the wrong number of requests.');
    const read = listOf(requests).map((request) => this.#readAddressed(request, source, source.nodes));
    return {
      requests: read,
      pinned: listOf(pinned),
      namesNodes: namesNodes === true || read.some(({ node }) => node !== undefined),
      reacting: listOf(reacting),
      calls: listOf(calls).map(listOf),
    };
  }

  /** A client's next request, or undefined once it has ended. */
  follow(source: PlanSource, follow: Following): Addressed | undefined {
    const answer = this.#answer({ ...this.#planning(source), follow });
    if (answer === null) return undefined;
    if (follow.replies.length >= clientRequestsMax)
      refuse(`${plannerIn(source)} has a client that does not end within ${clientRequestsMax} requests.`);
    return this.#readAddressed(fieldsOf(answer)['request'], source, follow.nodes);
  }

  judge(seen: Witnessed): Breach[] {
    return listOf(
      this.#answer({ kind: 'judge', seed: 0, isShrinking: this.isShrinking, goals: this.#goals, ...seen }),
    ).map((breach) => {
      const { rule, sentence, isAboutCost } = fieldsOf(breach);
      if (
        typeof rule !== 'string' ||
        !Object.hasOwn(this.#description.rules, rule) ||
        this.#description.rules[rule]!.budget
      )
        return refuse(`The suite reported the rule ${described(rule)}, which kata.json does not have.`);
      return {
        rule,
        sentence: readSentence(sentence, seen, `The rule \`${rule}\``),
        isAboutCost: isAboutCost === true,
      };
    });
  }

  /** The sentence of a mistake's own test, if the history shows that mistake. */
  test(mistake: string, seen: Witnessed): SentencePart[] | undefined {
    const answer = this.#answer({ kind: 'test', seed: 0, mistake, ...seen });
    return answer === null ? undefined : readSentence(answer, seen, `The mistake \`${mistake}\``);
  }

  /** Refuses a request that the suite meant for a node whose group does not get it. `node` is an index. */
  checkAddress({ operation: { name } }: Asked, ids: readonly number[], node: number, whose: string): void {
    if (!this.#description.groups || askedNodes(this.#description, ids.length, name).includes(node)) return;
    const group = groupsIn(this.#description, ids.length).find(({ nodes }) => nodes.includes(node))!.name;
    refuse(
      `${whose} \`${name}\` on node ${ids[node]}, but \`groups.${group}.requests\` in kata.json does not list that.`,
    );
  }

  #planning(source: PlanSource): Question & { kind: 'plan' } {
    return { kind: 'plan', ...source, groups: idsByGroup(this.#description, source.nodes) };
  }

  #answer(question: Question): unknown {
    const reply = JSON.parse(this.#ask!(JSON.stringify(question))) as SuiteReply;
    if (reply.failure) throw new KataError(reply.failure);
    return reply.answer;
  }

  #readOutline(): Outline {
    const outline = fieldsOf(this.#answer({ kind: 'outline', seed: 0 }));
    const { always, eventually, finalRequest } = outline;
    const { rules, scenes = {} } = this.#description;
    if (this.#signatures.operations.size > 0 && outline['hasRequest'] !== true)
      refuse('The suite’s default export must be defineSuite({ request, … }), with a function as `request`.');
    const written = listOf(outline['scenes']);
    for (const scene of written)
      if (!Object.hasOwn(scenes, scene as string))
        refuse(`The suite has the scene ${described(scene)}. Add it to kata.json.`);
    for (const scene of Object.keys(scenes))
      if (!written.includes(scene)) refuse(`kata.json has the scene "${scene}". Write it as a function in \`scenes\`.`);
    const checked = listOf(always).concat(listOf(eventually));
    const listed: unknown[] = Object.keys(rules).filter((rule) => !rules[rule]!.budget);
    for (const rule of checked)
      if (Object.hasOwn(rules, rule as string) && !listed.includes(rule))
        refuse(`The rule ${JSON.stringify(rule)} is a budget, which the judge checks. Remove it from the suite.`);
      else if (!listed.includes(rule)) refuse(`The suite has the rule ${JSON.stringify(rule)}. Add it to kata.json.`);
    for (const rule of listed)
      if (checked.filter((one) => one === rule).length !== 1)
        refuse(`kata.json has the rule ${JSON.stringify(rule)}. Put it in either \`always\` or \`eventually\`.`);
    return {
      eventually: new Set(eventually as string[]),
      finalRequests: this.#readFinalRequests(finalRequest),
      mistakes: readMistakes(listOf(outline['mistakes']), this.#description),
    };
  }

  #readFinalRequests(given: unknown): Asked[] {
    const finals = (given === undefined ? [] : [given].flat()).map((one) =>
      this.#readRequest(one, 'The suite’s `finalRequest` is'),
    );
    if (finals.some(({ operation }) => !operation.reply))
      refuse('The suite’s `finalRequest` must be an operation with a reply.');
    const { nodes } = this.#description;
    const open = finals.flatMap(({ operation }) => askedNodes(this.#description, nodes.max, operation.name)).length;
    if (open > openRequestsMax)
      refuse(
        `The suite’s \`finalRequest\` makes ${open} requests on ${nodes.max} nodes, but only ${openRequestsMax} may be open.`,
      );
    return finals;
  }

  #readAddressed(request: unknown, source: PlanSource, ids: readonly number[]): Addressed {
    const whose = `${plannerIn(source)} ${source.scene === undefined ? 'returned' : 'asks for'}`;
    if (fieldsOf(request)['node'] === undefined) return this.#readRequest(request, whose);
    const { node: id, ...rest } = fieldsOf(request);
    const node = ids.indexOf(id as number);
    if (node < 0) refuse(`${whose} a request whose \`node\` is ${described(id)}, but there is no node with that id.`);
    const asked = this.#readRequest(rest, whose);
    this.checkAddress(asked, ids, node, whose);
    return { ...asked, node };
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
