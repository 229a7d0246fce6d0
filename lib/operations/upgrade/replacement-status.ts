import { sameVersion } from '@/lib/core/lint/version';
import type { InstallationFacts, UpgradeFacts } from './checks/facts';

/** True if every installation is known to have this version, with nothing partly replaced. */
export function nothingReplaced(installations: InstallationFacts[], version: string): boolean {
  return installations.every(
    ({ error, replacing, recorded }) => !error && !replacing && recorded?.version === version,
  );
}

/** True if the cluster has a leader, every installation has the verified new binaries, and no node reports another version. */
export function runsNewVersion({
  installations,
  nodes,
  leader,
  to,
  reported,
}: Pick<UpgradeFacts, 'installations' | 'nodes' | 'leader' | 'to' | 'reported'>): boolean {
  const expected = [to.version, reported?.[to.version] ?? to.version];
  return (
    leader !== null &&
    installations.every(
      ({ error, replacing, recorded, binarySha256 }) =>
        !error &&
        !replacing &&
        recorded?.version === to.version &&
        recorded.variant === to.variant &&
        recorded.binarySha256 === binarySha256,
    ) &&
    nodes.every(({ version }) => version === undefined || expected.some((each) => sameVersion(each, version)))
  );
}
