/** Lists the first ten names. */
export const some = (names: string[], separator = ', '): string =>
  `${names.slice(0, 10).join(separator)}${names.length > 10 ? '…' : ''}`;
