/** Names this build of the console. Next writes it into the code of both the server and the browser. */
export const BUILD = process.env.CONSOLE_BUILD ?? '';

/** A tab sends its build under this name, as a header or, for an event stream, in the query. */
export const BUILD_KEY = 'deck-build';
