/** What the empty box shows. People paste it to see what happens, so it has to read cleanly. */
export const exampleList = 'Ada Lovelace <ada@example.org>\nGrace Hopper, grace@example.org\nalan@example.org';
