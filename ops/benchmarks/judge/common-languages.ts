import type { Language } from '#contract/language/languages.ts';
import { ensureGo } from '#ops/build/ensure-go.ts';
import { NoGo } from '#ops/build/find-go.ts';
import { tryFindGo } from '#ops/build/try-go.ts';
import type { EarlierJudge } from './check-out.ts';

/** Makes both judges ready for the further languages that both can judge, and names the others. */
export async function commonLanguages(
  { commit, judgesPython, buildGo }: EarlierJudge,
  log: (line: string) => void,
  wantsGo = true,
): Promise<Language[]> {
  const python: Language[] = judgesPython ? ['python'] : [];
  if (!judgesPython) log(`Skipping Python, which ${commit} cannot judge.`);
  if (!wantsGo) return python;
  const go = buildGo && (await tryFindGo(log));
  if (!buildGo || !go || go instanceof NoGo) {
    log(go instanceof NoGo ? `Skipping Go: ${go.message}` : `Skipping Go, which ${commit} cannot judge.`);
    return python;
  }
  await ensureGo(log, { usesModuleProxy: false });
  await buildGo(go.executable);
  return [...python, 'go'];
}
