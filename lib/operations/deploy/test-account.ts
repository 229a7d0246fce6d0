import 'server-only';
import type { Actor } from '@/lib/audit/write';
import { consoleAccount } from '@/lib/clusters/console-account';
import type { UpdateDraftInput } from '@/lib/clusters/schemas';
import { db } from '@/lib/db/client';
import { toAppError } from '@/lib/errors';
import { testClusterAccount } from '@/lib/installations/sessions/fix-login';

const REJECTED = ['DDB-AUTH', 'DDB-NO-PRIVILEGE'];

/** Tests an account before it replaces that of a deployed cluster, because Deck may hold the only copy of the old password. */
export async function testNewAccount(input: UpdateDraftInput, actor: Actor): Promise<void> {
  const { id, consolePassword: password } = input;
  if (!password) return;
  const { deployedAt, consoleUser } = await db().cluster.findUniqueOrThrow({ where: { id } });
  if (!deployedAt) return;
  try {
    await testClusterAccount(id, { user: input.consoleUser ?? consoleUser, password }, actor);
  } catch (error) {
    if (REJECTED.includes(toAppError(error).code)) throw error;
    // A stopped cluster cannot test it. Without a readable stored password, there is nothing to lose.
    const stored = await consoleAccount(id, []).catch(() => undefined);
    if (stored) throw error;
  }
}
