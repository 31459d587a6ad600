import { expect, test, vi } from 'vitest';
import { OperatorError } from '#contract/command/failure.ts';
import { NoGo } from '#ops/build/find-go.ts';
import { UsageError } from './exit-code.ts';
import { prepareLanguage } from './prepare-language.ts';

test('grade takes no Go from conda-forge, and treats only a missing Go as a usage error', async () => {
  const ensureGo = vi
    .fn()
    .mockRejectedValueOnce(new NoGo('found no Go.'))
    .mockRejectedValueOnce(new OperatorError('full'));
  await prepareLanguage('python', console.log, ensureGo);
  expect(ensureGo).not.toHaveBeenCalled();
  const failure = () => prepareLanguage('go', console.log, ensureGo).catch((error: unknown) => error);
  expect(await failure()).toStrictEqual(new UsageError('Cannot grade Go: found no Go.'));
  expect(await failure()).toStrictEqual(new OperatorError('full'));
  expect(ensureGo).toHaveBeenCalledWith(console.log, { fetches: false });
});
