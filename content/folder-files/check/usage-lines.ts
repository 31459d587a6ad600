/** What a solution's verdict costs the judge, in words, and the warnings if that is much. Pure. */
import type { ReportLine } from '#contract/folder/task.ts';
import type { MemoryUse } from '#contract/judge/request.ts';
import { printableLine } from '#contract/text/sanitise.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { Finding, VerdictUsage } from './check-kata.ts';

/** The calm class by which the manual sizes a machine. */
const usualClass = { learners: 100, submitsEveryMs: 5 * minuteMs };

/**
 * The smallest machine that we support has two cores, and the site, the database and runs need the other. The usual
 * class fills one core at 3 s per verdict, and our own katas take a fraction of that in TypeScript.
 */
const warningCores = 1;

/** A pass in Python or Go costs three to six times one in TypeScript, in the folders that we benchmark. */
const pythonOrGoFactor = 6;

/** Half would be too little: Python takes nearly that much for any program. The rest is for heavier programs. */
const warningMemoryShare = 0.75;

const seconds = (cpuMs: number): string => `${Number((cpuMs / 1_000).toPrecision(2))} s`;
const shareOfLimit = ({ peakMib, limitMib }: MemoryUse): string =>
  `${Math.round(peakMib)} of the ${limitMib} MiB allowed`;
const busyCores = (cpuMs: number): number => (usualClass.learners * cpuMs) / usualClass.submitsEveryMs;

export function usageSentence({ cpuMs, memory }: VerdictUsage): string {
  const time = `A verdict takes ${seconds(cpuMs)} of CPU time`;
  if (!memory) return `${time}.`;
  const peak = memory.records ? `${Math.round(memory.peakMib)} MiB, with the judge’s records` : shareOfLimit(memory);
  return `${time}, and its memory peaks at ${peak}.`;
}

interface MeasuredSolution extends VerdictUsage {
  file: string;
  isPythonOrGo: boolean;
}

export function usageNotes(findings: readonly Finding[]): ReportLine[] {
  const solutions = findings.flatMap(({ usage, program: { file, language } }) =>
    usage ? { ...usage, file: printableLine(file), isPythonOrGo: language === 'python' || language === 'go' } : [],
  );
  const starters = findings.flatMap(({ role, program }) => (role === 'own starter' ? program.language : []));
  const offersPythonOrGo = starters.length === 0 || starters.includes('python') || starters.includes('go');
  return [...cpuNotes(solutions, offersPythonOrGo), ...solutions.flatMap(memoryNotes)];
}

/** One note, for the dearest solution. Learners may write Python or Go although the author did not. */
function cpuNotes(solutions: readonly MeasuredSolution[], offersPythonOrGo: boolean): ReportLine[] {
  const [dearest] = solutions.toSorted((a, b) => b.cpuMs - a.cpuMs);
  if (!dearest) return [];
  const { file, cpuMs } = dearest;
  const cores = busyCores(cpuMs);
  const isMeasured = !offersPythonOrGo || solutions.some(({ isPythonOrGo }) => isPythonOrGo);
  const estimatedCores = isMeasured ? undefined : cores * pythonOrGoFactor;
  if ((estimatedCores ?? cores) < warningCores) return [];

  const text =
    cores < warningCores
      ? `Verdicts may be expensive in Python and Go, although ${file} takes only ${seconds(cpuMs)} of CPU time.`
      : `Verdicts are expensive: ${file} takes ${seconds(cpuMs)} of CPU time.`;
  const load = `If ${usualClass.learners} learners each submit such a program every five minutes, they keep ${cores.toFixed(1)} cores busy.`;
  const estimate =
    estimatedCores &&
    `Python and Go cost up to ${pythonOrGoFactor} times as much, so ${estimatedCores.toFixed(1)} cores. Add a solution in either to measure that.`;
  const isDearAnyway = !dearest.isPythonOrGo && cores >= warningCores;
  const remedy = isDearAnyway ? 'shorter scenes' : 'allow only TypeScript and JavaScript in the assignment';
  const advice = `Ask your operator whether the site has those cores to spare. If not, give the kata fewer nodes, or ${remedy}.`;
  return [{ mark: 'note', text, details: [load, ...(estimate ? [estimate] : []), advice] }];
}

function memoryNotes({ file, memory }: MeasuredSolution): ReportLine[] {
  if (!memory || (!memory.records && memory.peakMib < warningMemoryShare * memory.limitMib)) return [];
  const text = memory.records
    ? `Memory is tight: ${file} needs extra room for the judge’s records, which take ${shareOfLimit(memory.records)}.`
    : `Memory is tight: ${file} peaks at ${shareOfLimit(memory)}.`;
  const advice =
    'A learner’s right program may run out. Give the kata fewer nodes, or let the requests carry smaller values.';
  return [{ mark: 'note', text, details: [advice] }];
}
