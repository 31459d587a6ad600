/** Turns the suite's sentences, which cite the history, into findings, which cite the trace. */
import { inMilliseconds } from '#content/words/time.ts';
import type { SentencePart } from '#contract/judge/suite-link.ts';
import type { BudgetReport } from '#contract/verdict/budget.ts';
import type { Finding } from '#grader/check/finding.ts';
import { authorsWords, gapBeside, unmarked } from './authors-words.ts';
import { isExceeded, overrunInWords } from './budgets.ts';
import type { Execution } from './execution.ts';
import type { Letter, Turn } from './context.ts';
import type { Judged } from './settling.ts';
import { withWrites } from './writes.ts';

/** A finished execution. */
export interface Played {
  execution: Execution;
  turns: readonly Turn[];
  /** The event in which the program threw. */
  unfinished: Turn | undefined;
  /** Undefined if the program threw. */
  judged: Judged | undefined;
  /** By rule. */
  findings: ReadonlyMap<string, Finding>;
  /** Whether the `eventually` rules were checked. */
  hasSettled: boolean;
  /** Empty unless it is a scene. */
  budgets: readonly BudgetReport[];
  /** Events that the trace adds after the turns, to mark where the time ran out for a rule, or a budget's scene ended. */
  deadlines: readonly { at: number; node: number }[];
}

type Found = Pick<Played, 'judged' | 'findings' | 'hasSettled' | 'budgets' | 'deadlines'>;

const messageUnitsMax = 1_500;

export function findingsOf(execution: Execution, turns: readonly Turn[], judged: Judged | undefined): Found {
  const findings = new Map<string, Finding>();
  const deadlines: { at: number; node: number }[] = [];
  const { kata } = execution;
  for (const breach of judged?.breaches ?? []) {
    const found = citingHistory(execution, turns, breach.sentence, judged!.lateLetter);
    const last = turns[found.causes.at(-1) ?? turns.length - 1]!;
    const { deadline = Infinity } = judged!;
    const isLate = found.causes.some((event) => turns[event]!.at > deadline);
    const { aboutTime = !breach.isAboutCost } = kata.description.rules[breach.rule]!;
    const isAboutTime = aboutTime && kata.author.outline.eventually.has(breach.rule);
    if (isAboutTime && deadline !== Infinity && !isLate) {
      const waited = `${kata.description.settleMs / 1_000} s after the last request or fault`;
      found.message += `${gapBeside(found.message)}The time ran out at ${inMilliseconds(deadline)}`;
      found.cited.push(found.message.length);
      found.message += `, ${waited}.`;
      found.causes.push(turns.length + deadlines.push({ at: deadline, node: last.node }) - 1);
      // What went wrong is something that no line did.
      Object.assign(found, { isOmission: true, by: undefined });
    } else if (found.causes.length === 0) {
      found.causes.push(last.event);
      // The last event has nothing to do with a scene's costs, so the sentence does not link to it.
      if (!(breach.isAboutCost && execution.cluster.scene)) found.cited.push(found.message.length);
    }
    findings.set(breach.rule, withWrites({ execution, turns }, found));
  }
  const budgets = judged?.budgets ?? [];
  for (const budget of budgets.filter(isExceeded)) {
    const at = judged!.deadline ?? turns.at(-1)!.at;
    const { floodedAt } = execution.settling;
    const thinned =
      floodedAt === undefined ? '' : ` After ${inMilliseconds(floodedAt)}, the judge left out most requests.`;
    const message = overrunInWords(budget, kata.description.rules[budget.rule]!.budget!) + thinned;
    const end = turns.length + deadlines.push({ at, node: 0 }) - 1;
    findings.set(budget.rule, { message, causes: [end], cited: [message.length], budget });
  }
  return { judged, findings, budgets, deadlines, hasSettled: judged?.deadline !== undefined };
}

const clipped = (text: string): string => (text.length > messageUnitsMax ? `${text.slice(0, messageUnitsMax)}…` : text);

/** A reply only reports what other code has decided, so only an output or a late message puts a line under suspicion. */
export function citingHistory(
  { clients }: Execution,
  turns: readonly Turn[],
  sentence: readonly SentencePart[],
  lateLetter?: Letter,
): Finding {
  const found: Finding = { message: '', causes: [], cited: [] };
  let reported: string | undefined;
  const worded = authorsWords(() => (reported ??= JSON.stringify(clients.entries.map(({ witnessed }) => witnessed))));
  for (const part of sentence) {
    if (found.message.length > messageUnitsMax) break;
    if (typeof part !== 'number') {
      found.message += typeof part === 'string' ? worded(clipped(part)) : unmarked(clipped(part.value));
      continue;
    }
    const entry = clients.entries[part];
    const turn = turns[(entry ?? lateLetter!).event]!;
    found.message += `at ${inMilliseconds(turn.at)}`;
    found.cited.push(found.message.length);
    found.causes.push(turn.event);
    found.by = entry === undefined ? lateLetter!.flight : entry.witnessed.kind === 'output' ? entry : entry.witnessed;
  }
  return found;
}
