/**
 * Inspects sources for editors (contract/language/inspecting.ts), oldest first. It begins one only while a slot is
 * idle, and takes no slot, so no submission or run ever waits for it.
 */
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { pagesChannel, type PieceOfNews } from '#contract/job/queue.ts';
import { inspectionSchema } from '#contract/language/inspection.ts';
import { languageSchema, type Language } from '#contract/language/languages.ts';
import { decodeText } from '#contract/text/codec.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { billed, type Judge } from '#grader/judge.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { ownJudgeFor } from './katas/own-judge.ts';

export interface InspectionContext {
  database: PrismaClient;
  judge: Pick<Judge, 'inspect' | 'on'>;
  /** The optional languages that this worker has now. */
  languages(): readonly Language[];
  /** How many sources it may have in hand now. */
  room(): number;
  log(line: string): void;
}

export interface Inspections {
  /** Says that a source may be waiting. */
  lookNow(): void;
  /** Says that there may be room again. */
  resume(): void;
  /** Takes no more, and resolves when those in hand are answered. */
  stop(): Promise<void>;
}

/** If a worker dies with a source in hand, its learner can send the next after this long. */
const leaseMs = 45_000;

/** Several times what a solution costs. */
const freeCpuMs = 300;

/**
 * How long a learner must wait after a costly source. With the rate limit, this keeps each learner below about a third
 * of one core, and one who exhausts the compiler below a tenth.
 */
const restAfter = (cpuMs: number): number => Math.round(10 * Math.max(0, cpuMs - freeCpuMs));

interface Taken {
  accountId: string;
  id: string;
  kata: string;
  language: string;
  fromMemory: boolean;
  source: Uint8Array;
}

export function startInspections(context: InspectionContext): Inspections {
  const inHand = new Set<Promise<void>>();
  const note = (error: unknown): void =>
    context.log(`worker: inspection: ${error instanceof Error ? error.message : String(error)}`);
  /** False while no row is known to wait, which spares asking. */
  let mayWait = false;
  let taking: Promise<void> | null = null;
  let stopped = false;

  async function takeOne(): Promise<void> {
    // Before the statement, because news that arrives during it may be of a row that it cannot see.
    mayWait = false;
    const taken = await take(context);
    if (taken === undefined) return;
    mayWait ||= taken.more;
    const work = answer(taken, context, note)
      .catch(note)
      .finally(() => (inHand.delete(work), fill()));
    inHand.add(work);
  }

  function fill(): void {
    if (stopped || taking || !mayWait || inHand.size >= context.room() || context.languages().length === 0) return;
    taking = takeOne()
      .catch(note)
      .finally(() => ((taking = null), fill()));
  }

  return {
    lookNow() {
      mayWait = true;
      fill();
    },
    resume: fill,
    async stop() {
      stopped = true;
      await taking;
      await Promise.all(inHand);
    },
  };
}

async function take({ database, languages }: InspectionContext): Promise<(Taken & { more: boolean }) | undefined> {
  const [taken] = await database.$queryRaw<(Taken & { more: boolean })[]>`
    with line as not materialized (
      select * from "Inspection" where state = 'queued' and "busyUntil" > now() and language = any(${[...languages()]}::text[])
    ), chosen as materialized (
      select * from "Inspection" where state = 'queued' and id in (select id from line)
      order by "busyUntil" limit 1 for update skip locked)
    update "Inspection" as own set state = 'running', source = null, "busyUntil" = now() + ${leaseMs}::int * interval '1 ms'
    from chosen where own."accountId" = chosen."accountId"
    returning own."accountId", own.id, own.kata, own.language, own."fromMemory", chosen.source,
      (select count(*) > 1 from line) as more`;
  return taken;
}

async function answer(taken: Taken, context: InspectionContext, note: (error: unknown) => void) {
  const { database } = context;
  const { accountId, id, kata } = taken;
  const inspect = async (): Promise<string> => {
    const part = taken.fromMemory ? publicKatas.find(kata)?.fromMemory?.part : undefined;
    const request = { kata, part, language: languageSchema.parse(taken.language), source: decodeText(taken.source) };
    const judge = isOwnKata(kata) ? await ownJudgeFor({ kind: 'inspection', id, kata }, context) : context.judge;
    // As JSON's text, U+0000 and lone surrogates are escapes, which PostgreSQL accepts.
    return JSON.stringify(inspectionSchema.parse(await judge.inspect(request)));
  };
  const { result, cpuMs } = await billed(() => inspect().catch((error: unknown) => (note(error), null)));
  const news: PieceOfNews = { kind: 'inspection', id };
  await database.$executeRaw`
    update "Inspection" set state = 'done', answer = ${result}::text,
      "busyUntil" = now() + ${restAfter(cpuMs)}::int * interval '1 ms'
    where "accountId" = ${accountId}::uuid and id = ${id}::uuid
    returning pg_notify(${pagesChannel}, ${JSON.stringify(news)})::text`;
}

/** Deletes the rows that nobody waits for. */
export const sweepInspections = (database: PrismaClient): Promise<number> =>
  database.$executeRaw`delete from "Inspection" where "busyUntil" < now() - interval '1 minute'`;
