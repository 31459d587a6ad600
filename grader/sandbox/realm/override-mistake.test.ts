import { setFlagsFromString } from 'node:v8';
import ivm from 'isolated-vm';
import { expect, onTestFinished, test } from 'vitest';
import { bundleOwnRealm } from '../bundle.ts';

test('hardening leaves no primitive’s prototype a hash table, in which V8 would look up every method', async () => {
  const isolate = new ivm.Isolate();
  onTestFinished(() => isolate.dispose());
  const context = isolate.createContextSync();
  context.evalSync(await bundleOwnRealm());
  setFlagsFromString('--allow-natives-syntax');
  onTestFinished(() => setFlagsFromString('--no-allow-natives-syntax'));
  for (const name of ['String', 'Number', 'Boolean'])
    expect(context.evalSync(`%HasFastProperties(${name}.prototype)`), name).toBe(true);
});
