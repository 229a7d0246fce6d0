import { deckCommand } from '@/lib/core/commands/deck-command';
import { type CheckName, waivableChecks } from '@/lib/core/findings/cannot-tell';
import type { Text } from '@/lib/core/text';

export function waiveLine(check: string, cluster = 'CLUSTER'): Text {
  const command = deckCommand.waive(cluster, check);
  return {
    en: `An administrator can waive this check for this DolphinDB version: ${command}`,
    zh: `管理员可以针对此 DolphinDB 版本豁免这项检查：${command}`,
  };
}

/** Empty for a check that only a newer Deck knows. */
export function givesUpLines(check: string): Text[] {
  const givesUp: Text | undefined = waivableChecks[check as CheckName]?.givesUp;
  return givesUp ? [{ en: `Without this check: ${givesUp.en}`, zh: `缺少此项检查时：${givesUp.zh}` }] : [];
}
