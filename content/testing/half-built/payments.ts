/** A payment handler that lacks its later stages. */
import type { Unbuilding } from './cuts.ts';

export const payments: Unbuilding = {
  solutions: { javascript: 'refuses-and-releases.ts', python: 'claim-or-refuse.py', go: 'claim-and-release.go' },
  steps: [
    // The table and the failure modes are empty, as in the starter.
    {
      holds: 5,
      javascript: [[/(const schema = )[^]*(export const failureModes.*)[^]*/, '$1``;\n\n$2];\n']],
      python: [[/(schema = )[^]*(failure_modes.*)[^]*/, '$1""\n\n$2]\n']],
      go: [[/(const Schema = )[^]*(var FailureModes.*)[^]*/, '$1``\n\n$2}\n']],
    },
    // It expects every charge to succeed.
    {
      holds: 3,
      javascript: [[/if \(codeOf\(error\) === 'CARD_DECLINED'\).*\n.*/, 'throw error;']],
      python: [[/except CardDeclined:[^]*"KEY_REUSED"\)/, 'except ChargeError:\n        raise']],
      go: [[/case errors\.Is\(err, payments\.ErrCardDeclined\)[^}]*/, 'default:\n\t\tpanic(err)\n\t']],
    },
    // It charges again while the first request is in flight.
    {
      holds: 2,
      javascript: [
        [/\s+const taken =[^]*'In progress'.*/, ''],
        [', idempotencyKey: key', ''],
      ],
      python: [
        [/\s+taken = [^]*"In progress"\)/, ''],
        [', idempotency_key=key', ''],
      ],
      go: [
        [/case mine\.CreatedAt[^]*return nil, errInFlight/, '}\n\treturn nil, nil'],
        ['Charge(p, key)', 'Charge(p, "")'],
      ],
    },
    // It only charges.
    {
      holds: 1,
      javascript: [[/if \(!key\)[^]*?return response;/, "return charge(request, key ?? '', charges);"]],
      python: [[/if not key:[^]*?return response/, 'return await charge(request, key or "", environment.charges)']],
      go: [[/if key == ""[^]*?return resp\n/, 'return charge(env.Processor, key, req.Body)\n']],
    },
  ],
};
