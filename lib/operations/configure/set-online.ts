import { sources } from '@/lib/clusters/sources';
import { shell } from '@/lib/commands/quote';
import { type Parameter, parameter } from '@/lib/config/catalogue';
import { sameValue, YES } from '@/lib/config/same-value';
import {
  type DynamicValue,
  dynamicNames,
  runningValue,
  setBySetter,
  setDynamicConfig,
} from '@/lib/dolphindb/dynamic-config';
import { isDdbError } from '@/lib/dolphindb/errors';
import type { DdbSession } from '@/lib/dolphindb/session';
import { AppError } from '@/lib/errors';
import { onNode } from '@/lib/installations/signed-in';
import type { Action, ActionContext } from '@/lib/runs/action';
import { SetOnlineArgs } from './args';

const CALL_MS = 10_000;
const NUMBERS = ['int', 'long', 'double'];

/** Gives a value in the type of its parameter. */
export function typedValue(found: Parameter | undefined, value: string): DynamicValue {
  if (found?.type === 'bool') return YES.test(value);
  return found && NUMBERS.includes(found.type) && value.trim() !== '' && Number.isFinite(Number(value))
    ? Number(value)
    : value;
}

async function setOne(
  ctx: ActionContext,
  session: DdbSession,
  { node: { alias }, stored }: SetOnlineArgs,
  { name, value }: SetOnlineArgs['settings'][number],
): Promise<void> {
  const options = { timeoutMs: CALL_MS, signal: ctx.signal };
  const found = parameter(name);
  const typed = typedValue(found, value);
  const names = await dynamicNames(session, options);
  const setter = found?.onlineFunction;
  if (names?.includes(name)) await setDynamicConfig(session, name, typed, options);
  else if (setter && /^(set|reset)\w+$/.test(setter) && setter !== 'setDynamicConfig')
    await setBySetter(session, setter, typed, options);
  else
    throw new AppError('CONFIG-NOT-ONLINE', {
      en: `${alias} cannot change ${name} while it runs.`,
      zh: `${alias} 不支持在线修改 ${name}。`,
      seen: names ? `getDynamicConfig: ${names.join(', ')}` : 'no setDynamicConfig on this version',
      remedy: { en: 'Change it in the configuration and restart the node.', zh: '请修改配置并重启该节点。' },
    });
  const now = await runningValue(session, name, options);
  if (!sameValue(now, value)) throw unseen(name, alias, now);
  ctx.log(
    stored
      ? { en: `${alias}: ${name}=${now}, in force`, zh: `${alias}：${name}=${now}，已生效` }
      : {
          en: `${alias}: ${name}=${now}, in force until the node restarts`,
          zh: `${alias}：${name}=${now}，已生效，节点重启后恢复原值`,
        },
  );
}

function unseen(name: string, alias: string, now: string): AppError {
  return new AppError('CONFIG-ONLINE-UNSEEN', {
    en: `${alias} accepted ${name}, but still reports another value.`,
    zh: `${alias} 接受了 ${name} 的修改，但读回的值不同。`,
    seen: `getConfig("${name}") = ${now}`,
  });
}

/** Sets values in one running node and reads them back; they are lost when it restarts (dolphindb-server-api.md 3.5). */
export const setOnlineAction: Action<SetOnlineArgs> = {
  name: 'set-online',
  args: SetOnlineArgs,
  describe: ({ node, settings }) => ({
    commands: settings.map(
      ({ name, value }) => shell`# on ${node.address}:${node.port}: setDynamicConfig("${name}", ${value})`,
    ),
  }),
  async apply(ctx, args) {
    const { node, settings, stored } = args;
    try {
      const account = await sources().consoleAccount(args.clusterId, [node]);
      ctx.signal.throwIfAborted();
      await onNode(node, account, CALL_MS, async (session) => {
        for (const setting of settings) await setOne(ctx, session, args, setting);
      });
    } catch (error) {
      if (!stored || !isDdbError(error, 'DDB-UNREACHABLE')) throw error;
      ctx.log(
        {
          en: `${node.alias} does not answer: it reads the stored values when it starts`,
          zh: `${node.alias} 未应答，启动时将读取已保存的值`,
        },
        'err',
      );
    }
  },
};
