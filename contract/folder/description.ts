/**
 * A folder's kata.json: all that the site, the contracts and the judge know of a kata without running its suite. Its
 * author is not trusted, so every text has a limit, and every name that reaches generated code has a pattern.
 */
import { z } from 'zod';
import { budgetScopes, costNames } from '../verdict/budget.ts';
import { getsOperation } from './groups.ts';
import { costStepMs, nodeIdMax, nodesMax, sceneLimits, scenesMax } from './limits.ts';
import { faultNames } from './stages.ts';
import { trackIds } from './tracks.ts';
import { findValueType } from './value-type.ts';

/** The version of the folder's layout, of this file and of the kit's interface. */
const folderFormat = 1;

const line = (unitsMax: number) =>
  z
    .string()
    .trim()
    .min(1)
    .max(unitsMax)
    .regex(/^[^\p{Cc}\p{Zl}\p{Zp}]*$/u, 'must be one line of text');

const id = z
  .string()
  .max(40)
  .regex(/^[a-z][a-z\d]*(-[a-z\d]+)*$/, 'must be lower-case words with hyphens, such as "one-leader"');

/** A name in code, which must not be one that the contract or the history already has. */
const nameExcept = (taken: readonly string[]) =>
  z
    .string()
    .max(30)
    .regex(/^[a-z][a-zA-Z\d]*$/, 'must be a name in camelCase, such as "compareAndSet"')
    .refine((name) => !taken.includes(name) && !(name in Object.prototype), 'is taken: choose another name');

const takenByEvents = ['kind', 'node', 'at', 'order', 'operation', 'output', 'request', 'reply', 'cancelled'];
const takenByNodes = ['receive', 'environment', 'then'];
const takenByEnvironments = [
  'id',
  'peers',
  'send',
  'reply',
  'setTimer',
  'clearTimer',
  'random',
  'now',
  'disk',
  'sleep',
];

const valueType = z
  .string()
  .refine(
    (text) => findValueType(text) !== undefined,
    'must be string, integer, number, boolean, json or null. Add "[]" for a list, and " | null" if it may be null',
  );

const table = <Value extends z.ZodType>(key: z.ZodType<string, string>, value: Value, least: number, most: number) =>
  z.record(key, value).refine((entries) => {
    const count = Object.keys(entries).length;
    return count >= least && count <= most;
  }, `must have ${least} to ${most} entries`);

const call = z.strictObject({
  /** The comment on its method in the contract. */
  doc: line(300).optional(),
  /** Types by name, in the order of the method's parameters. */
  arguments: table(nameExcept(takenByEvents), valueType, 0, 4).default({}),
});

const size = z.int().min(1).max(nodesMax.drawn);

const group = z.strictObject({
  size,
  /** Default: the kata's. With `all`, its nodes never crash, not even to restart. */
  survivors: z.enum(['majority', 'any', 'all']).optional(),
  /** The operations that clients ask of its nodes: all, none, or those listed. */
  requests: z
    .union([z.boolean(), z.array(z.string().max(30)).max(8)], 'must be true, false or a list of operations')
    .default(true),
});

const scene = z.strictObject({
  /** What happens in it, for learners. */
  title: line(200),
  /** Default: the size on which Run plays. */
  nodes: z.int().min(1).max(nodesMax.inScene).optional(),
  /** One for each of its `nodes`. Default: they count from 0. */
  ids: z.array(z.int().min(0).max(nodeIdMax)).max(nodesMax.inScene).optional(),
  /** How long each message takes. */
  delayMs: z.int().min(1).max(sceneLimits.delayMs).optional(),
  /** Whether the search also takes its requests, on the kata's own sizes and with the judge's faults. */
  workload: z.boolean().optional(),
});

const timeInScene = z
  .int()
  .min(0)
  .max(sceneLimits.durationMs)
  .multipleOf(costStepMs, `must be a multiple of ${costStepMs}`);

const budget = z.strictObject({
  scene: id,
  cost: z.enum(costNames),
  per: z.enum(budgetScopes).default('cluster'),
  max: z.number().min(0).max(1e12).multipleOf(0.1, 'may have one decimal place at most'),
  /** Only the costs of this group's nodes count. */
  group: z.string().max(30).optional(),
  /** Earlier costs and requests do not count. */
  fromMs: timeInScene.default(0),
  /** Nor do later ones. Default: the end of the time to settle. */
  toMs: timeInScene.optional(),
});

const rule = z.strictObject({
  title: line(100),
  /** What happened if the rule broke. */
  headline: line(80).optional(),
  explanation: line(500),
  /** Whether a broken `eventually` rule adds that time ran out. Default: unless it reads a cost. */
  aboutTime: z.boolean().optional(),
  /** Makes the rule a stage of its own, with this title. */
  goal: line(40).optional(),
  /** The judge checks such a rule itself, so the suite leaves it out. */
  budget: budget.optional(),
});

