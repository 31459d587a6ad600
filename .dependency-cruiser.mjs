/**
 * The map of docs/develop/architecture.md as rules: an import that no line allows is refused. Rules name folders and
 * kinds of file, never a single file. If two callers need one function, move it to a layer below both.
 */
const kata = '^content/(katas|families)/[^/]+/';

// The layers, lowest first.
const contract = '^contract/';
const prisma = '^prisma/';
const sim = '^grader/sim/';
const check = '^grader/check/';
const kit = '^grader/kit/';
const facadeKit = '^grader/facade/';
const sandbox = '^grader/sandbox/';
const browser = '^grader/browser/';
const judge = '^grader/[^/]+$';
const exec = '^grader/exec/';
const suite = `${kata}suite/`;
/** What a kata's programs run in. It holds no secret, so it knows no rule and only the schedule that Run shows. */
const world = `${kata}world/`;
const facade = `${kata}facade/`;
/** What a page may know of the katas. */
const publicContent =
  '^content/(?!testing/|spotting/|levels/(?!counts)|level-sets|prose/generated/(?!public/)|(generated|katas/[^/]+)/wild[.]|(solution|folder)-files/|katas/[^/]+/(suite[.]ts|mutants[.]json)|[^/]+/[^/]+-key[.]|(katas|families)/[^/]+/((suite|world|levels|facade|solutions|mutants|cheats|keys|samples|testing)/|[^/]*-key[.]))';
/** What prose and stories are judged by. Only the server reads them, and its policy says who sees them and when. */
const keys =
  '^content/(spotting/|prose/generated/(?!public/)|(generated|katas/[^/]+)/wild[.]|[^/]+/[^/]+-key[.]|katas/[^/]+/(keys/|[^/]+-key[.]))';
const solutionFiles = '^content/solution-files/';
/** Reads a whole kata from a folder, with its suite, solutions and mutants. */
const folderFiles = '^content/folder-files/';
/** A folder kata's suite is text to us, and runs only in an isolate of its own. */
const folderSuite =
  '^(content/(katas/[^/]+|folder-files/counter)|ops/benchmarks/judge/(replicated-kv|deep/[^/]+))/suite[.]ts$';
/** Break it. A level's program is nearly a solution. */
const levels = `(^content/(levels/(?!counts)|level-sets)|${kata}levels/)`;
const samples = `${kata}samples/`;
const domain = '^domain/';
/** Where cohorts' own katas are stored, and where the site looks all katas up. */
const ownKatas = '^(domain/kata|domain/work/own-kata|app/_server/cohorts/kata)/';
const shippedKatas = '^content/(catalogue|kata-files/read-(kata|rules|stages))[.]ts$';
const worker = '^worker/';
const server = '^app/_server/';
/** From the top. */
const serverLayers = ['entrances', 'summaries', 'work', 'cohorts', 'people', 'requests'];
/** What the site's front process answers itself. */
const hotRoutes = '^app/_server/entrances/hot/';
const ui = '^app/_ui/';
/** Next looks for some of the site's modules at the root. */
const pages = '^(app/(?!_server/|_ui/)|[^/.]+[.]ts$)';
const ops = '^ops/';
const e2e = '^e2e/';
const configs = '^[^/]+[.]config[.](ts|mjs)$';

/** Benchmarks, the demo and the proof of a toolchain, which use mutants and samples as tests do. */
const trials = '^ops/(benchmarks/|commands/(demo/|operator/prove))';
const test = `([.]test[.]tsx?$|/testing/|${kata}mutants/)`;
/** Templates that a learner fills in. They import a contract by a name that only the editor resolves. */
const templates = '/starter[.]';

/** @param {string} from @param {...string} to */
const may = (from, ...to) => ({ from: { path: from, pathNot: test }, to: { path: [from, ...to] } });
/** Node's own modules. @param {...string} from */
const core = (...from) => ({ from: { path: from }, to: { dependencyTypes: ['core'] } });
/** @param {string} from @param {...string} names */
const packages = (from, ...names) => ({
  from: { path: from, pathNot: test },
  to: { path: names.map((name) => `node_modules/(@types/)?${name}/`) },
});
/** @param {string} name @param {object} from @param {object} to */
const never = (name, from, to) => ({ name, severity: /** @type {const} */ ('error'), from, to });

