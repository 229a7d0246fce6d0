import 'server-only';
import type { RoleName } from '@/lib/core/access/roles';
import { AppError } from '@/lib/core/errors/errors';
import { type CheckName, cannotTellSentence, waivableChecks } from '@/lib/core/findings/cannot-tell';
import { joinTexts, type Text } from '@/lib/core/text';
import type { BackupSettings } from '@/lib/operations/metadata-backup/schemas';
import {
  backupSettings,
  shownBackupSettings,
  storeBackupSettings,
} from '@/lib/operations/metadata-backup/settings';
import type { Actor } from '@/lib/platform/audit/write';
import type { Tx } from '@/lib/platform/db/client';
import { serverVersionOf } from '@/lib/runs/waivers';
import { listTargetNames } from '@/lib/table-backups/offsite-storage/targets';
import { hasDropPin, pinReason } from '@/lib/table-backups/restore-points/pin-note';
import { pinOf, storePin } from '@/lib/table-backups/restore-points/pins';
import {
  fieldsOf,
  invalidPolicy,
  type PolicyFields,
  removePolicy,
  shownPolicy,
  storePolicy,
} from '@/lib/table-backups/restore-points/policy-store';
import type { Policy } from '@/lib/table-backups/restore-points/store';
import { withKeptHolds } from './kept-holds';
import { ChangeRules, type SaveRulesInput, type UnlockInput } from './policy-schema';
import { rulesOf } from './rules';
import { storeRules, storeUnlock } from './store-rules';
import { removeWaivers, storeWaiver } from './store-waivers';
import { heldBackups, weakerPolicy, weakerRules, weakerSchedule } from './weakening';
import { savedRules } from './words';

interface Inputs {
  'change-rules': SaveRulesInput;
  unlock: UnlockInput;
  'backup-policy': { clusterId: string; policyId: string; policy: PolicyFields };
  'delete-backup-policy': { clusterId: string; policyId: string };
  pin: { clusterId: string; pointId: string; pinned: boolean; reason?: string | undefined };
  'backup-schedule': { clusterId: string; settings: BackupSettings };
  waiver: { clusterId: string; check: CheckName };
  'revoke-waiver': Inputs['waiver'] & { version?: string | undefined };
}

/** A change to a setting that protects a cluster. Stored requests hold these names and inputs. */
export type SettingIntent<K extends keyof Inputs = keyof Inputs> = {
  [P in K]: { kind: P; input: Inputs[P] };
}[K];

/** A change to a setting, compared with what is stored now. */
export interface SettingChange {
  title: Text;
  /** The role that the requester needs. */
  role: RoleName;
  /** Set if `role` depends on what is stored, so that the caller cannot check it. It is thrown to any other role. */
  forbidden?: AppError | undefined;
  /** What the change replaces. A request is void once this differs. */
  current: unknown;
  /** `current` with what the requests of earlier versions did not compare. */
  exactly?: unknown;
  /** How it protects less. Empty if it needs no approval. */
  weakens: Text[];
  /** The whole setting, for the approver. Needed if it can weaken. */
  shown?: { before: unknown; after: unknown };
  /** The new values, as the API lists them. */
  values?: object;
  note?: string;
  apply(actor: Actor): Promise<unknown>;
}

/** Throws BACKUP-POLICY-INVALID if the name is taken, or the cluster may not use the off-site target. */
export async function requireStorable(
  tx: Tx,
  { clusterId, policyId = '', policy }: { clusterId: string; policyId?: string; policy: PolicyFields },
): Promise<void> {
  const targets = await listTargetNames(clusterId, tx);
  if (policy.offsiteTargetId && !targets.some(({ id }) => id === policy.offsiteTargetId))
    throw invalidPolicy({
      offsiteTargetId: {
        en: 'This off-site target no longer exists, or this cluster may not use it.',
        zh: '该异地存储目标已不存在，或本集群无权使用。',
      },
    });
  if (await tx.backupPolicy.count({ where: { clusterId, name: policy.name, id: { not: policyId } } }))
    throw invalidPolicy({ name: { en: 'Another policy has this name.', zh: '已有同名的策略。' } });
}

const findPolicy = async (tx: Tx, { clusterId, policyId }: Inputs['delete-backup-policy']) =>
  (await tx.backupPolicy.findFirstOrThrow({ where: { id: policyId, clusterId } })) as Policy;

