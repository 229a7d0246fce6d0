import type { Locale, Text } from '@/lib/core/text';
import { allActions } from '@/lib/registry/actions';
import { type Kind, operations } from '@/lib/registry/kinds';
import type { Impact } from '@/lib/runs/action';
import { laneOf, type OperationRow, rowOf, type UnfinishedKind } from '@/lib/state/operation-table';
import { code, table } from './markdown';
import { operationNotes } from './operation-notes';

type Column = [title: Text, cell: (kind: Kind) => Text];

const yesIf = (holds: boolean | undefined): Text =>
  holds ? { en: 'Yes', zh: '是' } : { en: 'No', zh: '否' };

function usualImpact(kind: Kind): Impact {
  const action = allActions.find(({ name }) => name === operationNotes[kind]?.action);
  if (!action) throw new Error(`Name an action of ${kind} in lib/testing/manual/operation-notes.ts`);
  return action.impact;
}

function heldBack(kind: Kind, impacts: Impact[]): Text {
  if (impacts.includes(usualImpact(kind))) return yesIf(true);
  return operationNotes[kind].disruptiveIf ?? yesIf(false);
}

const CONTROL: Column[] = [
  [{ en: 'What it does', zh: '作用' }, (kind) => operations[kind].help.summary],
  [{ en: 'Blocked by a freeze', zh: '冻结期内禁止' }, (kind) => heldBack(kind, ['disruptive'])],
  [{ en: 'Needs approval', zh: '需要审批' }, (kind) => heldBack(kind, ['disruptive', 'change'])],
];

const during = (title: Text, ...states: UnfinishedKind[]): Column => [
  title,
  (kind) => {
    const answers = new Set(states.map((state) => rowOf(kind).during.includes(state)));
    if (answers.size > 1) throw new Error(`${states.join(' and ')} differ for ${kind}: give each a column`);
    return yesIf(answers.has(true));
  },
];

const UNFINISHED: Column[] = [
  during({ en: 'Upgrade not finalized', zh: '升级待确认' }, 'open-upgrade'),
  during({ en: 'Unfinished upgrade', zh: '升级未完成' }, 'upgrade', 'rollback'),
  during({ en: 'Unfinished node change', zh: '节点变更未完成' }, 'node-change', 'rehearsal'),
  during({ en: 'Unfinished restore', zh: '恢复未完成' }, 'restore'),
  during({ en: 'Destroyed', zh: '已销毁' }, 'destroy'),
];

const UNREACHABLE: Record<OperationRow['unreachableHost'], Text> = {
  needs: { en: 'Blocked', zh: '禁止执行' },
  skips: { en: 'Skips the host', zh: '跳过该主机' },
  tolerates: { en: 'The review decides', zh: '视检查结果而定' },
};

function standalone(kind: Kind): Text {
  const { layout } = rowOf(kind);
  return layout === 'moveToCluster' ? { en: 'Standalone only', zh: '仅限单节点' } : yesIf(!layout);
}

const NEEDS: Column[] = [
  [
    { en: 'If a host is unreachable', zh: '主机不可达时' },
    (kind) => UNREACHABLE[rowOf(kind).unreachableHost],
  ],
  [{ en: 'Always needs a leader', zh: '始终需要 Leader' }, (kind) => yesIf(rowOf(kind).needsLeader)],
  [{ en: 'On a standalone server', zh: '支持单节点' }, standalone],
  [
    { en: 'In containers', zh: '支持容器' },
    (kind) => yesIf(!rowOf(kind).noContainers && !operationNotes[kind].noContainers),
  ],
];

/** Returns the tables and lists of operations, by their placeholders in the page's template. */
export function operationTables(locale: Locale): Record<string, string> {
  const kinds = Object.keys(operations).sort() as Kind[];
  const tableOf = (columns: Column[]): string =>
    table(
      [{ en: 'Operation', zh: '操作' }[locale], ...columns.map(([title]) => title[locale])],
      kinds.map((kind) => [code(kind), ...columns.map(([, cell]) => cell(kind)[locale])]),
    );
  const listOf = (includes: (kind: Kind) => boolean): string =>
    kinds.filter(includes).map(code).join({ en: ', ', zh: '、' }[locale]);
  return {
    control: tableOf(CONTROL),
    unfinished: tableOf(UNFINISHED),
    needs: tableOf(NEEDS),
    background: listOf((kind) => laneOf(kind) === 'background'),
    urgent: listOf((kind) => laneOf(kind) === 'urgent'),
    auxiliary: listOf((kind) => laneOf(kind) === 'auxiliary'),
  };
}
