import { expect, it } from 'vitest';
import { idle } from '#contract/site/form-state.ts';
import { joinByLink, signUpByLink } from '../roster/join-actions.ts';
import { answerSharingByForm, joinCohortByForm } from './actions.ts';

const forms = { joinCohortByForm, answerSharingByForm, joinByLink, signUpByLink };

it.each(Object.entries(forms))('%s refuses a page that showed other terms', async (_name, action) => {
  const refusal = { kind: 'refused', field: undefined, message: expect.stringContaining('terms have changed') };
  const data = new FormData();
  expect(await action(idle, data)).toMatchObject(refusal);
  data.set('terms', 'older');
  expect(await action(idle, data)).toMatchObject(refusal);
});
