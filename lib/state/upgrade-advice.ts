// An unfinished upgrade blocks most operations, so the usual remedy of an error may be one that Deck refuses.
import { isUnexpected } from '@/lib/core/errors/errors';
import { type Page, partsOf, type RemedyTarget } from '@/lib/core/remedies/target';
import { joinTexts, type Remedy, type Text } from '@/lib/core/text';
import { rowOf } from './operation-table';

export type Direction = 'upgrade' | 'rollback';

/** Failed starts that are fixed with other settings, plugins or nodes, or another package. */
const NEEDS_CHANGE = new Set([
  'START-AGENT-UNKNOWN',
  'START-ALIAS-MACRO',
  'START-BAD-VALUE',
  'START-CACHE-ENGINE',
  'START-FUNCTION-CLASH',
  'START-KILLED',
  'START-NODES-FILE',
  'START-NODES-FILE-EMPTY',
  'START-OUT-OF-MEMORY',
  'START-PLUGIN-BUILD',
  'START-PLUGIN-LOAD',
  'START-UNKNOWN-KEY',
  'START-WRONG-ARCHITECTURE',
]);

/** Failed starts that point at the new version itself. The backup has the files from before it ran. */
const OF_VERSION = new Set([
  'START-CONTROLLER-FAILED',
  'START-CRASHED',
  'START-DATA-NODE-FAILED',
  'START-EXITED',
  'START-JOBS-DAMAGED',
  'START-KEYS-DAMAGED',
  'START-RAFT-DAMAGED',
  'START-REDO-DAMAGED',
]);

/** True if a retry of an upgrade would probably fail with this code again. */
export const needsRollback = (code = ''): boolean => NEEDS_CHANGE.has(code) || OF_VERSION.has(code);

const BLOCKED_PAGES: string[] = [
  'config',
  'drift',
  'plugins',
  'replicas',
  'revisions',
  'scaling',
] satisfies Page[];

function isBlocked(target: RemedyTarget, direction: Direction): boolean {
  const { kind, name } = partsOf(target);
  if (kind === 'page') return BLOCKED_PAGES.includes(name);
  return kind === 'operation' && name !== 'licence' && !rowOf(name).during.includes(direction);
}

/**
 * Codes whose remedies start no node and change nothing that an upgrade blocks. Leaving one out only adds a sentence
 * that is true of every unfinished upgrade.
 */
const NEVER_BLOCKED = new Set(
  `BACKUP-BUSY BACKUP-COPY BACKUP-DAMAGED BACKUP-GONE BACKUP-INSIDE BACKUP-METADATA-WRONG BACKUP-NO-COPY
  BACKUP-NO-SPACE BACKUP-ODD-FILE
  CONTAINER-PLACE CONTAINER-UNREADABLE DATABASE-BUSY DATABASE-UNREACHABLE DECK-DISK-FULL
  DDB-AUTH DDB-CANCELLED DDB-CERTIFICATE DDB-CLOSED DDB-ERROR DDB-NO-PRIVILEGE DDB-NOT-READY DDB-TIMEOUT
  DDB-TOO-LARGE DDB-UNKNOWN-FUNCTION
  ROLLBACK-PROGRAMS ROLLING-LEADER ROLLING-UNCHECKED RUN-CANCELLED RUN-HELD-BY-FREEZE RUN-INTERRUPTED
  RUN-DECK-FAULT RUN-SHUTDOWN RUN-STEP-DEADLINE
  SSH-AUTH SSH-CANCELLED SSH-COMMAND SSH-FILE SSH-HASH SSH-HOST-KEY-CHANGED SSH-HOST-KEY-UNKNOWN SSH-LOST
  SSH-NO-SESSION SSH-NO-SPACE SSH-NO-SUDO SSH-SUDO-PASSWORD SSH-TIMEOUT SSH-UNREACHABLE
  START-DATA-NODE-FAILED START-KEYS-GONE START-KEYS-MISSING START-LIBRARY-GONE START-LIBRARY-MISSING
  START-LICENCE START-LICENCE-EXPIRED START-LICENCE-FINGERPRINT START-LICENCE-INVALID START-LICENCE-VERSION
  START-NO-PROCESS START-NO-SPACE START-NODES-FILE START-NOT-EXECUTABLE START-OTHER-BINARY START-STOPPED
  START-WRONG-ARCHITECTURE
  STOP-RESTARTED STOP-STILL-RUNNING STOP-UNIDENTIFIED
  UPGRADE-BAD-PACKAGE UPGRADE-CHANGED UPGRADE-HOST-AWAY UPGRADE-IMAGE UPGRADE-INCOMPLETE UPGRADE-LINK-CLOSED
  UPGRADE-NO-SPACE UPGRADE-NOT-STAGED UPGRADE-PROBE UPGRADE-PROGRAMS UPGRADE-RUNTIME UPGRADE-SCRIPT-BUSY
  UPGRADE-SCRIPT-DATA UPGRADE-SCRIPT-DOWNLOAD UPGRADE-SCRIPT-FAILED UPGRADE-SCRIPT-LINKS
  UPGRADE-SCRIPT-NOT-THERE UPGRADE-SCRIPT-PACKAGE UPGRADE-SCRIPT-PROMPT UPGRADE-SCRIPT-UNKNOWN
  UPGRADE-SCRIPT-UNPROVEN UPGRADE-VARIANT UPGRADE-WRITE`.split(/\s+/),
);

