const DAY_MS = 86_400_000;
/** A monthly script counts as in use. */
const DAYS = { before: 14, after: 7, inUse: 35 };

interface Life {
  createdAt: Date;
  expiresAt: Date;
}

/** For a short-lived token, each period is at most half of its life. */
const periodOf = ({ createdAt, expiresAt }: Life, days: number): number =>
  Math.min(days * DAY_MS, (+expiresAt - +createdAt) / 2);

export const expiresSoon = (token: Life, now: number): boolean =>
  +token.expiresAt - now < periodOf(token, DAYS.before);

/** Returns whether a token is in use, and expires soon or has just expired. */
export const needsRenewal = (token: Life & { lastUsedAt: Date | null }, now: number): boolean =>
  token.lastUsedAt !== null &&
  now - +token.lastUsedAt < periodOf(token, DAYS.inUse) &&
  expiresSoon(token, now) &&
  now - +token.expiresAt <= DAYS.after * DAY_MS;