/** Each field by itself. */
export const fieldsSchema = z.strictObject({
  /** Tells an editor where to find this schema. */
  $schema: line(200).optional(),
  format: z.literal(folderFormat, `must be ${folderFormat}, the only format that this version reads`),
  slug: id,
  title: line(60),
  /** A word or two, for charts. Default: the title. */
  shortTitle: line(20).optional(),
  summary: line(80),
  /** The time limit of a timed attempt. */
  minutes: z.int().min(5).max(240),
  /** The paper or book that the kata comes from. */
  source: line(200).optional(),
  /** Ids from the glossary. The site ignores those that it does not know. */
  concepts: z.array(id).max(5).default([]),
  /** The slug of a kata of ours that this one continues. */
  sequelOf: id.optional(),
  /** Where a kata of ours stands on the map, and the slugs of those that it helps to have solved. */
  track: z.enum(trackIds).optional(),
  buildsOn: z.array(id).max(3).optional(),

  /** Whether the folder's own starters replace the generated ones. Its stages then earn their shares only by holding. */
  ownStarter: z.literal(true, 'must be true, or left out').optional(),

  /** A kata has either this or `groups`. */
  nodes: z
    .strictObject({ min: size, max: size })
    .refine(({ min, max }) => min <= max, 'min must not exceed max')
    .optional(),
  groups: table(nameExcept([]), group, 1, 8).optional(),
  /** What clients ask of a node. An operation with a `reply` gets a request's id as its first parameter. */
  operations: table(nameExcept(takenByNodes), call.extend({ reply: valueType.optional() }), 0, 8).default({}),
  /** What a node hands to its application, as methods of its environment. */
  outputs: table(nameExcept(takenByEnvironments), call, 0, 8).default({}),
  faults: z.array(z.enum(faultNames)).max(faultNames.length),
  /** How many nodes `crashes` leave running: a majority, or perhaps only one. */
  survivors: z.enum(['majority', 'any']).default('majority'),
  /** How long after the last fault and request the `eventually` rules must hold. */
  settleMs: z.int().min(100).max(10_000).default(3_000),
  /** The executions that the suite writes out, by id. */
  scenes: table(id, scene, 0, scenesMax).optional(),
  /** By id, worst first. */
  rules: table(
    id.refine((rule) => !['crash', 'sample', 'not-started'].includes(rule), 'is taken: choose another id'),
    rule,
    1,
    20,
  ),
});

type Fields = z.infer<typeof fieldsSchema>;

/** With `groups`, `nodes` has their total as both ends. */
export type Description = Fields & { nodes: { min: number; max: number } };
export type Budget = z.infer<typeof budget>;

export const descriptionSchema = fieldsSchema.transform((fields, context): Description => {
  for (const [path, message] of conflictsIn(fields))
    context.addIssue({ code: 'custom', path: path.split('.'), message });
  const total = nodesInGroups(fields);
  return { ...fields, nodes: fields.nodes ?? { min: total, max: total } };
});

const nodesInGroups = ({ groups = {} }: Fields): number =>
  Object.values(groups).reduce((sum, one) => sum + one.size, 0);

/** Fields that are fine by themselves, but not together. */
function* conflictsIn(fields: Fields): Generator<[path: string, message: string]> {
  const { nodes, groups, operations, outputs, faults, scenes = {}, rules } = fields;
  if (Object.keys(operations).length === 0 && Object.keys(outputs).length === 0)
    yield ['operations', 'is missing or empty. Add an operation or an output, so that the judge can see something'];
  if (!nodes && !groups) yield ['nodes', 'is missing. Add it, as an object in { }'];
  if (groups) {
    const total = nodesInGroups(fields);
    if (nodes) yield ['nodes', 'must be left out, because the groups give the cluster’s size'];
    if (total > nodesMax.inGroups) yield ['groups', `have ${total} nodes. Keep at most ${nodesMax.inGroups}`];
    for (const operation of Object.keys(operations))
      if (!Object.values(groups).some((one) => getsOperation(one, operation)))
        yield ['groups', `must include one that gets requests to ${operation}`];
    for (const [name, { requests }] of Object.entries(groups))
      if (Array.isArray(requests) && !requests.every((operation) => Object.hasOwn(operations, operation)))
        yield [`groups.${name}.requests`, 'may list only the names of `operations`'];
    if ('groups' in outputs) yield ['outputs.groups', 'is taken in a kata with groups: choose another name'];
    for (const [name, one] of Object.entries(scenes))
      if (one.nodes !== undefined) yield [`scenes.${name}.nodes`, 'must be left out, because the groups give the size'];
  }
  for (const [name, { nodes: count, ids }] of Object.entries(scenes))
    if (ids && (ids.length !== count || new Set(ids).size !== count))
      yield [`scenes.${name}.ids`, 'must be distinct, and the scene’s `nodes` must give their number'];
  for (const [name, { budget }] of Object.entries(rules)) {
    if (budget && !Object.hasOwn(scenes, budget.scene))
      yield [`rules.${name}.budget.scene`, 'must be the id of one of the `scenes`'];
    if (budget?.group !== undefined && !Object.hasOwn(groups ?? {}, budget.group))
      yield [`rules.${name}.budget.group`, 'must be the name of one of the `groups`'];
    if (budget?.toMs !== undefined && budget.toMs <= budget.fromMs)
      yield [`rules.${name}.budget.toMs`, 'must be later than `fromMs`'];
    if (budget?.cost === 'bytesStored' && !faults.includes('restarts'))
      yield [`rules.${name}.budget.cost`, 'measures the disk, which nodes have only if `faults` has "restarts"'];
  }
  if (Object.values(rules).every(({ goal }) => goal !== undefined))
    yield ['rules', 'must include one that is no goal, or a program that does nothing would earn every fault’s stage'];
}
