/**
 * The map of docs/architecture.md as rules: what is not allowed here is refused. Each line says who may import what.
 * `core` are Node's own modules; packages are named where it matters who has them.
 */
const place = {
  contract: '^grader/contract/',
  sim: '^grader/sim/',
  check: '^grader/check/',
  kit: '^grader/kit/',
  suite: '^content/(katas|examples)/[^/]+/suite/',
  sandbox: '^grader/sandbox/',
  judge: '^grader/judge[.]ts$',
  worker: '^grader/worker(/|[.]ts$)',
  cli: '^grader/cli(/|[.]ts$)',
  bench: '^grader/bench(/|[.]ts$)',
  /** What a page may know of a kata. */
  publicContent:
    '^content/([^/]+[.]ts$|concepts/|(katas|examples)/[^/]+/kata[.]ts$|katas/outage-postmortem/(?!keys/|samples/|[^/]*-key[.]))',
  /** What prose and vignettes are judged by: the server's alone, shown to whom it concerns and when it is time. */
  keys: '^content/(spotting/|katas/[^/]+/(keys/|[^/]+-key[.]ts$))',
  server: '^app/_server/',
  ui: '^app/_ui/',
  pages: '^(app/(?!_server/|_ui/)|(proxy|instrumentation-client)[.]ts$)',
  prisma: '^prisma/',
  ops: '^(ops/|next[.]config[.]mjs$)',
  /** Makes a term to look at, and measures pages with it; a long execution, too. */
  demo: '^ops/(seed-demo[.]ts$|demo/|bench-(load|pages|steps))',
  e2e: '^e2e/|^playwright[.]config[.]ts$',
};
/** Mutants are there for tests, too. */
const test = '([.]test[.]tsx?$|/testing/|^content/(katas|examples)/[^/]+/mutants/)';
/** What a worker does with every submission, and so does whoever judges one again. */
const asWorkersDo = '^grader/worker/(seed-key|json-safe)[.]ts$';
const mutants = '^content/testing/mutants[.]ts$';

/** @param {string} from @param {...string} to */
const may = (from, ...to) => ({ from: { path: from, pathNot: test }, to: { path: [from, ...to] } });
const core = (...from) => ({ from: { path: from }, to: { dependencyTypes: ['core'] } });
const packages = (from, ...names) => ({
  from: { path: from, pathNot: test },
  to: { path: names.map((name) => `node_modules/${name}/`) },
});

const {
  contract,
  sim,
  check,
  kit,
  suite,
  sandbox,
  judge,
  worker,
  cli,
  bench,
  publicContent,
  keys,
  server,
  ui,
  pages,
  prisma,
  ops,
  demo,
  e2e,
} = place;

