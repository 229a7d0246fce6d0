import { setTimeout as wait } from 'node:timers/promises';
import { type Parameter, parameter } from '@/lib/core/config/catalogue';
import { sameValue, YES } from '@/lib/core/config/same-value';
import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import {
  type DynamicValue,
  runningValue,
  type Setter,
  setterFor,
} from '@/lib/protocols/dolphindb/dynamic-config';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { onlineSetting } from '@/lib/protocols/dolphindb/online-settings';
import type { DdbRole, NodeMetric } from '@/lib/protocols/dolphindb/perf';
import type { CallOptions, DdbSession } from '@/lib/protocols/dolphindb/session';

const NUMBERS = ['int', 'long', 'double'];
/** `getClusterPerf` shows a change after the node's next report. */
const REPORT_MS = 20_000;
const POLL_MS = 500;

/** A running node whose settings are changed. */
export interface OnlineNode {
  alias: string;
  role: DdbRole;
  session: DdbSession;
  options: CallOptions;
  /** Returns what the leader lists for this node; undefined without a leader. */
  listed(column: NodeMetric): Promise<string | undefined>;
}

export interface Setting {
  name: string;
  value: string;
}

/** Returns a value in the type of its parameter. */
export function typedValue(found: Parameter | undefined, value: string): DynamicValue {
  if (found?.type === 'bool') return YES.test(value);
  return found && NUMBERS.includes(found.type) && value.trim() !== '' && Number.isFinite(Number(value))
    ? Number(value)
    : value;
}

const notOnline = (text: Text): AppError =>
  new AppError('CONFIG-NOT-ONLINE', {
    ...text,
    remedy: {
      en: 'Save the new value in the configuration instead of setting it on running nodes. Then restart the node to apply the value.',
      zh: '请不要在线修改，改为将新值保存到配置中，然后重启该节点使其生效。',
    },
  });

async function valueNow(node: OnlineNode, name: string): Promise<string> {
  const column = onlineSetting(name)?.perf;
  return (column && (await node.listed(column))) || runningValue(node.session, name, node.options);
}

/** Returns the setter and the current value, without changing anything. Throws CONFIG-NOT-ONLINE if the node cannot accept the value. */
export async function prepareChange(
  node: OnlineNode,
  { name, value }: Setting,
): Promise<{ set: Setter; before: string }> {
  const { alias, role, session, options } = node;
  const set = await setterFor(session, { name, role }, options);
  if (!set)
    throw notOnline({
      en: `${alias} cannot change ${name} without a restart.`,
      zh: `${alias} 不支持在线修改 ${name}。`,
    });
  const before = await valueNow(node, name);
  if (onlineSetting(name)?.onlyUp && Number(value) < Number(before))
    throw notOnline({
      en: `You cannot lower ${name} while node ${alias} is running. The current value is ${before}.`,
      zh: `${alias} 运行期间只能调大 ${name}，当前值为 ${before}。`,
    });
  return { set, before };
}

const matches = (name: string, a: string, b: string): boolean =>
  name === 'logLevel' ? a.toUpperCase() === b.toUpperCase() : sameValue(a, b);

/** Returns the value that the node reports, as soon as it is the wanted one or no longer expected to change. */
async function readBack(node: OnlineNode, { name, value }: Setting): Promise<string> {
  const own = await runningValue(node.session, name, node.options);
  const column = onlineSetting(name)?.perf;
  if (!column || matches(name, own, value)) return own;
  const deadline = performance.now() + REPORT_MS;
  for (;;) {
    const listed = await node.listed(column);
    if (listed === undefined) return own;
    if (matches(name, listed, value) || performance.now() >= deadline) return listed;
    await wait(POLL_MS, undefined, { signal: node.options.signal });
  }
}

/** Restores the previous value and returns a message for the user. */
async function restore(node: OnlineNode, set: Setter, previous: Setting): Promise<Text> {
  const { name, value } = previous;
  try {
    if (value !== '') {
      await set(typedValue(parameter(name), value));
      if (matches(name, await readBack(node, previous), value))
        return {
          en: `Deck set ${name} back to its previous value, ${value}. To apply the new value, save it in the configuration and restart the node.`,
          zh: `已恢复为 ${name}=${value}。如需修改，请保存配置后重启该节点。`,
        };
    }
  } catch (error) {
    if (!isDdbError(error)) throw error;
  }
  return {
    en: `Deck could not confirm that the parameter is back at its previous value. Restart ${node.alias} so that the node reloads the parameter from its configuration.`,
    zh: `Deck 无法确认该参数已恢复原值。请重启 ${node.alias}，使其从配置文件重新加载该参数。`,
  };
}

/**
 * Sets a value and returns it as read back. If the node does not report it, restores the previous value and throws
 * CONFIG-ONLINE-UNSEEN.
 */
export async function changeValue(node: OnlineNode, setting: Setting): Promise<string> {
  const { name, value } = setting;
  const found = parameter(name);
  const { set, before } = await prepareChange(node, setting);
  await set(typedValue(found, value));
  let seen: string;
  try {
    const now = await readBack(node, setting);
    if (matches(name, now, value)) return now;
    seen = `${name} = ${now}`;
  } catch (error) {
    if (!isDdbError(error) || error.code === 'DDB-CANCELLED') throw error;
    seen = `${error.code}: ${error.detail.seen ?? error.text.en}`;
  }
  throw new AppError('CONFIG-ONLINE-UNSEEN', {
    en: `${node.alias} accepted ${name}=${value}, but Deck could not read that value back from the node.`,
    zh: `${node.alias} 接受了 ${name}=${value}，但未能读回该值。`,
    seen,
    remedy: await restore(node, set, { name, value: before || String(found?.default ?? '') }),
  });
}
