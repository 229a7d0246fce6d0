import type { GroupKey } from '@/lib/cluster/revisions/documents';
import { entriesIn } from '@/lib/core/config/edit';
import { AppError } from '@/lib/core/errors/errors';
import { joinTexts, type Text } from '@/lib/core/text';
import { type DdbError, isDdbError } from '@/lib/protocols/dolphindb/errors';
import { reasonIn } from '@/lib/protocols/dolphindb/server-faults';

/** Returns whether a controller rejected the call, as opposed to not responding. */
export const isRefusal = (error: unknown): error is DdbError =>
  isDdbError(error, 'DDB-ERROR', 'DDB-NO-PRIVILEGE', 'DDB-UNKNOWN-FUNCTION');

const CORRECT_IT: Text = {
  en: 'Correct the line or setting named in DolphinDB’s error message, then apply the change again.',
  zh: '请修正 DolphinDB 报错中指出的行或参数，然后重新应用修改。',
};

/** Nothing but the leader can change the Raft group's files. */
export const THROUGH_ANOTHER_LEADER: Text = {
  en: 'If the leader keeps reporting an error, restart it so that another controller leads, and try again. If they all report it, send the error to DolphinDB’s support: editing the files on disk has no effect. Meanwhile, “Set now only” changes the values that need no restart.',
  zh: '若 leader 持续报错，请将其重启，由其他控制节点接任后再试。若所有控制节点都报错，请将报错信息发给 DolphinDB 技术支持：直接修改磁盘上的文件不会生效。在此期间，无需重启的参数可用“仅立即设置”修改。',
};

const AT_THE_NEXT_START: Text = {
  en: 'If the controller keeps reporting an error, stop the cluster, apply the change without a restart, and start the cluster. The controller reads the file when it starts.',
  zh: '若控制节点持续报错，请先停止集群，应用修改（不选择重启），再启动集群。控制节点启动时会读取该文件。',
};

const FIX_THE_CAUSE: Text = {
  en: 'The error names no setting. If it names a fault, such as a full disk, fix that and resume the run.',
  zh: '报错未指出任何参数。若报错指出了故障（如磁盘已满），请排除后继续执行该任务。',
};

interface Refused {
  key: GroupKey;
  text: string;
  cause: DdbError;
  ha: boolean;
  /** Deck had to put the previous content back. */
  isRestored: boolean;
}

function remedyOf({ key, text, cause, ha }: Refused, seen: string): Text {
  if (cause.code === 'DDB-NO-PRIVILEGE' && cause.detail.remedy) return cause.detail.remedy;
  const words = new Set(reasonIn(seen).toLowerCase().match(/\w+/g));
  const isNamed = entriesIn(key, text).some((entry) =>
    words.has(/\w*$/.exec(entry.key.toLowerCase())?.[0] ?? ''),
  );
  return isNamed ? CORRECT_IT : joinTexts(FIX_THE_CAUSE, ha ? THROUGH_ANOTHER_LEADER : AT_THE_NEXT_START);
}

/** Returns the error for a change that a controller did not take. The old content is still in effect. */
export function refusedConfig(refused: Refused): AppError {
  const { key, cause, ha, isRestored } = refused;
  const seen = cause.detail.seen ?? cause.text.en;
  const outcome = isRestored
    ? { en: 'Deck restored the file’s previous content.', zh: 'Deck 已恢复该文件的原内容。' }
    : { en: 'Nothing was saved.', zh: '未保存任何内容。' };
  return new AppError('CONFIG-REFUSED', {
    en: `The ${ha ? 'leader ' : ''}controller rejected the change to ${key}. ${outcome.en}`,
    zh: `${ha ? 'leader ' : '控制节点'}拒绝了对 ${key} 的修改，${outcome.zh}`,
    seen,
    remedy: remedyOf(refused, seen),
    cause,
  });
}
