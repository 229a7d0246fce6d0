// Every `deck` command that Deck prints with a value in it. None accepts a hazard or types a name: only a review prints those flags.
import { quoteAll } from './quote';

/** People are asked. The API's commands are for scripts, and confirm what is routine. */
type Confirmation = '--interactive' | '--yes';

export interface OperationCall {
  operation: string;
  input?: Record<string, unknown>;
}

/** --set splits a list at commas, trims its items, and reads one that starts with a bracket as JSON. */
const isPlainItem = (item: unknown): boolean => typeof item === 'string' && /^[^\s,[]+$/.test(item);

/** Returns the values of --set that give this input. */
export const settingsOf = (input: Record<string, unknown>): string[] =>
  Object.entries(input).flatMap(([name, value]) => {
    if (value === undefined) return [];
    const isText = Array.isArray(value) ? value.every(isPlainItem) : typeof value === 'string';
    return `${name}=${isText ? value : JSON.stringify(value)}`;
  });

const sets = (input: Record<string, unknown>): string[] =>
  settingsOf(input).flatMap((setting) => ['--set', setting]);

const line = (...words: string[]): string => quoteAll(['deck', ...words]);

export const deckCommand = {
  operation: (
    { operation, input = {} }: OperationCall,
    cluster: string,
    how: Confirmation = '--interactive',
  ) => line('run', operation, '--cluster', cluster, ...sets(input), how, '--wait'),
  example: ({ operation, input = {} }: OperationCall, cluster: string) =>
    line('run', operation, '--cluster', cluster, ...sets(input), '--dry-run'),
  resume: (runId: string, how: Confirmation = '--interactive') =>
    line('runs', 'resume', runId, how, '--wait'),
  leaveMaintenance: (host: string, how: Confirmation = '--interactive') =>
    line('maintenance', 'leave', host, how, '--wait'),
  waive: (cluster: string, check: string) => line('waivers', 'add', cluster, check, '--interactive'),
  run: (verb: 'show' | 'wait' | 'pause' | 'cancel' | 'abandon', runId: string) => line('runs', verb, runId),
  request: (verb: 'approve' | 'withdraw', id: string, cluster: string) =>
    line('requests', verb, id, '--cluster', cluster),
  onCluster: (
    name: 'status' | 'connect' | 'start' | 'rollback' | 'backups create' | 'backups list' | 'requests list',
    cluster: string,
  ) => line(...name.split(' '), cluster),
  firstBackup: (cluster: string, dir: string, node?: string) =>
    line('backups', 'create', cluster, '--dir', dir, ...(node ? ['--node', node] : [])),
  logs: (cluster: string, alias: string) => line('logs', cluster, alias),
  apply: (file: string) => line('apply', file),
  pullConfig: (dir: string, cluster: string) => line('config', 'pull', dir, '--cluster', cluster),
  compareConfig: (cluster: string, other: string) => line('config', 'compare', cluster, other),
  takeOver: (location: string, cluster: string) => line('take-over', location, '--name', cluster),
  changeAddress: (cluster: string, host: string, address: string) =>
    line('nodes', 'set-address', cluster, host, address),
  grantReading: (cluster: string, account: string) =>
    line('accounts', 'grant', cluster, account, 'read-only'),
  resetPassword: (user: string) => line('reset-password', user),
  help: (...words: string[]) => line(...words, '--help'),
} satisfies Record<string, (...values: never[]) => string>;
