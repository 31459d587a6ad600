/** Finds out whether a kata is fit to set, by judging its solutions, starters, mutants and cheats. */
import { checksPart, schedulesPerCheck } from '#contract/folder/steps.ts';
import type { JudgedPart, WeakSpot } from '#contract/folder/task.ts';
import type { GradeRequest, HitCount, MemoryUse, OnSuiteReport, SuiteReport } from '#contract/judge/request.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import { earnsShare } from '#contract/verdict/stages.ts';
import { stepsPassed } from '#contract/verdict/steps.ts';
import { rulesOf, type Verdict, violationsOf } from '#contract/verdict/verdict.ts';
import { starterOf } from '../../families/folder/contracts/index.ts';
import type { WholeKata } from '../parse-folder.ts';
import type { Mutant, Program } from '../parse-mutants.ts';

/** The judge, as a check uses it. */
export interface Grading {
  /** Resolves to the verdict and its CPU time, as the judge's `billed` does. */
  grade(request: GradeRequest, onSuiteReport?: OnSuiteReport): Promise<{ result: Verdict; cpuMs: number }>;
  measureMemory(request: GradeRequest): Promise<MemoryUse | undefined>;
  countHits(request: GradeRequest, hitsMax: number): Promise<HitCount | undefined>;
}

/** What a passing verdict costs on this machine. */
export interface VerdictUsage {
  cpuMs: number;
  memory: MemoryUse | undefined;
}

/** How many seeds a check plays, unless its author asks for another number. */
export const usualSeeds = 3;

/** A mutant's count stops at this many hits. */
export const enoughHits = 20;
/** With fewer hits per verdict, more than one verdict in 150 has none. */
const rareHits = 5;

/** The `starter` is the generated one, which does nothing. */
export type Role = 'solution' | 'starter' | 'own starter' | 'mutant' | 'cheat';

/** How one program fared. */
export interface Finding {
  role: Role;
  program: Program & Partial<Mutant>;
  /** One per seed. A solution's end with its first failure. */
  verdicts: Verdict[];
  /** One per verdict. */
  cpuTimesMs: number[];
  /** The verdicts that make the kata unfit, unless it `isExcused`. */
  wrong: Verdict[];
  /** Set if they come from a part that the kata `warnsOnly` of. */
  isExcused?: true;
  /** One for each verdict that a session reached. */
  suiteReports: SuiteReport[];
  /** Set if a solution passes the kata, and its wrong verdict is about the checks of the steps. */
  part?: typeof checksPart;
  /** Set for a solution that passes. */
  usage?: VerdictUsage;
  /** Set for a mutant, unless it has `wrong` verdicts or its count exceeds a limit. It stops at `enoughHits`. */
  hitsPerVerdict?: number | undefined;
}

export interface Report {
  kata: WholeKata;
  /** They end early if a verdict is an `internal-error`, because the later ones would only repeat it. */
  findings: Finding[];
  /** The rules that only a starter broke, or nothing, so nothing shows that they can break. */
  unbrokenRules: string[];
  outcome: 'fit' | 'unfit' | 'judge-failed';
}

export interface CheckOptions {
  /** Plays the seeds from 1 to this. */
  seeds: number;
  onTrial?: (program: Program, seed: number) => void;
  onFinding?: (finding: Finding) => void;
}

