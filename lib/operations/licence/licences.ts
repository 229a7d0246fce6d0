import type { NodeArgs } from '@/lib/clusters/node';
import { type LoadedLicence, loadedLicence } from '@/lib/dolphindb/licence';
import type { DdbSession } from '@/lib/dolphindb/session';
import { isAppError } from '@/lib/errors';
import { type LicenceTerms, sameTerms } from '@/lib/licences/terms';
import { asGuest } from '@/lib/operations/sessions';
import type { ActionContext } from '@/lib/runs/action';
import type { Text } from '@/lib/text';

const ASK_MS = 5000;
/** Nodes that are asked at the same time. */
export const NODES_AT_ONCE = 32;

/** What one node said: its licence, or why there is no answer. */
export interface LicenceAnswer {
  node: NodeArgs;
  loaded?: LoadedLicence;
  /** An error's sentence. */
  failed?: string;
}

const sentence = (error: unknown) => (isAppError(error) ? error.text.en : String(error));

/** Maps with at most `most` at the same time, in the order given. */
export async function mapSome<T, R>(items: T[], most: number, work: (item: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  const queue = [...items.entries()];
  const worker = async () => {
    for (let next = queue.shift(); next; next = queue.shift()) results[next[0]] = await work(next[1]);
  };
  await Promise.all(Array.from({ length: Math.min(most, items.length) }, worker));
  return results;
}

/** Does the same on many nodes, each over its own session as guest; answers in the order of the nodes. A cancel lets the short calls under way come to their end. */
export async function onEachNode(
  ctx: ActionContext,
  nodes: NodeArgs[],
  ask: (session: DdbSession) => Promise<LoadedLicence>,
): Promise<LicenceAnswer[]> {
  return mapSome(nodes, NODES_AT_ONCE, async (node) => {
    ctx.signal.throwIfAborted();
    try {
      return { node, loaded: await asGuest(node, ASK_MS, ask) };
    } catch (error) {
      return { node, failed: sentence(error) };
    }
  });
}

/** Asks every node for the licence that it uses. */
export function askLicences(ctx: ActionContext, nodes: NodeArgs[]): Promise<LicenceAnswer[]> {
  return onEachNode(ctx, nodes, (session) => loadedLicence(session, { timeoutMs: ASK_MS }));
}

/** True when a node said that it uses exactly this licence. */
export function hasLicence({ loaded }: LicenceAnswer, terms: LicenceTerms): boolean {
  return loaded !== undefined && sameTerms(loaded, terms);
}

/** Returns a line a node: which licence it has, or why it does not say. */
export function licenceLines(answers: LicenceAnswer[], terms: LicenceTerms): Text[] {
  return answers.map((answer) => {
    const { node, loaded, failed } = answer;
    if (!loaded) return { en: `${node.alias}: ${failed}`, zh: `${node.alias}：${failed}` };
    const isNew = hasLicence(answer, terms);
    const { client, expiration, maxNodes } = loaded;
    return {
      en: `${node.alias}: uses ${isNew ? 'the new licence' : 'a licence other than the new one'} (issued to ${client}, valid until ${expiration}, up to ${maxNodes} nodes)`,
      zh: `${node.alias}：${isNew ? '新' : '其他'}授权许可（${client}，${expiration}，${maxNodes} 个节点）`,
    };
  });
}
