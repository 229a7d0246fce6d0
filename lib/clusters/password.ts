/** Account every new DolphinDB cluster has at first (seed 000, step four). */
export const FIRST_ACCOUNT = { user: 'admin', password: '123456' };

/** As the DolphinDB web console takes passwords (dolphindb-server-api.md 9), but for the published one. */
export const PASSWORD = /^(?!123456$)[!-~]{6,20}$/;

/** Without those that look alike. */
const LETTERS = 'abcdefghijkmnopqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789';

/** Gives a random password, with the capital and the sign that `enhancedSecurityVerification` asks for. */
export function madePassword(): string {
  const numbers = crypto.getRandomValues(new Uint32Array(16));
  return `D-${Array.from(numbers, (number) => LETTERS[number % LETTERS.length]).join('')}`;
}
