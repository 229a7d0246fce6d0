import pMap from 'p-map';
import { asGuest } from '@/lib/cluster/installations/sessions/with-session';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { isAppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { type LicenceTerms, sameTerms } from '@/lib/inventory/licences/terms';
import { type LoadedLicence, loadedLicence } from '@/lib/protocols/dolphindb/licence';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { ActionContext } from '@/lib/runs/action';

const ASK_MS = 5000;
/** How many nodes are queried concurrently. */
export const NODES_AT_ONCE = 32;

/** One node's licence, or why it did not respond. */
export interface LicenceAnswer {
  node: NodeArgs;
  loaded?: LoadedLicence;
  /** The error message. */
  failed?: string;
}

const sentence = (error: unknown) => (isAppError(error) ? error.text.en : String(error));

/**
 * Runs the same work on many nodes, each in its own guest session, and returns the results in node order.
 * Cancelling lets the short calls in progress finish.
 */
export async function onEachNode(
  ctx: ActionContext,
  nodes: NodeArgs[],
  ask: (session: DdbSession, node: NodeArgs) => Promise<LoadedLicence>,
): Promise<LicenceAnswer[]> {
  return pMap(
    nodes,
    async (node) => {
      ctx.signal.throwIfAborted();
      try {
        return { node, loaded: await asGuest(node, ASK_MS, (session) => ask(session, node)) };
      } catch (error) {
        return { node, failed: sentence(error) };
      }
    },
    { concurrency: NODES_AT_ONCE },
  );
}

/** Queries every node for the licence that it uses. */
export function askLicences(ctx: ActionContext, nodes: NodeArgs[]): Promise<LicenceAnswer[]> {
  return onEachNode(ctx, nodes, (session) => loadedLicence(session, { timeoutMs: ASK_MS }));
}

/** True if a node reported exactly this licence. */
export function hasLicence({ loaded }: LicenceAnswer, terms: LicenceTerms): boolean {
  return loaded !== undefined && sameTerms(loaded, terms);
}

/** Returns one line per node: its licence, or why it did not report one. */
export function licenceLines(answers: LicenceAnswer[], terms: LicenceTerms): Text[] {
  return answers.map((answer) => {
    const { node, loaded, failed } = answer;
    if (!loaded) return { en: `${node.alias}: ${failed}`, zh: `${node.alias}：${failed}` };
    const isNew = hasLicence(answer, terms);
    const { client, expiration, maxNodes } = loaded;
    return {
      en: `${node.alias}: uses ${isNew ? 'the new licence' : 'a licence other than the new one'} (issued to ${client}, valid until ${expiration}, up to ${maxNodes} nodes)`,
      zh: `${node.alias}：使用${isNew ? '新' : '其他'}授权许可（客户 ${client}，有效期至 ${expiration}，最多 ${maxNodes} 个节点）`,
    };
  });
}
