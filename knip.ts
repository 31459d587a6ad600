import type { KnipConfig } from 'knip';

export default {
  entry: [
    'app/**/{page,layout,loading,error,not-found,global-error,route,template,default}.{ts,tsx}',
    'app/_ui/editor/{bundle,python/python,go/go,*/*.worker}.ts',
    // ops/build/editor-bundle.ts substitutes it for one of Monaco's modules.
    'app/_ui/editor/monaco/create-worker.ts',
    'worker/main.ts',
    'worker/{mail,grades}/main.ts',
    'ops/benchmarks/judge/{fresh-process,counting-thread,replicated-kv/suite,deep/*/suite}.ts',
    // Started or bundled by their paths.
    'domain/publication/reading/reader.ts',
    'app/_server/cohorts/roster/reading/reader.ts',
    'e2e/harness/installation/steady-nonce.ts',
    'grader/sandbox/child/{child,watch-parent}.ts',
    'grader/exec/{thread/main,testing/programs/*}.ts',
    'grader/sandbox/testing/endless-job.ts',
    'grader/sandbox/static-checks/static-child.ts',
    'grader/sandbox/trials/trial-child.ts',
    'grader/sandbox/type-check/type-child.ts',
    'ops/server/{front,pages}/main.ts',
    'ops/commands/live/{election/node,payments/server}/main.ts',
    'ops/server/pages/testing/toy-page.ts',
    'ops/**/testing/{judge-processes,marks-runner,skip-needy}.ts',
    'grader/sandbox/python/{image/build-images,transport/index}.ts',
    'grader/sandbox/go/transport/index.ts',
    'grader/browser/runner.ts',
    'app/_ui/upgrade/older-tab.ts',
    'app/_ui/runner/testing/in-page.ts',
    'content/katas/*/world/{index,parts/*,steering/index}.ts',
    'content/katas/*/facade/index.ts',
    'grader/sandbox/realm/{main,own-realm,suite-realm}.ts',
    'content/katas/*/suite/{index,parts/*,static/index,static/rules}.ts',
    'content/katas/*/mutants/*.ts',
    'content/{katas,folder-files,families/folder/testing/katas}/*/suite.ts',
    'content/families/*/{suite,suite/kit,facade}/index.ts',
    'content/families/folder/suite/{checks-alone,opening}.ts',
    'content/katas/*/{opening,words/words}.ts',
    'content/testing/print-mutant.ts',
    'grader/sandbox/testing/static-toy.ts',
    'ops/{start,build}.ts',
    'ops/{commands,benchmarks}/*.ts',
    'ops/build/{build-site,generate,package,write-rules,write-texts}.ts',
    'ops/checks/{test,tools,e2e,check-go,check-python,compare-verdicts,imports/check-imports}.ts',
    // Named to vitest and Playwright by ops/checks/test.ts.
    'ops/checks/unit-progress.ts',
    'e2e/harness/browser-progress.ts',
    'contract/testing/fresh-start.ts',
    'prisma/testing/{global-setup,template-database}.ts',
    'e2e/**/*.spec.ts',
  ],
  project: ['{app,content,contract,e2e,grader,ops,prisma,domain,worker}/**/*.{ts,tsx}', '*.{ts,mjs}'],
  ignore: [
    'grader/sandbox/hostile/**',
    'content/{katas,folder-files}/*/{solutions,cheats}/**',
    'content/katas/*/starter.ts',
    'ops/benchmarks/judge/replicated-kv/solutions/**',
  ],
  exclude: ['duplicates'],
  ignoreDependencies: [
    '@fontsource-variable/.*', // Fonts and styles, named in CSS.
    'tailwindcss',
    'node', // ops/bootstrap.cjs starts it by path.
    'oxfmt', // ops/checks runs it by name.
    'browser-basedpyright', // ops/build/pyright-worker.ts reads its worker by path.
    '@prisma/client', // Imported by what is generated.
  ],
  // System tools, used if the machine has them.
  ignoreBinaries: [
    'pgbouncer',
    'setpriv',
    'useradd',
    'adduser',
    'actionlint',
    'apt-get',
    'mkfifo',
    'openssl',
    'soffice',
    'java',
    'javac',
  ],
} satisfies KnipConfig;
