/** Go on a machine whose operator has chosen it: keeping its toolchain up to date, and saying how it stands. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { readAddedLanguages, type ChoicePlace } from '#contract/command/added-languages.ts';
import { commandLine } from '#contract/command/command-line.ts';
import { OperatorError } from '#contract/command/failure.ts';
import { isToolchainBuilt } from '#grader/sandbox/go/toolchain/index.ts';
import { ensureGo } from '#ops/build/ensure-go.ts';
import type { Search } from '#ops/build/find-go.ts';
import { readNote, writeNote } from '../data-directory.ts';

type Log = (line: string) => void;

/** The Go that built the last toolchain. A service may not have the PATH on which the operator's command found it. */
const executableNote = 'go-executable';
/** Why the last build failed, for the doctor. */
const failureNote = 'go-failure';

/** `ensureGo`, with a memory in the data directory. */
export async function ensureGoFor(dataDir: string, log: Log, search: Search): Promise<void> {
  try {
    const go = await ensureGo(log, { ...search, preferred: readNote(dataDir, executableNote) });
    tryTo(() => go && writeNote(dataDir, executableNote, go.executable));
    tryTo(() => rmSync(join(dataDir, failureNote), { force: true }));
  } catch (error) {
    if (error instanceof OperatorError) tryTo(() => writeNote(dataDir, failureNote, error.message));
    throw error;
  }
}

function tryTo(write: () => unknown): void {
  try {
    write();
  } catch {
    // The notes are only a help, and a worker may have no data directory.
  }
}

/** For a start: an upgrade outdates the toolchain. If it cannot be built again, everything else still starts. */
export async function renewAddedGo(place: ChoicePlace, log: Log, search: Search = {}): Promise<void> {
  if (!readAddedLanguages(place).includes('go')) return;
  try {
    await ensureGoFor(place.dataDir, log, search);
  } catch (error) {
    if (!(error instanceof OperatorError)) throw error;
    log(`Warning: ${error.message}\nUntil you fix this and run ${addGo()}, this machine judges no Go.`);
  }
}

export type GoState = { kind: 'not-added' | 'ready' } | { kind: 'not-built'; why?: string };

export function goStateOf(place: ChoicePlace): GoState {
  if (!readAddedLanguages(place).includes('go')) return { kind: 'not-added' };
  if (isToolchainBuilt(suiteFiles())) return { kind: 'ready' };
  const why = readNote(place.dataDir, failureNote);
  return { kind: 'not-built', ...(why !== undefined && { why }) };
}

export function goStateWords(state: GoState): string {
  switch (state.kind) {
    case 'not-added':
      return `Go is not added on this machine. To add it, run ${addGo()}`;
    case 'ready':
      return 'Go is added on this machine, and its toolchain is built.';
    case 'not-built':
      return [
        'Go is added on this machine, but not judged, because this release’s toolchain is not built.',
        ...(state.why === undefined ? [] : [`  The last try ended with: ${state.why}`]),
        `  To build it, run ${addGo()}`,
      ].join('\n');
  }
}

const addGo = (): string => commandLine('operator', 'add-language go');
