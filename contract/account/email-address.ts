/** Email addresses as people type and paste them. Pure, so that browser, server and terminal agree. */
import { withoutInvisibleMarks } from '../text/invisible-marks.ts';

/**
 * Every address that the HTML standard allows, such as `admin@localhost`: a site need not send mail. A domain's label
 * may also be long or end in a hyphen, because stored accounts can have such addresses. Expects a plain address.
 */
export const isEmailAddress = (address: string): boolean =>
  /^[\w.!#$%&'*+/=?^`{|}~-]+@[a-z\d][a-z\d-]*(?:\.[a-z\d][a-z\d-]*)*$/.test(address);

/**
 * An address as it is stored and compared: in lower case, with an ASCII domain, and without what was copied along with
 * it.
 */
export function plainEmail(typed: string): string {
  const text = withoutInvisibleMarks(typed).normalize('NFKC').trim().toLowerCase();
  if (isEmailAddress(text)) return text;
  const address = (/^[^<>]*<([^<>]+)>[^@]*$/.exec(text)?.[1] ?? text)
    .replace(/^[\s\p{Quotation_Mark}([]*(?:mailto:)?/u, '')
    .replace(/[\s\p{Quotation_Mark})\].,;。]{1,5}$/u, '')
    // Word processors and phones replace these two as you type.
    .replaceAll('’', "'")
    .replaceAll(/\p{Pd}/gu, '-');
  return address.replace(/(?<=@)[\p{L}\p{M}\p{N}.。-]{1,253}$/u, asciiDomain);
}

/** Chromium sends Punycode and other browsers send what was typed. Both must reach the same account. */
function asciiDomain(domain: string): string {
  try {
    return /\P{ASCII}/u.test(domain) ? new URL(`http://${domain}`).hostname : domain;
  } catch {
    // Not a domain: `isEmailAddress` will refuse it.
    return domain;
  }
}