const rollBack: Remedy = {
  en: 'Roll back on the Maintenance → Upgrade page.',
  zh: '请在“运维 → 升级”页回退。',
  targets: ['operation upgrade-rollback'],
};

const changeLater: Text = {
  en: 'Deck changes no settings, plugins or packages during an upgrade. After the rollback, that page says what to change before you upgrade again. If you can fix the cause on the host, do that and resume instead.',
  zh: '升级期间，Deck 不会更改配置、插件或安装包。回退后，该页会说明再次升级前需要修改的内容。若能直接在主机上排除原因，也可在排除后继续任务。',
};

const lookLater: Text = {
  en: 'Resuming would probably fail in the same way. After the rollback, that page says what to check before you upgrade again.',
  zh: '继续任务很可能再次失败。回退后，该页会说明再次升级前需要检查的内容。',
};

const ORDER: Record<Direction, Remedy> = {
  upgrade: {
    en: 'The upgrade is unfinished, so start nodes by continuing it. To change settings, plugins, nodes or replicas in Deck, roll back first.',
    zh: '升级尚未完成，请通过继续升级来启动节点。如需在 Deck 中更改配置、插件、节点或副本，请先回退。',
    targets: ['operation continue-upgrade', 'operation upgrade-rollback'],
  },
  rollback: {
    en: 'The rollback is unfinished, so start nodes by continuing it. If it needs other settings or plugins, close the upgrade without rollback, then change them in Deck.',
    zh: '回退尚未完成，请通过继续回退来启动节点。若必须先更改配置或插件，请强制结束升级，再在 Deck 中更改。',
    targets: ['page upgrade'],
  },
};

/** A remedy may pass through `withOrder` twice: as an outage's, and then as a next step's. */
type OrderedRemedy = Remedy & { orderedFor?: Direction };

/** Says what must come first, unless the remedy can be followed while an upgrade or its rollback is unfinished. */
export function withOrder(direction: Direction, remedy: OrderedRemedy, code = ''): OrderedRemedy {
  const { targets = [], orderedFor } = remedy;
  if (orderedFor === direction) return remedy;
  const allowed = targets.filter((target) => !isBlocked(target, direction));
  const isFree = targets.includes('page upgrade') || NEVER_BLOCKED.has(code) || isUnexpected(code);
  const fits = isFree && allowed.length === targets.length;
  const text = fits ? remedy : joinTexts(ORDER[direction], { ...remedy, targets: allowed });
  return { ...text, orderedFor: direction };
}

/** Returns the remedy for a failed run of an unfinished upgrade or rollback. */
export function remedyDuring(direction: Direction, remedy: Remedy, code = ''): Remedy {
  return direction === 'upgrade' && needsRollback(code)
    ? joinTexts(rollBack, NEEDS_CHANGE.has(code) ? changeLater : lookLater)
    : withOrder(direction, remedy, code);
}