const settings: { [K in keyof Inputs]: (tx: Tx, input: Inputs[K]) => Promise<SettingChange> } = {
  async 'change-rules'(tx, { clusterId, ...given }) {
    const { saved: _saved, unlockedUntil: _until, ...current } = await rulesOf(clusterId, tx);
    const rules = withKeptHolds(ChangeRules.parse(given), current);
    const scheduled = await tx.backupPolicy.count({
      where: { clusterId, enabled: true, cron: { not: null } },
    });
    const held = scheduled > 0 ? heldBackups(current, rules, Date.now()) : [];
    return {
      title: { en: 'Loosen change control', zh: '放宽变更管控' },
      role: 'administrator',
      current,
      weakens: [...weakerRules(current, rules, Date.now()), ...held],
      shown: { before: savedRules(current), after: savedRules(rules) },
      apply: (actor) => storeRules(tx, clusterId, rules, actor),
    };
  },
  async unlock(tx, input) {
    const unlocked = {
      en: 'For one hour after the approval, users can run Query scripts, change DolphinDB accounts, close sessions and fix hosts without a review.',
      zh: '批准后的一小时内，用户无需预览即可执行查询脚本、修改 DolphinDB 账户、关闭会话和修复主机。',
    };
    return {
      title: { en: 'Unlock direct changes for one hour', zh: '解锁直接变更一小时' },
      role: 'administrator',
      current: null,
      weakens: input.reason ? [unlocked] : [],
      shown: { before: { lockDirect: true }, after: { lockDirect: false } },
      note: input.reason ?? '',
      apply: (actor) => storeUnlock(tx, input, actor),
    };
  },
  async 'backup-policy'(tx, input) {
    const before = await findPolicy(tx, input);
    await requireStorable(tx, input);
    return {
      title: { en: `Change backup policy ${before.name}`, zh: `修改备份策略 ${before.name}` },
      role: 'administrator',
      current: fieldsOf(before),
      weakens: weakerPolicy(fieldsOf(before), input.policy),
      shown: { before: await shownPolicy(tx, fieldsOf(before)), after: await shownPolicy(tx, input.policy) },
      values: input.policy,
      apply: (actor) => storePolicy(tx, { clusterId: input.clusterId, before }, input.policy, actor),
    };
  },
  async 'delete-backup-policy'(tx, input) {
    const policy = await findPolicy(tx, input);
    return {
      title: { en: `Delete backup policy ${policy.name}`, zh: `删除备份策略 ${policy.name}` },
      role: 'administrator',
      current: fieldsOf(policy),
      weakens: [
        {
          en: 'This policy will take no more backups. Its restore points stay.',
          zh: '该策略将不再执行备份，已有的恢复点会保留。',
        },
      ],
      shown: { before: await shownPolicy(tx, fieldsOf(policy)), after: null },
      apply: (actor) => removePolicy(tx, policy, actor),
    };
  },
  async pin(tx, { clusterId, pointId, pinned, reason }) {
    const pin = await pinOf(tx, { id: pointId, clusterId });
    const isGuarded = hasDropPin(pin) && (!pinned || Boolean(reason));
    const forbidden = new AppError(
      'AUTH-FORBIDDEN',
      joinTexts(pinReason(pin), {
        en: 'Only an administrator can remove or change the pin of this restore point.',
        zh: '只有管理员才能解除或修改该恢复点的锁定。',
      }),
    );
    const exposed = {
      en: 'Retention may then delete this restore point.',
      zh: '此后保留策略可能会删除该恢复点。',
    };
    return {
      title: { en: `Unpin restore point ${pointId}`, zh: `解除锁定恢复点 ${pointId}` },
      role: isGuarded ? 'administrator' : 'operator',
      forbidden: isGuarded ? forbidden : undefined,
      current: { pinned: pin.pinned, ...(isGuarded && { drops: pin.pinNote?.drops }) },
      exactly: { pin },
      shown: { before: { pinned: pin.pinned, reason: pinReason(pin) }, after: { pinned, reason } },
      weakens: pin.pinned && !pinned ? [joinTexts(pin.pinNote && pinReason(pin), exposed)] : [],
      apply: (actor) => storePin(tx, pointId, { pinned, reason: pinned ? reason : undefined }, actor),
    };
  },
  async 'backup-schedule'(tx, { clusterId, settings: values }) {
    const current = await backupSettings(clusterId, tx);
    return {
      title: { en: 'Change the schedule of metadata backups', zh: '修改元数据备份计划' },
      role: 'administrator',
      current,
      weakens: weakerSchedule(current, values),
      shown: { before: await shownBackupSettings(tx, current), after: await shownBackupSettings(tx, values) },
      values,
      apply: (actor) => storeBackupSettings(tx, clusterId, values, actor),
    };
  },
  async waiver(tx, { clusterId, check }) {
    const version = await serverVersionOf(clusterId, tx);
    const key = { clusterId, check, version };
    const isWaived = (await tx.checkWaiver.count({ where: key })) > 0;
    return {
      title: { en: `Waive the check “${check}”`, zh: `豁免“${check}”检查` },
      role: 'administrator',
      current: { version, isWaived },
      weakens: isWaived ? [] : [cannotTellSentence(check), waivableChecks[check].givesUp],
      shown: { before: null, after: { check, version } },
      values: { version },
      apply: (actor) => storeWaiver(tx, key, actor),
    };
  },
  'revoke-waiver': async (tx, input) => ({
    title: { en: `Revoke the waiver of the check “${input.check}”`, zh: `撤销“${input.check}”检查的豁免` },
    role: 'administrator',
    current: null,
    weakens: [],
    apply: (actor) => removeWaivers(tx, input, actor),
  }),
};

export const isSetting = (intent: { kind: string }): intent is SettingIntent =>
  Object.hasOwn(settings, intent.kind);

/** Compares a change with the stored setting, in the transaction that will apply it or request it. */
export const examineSetting = <K extends keyof Inputs>(
  tx: Tx,
  { kind, input }: SettingIntent<K>,
): Promise<SettingChange> => settings[kind](tx, input);