/** `judge` must know the kata as `judgedForAuthor` gives it, and be `forAuthor`. */
export async function checkKata(kata: WholeKata, judge: Grading, options: CheckOptions): Promise<Report> {
  const findings: Finding[] = [];
  for (const [role, program] of programsOf(kata)) {
    const finding = await tryProgram(kata, role, program, judge, options);
    if (role === 'solution' && finding.wrong.length === 0) finding.usage = await measureUsage(kata, finding, judge);
    if (role === 'mutant' && finding.wrong.length === 0)
      finding.hitsPerVerdict = await measureHits(kata, finding, judge);
    if (kata.warnsOnly?.some((part) => part === partToBlame(finding))) finding.isExcused = true;
    findings.push(finding);
    options.onFinding?.(finding);
    const last = finding.wrong.at(-1);
    if (last?.kind === 'internal-error' && !(finding.isExcused && last.kataError))
      return { kata, findings, unbrokenRules: [], outcome: last.kataError ? 'unfit' : 'judge-failed' };
  }
  const broken = findings
    .filter(({ role }) => role !== 'starter' && role !== 'own starter')
    .flatMap(({ verdicts }) => verdicts.flatMap(brokenRules));
  const isUnfit =
    findings.some(({ wrong, isExcused }) => wrong.length > 0 && !isExcused) ||
    (catchesNoMutant(findings) && !kata.warnsOnly?.includes('mutants'));
  return {
    kata,
    findings,
    unbrokenRules: Object.keys(kata.description.rules).filter((rule) => !broken.includes(rule)),
    outcome: isUnfit ? 'unfit' : 'fit',
  };
}

/** Undefined if nothing is wrong, or if it would be wrong without any optional part too. */
function partToBlame({ role, wrong, part }: Finding): JudgedPart | undefined {
  const verdict = wrong.at(-1);
  if (!verdict) return undefined;
  if (role === 'mutant' || role === 'cheat') return `${role}s`;
  const onlyPassesStep = role === 'starter' && hasFailed(verdict) && !earnsStage(verdict);
  return part || onlyPassesStep ? 'steps' : undefined;
}

/** Learners can submit an author's starter again and again, until a seed misses its first bug. */
const seedsFor = (role: Role, seeds: number): number =>
  role === 'starter' ? 1 : role === 'own starter' ? 5 * seeds : seeds;

/** Judges one program with each of its seeds. A solution must also pass the steps' checks. */
export async function tryProgram(
  { description, checks = [] }: WholeKata,
  role: Role,
  program: Finding['program'],
  judge: Pick<Grading, 'grade'>,
  { seeds, onTrial }: CheckOptions,
): Promise<Finding> {
  const finding: Finding = { role, program, verdicts: [], cpuTimesMs: [], wrong: [], suiteReports: [] };
  const grade = (asked: GradeRequest) => judge.grade(asked, (one) => finding.suiteReports.push(one));
  const request = { kata: description.slug, language: program.language, source: program.source };
  for (let seed = 1; seed <= seedsFor(role, seeds); seed++) {
    onTrial?.(program, seed);
    const { result: verdict, cpuMs } = await grade({ ...request, seed });
    finding.verdicts.push(verdict);
    finding.cpuTimesMs.push(cpuMs);
    if (isAcceptable(role, verdict)) continue;
    finding.wrong.push(verdict);
    return finding;
  }
  // A rare bug may break another rule first with some seeds, but not with all.
  if (role === 'mutant' && finding.verdicts.every((verdict) => verdict.kind !== 'passed' && !kills(verdict, program)))
    return { ...finding, wrong: finding.verdicts };
  if (role !== 'solution' || checks.length === 0) return finding;
  const schedules = checks.length * schedulesPerCheck;
  const { result: verdict } = await grade({ ...request, part: checksPart, seed: 1, schedules });
  return verdict.kind === 'passed' ? finding : { ...finding, wrong: [verdict], part: checksPart };
}

/**
 * A program's first verdict also pays for one-time work, such as loading the suite and compiling the judge. A class pays
 * for that once, so the cheapest of at least two verdicts counts.
 */
async function measureUsage({ description }: WholeKata, finding: Finding, judge: Grading): Promise<VerdictUsage> {
  const { program, cpuTimesMs } = finding;
  const request = { kata: description.slug, language: program.language, source: program.source, seed: 1 };
  const repeatedMs = cpuTimesMs.length < 2 ? (await judge.grade(request)).cpuMs : Infinity;
  return { cpuMs: Math.min(...cpuTimesMs, repeatedMs), memory: await judge.measureMemory(request) };
}

