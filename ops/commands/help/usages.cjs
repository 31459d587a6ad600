/** What `--help` says about each of package.json's scripts, and about the package's command of the same name. */
'use strict';

/**
 * @typedef {object} Usage
 * @property {string} [takes] the arguments
 * @property {string} does
 * @property {Record<string, string>} [options] what each option or action does
 * @property {boolean} [takesAnyOption] whether it passes options on to another tool
 * @property {string} [exits] the exit codes, unless they are just 0 and 1
 */

const json = { '--json': 'prints the result as JSON' };
const oneKata = { '--kata KATA': 'takes only this kata' };
const lenient = { '--without-checksum': 'accepts an older backup that lost its checksum when it was unpacked' };
const verdictExits = '0 passed; 1 did not pass; 2 wrong usage; 70 there is no verdict';

/**
 * These run in the user's own folder. A kata's author uses them as a learner does.
 * @type {Record<string, Usage>}
 */
const forLearners = {
  grade: {
    takes: 'KATA FILE',
    does: 'judges a file, or with --exec any program; KATA is a slug, or a kata’s folder. A working folder needs neither',
    options: {
      '--watch': 'in a working folder, judges again at each save',
      "--exec 'COMMAND'": 'takes the place of FILE, and judges a program in any language, without a sandbox',
      '--all': 'prints every counterexample, not just the one to fix first',
      '--part NAME': 'judges only this part of the kata, as an attempt from memory does',
      '--seed N': 'uses this seed',
      '--schedules N': 'explores this many schedules',
      '--replay FILE': 'replays the counterexample of a saved verdict',
      '--rule ID': 'with --replay, chooses this rule’s counterexample',
      ...json,
    },
    exits: verdictExits,
  },
  submit: {
    takes: 'KATA FILE',
    does: 'submits a file as practice to the site at QUORUM_DOJO_URL, with QUORUM_DOJO_TOKEN. A working folder needs no arguments',
    options: json,
    exits: verdictExits,
  },
  live: {
    takes: 'KATA FILE',
    does: 'runs TypeScript or JavaScript on a real etcd, ZooKeeper, PostgreSQL or Redis, without a sandbox',
    options: { '--keep': 'keeps a payments service running after the result', ...json },
    exits: verdictExits,
  },
  kata: {
    takes: 'ACTION FOLDER',
    does: 'starts a kata in your own editor; or writes a kata of your own, checks it, or pushes it to a site',
    options: {
      start: 'takes a KATA before the optional FOLDER, and writes a working folder with its task and a starter',
      new: 'writes a small, complete kata into a new folder',
      check:
        'says whether the kata is fit to set and what a verdict costs, and refreshes its types, contracts and starters',
      push: 'uploads it to the site at QUORUM_DOJO_URL, with QUORUM_DOJO_TOKEN, and waits for the site’s check',
      '--language NAME': 'with start, chooses typescript, javascript, python, go, java or rust',
      '--from SLUG': 'with new, copies a kata that we ship as a folder, such as quorum-register',
      '--seeds N': 'with check, judges each solution and mutant with this many seeds, instead of 3',
      '--cohort COHORT': 'with push, names the cohort by its id, address or name, if you lead several',
    },
    exits: '0 written, or fit to set; 1 not fit to set; 2 wrong usage; 70 the check could not finish',
  },
  katas: { does: 'lists the katas that grade can judge' },
  example: { does: 'prints Raft.java, raft-election’s starter for grade --exec' },
};

/** @type {Record<string, Usage>} */
const forOperators = {
  start: { takes: '[web|worker]', does: 'runs the site and a worker, or one of them' },
  'start:web': { does: 'runs the site alone, on the database at DATABASE_URL' },
  'start:worker': { does: 'runs one worker alone, on the database at DATABASE_URL' },
  build: { does: 'installs and builds all that a first start would, and starts nothing' },
  backup: { takes: 'FILE', does: 'writes the whole installation to a new file, even while the site runs' },
  verify: {
    takes: 'FILE',
    does: 'checks that a backup is intact, and that this version can restore it',
    options: lenient,
  },
  restore: {
    takes: 'FILE',
    does: 'fills an empty DATA_DIR, or an empty database at DATABASE_URL, from a backup',
    options: lenient,
  },
  doctor: {
    does: 'tries each wall of the sandbox on this machine',
    options: json,
    exits: '0 every wall holds; 2 a wall does not hold, or Go is added but not built; 1 nothing could be tried',
  },
  operator: {
    takes: 'ACTION',
    does: 'gets someone back into an account, or adds a language',
    options: {
      list: 'lists all accounts',
      'reset-password EMAIL': 'prints a link to set a new password',
      'make-operator EMAIL': 'lets that person run the installation',
      'restore EMAIL': 'brings a removed account back',
      'change-email OLD NEW': 'frees an address, even a removed account’s',
      'add-language go': 'builds and proves Go, then lets this machine’s workers judge it',
      'remove-language go': 'undoes that',
    },
  },
  regrade: {
    does: 'rejudges older failures, and shows who would gain a pass or points',
    options: {
      '--apply': 'also stores the results',
      ...oneKata,
      '--since YYYY-MM-DD': 'takes only submissions from this day on',
      ...json,
    },
  },
  'mend-times': {
    takes: '[--decline]',
    does: 'backs up, then mends times that an earlier version stored shifted',
    options: {
      '--zone NAME': 'names the time zone that PostgreSQL had then, if it has another now',
      '--decline': 'upgrades, but leaves the times shifted for good',
    },
  },
  'import-text': {
    takes: '[INCIDENT [FILE]]',
    does: 'stores an outage report, or without arguments lists the incidents',
    options: {
      '--yes': 'stores FILE without asking',
      '--show': 'prints the incident’s stored text',
      '--undo': 'undoes its latest import or removal',
      '--remove': 'removes its stored text',
    },
  },
  'seed:demo': {
    does: 'adds a demo class to look at',
    options: {
      '--learners N': 'makes up this many learners, instead of 40',
      '--submissions N': 'makes up about this many submissions',
      '--beside': 'adds the demo even if the installation has accounts',
      '--remove': 'removes the demo, and nothing else',
    },
  },
  'db:migrate': { does: 'applies migrations to DATABASE_URL, as every start does' },
  package: { takes: '[FOLDER]', does: 'writes the package’s tarball, with the built site in it' },
};

