import { hasRole, type RoleName } from '@/lib/core/access/roles';
import { accessOf } from '@/lib/identity/auth/grants';
import { createToken } from '@/lib/identity/tokens/tokens';

/** Creates a token for a user and returns its secret. */
export async function addToken(
  userId: string,
  role: RoleName,
  clusterIds: string[] | null,
  scripts = false,
): Promise<string> {
  const actor = { userId, userName: 'test', role, access: await accessOf(userId) };
  return (
    await createToken(
      {
        name: `${role}${scripts ? ' scripts' : ''} ${clusterIds}`.slice(0, 60),
        role,
        clusterIds,
        days: 90,
        runsScripts: scripts && hasRole(role, 'operator'),
      },
      actor,
    )
  ).secret;
}
