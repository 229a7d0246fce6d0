import 'server-only';
import { db } from './client';

/** A session with its user, repeated for each of the user's roles on a cluster. */
interface SessionRow {
  sessionId: string;
  expiresAt: Date;
  id: string;
  name: string;
  username: string | null;
  role: string;
  clusterId: string | null;
  clusterRole: string | null;
}

/** Returns no rows if the session is unknown or its user is disabled. Every request asks, and Prisma would send three statements. */
export const sessionRows = (token: string): Promise<SessionRow[]> =>
  db().$queryRaw<SessionRow[]>`
    SELECT s.id AS "sessionId", s."expiresAt", u.id, u.name, u.username, u.role, g."clusterId", g.role AS "clusterRole"
    FROM "Session" s JOIN "User" u ON u.id = s."userId" LEFT JOIN "ClusterGrant" g ON g."userId" = u.id
    WHERE s.token = ${token} AND u."disabledAt" IS NULL`;
