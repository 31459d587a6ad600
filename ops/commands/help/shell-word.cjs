'use strict';

/** As a POSIX shell must read it. @param {string} word */
const shellWord = (word) => (/^[\w./:,+@-][\w./:,+@=-]*$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

module.exports = { shellWord };
