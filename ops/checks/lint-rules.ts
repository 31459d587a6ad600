/** The lint rules that Oxlint lacks. oxlint.config.ts says where they apply. */

interface Context {
  report(problem: { node: unknown; message: string }): void;
}

/** A rule that reports code matching a selector, with that selector's message. */
const refusing = (messages: Record<string, string>) => ({
  create: (context: Context) =>
    Object.fromEntries(
      Object.entries(messages).map(([selector, message]) => [
        selector,
        (node: unknown) => context.report({ node, message }),
      ]),
    ),
});

const seededOrder = refusing({
  ForInStatement: 'Its order depends on how the object came to be: iterate over a list.',
  AwaitExpression: 'The world is synchronous: a microtask is an order nobody seeded.',
});

/** `[...set]` turns something into a list, and packs nothing. */
const listed = 'ArrayExpression:not([elements.0.type="SpreadElement"])';
const unpacking = 'VariableDeclarator[id.type="ArrayPattern"]';

/** These forms only keep the formatter from giving each item its own line. */
const noPacking = refusing({
  ':matches(SpreadElement, JSXSpreadAttribute) > ObjectExpression': 'Write these properties without the spread.',
  'SpreadElement > ArrayExpression': 'Write these items without the spread.',
  [`${unpacking} > ${listed}, ${unpacking} > TSAsExpression > ${listed}`]: 'Declare each variable by itself.',
  'AssignmentExpression[left.type="ArrayPattern"] > ArrayExpression': 'Assign each variable by itself.',
});

const sharedTimeUnits = refusing({
  'VariableDeclarator[id.name=/^(minute|hour|day)(Ms|Seconds)$/]': 'Import it from contract/time-units.ts.',
});

const queueTables = refusing({
  'Literal[value=/pgboss/i], TemplateElement[value.raw=/pgboss/i]':
    'Only prisma/queue may name pg-boss’s schema. Use pg-boss’s API, or add the statement there with its reason.',
});

/** Drafts, runs and regrades hold sources and verdicts too. */
const workModels = '/^(attempt|submission|writing|draft|spareDraft|run|regrade|regradeResult)s?$/';
const prismaMethod = '/^(find(Unique|First|Many)|(create|update|delete)(Many|$)|(count|aggregate|groupBy|upsert)$)/';
const argumentName = '/^(where|select|include|orderBy|data)$/';
const prismaArgument = `:matches(Property[key.name=${argumentName}], VariableDeclarator[id.name=${argumentName}])`;
const workTable = '/"(Attempt|Submission|Writing|Draft|SpareDraft|Run|Regrade|RegradeResult)"/';
const askTheModule = 'Only domain/work reads and writes attempts, submissions and writings. Add the query there.';

const workTables = refusing({
  [`Literal[value=${workTable}], TemplateElement[value.raw=${workTable}]`]: askTheModule,
  [`MemberExpression[object.property.name=${workModels}][property.name=${prismaMethod}]`]: askTheModule,
  [`CallExpression[callee.object.callee.property.name=${prismaMethod}][callee.property.name=${workModels}]`]:
    askTheModule,
  [`VariableDeclarator[init.callee.name="database"] Property[key.name=${workModels}]`]: askTheModule,
  // A relation, as in `where: { attempt: { accountId } }` or `include: { submissions: true }`.
  [`${prismaArgument} Property[key.name=${workModels}]`]: askTheModule,
  'TSAsExpression TSTypeReference[typeName.name=/^Seen(Attempt)?$/]':
    'Only domain/work decides what a reader has seen.',
});

const workReaders = refusing({
  'TSTypeReference[typeName.name=/^(Reading|Database|PrismaClient)$/]':
    'A read takes a reader (domain/work/access/reader.ts), and a write takes a transaction.',
  'Identifier[name=/^(sharesSince|gradesStaySince)$/], TemplateElement[value.raw=/sharesSince|gradesStaySince/]':
    'Take the condition for consent from domain/work/access/sharing.ts.',
});

const siteReaders = refusing({
  'CallExpression[callee.name="unrestricted"] > Literal[value=/^(worker|regrade|backfill)$/]':
    'A page reads as a viewer or a cohort (app/_server/readers.ts).',
});

const useTheParser = 'Read flags with contract/command/flags.ts.';
const oneFlagParser = refusing({
  'ImportSpecifier[imported.name="parseArgs"], MemberExpression[property.name="parseArgs"]': useTheParser,
  'CallExpression[callee.property.name=/^(includes|indexOf)$/] > Literal[value=/^--[a-z]/]': useTheParser,
});

export default {
  meta: { name: 'dojo' },
  rules: {
    'seeded-order': seededOrder,
    'no-packing': noPacking,
    'shared-time-units': sharedTimeUnits,
    'queue-tables': queueTables,
    'work-tables': workTables,
    'work-readers': workReaders,
    'site-readers': siteReaders,
    'one-flag-parser': oneFlagParser,
  },
};
