/** The report behind the worked analysis. Its answers are public, so a learner cannot choose it. */

export const workedReport = {
  publisher: 'Twilio',
  title: 'Billing Incident Post-Mortem: Breakdown, Analysis and Root Cause',
  url: 'https://www.twilio.com/blog/2013/07/billing-incident-post-mortem-breakdown-analysis-and-root-cause.html',
  /** Other addresses at which the publisher has served it. */
  otherUrls: [
    'https://www.twilio.com/en-us/blog/billing-incident-post-mortem-breakdown-analysis-and-root-cause-html',
    'https://www.twilio.com/blog/2013/07/billing-incident-post-mortem.html',
  ],
} as const;
