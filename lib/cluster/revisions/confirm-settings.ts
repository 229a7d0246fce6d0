import 'server-only';
import { openNode } from '@/lib/cluster/installations/sessions/open-node';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { isConfiguredForHttps } from '@/lib/cluster/records/https';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { closeAfter } from '@/lib/core/async/closing';
import { parameter } from '@/lib/core/config/catalogue';
import { sameValue } from '@/lib/core/config/same-value';
import { isSecret } from '@/lib/core/config/secret-values';
import { isAppError } from '@/lib/core/errors/errors';
import { configValue } from '@/lib/protocols/dolphindb/dynamic-config';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { overrideOf } from './overrides';
import { readOverrides } from './read-overrides';
import { defaultOf, type SettingChange } from './restart-needs';

const ASK_MS = 5000;
/** The licence, the host or another setting limits these, so a higher value may change nothing. */
const CAPPED =
  /MemSize$|^memLimitOf|Cache(Engine)?Size$|MemoryLimit$|WorkerNum$|^localExecutors$|^maxConnections$/i;

/** `other`: the node reports a different value or none, and another restart would not change that. `silent`: it did not respond. */
type Verdict = 'applied' | 'old' | 'other' | 'silent';

export interface SettingDoubt {
  alias: string;
  name: string;
  wanted: string;
  running: string;
  verdict: Verdict;
}

/** Judges the value that a restarted node reports. The server rewrites paths and lists, so those only have to differ from the old text. */
export function verdictOf({ name, from, to }: SettingChange, running: string): Verdict {
  const type = parameter(name)?.type ?? 'string';
  const isText = ['string', 'path', 'list'].includes(type);
  const is = (value: string | undefined): boolean =>
    value !== undefined && sameValue(running.toLowerCase(), value.toLowerCase());
  if (is(to ?? defaultOf(name))) return 'applied';
  // Defaults depend on the version and the host, and may equal the removed value.
  if (!to) return running && is(from) ? 'other' : 'applied';
  if (!running) return 'other';
  if (!is(from ?? defaultOf(name))) return isText ? 'applied' : 'other';
  const mayBeRespelled = type === 'path' || /[/<]/.test(to);
  return mayBeRespelled || (CAPPED.test(name) && !(Number(to) > 0 && Number(to) < Number(running)))
    ? 'other'
    : 'old';
}

/** Returns an empty text if the node does not tell. Older agents reject every login, so Deck sends them no password. */
async function reported(
  session: DdbSession,
  clusterId: string,
  node: NodeArgs,
  name: string,
): Promise<string> {
  const options = { timeoutMs: ASK_MS };
  const emptyIfRejected = (error: unknown): string => {
    if (!isAppError(error) || !session.open) throw error;
    return '';
  };
  const value = await configValue(session, name, options).catch(emptyIfRejected);
  if (value || node.role === 'agent' || session.user !== 'guest') return value;
  return consoleAccount(clusterId, [node])
    .then(({ user, password }) => session.login(user, password, options))
    .then(() => configValue(session, name, options))
    .catch(emptyIfRejected);
}

const canAsk = ({ name }: SettingChange): boolean => Boolean(parameter(name)) && !isSecret(name);

/** Returns the doubts about a node that could not be asked. */
export const unanswered = (alias: string, changes: SettingChange[]): SettingDoubt[] =>
  changes
    .filter(canAsk)
    .map(({ name, to }) => ({ alias, name, wanted: to ?? '(default)', running: '', verdict: 'silent' }));

/** Returns the changed settings that a restarted node does not confirm. HTTPS is confirmed by the connection itself. */
export async function settingDoubts(
  { id, spec }: ResolvedCluster,
  node: NodeArgs,
  changes: SettingChange[],
): Promise<SettingDoubt[]> {
  const { alias } = node;
  const asked = changes.filter(canAsk);
  if (asked.length === 0) return [];
  const about = ({ name, to }: SettingChange) => ({ alias, name, wanted: to ?? '(default)' });
  const evaluate = async (session: DdbSession, change: SettingChange): Promise<SettingDoubt> => {
    if (change.name !== 'enableHTTPS') {
      const running = await reported(session, id, node, change.name);
      return { ...about(change), running, verdict: verdictOf(change, running) };
    }
    const wanted = spec.nodes.some((each) => each.alias === alias && isConfiguredForHttps(spec, each));
    const serves = session.certificate !== undefined;
    return { ...about(change), running: String(serves), verdict: serves === wanted ? 'applied' : 'old' };
  };
  const all: SettingDoubt[] = [];
  try {
    await closeAfter(await openNode(node, ASK_MS), async (session) => {
      for (const change of asked) all.push(await evaluate(session, change));
    });
  } catch (error) {
    if (!isAppError(error)) throw error;
    return unanswered(alias, asked);
  }
  const doubts = all.filter(({ verdict }) => verdict !== 'applied');
  const overrides = doubts.length > 0 ? await readOverrides([node]) : [];
  return doubts.filter(({ name }) => !overrideOf(overrides, alias, name));
}
