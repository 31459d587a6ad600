/** Names the build that answered, so that a tab can tell that the site has been upgraded. */
export const buildHeader = 'X-Build';

/** The refusal of a server action from another build. */
export const reloadFirst = 'The site has been updated, so nothing was changed. Reload the page, then try again.';