/** A verdict that passed has had no hit, so only the other seeds are played again. */
async function measureHits({ description }: WholeKata, finding: Finding, judge: Grading): Promise<number | undefined> {
  const { language, source } = finding.program;
  let hits = 0;
  let verdicts = 0;
  for (const { kind, seed } of finding.verdicts) {
    const request = { kata: description.slug, language, source, seed };
    const count = kind === 'passed' ? { hits: 0, share: 1 } : await judge.countHits(request, enoughHits - hits);
    if (!count) return undefined;
    hits += count.hits;
    verdicts += count.share;
    if (hits >= enoughHits) break;
  }
  return Math.min(enoughHits, hits / verdicts);
}

/** The generated starters do the same, so one stands for them. It counts beside the author's, which a learner may empty. */
export const programsOf = ({
  description,
  solutions,
  starters,
  mutants,
  cheats,
}: WholeKata): (readonly [Role, Finding['program']])[] => [
  ...solutions.map((solution) => ['solution', solution] as const),
  [
    'starter',
    {
      file: 'starter.ts',
      language: 'typescript',
      source: starterOf(description, 'typescript'),
      ...(starters.length > 0 && { name: 'generated starter' }),
    },
  ],
  ...starters.map((starter) => ['own starter', starter] as const),
  ...mutants.map((mutant) => ['mutant', mutant] as const),
  ...cheats.map((cheat) => ['cheat', cheat] as const),
];

/** For a machine without Go. `left` names the programs that the kata loses, which may be all its solutions. */
export function withoutGo(whole: WholeKata): { kata: WholeKata; left: string[] } {
  const isGo = ({ language }: Program): boolean => language === 'go';
  const others = <One extends Program>(programs: One[]): One[] => programs.filter((program) => !isGo(program));
  const { solutions, starters, mutants, cheats } = whole;
  return {
    kata: {
      ...whole,
      solutions: others(solutions),
      starters: others(starters),
      mutants: others(mutants),
      cheats: others(cheats),
    },
    left: [...solutions, ...starters, ...mutants, ...cheats].filter(isGo).map(({ file }) => file),
  };
}

const hasFailed = ({ kind }: Verdict): boolean => kind === 'failed' || kind === 'crashed';

/** A mutant may pass, because that is the search's weakness or a harmless edit. */
function isAcceptable(role: Role, verdict: Verdict): boolean {
  switch (role) {
    case 'solution':
      return verdict.kind === 'passed';
    case 'starter':
      return hasFailed(verdict) && !earnsStage(verdict) && !stepsPassed(verdict)?.passed;
    case 'own starter':
      return hasFailed(verdict) && !earnsStage(verdict);
    case 'mutant':
      return hasFailed(verdict) || verdict.kind === 'passed';
    case 'cheat':
      return hasFailed(verdict) || verdict.kind === 'exhausted';
  }
}

/** Whether the mutant died as its author expects. */
export const kills = (verdict: Verdict, { killedBy }: Finding['program']): boolean =>
  hasFailed(verdict) && (killedBy === undefined || brokenRules(verdict).includes(killedBy));

/** Nothing then shows that the suite can fail a wrong program. A kata need not have mutants, however. */
export function catchesNoMutant(findings: readonly Finding[]): boolean {
  const verdicts = findings.flatMap((finding) => (finding.role === 'mutant' ? finding.verdicts : []));
  return verdicts.length > 0 && verdicts.every(({ kind }) => kind === 'passed');
}

/** Undefined unless it is a mutant that a learner might get past the judge. */
export function weakSpotIn({ role, program, verdicts, wrong, hitsPerVerdict }: Finding): WeakSpot | undefined {
  if (role !== 'mutant' || wrong.length > 0) return undefined;
  const mutant = program.name ?? program.file;
  if (verdicts.some(({ kind }) => kind === 'passed')) return { mutant, kind: 'missed' };
  return hitsPerVerdict !== undefined && hitsPerVerdict < rareHits ? { mutant, kind: 'rare' } : undefined;
}

export const earnsStage = (verdict: Verdict): boolean => stagesOf(verdict).some(earnsShare);

export const brokenRules = (verdict: Verdict): string[] => [
  ...new Set([
    ...violationsOf(verdict).map(({ invariant }) => invariant),
    ...(rulesOf(verdict) ?? []).filter(({ outcome }) => outcome === 'broken').map(({ id }) => id),
  ]),
];