/** @type {import('dependency-cruiser').IConfiguration} */
export default {
  forbidden: [
    {
      name: 'no-circles',
      severity: 'error',
      from: {},
      to: { circular: true, viaOnly: { dependencyTypesNot: ['type-only'] } },
    },
    {
      name: 'unresolvable',
      severity: 'error',
      from: { pathNot: '/(starter|memory)[.]' },
      to: { couldNotResolve: true },
    },
    {
      name: 'only-the-sandbox-has-isolates',
      severity: 'error',
      from: { pathNot: sandbox },
      to: { path: 'node_modules/isolated-vm' },
    },
    {
      name: 'judge-secrets-stay-out-of-the-site',
      comment: 'Also where only a type is wanted: what a page needs of a kata is public, and lies beside the suite.',
      severity: 'error',
      from: { path: '^(app/|(proxy|instrumentation-client)[.]ts$)', pathNot: test },
      to: { path: ['^grader/(?!contract/)', '^content/katas/[^/]+/(suite|solutions|mutants)/'] },
    },
    {
      name: 'keys-stay-on-the-server',
      severity: 'error',
      from: { path: [ui, pages, place.publicContent], pathNot: test },
      to: { path: place.keys },
    },
    {
      name: 'solutions-are-read-behind-their-policy',
      severity: 'error',
      from: { pathNot: ['^app/_server/solution/', test] },
      to: { path: '^app/_server/solution/read-' },
    },
    {
      name: 'programs-are-imported-by-nobody',
      severity: 'error',
      from: { path: '.', pathNot: [worker, cli, bench, test] },
      to: { path: [worker, cli, bench], pathNot: asWorkersDo },
    },
    {
      name: 'tests-are-imported-by-nobody',
      severity: 'error',
      from: { pathNot: [test, e2e, bench, demo] },
      to: { path: test },
    },
  ],
  allowedSeverity: 'error',
  allowed: [
    // The judge: contract ← sim, check ← kit ← suites; contract ← sandbox.
    may(contract),
    packages(contract, 'zod'),
    packages('^grader/contract/log[.]ts$', 'pino'),
    core('^grader/contract/log[.]ts$'),
    may(sim, contract),
    may(check, contract),
    may(kit, contract, sim, check),
    may(suite, contract, sim, check, kit, '^content/(katas|examples)/[^/]+/api[.]d[.]ts$'),
    // A static check runs outside the isolate: it may parse, and counts lines as the editor does.
    packages('^content/katas/[^/]+/suite/static/', 'libpg-query'),
    { from: { path: '^content/katas/[^/]+/suite/static/' }, to: { path: '^content/line-(count|limit)[.]ts$' } },
    packages('^content/line-count[.]ts$', 'prettier'),
    may(sandbox, contract),
    packages(sandbox, 'isolated-vm', 'esbuild', 'es-module-lexer', 'acorn', 'acorn-walk', 'zod'),
    may(judge, contract, sandbox, publicContent),
    may(worker, contract, judge, publicContent, prisma),
    // A deadline hands in what a learner would: by the same function as the site, and not by another that is meant to be the same.
    may('^grader/worker/expire[.]ts$', '^app/_server/attempt/hand-in-rest[.]ts$'),
    packages(worker, 'pg', '@types/pg', 'pg-boss', 'zod'),
    may(cli, contract, judge, sandbox, publicContent),
    packages(cli, 'iconv-lite'),
    // What is measured outside the sandbox needs a guest without walls.
    may(
      bench,
      contract,
      judge,
      sim,
      publicContent,
      mutants,
      '^grader/kit/testing/',
      '^grader/sandbox/process-usage[.]ts$',
    ),
    packages(bench, 'esbuild'),
    core(sandbox, judge, worker, cli, bench),

    // Content: the public half of a kata.
    may(publicContent, contract),
    packages(publicContent, 'zod'),
    packages('^content/(repetition[.]ts$|spotting/)', 'ts-fsrs'),
    may(keys, publicContent),
    packages(keys, 'zod'),
    { from: { path: '^content/read-(kata|rules)[.]ts$' }, to: { dependencyTypes: ['core'] } },
    { from: { path: '/(starter|memory)[.]' }, to: {} },

    // The site: pages over components and the server; the server alone over the records.
    may(server, contract, publicContent, keys, prisma),
    packages(
      server,
      'zod',
      'next',
      'next-auth',
      'react',
      '@types/react',
      'pg',
      '@types/pg',
      'pg-boss',
      'rate-limiter-flexible',
      '@node-rs/argon2',
      'prom-client',
      'papaparse',
      '@types/papaparse',
    ),
    packages(
      '^app/_server/publication/reading/',
      'parse5',
      'micromark',
      'micromark-extension-gfm',
      'postal-mime',
      'iconv-lite',
    ),
    packages('^app/_server/account/sessions[.]ts$', 'bowser'),
    packages('^app/_server/roster/reading/decode[.]ts$', 'iconv-lite'),
    packages('^app/_server/assignment/moment-of[.]ts$', 'temporal-polyfill'),
    core(server),
    // What a form shows after it was sent is the one thing that components share with the server's actions.
    may(ui, contract, publicContent, '^app/_server/account/form-state[.]ts$'),
    may(pages, contract, publicContent, server, ui),
    packages(
      `${ui}|${pages}`,
      'react',
      '@types/react',
      'react-dom',
      '@types/react-dom',
      'next',
      'zod',
      'lucide-react',
      'react-markdown',
      'remark-gfm',
      'rehype-highlight',
      'react-resizable-panels',
      'monaco-editor',
      'monaco-vim',
      '@fontsource-variable',
    ),
    packages('/passed/_passed/', 'lowlight', 'highlight[.]js'),
    packages('^app/api/auth/', 'next-auth'),
    packages('^app/[(]teach[)]/reviews/', 'diff'),

    // Operations.
    may(prisma, '^ops/failure[.]ts$', '^grader/contract/queue[.]ts$'),
    may('^prisma/embedded-version[.]ts$', '^grader/contract/command-line[.]ts$'),
    // Migrating by hand backs up to the same folder as a start.
    may('^prisma/migrate[.]ts$', '^ops/settings[.]ts$'),
    may(ops, prisma, contract),
    // The start refuses a machine on which the judge cannot load.
    may('^ops/installation[.]ts$', '^grader/sandbox/why-no-judge[.]ts$'),
    may('^ops/package/bin[.]cjs$', '^package[.]json$'),
    may('^ops/(write-rules|katas)[.]ts$', '^content/(catalogue|read-rules)[.]ts$'),
    // The doctor tries the walls of a real judge, and says why the machine refuses one.
    may('^ops/doctor(/|[.]ts$)', judge, '^grader/sandbox/(why-no-judge|confine/choose-step)[.]ts$'),
    // The log and the metrics name a request by its row in the table of addresses.
    may('^ops/web/route-of[.]ts$', '^app/_server/access/addresses[.]ts$'),
    packages('^ops/web/', 'prom-client'),
    // A publisher's text comes by a page or by a command, and is read and kept by the same functions.
    may(
      '^ops/import-text/',
      '^app/_server/publication/(keep-text|stored-text|reading/(read-apart|report))[.]ts$',
      publicContent,
    ),
    // At the terminal an operator does to accounts what the page of people does, by the same functions.
    may(
      '^ops/operator[.]ts$',
      '^app/_server/account/(email-address|operators|password-link|restore-account|role-words)[.]ts$',
    ),
    // What an older suite failed is judged again as a worker would today.
    may('^ops/regrade(/|[.]ts$)', judge, asWorkersDo, publicContent, '^app/_server/change/keep-change[.]ts$'),
    // What its learners hand in is judged by the real judge, and kept as the site keeps it.
    may(demo, judge, '^grader/sim/random[.]ts$', publicContent, keys, mutants, server),
    { from: { path: demo }, to: { path: '^content/katas/outage-postmortem/samples/' } },
    { from: { path: [prisma, ops], pathNot: test }, to: { dependencyTypes: ['npm-dev'] } },
    packages('^ops/unit-progress[.]ts$', 'vitest'),
    packages('^ops/bench-steps/', '@playwright/test'),
    core(prisma, ops),
    may(e2e, ops, prisma, contract, publicContent, keys, mutants),
    // What each role gets at every address.
    { from: { path: e2e }, to: { path: '^app/_server/access/' } },
    // Sample executions, to step through in a browser.
    { from: { path: e2e }, to: { path: '^app/_ui/story/testing/' } },
    // An analysis in order, for a learner to write in a browser.
    { from: { path: e2e }, to: { path: '^content/katas/outage-postmortem/samples/' } },
    { from: { path: e2e }, to: { dependencyTypes: ['npm', 'npm-dev', 'core'] } },
    { from: { path: '^[^/]+[.]config[.](ts|mjs)$' }, to: { dependencyTypes: ['npm', 'npm-dev', 'core'] } },

    // A test may use whatever it likes to find out: what it must not do is reach a program that ships.
    { from: { path: test }, to: {} },
  ],
  options: {
    doNotFollow: { path: ['node_modules', 'prisma/generated'] },
    exclude: {
      path: [
        '(^|/)[.](next|data)',
        '^grader/sandbox/hostile/',
        '^content/(katas|examples)/[^/]+/solutions/',
        '[.]css$',
      ],
    },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'require', 'node', 'default', 'types'],
      extensions: ['.ts', '.tsx', '.js', '.mjs', '.cjs', '.json', '.d.ts'],
    },
  },
};
