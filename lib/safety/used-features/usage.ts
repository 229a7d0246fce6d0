// Finds out which features a cluster uses. Only tokens and catalogs cost a call, and only if a check asks for them.
import 'server-only';
import { askControllers, onLeaderInRun } from '@/lib/cluster/installations/sessions/controllers';
import { controllersOf } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { asCannotTell } from '@/lib/core/errors/errors';
import type { CannotTell } from '@/lib/core/findings/cannot-tell';
import { type AccessToken, accessTokens } from '@/lib/protocols/dolphindb/access-tokens';
import type { CatalogSchema } from '@/lib/protocols/dolphindb/accounts';
import { catalogNames } from '@/lib/protocols/dolphindb/catalogs';
import type { CallOptions, DdbSession } from '@/lib/protocols/dolphindb/session';
import type { ActionContext } from '@/lib/runs/action';

const ASK_MS = 10_000;

export interface Usage {
  /** Revoked and expired ones too. */
  tokens(): Promise<AccessToken[] | CannotTell>;
  catalogs(): Promise<CatalogSchema[] | CannotTell>;
}

const noLeader: CannotTell = {
  because: {
    en: 'No controller that Deck knows responds as the leader.',
    zh: 'Deck 已知的控制节点中，没有以 leader 身份响应的。',
  },
};
const refused: CannotTell = {
  because: { en: 'DolphinDB refused to list them.', zh: 'DolphinDB 拒绝了列举请求。' },
};

/** Each question is asked at most once. */
export function usageOf(ctx: ActionContext, cluster: ResolvedCluster): Usage {
  const controllers = controllersOf(cluster);
  function once<T>(read: (session: DdbSession, options: CallOptions) => Promise<T | undefined>) {
    let answer: Promise<T | CannotTell> | undefined;
    const ask = async (): Promise<T | CannotTell> => {
      // A stopped cluster would otherwise cost the wait for an election.
      if (!(await askControllers(controllers)).leader) return noLeader;
      const options = { timeoutMs: ASK_MS, signal: ctx.signal };
      return (
        (await onLeaderInRun(ctx, cluster.id, controllers, (session) => read(session, options))) ?? refused
      );
    };
    return (): Promise<T | CannotTell> => {
      answer ??= ask().catch((error: unknown) => {
        ctx.signal.throwIfAborted();
        return asCannotTell(error);
      });
      return answer;
    };
  }
  return {
    tokens: once((session, options) => accessTokens(session, undefined, options)),
    catalogs: once(catalogNames),
  };
}
