import { show } from '@/lib/core/show';
import { configSignatures } from './config-signatures';
import { explainRefId, isScriptError, refIdsIn } from './error-codes';
import { hostSignatures } from './host-signatures';
import { runtimeSignatures, stopSignature } from './runtime-signatures';
import { ANY_LEVEL, type Explanation, type Signature } from './signature';
import { storageSignatures, wrapperSignatures } from './storage-signatures';

/** Specific causes come before general ones, both within one message and among the messages of one failed start. */
export const signatures: readonly Signature[] = [
  ...hostSignatures,
  ...configSignatures,
  ...storageSignatures,
  ...runtimeSignatures,
  ...wrapperSignatures,
  stopSignature,
];

/** No known message is longer, and some patterns take quadratic time. */
const PATTERN_CHARS = 2000;
/** Leaves room for a timestamp, a thread id and the prefix of `docker compose logs` or syslog. */
const HEAD = /^.{0,160}?<(DEBUG|INFO|WARN(?:ING)?|ERROR)> ?:? ?/;
/** Prefixes of lines without a level: `docker compose logs`, and the journal. */
const PREFIX = /^(?:[\w.-]+ +\| |\w{3} [ \d]\d [\d:]{8} \S+ \S+\[\d+\]: )/;
/** INFO lines quote configuration values and scripts, which may hold any text. */
const PROBLEM_LEVELS = ['WARNING', 'ERROR', ''];
/** Any error wrapped in these messages has made the start fail. */
const START_FAILED =
  /^(?:Failed to unmarshall the job|The ChunkNode failed to init|Failed to start DFSMaster)/;

/** Words that only pass on the message after them, from another part of the server or another node. */
const WRAPPERS =
  /^(?:(?:The ChunkNode failed to initialize with exception|(?:ChunkNode service comes up|Failed to start DFSMaster) with the error message|RemoteRun\[[^\]]{0,100}\])[: []{0,4})+/;

/** The shell, nohup and the loader use the host's language; the server always writes English. */
const HOST_WORDS: readonly [RegExp, string][] = [
  [/权限不够|权限不足/g, 'Permission denied'],
  [/没有那个文件或目录/g, 'No such file or directory'],
  [/未找到命令/g, 'not found'],
  [/可执行文件格式错误|无法执行二进制文件/g, 'Exec format error'],
  [/设备上没有空间/g, 'No space left on device'],
  [/超出磁盘限额/g, 'Disk quota exceeded'],
  [/无法分配内存/g, 'Cannot allocate memory'],
  [/打开的文件过多/g, 'Too many open files'],
  [/段错误/g, 'Segmentation fault'],
  [/[(（](?:核心已转储|吐核)[)）]/g, '(core dumped)'],
  [/无法打开共享(?:对象|目标)文件/g, 'cannot open shared object file'],
];

function inEnglish(text: string): string {
  if (!/[\u4e00-\u9fff]/.test(text)) return text;
  return HOST_WORDS.reduce((result, [zh, en]) => result.replace(zh, en), text);
}

/** Returns the level of a log line, or '' when it has none. */
export function levelOf(line: string): string {
  const level = HEAD.exec(line)?.[1] ?? '';
  return level === 'WARN' ? 'WARNING' : level;
}

/** Returns an entry without its head. Some errors end with the user's script, which says nothing about the cause. */
export function ownMessage(entry: string, level: string = levelOf(entry)): string {
  const [own = ''] = entry.replace(level ? HEAD : PREFIX, '').split(" script: '", 1);
  return own.trim();
}

function match(signature: Signature, message: string): Explanation | undefined {
  const found = signature.pattern.exec(message);
  if (!found) return undefined;
  const value = found.slice(1).find((group) => group !== undefined) ?? '';
  if (signature.accepts?.(value) === false) return undefined;
  const { code, impact, cause, remedy } = signature;
  const fill = (text: string): string => text.replace('$1', () => show(value.slice(0, 200)));
  return { code, impact, cause: { en: fill(cause.en), zh: fill(cause.zh) }, remedy };
}

/** The signatures that count at each level; most lines are INFO, which has only a few. */
const byLevel = new Map(
  ANY_LEVEL.map((level): [string, Signature[]] => [
    level,
    signatures.filter(({ levels = PROBLEM_LEVELS }) => levels.includes(level)),
  ]),
);

function byText(message: string, level: string, running: boolean): Explanation | undefined {
  const text = inEnglish(message.slice(0, PATTERN_CHARS).replace(/\s{2,}|\t/g, ' '));
  const reason = text.replace(WRAPPERS, '');
  for (const signature of byLevel.get(level) ?? []) {
    if (running && signature.impact === 'startup') continue;
    const found = match(signature, text) ?? (reason === text ? undefined : match(signature, reason));
    if (found) return found;
  }
  return undefined;
}

/**
 * Explains one log entry: by its error code if it has one, otherwise by its text. Returns undefined for ordinary
 * entries, script errors and unknown messages. Pass `running` when the node is known to have finished starting.
 */
export function explainEntry(entry: string, running = false): Explanation | undefined {
  const level = levelOf(entry);
  if (level === 'DEBUG') return undefined;
  const message = ownMessage(entry, level);
  const startFailed = START_FAILED.test(message);
  const refIds = refIdsIn(message);
  const coded = refIds.map(explainRefId).find((known) => known !== undefined);
  if (coded) {
    const named = coded.code === 'LOG-NODE-OFFLINE' ? byText(message, 'WARNING', true) : undefined;
    const cause = named?.code === coded.code ? named.cause : coded.cause;
    return { ...coded, cause, ...(startFailed && { impact: 'fatal' }) };
  }
  if (startFailed) return byText(message, level, false);
  return refIds.some(isScriptError) ? undefined : byText(message, level, running);
}