/** @type {import('dependency-cruiser').IConfiguration} */
export default {
  forbidden: [
    never('no-circles', {}, { circular: true }),
    never('unresolvable', { pathNot: templates }, { couldNotResolve: true }),
    never('only-the-sandbox-has-isolates', { pathNot: sandbox }, { path: 'node_modules/isolated-vm' }),
    // Not even for a type: what a page needs of a kata is public, and lies beside the suite.
    never(
      'judge-secrets-stay-out-of-the-site',
      { path: [server, ui, pages, domain], pathNot: test },
      { path: ['^grader/', `${kata}(suite|solutions|mutants|cheats)[/.]`] },
    ),
    never(
      'the-site-looks-katas-up-for-a-reader',
      { path: [server, ui, pages, domain], pathNot: [test, '^domain/kata/'] },
      { path: shippedKatas },
    ),
    never('folder-suites-are-imported-by-nobody', {}, { path: folderSuite }),
    never('folder-suites-import-only-the-kit', { path: folderSuite }, { pathNot: '/kit[.]d[.]ts$' }),
    never('keys-stay-on-the-server', { path: [ui, pages, publicContent], pathNot: test }, { path: keys }),
    never(
      'hot-routes-never-load-next',
      { path: hotRoutes, pathNot: test },
      { path: 'node_modules/next/', reachable: true },
    ),
    ...serverLayers.map((layer, at) =>
      never(
        `lower-layers-never-import-${layer}`,
        { path: server, pathNot: [test, `${server}(${serverLayers.slice(0, at + 1).join('|')})/`] },
        { path: `${server}${layer}/` },
      ),
    ),
    never('tests-are-imported-by-nobody', { pathNot: [test, e2e, trials] }, { path: test }),
  ],
  allowedSeverity: 'error',
  allowed: [
    may(contract),
    packages(contract, 'zod'),
    packages('^contract/log/', 'pino'),
    core('^contract/(log|command)/'),

    may(prisma, contract),

    may(sim, contract),
    may(check, contract),
    may(kit, contract, sim, check),
    may(facadeKit, contract),
    may(facade, contract, facadeKit, '^content/families/[^/]+/facade/', `${kata}[^/]+[.]d[.]ts$`),
    may(sandbox, contract),
    packages(sandbox, 'isolated-vm', 'esbuild', 'es-module-lexer', 'acorn', 'acorn-walk', 'zod'),
    packages(`${sandbox}type-check/`, 'typescript'),
    may(browser, contract, sandbox),
    packages(browser, 'acorn', 'acorn-walk', 'sucrase'),
    may(judge, contract, sandbox),
    may(exec, contract, facadeKit, sandbox, judge),
    core(sandbox, judge, exec),

    may(world, contract, sim, check, kit, '^content/words/', `${kata}[^/]+[.]d[.]ts$`),
    may(suite, contract, sim, check, kit, world, '^content/words/', `${kata}[^/]+[.]d[.]ts$`),
    packages(world, '@noble/hashes'),
    // A static check runs outside the isolate: it may parse, and counts lines as the editor does.
    packages(`${suite}static/`, 'libpg-query'),
    core(`${suite}static/`),
    may(`${suite}static/`, '^content/source/', `${kata}kata[.]ts$`),
    may(publicContent, contract),
    may(keys, contract, publicContent),
    may(solutionFiles, contract, publicContent),
    may(folderFiles, contract, publicContent),
    packages(folderFiles, 'zod', '@rgrove/parse-xml', 'iconv-lite', 'image-size', 'jsonc-parser', 'mdast'),
    may(folderSuite, '^content/families/folder/kit[.]d[.]ts$'),
    may(levels, contract, kit, world),
    packages(levels, 'diff'),
    core(levels),
    packages(`${publicContent}|${keys}|${solutionFiles}`, 'zod'),
    packages('^content/source/', 'prettier', '@astral-sh/ruff-wasm-web'),
    packages('^content/kata-text/', 'unified', 'remark-(parse|stringify|gfm)', 'micromark-util-types'),
    packages('^content/kata-text/', '[hm]d?ast[^/]*', 'html-tag-names', 'github-slugger', 'katex', 'vfile'),
    packages('^content/(standing|spotting)/', 'ts-fsrs'),
    core('^content/(kata-files|solution-costs)/', solutionFiles, folderFiles),
    { from: { path: templates }, to: {} },

    may(domain, contract, prisma, publicContent, keys),
    // An uploaded folder is data to the site, which parses and stores it.
    { from: { path: ownKatas }, to: { path: folderFiles } },
    packages(domain, 'zod', '@node-rs/argon2'),
    packages('^domain/work/judging/', 'pg-boss'),
    packages('^domain/work/summary/attempt-news[.]ts$', 'dataloader'),
    packages('^domain/publication/reading/', 'parse5', 'micromark[^/]*', 'postal-mime', 'iconv-lite'),
    packages('^contract/teaching/', 'temporal-polyfill'),
    packages('^(domain/platform|app/_server/entrances/lti)/', 'jose', 'openid-client'),
    core(domain),

    may(worker, contract, prisma, judge, publicContent, folderFiles, domain),
    packages(worker, 'pg', 'pg-boss', 'p-retry', 'zod'),
    packages('^worker/mail/', 'nodemailer'),
    packages('^worker/grades/', 'openid-client'),
    core(worker),

    may(server, contract, prisma, publicContent, keys, domain),
    // Solutions and levels are read behind their policy.
    may('^app/_server/work/(level/|standing/scores[.]ts$)', levels),
    may('^app/_server/work/solution/', solutionFiles),
    packages(server, 'zod', 'next', 'next-auth', 'react', 'pg', 'rate-limiter-flexible', 'papaparse'),
    packages('^app/_server/requests/session/', 'bowser'),
    packages('^app/_server/people/sign-on/', 'openid-client'),
    packages('^app/_server/(work/(attempt|draft)|entrances/hot)/', 'dataloader'),
    packages('^app/_server/(people/account|cohorts/cohort)/', 'p-limit'),
    packages('^app/_server/summaries/installation/', '@prometheus-io/client'),
    packages('^app/_server/cohorts/roster/reading/', 'iconv-lite', 'parse5', 'read-excel-file', 'fflate'),
    packages('^app/_server/cohorts/kata/packing/', 'yauzl', 'fflate'),
    packages('^app/_server/summaries/gradebook/', 'write-excel-file'),
    core(server),
    may(ui, contract, publicContent),
    may(pages, contract, publicContent, domain, server, ui),
    packages(`${ui}|${pages}`, 'react', 'react-dom', 'next', 'zod', 'diff', 'lucide-react', '@fontsource-variable'),
    packages(
      `${ui}|${pages}`,
      'react-markdown',
      'remark-gfm',
      'mdast',
      'hast',
      'hast-util-to-jsx-runtime',
      'katex',
      'unified',
      'rehype-highlight',
      'lowlight',
      'highlight[.]js',
    ),
    packages(`${ui}|${pages}`, 'react-resizable-panels', 'monaco-editor', 'monaco-vim'),
    packages('^app/_ui/editor/', '@astral-sh/ruff-wasm-web'),
    packages('^app/api/auth/', 'next-auth'),

    // Commands start the site and the worker as processes, and import neither.
    may(ops, contract, prisma, '^grader/', publicContent, folderFiles, domain, '^[^/]+[.]json$'),
    // One exception: the front is part of the site, and asks it which route is at an address, and who goes first.
    { from: { path: '^ops/server/front/' }, to: { path: `${hotRoutes}(find-route|goes-first)[.]ts$` } },
    // The other: a benchmark counts hits with a suite's own code.
    may('^ops/benchmarks/judge/count-hits[.]ts$', '^content/families/folder/suite/(kit/)?index[.]ts$'),
    // A live run checks arguments, hashes and charges with the judge's own code.
    may('^ops/commands/live/payments/', world),
    may(trials, keys, samples, levels, '^content/testing/'),
    may(e2e, contract, prisma, publicContent, folderFiles, keys, samples, levels, domain, ops, '/testing/'),
    may(configs, ops, e2e),
    { from: { path: [prisma, ops, e2e, configs] }, to: { dependencyTypes: ['npm', 'npm-dev', 'core'] } },

    // A test may import anything, because nothing that ships imports a test.
    { from: { path: test }, to: {} },
  ],
  options: {
    doNotFollow: { path: ['node_modules', 'prisma/generated'] },
    exclude: {
      path: [
        '(^|/)[.](next|data)',
        '^grader/sandbox/hostile/',
        `${kata}(solutions|cheats|generated)/`,
        '^(content/folder-files/counter|ops/benchmarks/judge/replicated-kv)/solutions/',
        '^ops/benchmarks/judge/deep/.*[.]js$',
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
