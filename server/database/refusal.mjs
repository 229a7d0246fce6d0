/**
 * Returns an error that explains in both languages why Deck cannot start and what to do. The server treats it as an AppError.
 * @param {string} en
 * @param {string} zh
 */
export const refusal = (en, zh) =>
  Object.assign(new Error(en), { isDeckError: true, code: 'DATA-DIRECTORY', text: { en, zh }, detail: {} });
