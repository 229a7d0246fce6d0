import { AppError } from '@/lib/core/errors/errors';
import type { CannotTell } from '@/lib/core/findings/cannot-tell';
import type { Remedy, Text } from '@/lib/core/text';
import { redact } from './redact';
import type { DdbColumn } from './value';

const CODES = [
  'DDB-UNREACHABLE',
  'DDB-TIMEOUT',
  'DDB-CLOSED',
  'DDB-CANCELLED',
  'DDB-AUTH',
  'DDB-CERTIFICATE',
  'DDB-UNENCRYPTED',
  'DDB-NOT-LEADER',
  'DDB-NO-PRIVILEGE',
  'DDB-NOT-READY',
  'DDB-UNKNOWN-FUNCTION',
  'DDB-OTHER-NODE',
  'DDB-TOO-LARGE',
  'DDB-ERROR',
] as const;

export type DdbErrorCode = (typeof CODES)[number];

/** A node's address, with its alias if known. */
export interface Site {
  host: string;
  port: number;
  alias?: string;
}

type Description = Text & { remedy?: Remedy; seen?: string; cannotTell?: CannotTell } & Pick<
    DdbError,
    'leader' | 'refId' | 'site' | 'isUnsent' | 'unread'
  >;

/** A failed request to a DolphinDB node. Never contains the call's arguments. `leader` is where a follower redirects the caller. */
export class DdbError extends AppError {
  override name = 'DdbError';
  readonly leader?: Site;
  /** DolphinDB's error number, e.g. `S00015`, for its page in the documentation. */
  readonly refId?: string;
  /** The `host:port` of a request that timed out. */
  readonly site?: string;
  /** Set for calls. True if one timed out in Deck's own queue, which says nothing about the node. */
  readonly isUnsent?: boolean;
  /** Set if the server replied, and Deck could not read that. */
  readonly unread?: { columns?: DdbColumn[] | undefined };

  constructor(
    override readonly code: DdbErrorCode,
    { leader, refId, site, isUnsent, unread, ...description }: Description,
  ) {
    super(code, description);
    this.leader = leader;
    this.refId = refId;
    this.site = site;
    this.isUnsent = isUnsent;
    this.unread = unread;
  }
}

/** True for a DdbError, even one created in another module graph of the same process. */
export function isDdbError(error: unknown, ...codes: DdbErrorCode[]): error is DdbError {
  const code = (error as { code?: unknown } | null)?.code;
  return (codes.length > 0 ? codes : CODES).some((each) => each === code);
}

/** Parses the leader's site from a follower's error. Undefined during an election. */
export function parseNotLeader(text: string): Site | undefined {
  const found = /<NotLeader>\s*(\[[^\]\s]+\]|[^\s:<>"',;]+):(\d{1,5})(?::([^\s:<>"',;]+))?/.exec(text);
  if (!found?.[1]) return undefined;
  const port = Number(found[2]);
  return port > 0 && port < 65_536
    ? { host: found[1].replace(/^\[|\]$/g, ''), port, alias: found[3] }
    : undefined;
}

interface Rule {
  code: DdbErrorCode;
  when: RegExp;
  text: Text;
  remedy?: Remedy;
}

const rules: Rule[] = [
  {
    code: 'DDB-NOT-LEADER',
    when: /<NotLeader>|<UnknownLeader>/,
    text: { en: 'This controller is not the Raft leader.', zh: '该控制节点不是 leader。' },
    remedy: {
      en: 'Connect to the leader controller, or wait until the controllers have elected a leader.',
      zh: '请连接 leader 控制节点，或等待选举完成。',
    },
  },
  {
    code: 'DDB-AUTH',
    when: /user name or password is incorrect|<NotAuthenticated>|Login is required|not logged in|failed to verify (?:the )?ticket/i,
    text: { en: 'The server rejected the sign-in.', zh: '服务器未接受登录。' },
    remedy: {
      en: 'Check the DolphinDB account and password that Deck uses for this cluster.',
      zh: '请检查 Deck 连接该集群所用的 DolphinDB 账户和密码。',
    },
  },
  {
    code: 'DDB-NO-PRIVILEGE',
    when: /<NoPrivilege>|no privilege|only admin(?:istrator)?s?\b|S0400[45]/i,
    text: { en: 'The account has no permission to do this.', zh: '该账户没有执行此操作的权限。' },
    remedy: {
      en: 'Ask a DolphinDB administrator to grant this account the permission. Only the account with which Deck manages the cluster must be an administrator itself.',
      zh: '请联系 DolphinDB 管理员为该账户授予相应权限。只有 Deck 用于管理集群的账户必须是管理员。',
    },
  },
  {
    code: 'DDB-NOT-READY',
    when: /<(?:DataNodeNotReady|DataNodeNotAvail|ControllerNotReady|ControllerNotAvail)>|isn't initialized yet|initialized controller|S01005/i,
    text: { en: 'The node is not ready yet.', zh: '节点尚未就绪。' },
    remedy: { en: 'Wait until the node has finished starting.', zh: '请等待节点完成启动。' },
  },
  {
    code: 'DDB-UNKNOWN-FUNCTION',
    when: /(?:can't|cannot) recogni[sz]e (?:the )?function|S00015/i,
    text: {
      en: 'This DolphinDB version does not have the function that was called.',
      zh: '该 DolphinDB 版本没有所调用的函数。',
    },
  },
];

const plain: Rule = {
  code: 'DDB-ERROR',
  when: /^/,
  text: { en: 'The server returned an error.', zh: '服务器返回了错误。' },
};

/** Converts a server's error text to a DdbError with a stable code. Keeps the text, with credentials removed. */
export function fromServerText(message: string, secrets: Iterable<string>): DdbError {
  const rule = rules.find(({ when }) => when.test(message)) ?? plain;
  const seen = redact(message, secrets);
  const text = rule === plain ? { en: `The server returned: ${seen}`, zh: `服务器返回：${seen}` } : rule.text;
  return new DdbError(rule.code, {
    ...text,
    remedy: rule.remedy,
    seen,
    refId: /RefId:\s*(\w+)/.exec(message)?.[1],
    leader: rule.code === 'DDB-NOT-LEADER' ? parseNotLeader(message) : undefined,
  });
}
