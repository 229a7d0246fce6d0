import { expect, test } from 'vitest';
import { registerDeclaration } from '@/lib/runs/declaration';
import { tableBackup } from '@/lib/table-backups/backup/operation';
import { whoIsInterrupted } from './interrupts';
import type { Outlook } from './outlook';

test('the summary of a table backup says that writes fail during its final stage', () => {
  registerDeclaration(tableBackup);
  const outlook = { plan: { kind: 'table-backup', stages: [{}] }, stops: new Set(), course: {} };
  const { en, zh } = whoIsInterrupted(outlook as unknown as Outlook).interrupts;
  expect(en).toMatch(/final stage blocks writes to the whole database\. A blocked write fails/);
  expect(zh).toMatch(/收尾阶段会阻塞整个数据库的写入。被阻塞的写入会报错/);
});
