/**
 * What Node.js, libSQL, the PostgreSQL driver and `refusal` add to an error.
 * @typedef {NodeJS.ErrnoException & {
 *   address?: string, hostname?: string, port?: number, severity?: string, text?: { en: string, zh: string }
 * }} Fault
 */

/**
 * Returns a caught value as an error whose fields can be read.
 * @param {unknown} caught
 * @returns {Fault}
 */
export const asFault = (caught) =>
  typeof caught === 'object' && caught !== null ? /** @type {Fault} */ (caught) : new Error(String(caught));
