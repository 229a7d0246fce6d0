import { AppError } from '@/lib/core/errors/errors';
import { isFixFailure } from '@/lib/core/errors/host-codes';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { LICENCE_CODES } from '@/lib/core/lint/licence-codes';
import type { SpecCheck } from '@/lib/operations/deploy/file/check';
import type { PreCheckReport } from '@/lib/operations/deploy/pre-check';
import { severityWords } from '../../report';
import { UsageError } from '../../usage-error';
import type { Context } from '../context';
import { EXIT, Failure, failure } from '../failure';
import { learnHostNames } from '../host-names';
import type { Wanted } from './wanted';

/** The check of the hosts reports it too, and can fix it. */
const OPEN_FILES = 'V-RES-12';
/** It does not block the deployment, but must not scroll out of sight. */
const BACKUP_DIRECTORY = 'H-DIR-03';

/** The layout exceeds the hosts' memory or the licence's nodes. */
const TOO_LARGE = ['V-RES-02', 'V-RES-06'];
const fewerNodes = {
  en: 'For a smaller layout, write “computeNodesPerHost: 0” and list fewer hosts, or write “standalone: true” for one host.',
  zh: '如需缩小布局，请写入“computeNodesPerHost: 0”并减少主机；只有一台主机时可写入“standalone: true”。',
};

export function linesOf<F extends Finding>(
  findings: F[],
  where: (finding: F) => string,
  { out }: Context,
): string[] {
  const lines = findings.map((finding) => {
    const { severity, rule, message, remedy } = finding;
    return `${where(finding)}: ${severityWords[out.locale][severity]} ${rule}: ${out.t(message)}${remedy ? `\n  ${out.t(remedy)}` : ''}`;
  });
  return [...new Set(lines)];
}

/** Lints the file in Deck. Returns the installation directory and the warnings, and throws `UsageError` for errors. */
export async function lint(
  wanted: Wanted,
  options: { draftId: string | undefined; hostFacts: boolean },
  context: Context,
): Promise<{ installDir: string; warnings: string[] }> {
  const { spec, fit, installDir, licence, source } = wanted;
  const checked = await context.api.query<SpecCheck>('/specs/check', {
    ...options,
    spec,
    fit,
    installDir,
    version: wanted.package.version,
    containers: wanted.package.image,
    licenceId: licence.id,
    licenceBase64: licence.base64,
    licencePackageId: licence.inPackage && wanted.package.id,
  });
  const lines = (keep: (finding: Finding) => boolean): string[] =>
    linesOf(
      checked.findings.filter(keep),
      ({ rule, field = '' }) =>
        source.at(LICENCE_CODES.includes(rule) && !field.includes('ettings.') ? 'licence' : field),
      context,
    );
  const isTooLarge =
    !wanted.file.nodes &&
    spec.nodes.length > 1 &&
    checked.findings.some((each) => forbids(each) && TOO_LARGE.includes(each.rule));
  const hint = isTooLarge ? [context.out.t(fewerNodes)] : [];
  if (checked.findings.some(forbids)) throw new UsageError([...lines(forbids), ...hint].join('\n'));
  return {
    installDir: checked.installDir,
    warnings: lines(({ severity, rule }) => severity !== 'info' && rule !== OPEN_FILES),
  };
}

/** Checks the hosts and the network between them. With --fix, it first applies the fixes that Deck offers. */
export async function checkAndFix(clusterId: string, context: Context): Promise<Finding[]> {
  const { api, out, flags } = context;
  const check = async (): Promise<Finding[]> =>
    (await api.query<PreCheckReport>(`/clusters/${clusterId}/pre-check`)).findings;
  out.progress({ en: 'Checking the hosts…', zh: '正在检查主机…' });
  const findings = await check();
  await learnHostNames(context);
  const fixes = new Map(
    findings
      .filter(({ fix, host }) => flags.fix && fix && host)
      .map(({ host, fix }) => [`${out.host(host)}: ${fix}`, { address: host, fix }]),
  );
  for (const [label, body] of fixes) {
    out.progress({ en: `Fixing ${label}`, zh: `正在修复 ${label}` });
    await api.post(`/clusters/${clusterId}/fix`, body).catch((error: unknown) => {
      // The next check decides whether the problem blocks the deployment.
      if (!(error instanceof Failure && isFixFailure(error.problem.code))) throw error;
      out.problem(error.problem);
    });
  }
  return fixes.size > 0 ? check() : findings;
}

/** Throws unless the hosts are ready, or their errors are accepted. Returns the lines to repeat after the run. */
export async function preCheck(clusterId: string, context: Context): Promise<string[]> {
  const { out, flags } = context;
  const findings = await checkAndFix(clusterId, context);
  const errors = findings.filter(
    ({ severity, rule }) => severity === 'error' && !flags.accept?.includes(rule),
  );
  const where = ({ host, fix }: Finding): string => out.host(host) + (fix ? ' [--fix]' : '');
  const others = findings.filter((each) => each.severity !== 'info' && !errors.includes(each));
  // The run's review repeats the hosts' warnings with their remedies.
  for (const line of linesOf(
    others.map(({ remedy: _, ...brief }) => brief),
    where,
    context,
  ))
    out.progress(line);
  const lasting = others.filter(({ rule }) => rule === BACKUP_DIRECTORY);
  if (errors.length === 0) return linesOf(lasting, ({ host }) => out.host(host), context);
  const error = new AppError('DEPLOY-HOSTS-NOT-READY', {
    en: 'The hosts are not ready, so the deployment has not started.',
    zh: '主机尚未就绪，部署未开始。',
    seen: linesOf(errors, where, context).join('\n'),
    remedy: {
      en: 'Correct these problems and repeat the command. With --fix, Deck corrects those that are marked. To deploy despite a problem, add --accept with its code. Deck never uses a directory or a port that is taken.',
      zh: '请解决这些问题后重新执行命令。加上 --fix 可由 Deck 修复带标记的问题。如需忽略某个问题继续部署，请加上 --accept 及其代码。Deck 不会使用已被占用的目录或端口。',
    },
  });
  throw failure(error, EXIT.rejected);
}
