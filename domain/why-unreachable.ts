/** Tells an operator why `fetch` failed. `server` is what they call the other side. */
export function whyUnreachable(server: 'provider' | 'platform', { name, cause }: Error): string {
  const given = (cause as { code?: unknown } | undefined)?.code;
  const code = /^[a-z_]{1,50}$/i.exec(typeof given === 'string' ? given : name)?.[0] ?? 'unknown';
  if (/SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY)/.test(code))
    return `This site doesn’t trust the ${server}’s certificate (${code}). Name its authority in NODE_EXTRA_CA_CERTS.`;
  if (code.includes('CERT')) return `The ${server}’s certificate is invalid (${code}).`;
  const silent = `The ${server} isn’t answering (${code}).`;
  if (!process.env['HTTPS_PROXY'] && !process.env['https_proxy']) return silent;
  return process.env['NODE_USE_ENV_PROXY'] === '1'
    ? `${silent} Also check the proxy in HTTPS_PROXY.`
    : `${silent} HTTPS_PROXY applies only with NODE_USE_ENV_PROXY=1.`;
}
