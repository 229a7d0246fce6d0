import type { DdbRole } from '@/lib/core/dolphindb/perf-columns';
import { OLD_RESTART_OFFSET, RESTART, restartDelay } from '@/lib/core/lint/restart-interval';
import { hasFunction } from './definitions';
import { isDdbError } from './errors';
import { version } from './nodes';
import { type OnlineSetting, onlineSetting } from './online-settings';
import type { CallOptions, DdbSession } from './session';
import type { DdbValue } from './value';
import { scalar, texts } from './values';

/** A value of the type that the server expects: numbers and booleans are not sent as strings. */
export type DynamicValue = string | number | boolean;

/** Changes one setting in one node until that node restarts. Administrators only. */
export type Setter = (value: DynamicValue) => Promise<unknown>;

const GB = 2 ** 30;
const LOG_LEVELS = ['DEBUG', 'INFO', 'WARNING', 'ERROR'];

/** Returns the names that `setDynamicConfig` accepts; none on servers without it. */
async function dynamicNames(session: DdbSession, options: CallOptions): Promise<string[]> {
  try {
    return texts(await session.call('getDynamicConfig', [], options));
  } catch (error) {
    if (isDdbError(error, 'DDB-UNKNOWN-FUNCTION')) return [];
    throw error;
  }
}

/** The level is a constant of the language, not a string, so it is sent in a script. */
function setLogLevel(session: DdbSession, value: DynamicValue, options: CallOptions): Promise<DdbValue> {
  const level = LOG_LEVELS.find((each) => each === String(value).toUpperCase());
  if (!level) throw new Error(`not a log level: ${value}`);
  return session.run(`setLogLevel(${level})`, options);
}

/**
 * Returns the function that changes a setting on this node at runtime, or undefined if there is none. Changes
 * nothing.
 */
export async function setterFor(
  session: DdbSession,
  { name, role }: { name: string; role: DdbRole },
  options: CallOptions = {},
): Promise<Setter | undefined> {
  const general = name !== 'logLevel' && (await dynamicNames(session, options)).includes(name);
  if (general && (await hasFunction(session, 'setDynamicConfig', options)))
    return (value) => session.call('setDynamicConfig', [name, value], options);
  const own = onlineSetting(name);
  if (!own || own.roles?.includes(role) === false) return undefined;
  if (!(await hasFunction(session, own.setter, options))) return undefined;
  if (name === 'logLevel') return (value) => setLogLevel(session, value, options);
  return (value) => session.call(own.setter, [...(own.leading ?? []), value], options);
}

/** Returns the result of `getConfig`. Lists are joined with commas. Empty if the server has no value. */
export async function configValue(
  session: DdbSession,
  name: string,
  options: CallOptions = {},
): Promise<string> {
  return texts(await session.call('getConfig', [name], options)).join(',');
}

function inSettingUnit(answer: DdbValue, { bytes, item }: OnlineSetting): string {
  const cell = item !== undefined && answer.form === 'vector' ? answer.items[item] : scalar(answer);
  if (cell === null || cell === undefined) return '';
  // The server rounds down to whole bytes: 0.4 GB comes back as 429496729.
  return bytes ? String(Number((Number(cell) / GB).toFixed(6))) : String(cell);
}

/** Returns the effective value. Prefers the setting's own getter, because `getConfig` may still return the startup value. */
export async function runningValue(
  session: DdbSession,
  name: string,
  options: CallOptions = {},
): Promise<string> {
  const own = onlineSetting(name);
  if (own?.getter) {
    try {
      return inSettingUnit(await session.call(own.getter, own.leading ?? [], options), own);
    } catch (error) {
      // Older servers lack the getter, and some getters work only on certain node types.
      if (!isDdbError(error, 'DDB-UNKNOWN-FUNCTION', 'DDB-ERROR')) throw error;
    }
  }
  return configValue(session, name, options);
}

/** Returns after how many seconds this controller restarts an offline node; 0 means never. Needs an administrator. */
export async function restartInterval(session: DdbSession, options: CallOptions = {}): Promise<number> {
  const value = Number(await runningValue(session, RESTART, options)) || 0;
  return value < OLD_RESTART_OFFSET ? value : restartDelay(value, (await version(session, options)).number);
}
