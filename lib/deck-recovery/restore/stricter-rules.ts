import { isDeepStrictEqual } from 'node:util';
import type { ChangeRules, FreezeException } from '@/lib/change-control/policy-schema';
import type { Text } from '@/lib/core/text';
import { convertFreezes } from './convert-freezes';

/** The limits of `ChangeRules`. */
const MAX_WINDOWS = 20;
const MAX_EXCEPTIONS = 200;

/** Of two freezes that differ only in that, the one that holds runs stays. */
const distinct = <T extends { holdsRuns?: boolean | undefined }>(items: T[]): T[] =>
  items
    .filter(
      (item) =>
        item.holdsRuns || !items.some((other) => isDeepStrictEqual(other, { ...item, holdsRuns: true })),
    )
    .filter((item, index, all) => all.findIndex((other) => isDeepStrictEqual(other, item)) === index);

const freezesAnything = ({ windows, exceptions }: ChangeRules): boolean =>
  windows.length > 0 || exceptions.some(({ kind }) => kind === 'frozen');

/** An open day stays open only if the other rules do not freeze it. */
const holdsIn = (other: ChangeRules, { kind, from, to }: FreezeException): boolean =>
  kind === 'frozen' ||
  other.windows.length === 0 ||
  other.exceptions.some((each) => each.kind === 'open' && each.from <= from && to <= each.to);

/** Names every field, so that a new one does not compile until it is merged too. */
function combine(backup: ChangeRules, later: ChangeRules, now: number): Required<ChangeRules> {
  const restored = freezesAnything(later) ? convertFreezes(backup, later, now) : backup;
  const exceptions = [
    ...later.exceptions.filter((each) => holdsIn(restored, each)),
    ...restored.exceptions.filter((each) => holdsIn(later, each)),
  ];
  return {
    timeZone: restored.timeZone,
    approval: restored.approval || later.approval,
    lockDirect: restored.lockDirect || later.lockDirect,
    windows: distinct([...later.windows, ...restored.windows]),
    exceptions: distinct(exceptions),
  };
}

/** Returns rules that hold back whatever either set does, in the later time zone. */
export function stricterRules(restored: ChangeRules, later: ChangeRules, now = Date.now()): ChangeRules {
  const rules = combine(restored, later, now);
  return {
    ...rules,
    windows: rules.windows.slice(0, MAX_WINDOWS),
    exceptions: rules.exceptions.slice(0, MAX_EXCEPTIONS),
  };
}

/** Returns what an administrator must check in the result of `stricterRules`. */
export function mergeWarnings(cluster: string, restored: ChangeRules, later: ChangeRules): Text[] {
  const { timeZone, windows, exceptions } = combine(restored, later, Date.now());
  const warnings: Text[] = [];
  if (timeZone !== restored.timeZone && freezesAnything(restored))
    warnings.push({
      en: `The time zone of the freezes on ${cluster} changed from ${restored.timeZone} to ${timeZone} after the backup. Freezes that only the backup has were converted, and may now last longer. The others follow ${timeZone}. Check them under Change control.`,
      zh: `${cluster} 冻结时段的时区在备份之后从 ${restored.timeZone} 改为 ${timeZone}。仅存在于备份中的冻结时段已换算，可能有所延长；其余时段按 ${timeZone} 计算。请在“运维 → 变更管控”页核对。`,
    });
  if (windows.length > MAX_WINDOWS || exceptions.length > MAX_EXCEPTIONS)
    warnings.push({
      en: `${cluster} can have at most ${MAX_WINDOWS} freeze windows and ${MAX_EXCEPTIONS} exceptions, so some of the backup’s were left out. Check them under Change control.`,
      zh: `${cluster} 最多可设置 ${MAX_WINDOWS} 个冻结时段和 ${MAX_EXCEPTIONS} 个例外，备份中的部分条目未能保留。请在“运维 → 变更管控”页核对。`,
    });
  return warnings;
}

/** Returns whether two sets of rules differ in more than the order of their lists. */
export function rulesDiffer(a: ChangeRules, b: ChangeRules): boolean {
  const sorted = ({ windows, exceptions, ...rest }: ChangeRules) => ({
    ...rest,
    lists: new Set([...windows, ...exceptions].map((each) => JSON.stringify(each))),
  });
  return !isDeepStrictEqual(sorted(a), sorted(b));
}
