import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import manifest from '@/package.json';
import { storedRow } from './check';
import { featureState, featuresOf } from './features';
import { maskVersion } from './queries/mask';
import { currentReaderTest } from './report';

/** Returns the last report in the form that may leave the organisation. Throws NOT-FOUND before the first check. */
export async function sharedReport(clusterId: string) {
  const report = await storedRow(clusterId);
  if (!report || (report.nodes.length === 0 && !report.queries && !report.readers))
    throw new AppError('NOT-FOUND', {
      en: 'This cluster has no compatibility report yet.',
      zh: '此集群尚无兼容性报告。',
    });
  const features = featuresOf(report).map((name) => {
    const { state, reasons } = featureState(report, name);
    return { name, state, reasons: reasons.map(({ en }) => en) };
  });
  // Aliases often contain host names, so each node goes by its role.
  const nodes = report.nodes.map(({ role, version }) => ({
    alias: role,
    role,
    version: maskVersion(version),
  }));
  const roles = new Map(report.nodes.map(({ alias, role }) => [alias, role]));
  const functions = report.functions.map((each) => ({ ...each, node: roles.get(each.node) }));
  const { checkedAt, queries } = report;
  const { result, incomplete } = report.rehearsal ?? {};
  // Only the codes, because messages can name hosts and directories.
  const checks = result?.checks.map(({ reason, ...check }) => ({ ...check, code: reason?.code }));
  const rehearsal = { at: result?.at, version: result?.version, checks, incomplete: incomplete?.reason.code };
  // Without what Deck saw, which can name nodes.
  const readers = (report.readers ?? []).map((test) => ({
    version: maskVersion(test.version),
    at: test.at,
    current: test === currentReaderTest(report),
    results: test.results.map(({ reader, state }) => ({ reader, state })),
  }));
  return { deck: manifest.version, checkedAt, nodes, features, functions, queries, rehearsal, readers };
}

export type SharedReport = Awaited<ReturnType<typeof sharedReport>>;

/** Returns `sharedReport` as JSON for a bug report. */
export const reportFile = async (clusterId: string): Promise<string> =>
  `${JSON.stringify(await sharedReport(clusterId), null, 2)}\n`;
