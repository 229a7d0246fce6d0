// Moves a session into an SSH tunnel before it carries a secret (ADR 095).
import { AppError, toAppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import type { SignedIn } from './account-changes';
import { connect, type Link } from './connect';
import { DdbError } from './errors';
import { type Privacy, policyOf } from './node-policy';
import type { Secrecy } from './secret-requests';
import type { DdbSession } from './session-types';

export interface MovableSession extends DdbSession {
  readonly link: Link;
  readonly signedIn: SignedIn | undefined;
  /** A user's script may have left variables, which another connection would not have. */
  readonly hasUserState: boolean;
  /** It depends on SSH only because one request needed that. */
  isDiverted: boolean;
  /** Continues on another connection to the same node, once the earlier calls have ended. */
  moveTo(link: Link, prepare?: (next: MovableSession) => Promise<void>): Promise<void>;
}

const TUNNEL_MS = 15_000;
/** Monitoring must not wait long, or often, for a tunnel that it can do without. */
const OPTIONAL_MS = 5000;
const RETRY_MS = 30_000;

const failures = () => singleton('failed-tunnels', () => new Map<string, { at: number; error: AppError }>());
const moves = new WeakMap<MovableSession, Promise<AppError | undefined>>();

export const isPrivate = ({ certificate, isThroughSsh }: Link): boolean =>
  certificate !== undefined || isThroughSsh;

export const ALLOW_A_SAFE_WAY = {
  en: 'Make sure that Deck can reach the host over SSH, and that its sshd_config has “AllowTcpForwarding yes”. Alternatively, turn on HTTPS for the nodes. If the host allows neither, an administrator can edit it on the Hosts page and select “Allow unencrypted secrets”.',
  zh: '请确认 Deck 能通过 SSH 连接该主机，且其 sshd_config 中为“AllowTcpForwarding yes”；或为节点启用 HTTPS。若两者均不可行，管理员可在“主机”页编辑该主机，勾选“允许明文传输机密信息”。',
  targets: ['page hosts', 'POST /hosts/{hostId} allowPlain'],
} satisfies AppError['detail']['remedy'];

export const noSafeWay = ({ site }: MovableSession, { text, detail }: AppError): DdbError =>
  new DdbError('DDB-UNENCRYPTED', {
    en: `Deck has no encrypted connection to ${site}, so it sent no password or other secret. ${text.en}`,
    zh: `Deck 与 ${site} 之间没有加密连接，因此未发送密码等机密信息。${text.zh}`,
    seen: detail.seen,
    remedy: ALLOW_A_SAFE_WAY,
  });

const wouldLoseVariables = (): AppError =>
  new AppError('DDB-UNENCRYPTED', {
    en: 'This query session began while no SSH tunnel was available. Start a new session to try again.',
    zh: '该查询会话建立时无法使用 SSH 隧道，请新建会话后重试。',
  });

async function openTunnel(
  { link }: MovableSession,
  privacy: Privacy,
  isOptional: boolean,
): Promise<Link | AppError> {
  const site = `${link.node.host}:${link.node.port}`;
  const last = failures().get(site);
  if (isOptional && last && performance.now() - last.at < RETRY_MS) return last.error;
  const timeoutMs = isOptional ? OPTIONAL_MS : TUNNEL_MS;
  try {
    const made = await connect(link.node, TUNNEL_MS, undefined, await privacy.openTunnel(timeoutMs));
    if (!made.ok) throw made.error;
    failures().delete(site);
    return made.connection;
  } catch (caught) {
    const error = toAppError(caught);
    failures().set(site, { at: performance.now(), error });
    return error;
  }
}

/** Returns why there is no tunnel, if so. Throws if another node responds in the tunnel, or `prepare` fails on it. */
export function moveToTunnel(
  session: MovableSession,
  privacy: Privacy,
  isOptional: boolean,
  prepare?: (next: MovableSession) => Promise<void>,
): Promise<AppError | undefined> {
  const move = async (): Promise<AppError | undefined> => {
    if (isPrivate(session.link)) return undefined;
    if (session.hasUserState) return wouldLoseVariables();
    const link = await openTunnel(session, privacy, isOptional);
    if (!('dial' in link)) return link;
    await session.moveTo(link, prepare);
    return undefined;
  };
  const own = moves.get(session)?.then(move, move) ?? move();
  moves.set(session, own);
  return own;
}

/** Makes the session fit for a request, as the same user. Throws DDB-UNENCRYPTED if a secret would be readable. */
export async function protect(session: MovableSession, secrecy: Secrecy): Promise<void> {
  if (secrecy === 'none' || isPrivate(session.link) || !session.open) return;
  const privacy = (await policyOf(session.link.node))?.privacy;
  if (!privacy) return;
  const isOptional = secrecy === 'possible' || (await privacy.allowsPlain());
  const failure = await moveToTunnel(session, privacy, isOptional, async (next) => {
    if (session.signedIn) await next.login(session.user, session.signedIn.password);
    session.isDiverted = true;
  });
  if (failure && !isOptional) throw noSafeWay(session, failure);
}
