/** Minimal static checks for testing the process that runs them. The submitted text tells them what to do. */
import type { StaticChecks } from '#contract/judge/static-checks.ts';

let spoilt = false;

const checks: StaticChecks = {
  rules: [{ id: 'is-quiet', title: 'It is quiet' }],
  warm: () => Promise.resolve(),
  async check({ source, texts }) {
    if (source === 'loops') for (;;);
    if (source === 'grows') for (const all: unknown[] = []; ;) all.push(new Array(1_000).fill(0));
    if (source === 'throws') throw new Error('ours');
    if (source === 'spoils') spoilt = true;
    else if (spoilt) return [{ invariant: 'is-quiet', message: 'An earlier one was loud.', state: {} }];
    const isLoud = source === 'loud' || texts['label'] === 'loud';
    return isLoud ? [{ invariant: 'is-quiet', message: 'It is loud.', state: { texts } }] : [];
  },
  sound: () => !spoilt,
};

export default checks;
