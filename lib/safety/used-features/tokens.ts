// DolphinDB's access tokens live only in the controllers' metadata. See https://docs.dolphindb.cn/en/Functions/c/createAccessToken.html

import { type CannotTell, isCannotTell } from '@/lib/core/findings/cannot-tell';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { joinTexts, type Remedy, type Text, targetsOf } from '@/lib/core/text';
import type { AccessToken } from '@/lib/protocols/dolphindb/access-tokens';
import { ACCESS_TOKENS } from '@/lib/protocols/dolphindb/account-capabilities';
import { hasArrived } from '@/lib/protocols/dolphindb/releases';
import { type Check, listed } from './check';

const mayHaveTokens = (version: string | undefined): boolean =>
  version !== undefined && hasArrived(version, ACCESS_TOKENS);

const linesOf = (tokens: AccessToken[]): string =>
  listed(tokens.map(({ user, id, status }) => `${user}: ${id} (${status})`));

const createAgain: Text = {
  en: 'Afterwards, create new tokens with createAccessToken, and give them to the applications that used the old ones.',
  zh: '完成后请用 createAccessToken 重新创建令牌，并更新到使用旧令牌的应用中。',
};

/** Before new controllers take over. */
export const tokensLeftBehind: Check = async ({ change, version }, usage) => {
  if (!change?.ha || (version && !mayHaveTokens(version))) return [];
  const all = await usage.tokens();
  if (isCannotTell(all))
    return mayHaveTokens(version)
      ? [
          finding.warning('SETUP-HA-TOKENS-UNKNOWN', {
            en: `Deck could not list the access tokens. ${all.because.en} Any that exist will stop working, because DolphinDB cannot copy them to new controllers.`,
            zh: `Deck 无法列出访问令牌。${all.because.zh}DolphinDB 无法将令牌复制到新控制节点，已有的令牌都将失效。`,
            seen: all.seen,
            accept: 'read',
            remedy: createAgain,
          }),
        ]
      : [];
  const tokens = all.filter(({ usable }) => usable);
  if (tokens.length === 0) return [];
  if (change.rehearsal)
    return [
      finding.info('SETUP-HA-TOKENS-REHEARSAL', {
        en: 'These access tokens do not work while the rehearsal’s controllers run. They work again afterwards, but a real switch to high availability ends them permanently.',
        zh: '演练用的控制节点运行期间，以下访问令牌无法使用。演练结束后即可恢复，但正式启用高可用后它们将永久失效。',
        seen: linesOf(tokens),
        remedy: {
          en: 'Pause the applications that use them until the rehearsal has ended.',
          zh: '演练结束前，请暂停使用这些令牌的应用。',
        },
      }),
    ];
  return [
    finding.warning('SETUP-HA-TOKENS', {
      en: 'These access tokens will stop working, because DolphinDB cannot copy them to the new controllers. Applications that sign in with them will be rejected.',
      zh: 'DolphinDB 无法将访问令牌复制到新控制节点，以下令牌将失效，使用它们登录的应用会被拒绝。',
      seen: linesOf(tokens),
      covers: tokens.map(({ id }) => id),
      accept: 'read',
      remedy: createAgain,
    }),
  ];
};

/** The lost controller cannot be asked, so this is only a note. */
export const tokensOfLostController: Check = ({ version }) =>
  mayHaveTokens(version)
    ? [
        finding.warning('RECOVERY-TOKENS', {
          en: 'If the cluster uses access tokens, they return to their state in the metadata backup: newer ones stop working, and ones revoked since then work again. At the end of the run, Deck revokes those that were revoked through Deck. Without a metadata backup, all are lost.',
          zh: '若集群使用了访问令牌，它们将回到元数据备份时的状态：此后创建的会失效，此后撤销的会重新生效。任务结束时，Deck 会再次撤销其中通过 Deck 撤销的令牌。没有元数据备份时，令牌将全部丢失。',
          remedy: {
            en: 'Afterwards, check them with listAccessTokens. Revoke those that were revoked outside Deck, and create new ones as needed.',
            zh: '完成后请用 listAccessTokens 核对，重新撤销在 Deck 之外撤销的令牌，并按需补建。',
          },
        }),
      ]
    : [];

const putBack: Remedy = {
  en: 'Roll back with the metadata from before the upgrade: clear “Keep the current metadata”, or add “--set keepMetadata=false” to “deck run upgrade-rollback”. That loses all access tokens, and the rows, tables and account changes made since the upgrade began. Its review lists them.',
  zh: '请改用升级前的元数据回退：取消勾选“保留当前元数据”，或为“deck run upgrade-rollback”加上“--set keepMetadata=false”。这会丢失所有访问令牌，以及升级开始以来写入的数据、新建的表和账户变更，具体内容见该回退的预览。',
  targets: ['operation upgrade-rollback keepMetadata=false'],
};

const unknownTokens = (older: string, { because, seen }: CannotTell): Finding =>
  finding.error('ROLLBACK-TOKENS-UNKNOWN', {
    en: `DolphinDB does not allow a return to ${older} with metadata that has held access tokens, and Deck could not check for them. ${because.en}`,
    zh: `元数据中存在过访问令牌时，DolphinDB 不允许回退到 ${older}，而 Deck 未能检查是否存在令牌。${because.zh}`,
    seen,
    accept: 'word',
    remedy: {
      en: `Start the controllers and review again, or confirm this if nobody has called createAccessToken. If anyone has: ${putBack.en}`,
      zh: `请启动控制节点后重新检查；若无人调用过 createAccessToken，可直接确认。若有人调用过：${putBack.zh}`,
      ...targetsOf(putBack),
    },
  });

/** Before a rollback below the first version with tokens. Revoking them is not enough. */
export const tokensInKeptMetadata: Check = async ({ keepsMetadata }, usage) => {
  if (!keepsMetadata || mayHaveTokens(keepsMetadata.older) || !mayHaveTokens(keepsMetadata.newer)) return [];
  const { older } = keepsMetadata;
  const tokens = await usage.tokens();
  if (isCannotTell(tokens)) return [unknownTokens(older, tokens)];
  if (tokens.length === 0) return [];
  const other: Remedy = tokens.some(({ user }) => user === 'admin')
    ? {
        en: 'There is no way to keep the metadata, because admin has had a token.',
        zh: '由于 admin 曾持有令牌，无法保留当前元数据。',
      }
    : {
        en: 'To keep the data instead, first delete the listed users on the Data → Accounts page, and create those that you still need after the rollback.',
        zh: '如需保留数据，请先在“数据 → 账户”页删除所列用户，回退后再重新创建仍需要的用户。',
        targets: ['page accounts'],
      };
  return [
    finding.error('ROLLBACK-TOKENS', {
      en: `This rollback cannot keep the current metadata. DolphinDB does not allow a return to ${older} with metadata that has held access tokens, even revoked ones.`,
      zh: `本次回退不能保留当前元数据：元数据中存在过访问令牌（即使已撤销）时，DolphinDB 不允许回退到 ${older}。`,
      seen: linesOf(tokens),
      remedy: joinTexts(putBack, other),
    }),
  ];
};
