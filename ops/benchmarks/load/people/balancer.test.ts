import { expect, it } from 'vitest';
import { balancer } from './balancer.ts';

/** The sites that four requests try, if `b` fails with this code. */
async function triedWith(code?: string): Promise<string> {
  const balance = balancer(['a', 'b']);
  let tried = '';
  async function send(url: string): Promise<void> {
    tried += url;
    if (url === 'b' && code) throw Object.assign(new Error(code), { code });
  }
  for (let sent = 0; sent < 4; sent += 1) await balance(send).catch(() => (tried += '!'));
  return tried;
}

it('simulated requests go to the sites in turn, and pass over one that is dead', async () => {
  expect(await triedWith()).toBe('abab');
  expect(await triedWith('ECONNREFUSED')).toBe('abaaa');
});

it('a simulated request that a site may have read is not sent again', async () => {
  expect(await triedWith('ECONNRESET')).toBe('ab!ab!');
});
