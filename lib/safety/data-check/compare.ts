import { inDoubt } from '@/lib/core/findings/cannot-tell-findings';
import { parseToken } from '@/lib/core/findings/consent';
import { asked, type Finding } from '@/lib/core/findings/finding';
import { groupBy } from '@/lib/core/group-by';
import {
  type ChunkCounts,
  databaseOf,
  type SampledChunk,
  totalOf,
} from '@/lib/protocols/dolphindb/chunk-census';
import {
  asWarning,
  catalogueLost,
  chunksLost,
  fewerChunks,
  loginRejected,
  passwordChanged,
  unchecked,
  unreadable,
  withoutReplica,
} from './findings';
import type { Census, Failure, Holdings, Reads, Recount } from './types';

export interface Comparison {
  before: Census;
  now: Recount;
  returned: string[];
  /** All nodes that hold metadata. */
  controllers: string[];
  rewinds: boolean;
  /** No other node stops after this check. */
  isLast: boolean;
  /** The keys of the findings that users accepted for the run. */
  accepted: string[];
}

const byId = (chunks: SampledChunk[] = []): Map<string, SampledChunk> =>
  new Map(chunks.map((chunk) => [chunk.id, chunk]));
const haltIf = (halts: unknown, item: Finding): Finding => (halts ? item : asWarning(item));
const isEmpty = ({ held, listed }: Holdings): boolean => totalOf(held) === 0 && totalOf(listed) > 0;
const lacking = ({ held, listed }: Holdings, name: string): number =>
  Math.max(0, (listed[name] ?? 0) - (held[name] ?? 0));
const shrunk = (was: ChunkCounts, is: ChunkCounts): string[] =>
  Object.keys(was).filter((name) => (is[name] ?? 0) < (was[name] ?? 0));

/** Returns whether a user chose to start one of these nodes, or any node, without its data. */
function isIntended({ accepted }: Comparison, aliases?: string[]): boolean {
  return accepted.map(parseToken).some(({ rule, subject }) => {
    if (rule === 'SETUP-DATA-LOST') return true;
    return (
      ['START-DATA-MISSING', 'START-DATA-STALE'].includes(rule) &&
      (aliases?.includes(subject.at(-1) ?? '') ?? true)
    );
  });
}

/** Returns the databases in which a node lacks or has gone back on chunks that were neither dropped nor moved. */
function lostBy(alias: string, was: Holdings, is: Holdings, now: Recount): string[] {
  const listed = byId(now.listed);
  const kept = byId(now.kept[alias]);
  // A chunk that was being moved had one holder too many.
  const counts = was.sample.map(({ holders }) => holders.length).sort((a, b) => a - b);
  const usual = counts[Math.floor((counts.length - 1) / 2)] ?? 1;
  const isLost = ({ id, version, holders }: SampledChunk): boolean => {
    const wanted = listed.get(id);
    const own = kept.get(id);
    if (!wanted) return false;
    if (own) return own.version < Math.min(version, wanted.version);
    const isElsewhere =
      wanted.holders.length >= usual || wanted.holders.some((each) => !holders.includes(each));
    return wanted.holders.includes(alias) || !isElsewhere;
  };
  return [
    ...was.sample.filter(isLost).map(({ database }) => database),
    ...shrunk(was.held, is.held).filter((name) => lacking(is, name) > lacking(was, name)),
  ];
}

function nodeFindings(it: Comparison, alias: string): Finding[] {
  const was = it.before.nodes[alias];
  const is = it.now.nodes[alias];
  if (!is) return [];
  const lost = was && !it.rewinds ? lostBy(alias, was, is, it.now) : [];
  const absent = it.rewinds || isEmpty(is) ? shrunk(is.listed, is.held) : [];
  if (lost.length + absent.length === 0) return [];
  const isNew = totalOf(is.held) === 0 ? !(was && isEmpty(was)) : was?.atStop && lost.length > 0;
  const item = chunksLost(
    alias,
    [...lost, ...absent],
    was && !it.rewinds ? { ...is.listed, ...was.held } : is.listed,
    is.held,
  );
  return [haltIf(isNew && !isIntended(it, [alias, ...it.controllers]), item)];
}

/** A drop looks like a loss. It is taken for one only if nothing is left, versions went back, or a data node still has the chunks. */
function catalogueFindings(it: Comparison): Finding[] {
  const { catalogue: was } = it.before;
  const { catalogue: is, nodes } = it.now;
  if (!was || !is || it.rewinds || !it.controllers.some((alias) => it.returned.includes(alias))) return [];
  const fewer = shrunk(was.chunks, is.chunks);
  const gone = fewer.filter((name) => !is.chunks[name]);
  const isAllGone = gone.length > 0 && gone.length === Object.keys(was.chunks).length;
  const intended = isIntended(it, it.controllers);
  const doubt = fewer.length > 0 ? [fewerChunks(fewer, was.atStop ? was.chunks : {}, is.chunks)] : [];
  if (!was.atStop) return isAllGone || intended ? doubt : [];
  const listed = byId(it.now.listed);
  // Other controllers have rebuilt the metadata, and their versions cannot be compared.
  const sample = it.controllers.includes(was.leader) ? was.sample : [];
  const onNodes = byId(Object.values(it.now.kept).flat());
  const lost = [
    ...sample
      .filter(({ id, version }) => (listed.get(id)?.version ?? (onNodes.has(id) ? -1 : version)) < version)
      .map(({ database }) => database),
    ...gone.filter((name) => isAllGone || Object.values(nodes).some(({ held }) => held[name])),
  ];
  return lost.length > 0
    ? [haltIf(!intended, catalogueLost([...lost, ...fewer], was.chunks, is.chunks))]
    : doubt;
}

