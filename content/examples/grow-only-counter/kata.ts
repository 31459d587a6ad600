import type { Kata } from '../../kata.ts';

export const kata: Kata = {
  slug: 'grow-only-counter',
  title: 'Grow-only counter',
  summary: 'Count across replicas when messages are late, lost or duplicated.',
  limitMinutes: 10,
  languages: ['typescript', 'javascript'],
  status: 'coming',
  source: 'Shapiro, Preguiça, Baquero and Zawirski 2011',
  schedules: 200,
};
