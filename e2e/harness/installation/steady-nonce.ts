/**
 * Node loads this first in an installation's processes, to give every page the same nonce. V8 reuses a compiled script
 * only under the nonce that it first came with, so each page would compile React and Monaco again. That is nearly a
 * third of a renderer's CPU time. The policy applies as ever, and first-start.spec.ts checks the real nonces.
 */
import { registerHooks } from 'node:module';

// A sandbox could not read this file.
process.env.NODE_OPTIONS = process.env.NODE_OPTIONS?.replace(`--import=${import.meta.url}`, '');

const steadyCrypto = `data:text/javascript,export const randomBytes = (size) => Buffer.alloc(size);`;

if (process.argv[1]?.endsWith('/ops/server/front/main.ts'))
  registerHooks({
    resolve(specifier, context, next) {
      const makesNonces = specifier === 'node:crypto' && context.parentURL?.endsWith('/ops/server/front/front.ts');
      return next(makesNonces ? steadyCrypto : specifier, context);
    },
  });
