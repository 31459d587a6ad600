import type { Incident } from '../incident.ts';

export const incident: Incident = {
  slug: 'github-2012-12-22',
  title: 'Downtime last Saturday',
  publisher: 'GitHub',
  url: 'https://github.blog/2012-12-26-downtime-last-saturday/',
  published: '26 December 2012',
  duration: 'reportedly more than five hours until everything had recovered',
  began: '2012-12-22',
  summary: `On Saturday 22 December 2012 GitHub was down. Work had been planned for that day; unexpected trouble followed. According to
other accounts, staff carefully brought parts of the site back, and it was more than five hours before everything had recovered. The
publisher’s post is dated 26 December, four days later. We could only read its opening; read the whole post before you write.`,
  sources: [
    {
      what: 'The opening of the publisher’s post',
      url: 'https://github.blog/2012-12-26-downtime-last-saturday/',
      read: 'opening',
      copy: 'publisher',
    },
    { what: 'Two second-hand accounts, which agree', read: 'in part', copy: 'retelling' },
  ],
  labels: ['Not the MySQL outage of September 2012, and not October 2018.'],
};
