import { expect, it } from 'vitest';
import { readSignOnSettings, signOnEnvironment } from './sign-on-settings.ts';

const entra = (tenant: string) => `https://login.microsoftonline.com/${tenant}/v2.0`;
const valid = {
  SIGN_ON_ISSUER: entra('11111111-2222-3333-4444-555555555555'),
  SIGN_ON_CLIENT_ID: 'dojo',
  SIGN_ON_CLIENT_SECRET: 'secret',
};

it('the site gets the sign-on settings that the launcher read', () => {
  const settings = readSignOnSettings({ ...valid, SIGN_ON_DOMAINS: 'Example.edu, münchen.example' });
  expect(settings).toMatchObject({ hours: 12, only: false, domains: ['example.edu', 'xn--mnchen-3ya.example'] });
  expect(readSignOnSettings(signOnEnvironment(settings))).toEqual(settings);
  expect(readSignOnSettings(signOnEnvironment(readSignOnSettings({})))).toBeNull();
});

it.each(
  Object.entries({
    SIGN_ON_ISSUER: [
      '',
      'example.edu',
      'http://example.edu',
      'http://127.0.0.1.example.edu',
      'https://a:b@example.edu',
      'https://example.edu/.well-known/openid-configuration',
      ...['common', 'organizations', 'consumers', '9188040d-6c67-4c5b-b112-36a304b66dad'].map(entra),
    ],
    SIGN_ON_CLIENT_SECRET: ['', ' '],
    SIGN_ON_DOMAINS: [',', '@example.edu', '*.example.edu', 'a.edu b.edu'],
    SIGN_ON_HOURS: ['0', '721', '12h'],
    SIGN_ON_ONLY: ['true'],
  }),
)('the error for an invalid %s names that setting', (name, values) => {
  for (const value of values)
    expect(() => readSignOnSettings({ ...valid, [name]: value })).toThrow(new RegExp(`^${name} `));
});

it('an operator cannot turn passwords off without a provider', () => {
  expect(() => readSignOnSettings({ SIGN_ON_ONLY: '1' })).toThrow(
    'SIGN_ON_ISSUER must be set when SIGN_ON_ONLY is set.',
  );
});