const awaitsNode = ({ down, waiting }: Recount, table: string): boolean =>
  down.length > 0 && (waiting?.includes(databaseOf(table)) ?? true);

/** Returns what is known after a census. A table that waits for a node, or was not tried, stays as it was. */
export function readsAfter(known: Reads | undefined, now: Recount): Reads | undefined {
  if (!now.reads) return undefined;
  const { readable, unreadable, isWhole } = now.reads;
  const read = new Set(readable);
  const earlier = (known?.unreadable ?? []).filter((table) =>
    isWhole ? unreadable.includes(table) : !read.has(table),
  );
  const damaged = new Set([...earlier, ...unreadable.filter((table) => !awaitsNode(now, table))]);
  return {
    ...now.reads,
    readable: [...readable, ...unreadable.filter((table) => !damaged.has(table))],
    unreadable: [...damaged],
  };
}

/** These name the data that is given up. Consent to start on other files does not: replicas may have been expected to cover it. */
const GIVES_UP_DATA = /^(SETUP-DATA-LOST|RECOVERY-LAST-REPLICAS|RECOVERY-TABLES-LOST)$/;

/** Returns the read errors that neither earlier damage, stopped nodes nor an accepted loss explains. */
function newReadErrors({ before, now, accepted, returned }: Comparison): Failure[] {
  if (accepted.some((token) => GIVES_UP_DATA.test(parseToken(token).rule))) return [];
  const known = new Set(before.reads?.unreadable);
  // A node that the run has started, and that no longer answers, was not knowingly left down.
  const down = now.down.filter((alias) => !returned.includes(alias));
  return now.readErrors.filter(
    ({ subject }) => !known.has(subject) && !awaitsNode({ ...now, down }, subject),
  );
}

/** Returns the databases that have more chunks without a replica than before, although all data nodes run. */
function newlyBare(it: Comparison): string[] {
  const was = it.before.catalogue;
  const is = it.now.catalogue;
  if (!was?.leader || !is || it.now.down.length > 0 || isIntended(it)) return [];
  return shrunk(is.withoutReplica, was.withoutReplica);
}

function tableFindings(it: Comparison): Finding[] {
  const { readErrors, down, catalogue } = it.now;
  const { reads } = it.before;
  // A table for which there was no time before the stop may have been damaged all along.
  const wasRead = reads?.atStop && !reads.isWhole && !it.rewinds ? new Set(reads.readable) : undefined;
  const broken = newReadErrors(it).filter(({ subject }) => wasRead?.has(subject) ?? true);
  if (broken.length > 0) return [unreadable(broken, down)];
  if (readErrors.length > 0) return [asWarning(unreadable(readErrors, down))];
  const bare = catalogue?.withoutReplica ?? {};
  const covers = newlyBare(it);
  if (covers.length > 0)
    return [
      haltIf(
        it.before.reads?.atStop,
        asked(withoutReplica(bare), { severity: 'error', accept: 'word', covers }),
      ),
    ];
  return isIntended(it) && totalOf(bare) > 0 ? [withoutReplica(bare)] : [];
}

const PASSING = ['DDB-NOT-LEADER', 'DDB-NOT-READY', 'DDB-CLOSED'];
/** The node should have answered. A stopped node is left to the engine, and a limited account stays limited. */
const UNEXPLAINED = [...PASSING, 'DDB-TIMEOUT', 'DDB-ERROR'];
const isRejection = ({ code }: Failure): boolean => code === 'DDB-AUTH';

function failureFindings(it: Comparison): Finding[] {
  const { before, now } = it;
  const rejected = now.failures.filter(isRejection);
  if (rejected.length > 0) {
    const explain = it.controllers.some((alias) => it.returned.includes(alias))
      ? loginRejected
      : passwordChanged;
    return [haltIf(!before.failures.some(isRejection) && !isIntended(it, it.controllers), explain(rejected))];
  }
  const earlier = it.rewinds
    ? []
    : before.failures.map((each) => ({ ...each, subject: `${each.subject} (before the stop)` }));
  const failures = now.failures.length > 0 ? now.failures : earlier;
  if (failures.length === 0) return [];
  const isBlind = (failure: Failure): boolean =>
    now.failures.includes(failure) &&
    UNEXPLAINED.includes(failure.code) &&
    (!now.catalogue || it.returned.includes(failure.subject));
  // One finding for each check, so that its waiver covers nothing else.
  return [...groupBy(failures, ({ cannotTell }) => cannotTell?.check ?? '').values()].map((own) =>
    haltIf(
      own.some(isBlind) && !it.isLast && now.down.length === 0,
      inDoubt(unchecked(own), own[0].cannotTell),
    ),
  );
}

/** Compares the data after a start with that from before. A finding with `accept` halts the run. Pure. */
export function compare(it: Comparison): Finding[] {
  return [
    ...catalogueFindings(it),
    ...it.returned.flatMap((alias) => nodeFindings(it, alias)),
    ...tableFindings(it),
    ...failureFindings(it),
  ];
}

/** Returns whether an election, or nodes that have yet to report their chunks, could explain what was seen. */
export function mayPass(it: Comparison): boolean {
  const { failures, down, hasCutOff = false } = it.now;
  return (
    hasCutOff ||
    newReadErrors(it).length + newlyBare(it).length > 0 ||
    (down.length === 0 && failures.some(({ code }) => PASSING.includes(code)))
  );
}
