/**
 * Watches for violations of the site's content security policy, which a user never sees and which would otherwise pass
 * unnoticed.
 */
import type { BrowserContext, ConsoleMessage } from '@playwright/test';

const prefix = 'Policy violation: ';
const violations: string[] = [];

function note(message: ConsoleMessage): void {
  if (message.text().startsWith(prefix)) violations.push(message.text());
}

/** The violations in any watched page since the last call. */
export const takeViolations = (): string[] => violations.splice(0);

export async function watchPolicy(context: BrowserContext): Promise<void> {
  context.on('console', note);
  // Chromium logs nothing for a refused `eval` that the script catches.
  await context.addInitScript((prefix) => {
    window.addEventListener('securitypolicyviolation', ({ effectiveDirective, blockedURI, documentURI, sourceFile }) =>
      console.debug(`${prefix}${effectiveDirective} refused ${blockedURI} from ${sourceFile} on ${documentURI}`),
    );
  }, prefix);
}