/** @type {Record<string, Usage>} */
const forContributors = {
  dev: { does: 'runs the site with hot reloading, a worker and a database' },
  test: {
    takes: '[NAME…]',
    does: 'runs the quick checks and tests, or all tests of the files with NAME in their path',
    options: { '--slow': 'runs test:slow instead', '--full': 'runs test:full instead' },
  },
  'test:slow': { takes: '[NAME…]', does: 'runs the checks and tests that npm test leaves out' },
  'test:full': { takes: '[NAME…]', does: 'runs the quick and the slow tests at full depth' },
  unit: { takes: '[PATH…]', does: 'runs the unit tests, and passes any options to Vitest', takesAnyOption: true },
  e2e: {
    takes: '[NAME…]',
    does: 'builds the site, runs the browser tests, and passes any options to Playwright',
    takesAnyOption: true,
  },
  lint: { does: 'lints TypeScript, Python and Go' },
  types: { does: 'checks the types of TypeScript, Python and Go' },
  format: { does: 'formats TypeScript, Python and Go' },
  generate: {
    does: 'installs packages, and generates the Prisma client, the rule texts and the katas’ lists',
    options: { '--front-door': 'also plays the front door’s example again' },
  },
  pictures: { takes: '[NAME]', does: 'retakes the manual’s pictures, or those with NAME in their name' },
  'db:migration': { takes: 'NAME', does: 'writes a migration from the changes in schema.prisma' },
  mutant: { takes: 'KATA NAME', does: 'prints a mutant’s full source' },
  'compare-verdicts': {
    takes: 'COMMIT',
    does: 'judges every solution and mutant here and at that commit, and fails if a verdict differs',
    options: { '--seed N': 'uses this seed, instead of 1' },
  },
  bench: {
    does: 'measures the judge, and prints each figure beside its target',
    options: {
      '--kata SLUG': 'measures only this kata; repeat it for several. --only search also takes a folder that you trust',
      '--only PART':
        'measures only languages, python, go, variants, tickers, seeded, mix, folders, search, local or passes; put it after --',
      '--language NAME': 'with --only folders, measures only typescript, python or go',
      '--against COMMIT': 'compares only a verdict’s cost or the search, here and at that commit',
      '--programs PATTERN': 'with --only search, tries only the programs whose file or group matches',
      '--seeds N': 'with --only search, plays this many seeds instead of 10, or a range such as 11-20',
      '--measure WHAT': 'with --only search, measures only catches, hits, solutions or cost; repeat it for several',
      '--slow-timers': 'with --only search, triples the time-outs and settleMs, and counts only safety rules',
      '--each': 'adds a row for each verdict’s first counterexample',
      '--shortest': 'searches for shorter counterexamples instead, and keeps them',
      '--thorough': 'judges every solution over a million schedules, which takes hours',
      ...json,
    },
  },
  'bench:pages': {
    does: 'measures an instructor’s pages in a large cohort',
    options: {
      '--against COMMIT': 'also measures that commit, on the same rows',
      '--home': 'compares the learners’ home page instead',
      ...json,
    },
  },
  'bench:steps': { does: 'measures counterexamples, games and runs in the browser', options: json },
  'bench:turns': {
    does: 'measures a verdict’s wait behind a flood, and taking a job from a long queue',
    options: json,
  },
  'bench:own-katas': { does: 'measures what cohorts’ own katas cost, beside ours', options: json },
  'bench:load': {
    does: 'measures a class at work, on a temporary installation',
    options: {
      '--learners N': 'plays this many learners, instead of 200',
      '--seconds N': 'plays for this long, instead of 180 seconds',
      '--seed N': 'uses this seed, instead of 1',
      '--habits busy|calm|exam': 'chooses how hard the learners work, or holds an exam',
      '--language NAME': 'lets them write javascript, python or go, instead of typescript',
      '--kata SLUG': 'gives them all this kata',
      '--machines 1|2': 'starts this many sites and workers, with one database',
      '--only costs|lesson': 'runs only this phase; npm drops it unless it follows --',
      '--against COMMIT': 'compares the costs with that commit’s, or with --only lesson the lessons',
      '--kill': 'kills processes during the lesson',
      ...json,
    },
  },
  'bench:mutate': {
    does: 'looks for holes in the suites, with mechanical mutants of the solutions',
    options: {
      ...oneKata,
      '--count N': 'judges this many mutants per kata, instead of 400',
      '--seed N': 'chooses other mutants and schedules',
      ...json,
    },
  },
  'bench:verdicts': {
    does: 'measures how well verdicts guide a learner who has several mistakes',
    options: {
      ...oneKata,
      '--count N': 'mends this many programs per kata, instead of 30',
      '--seed N': 'chooses other programs',
      '--against COMMIT': 'compares the CPU time of failing verdicts with that commit’s',
      ...json,
    },
  },
};

module.exports = { forLearners, forContributors, usages: { ...forLearners, ...forOperators, ...forContributors } };
