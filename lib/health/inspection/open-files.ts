import { finding } from '@/lib/core/findings/make-finding';
import { MIN_OPEN_FILES } from '@/lib/inventory/hosts/probe/check-system';
import type { HostCores } from './core-files';
import { cappedAdvice, limitAdvice } from './limit-advice';
import type { InspectedFinding } from './types';

/** A process keeps the limit that it started with, whatever a new login would get. */
export function openFilesFindings({ host, openFiles, sources, capped }: HostCores): InspectedFinding[] {
  const lowest = Math.min(...openFiles);
  if (lowest >= MIN_OPEN_FILES) return [];
  return [
    finding.warning('INSPECT-OPEN-FILES', {
      en: `A running DolphinDB process may open only ${lowest} files. At least ${MIN_OPEN_FILES} is recommended.`,
      zh: `运行中的 DolphinDB 进程最多只能打开 ${lowest} 个文件，建议不少于 ${MIN_OPEN_FILES}。`,
      host,
      remedy: capped ? cappedAdvice(sources) : limitAdvice('nofile', sources),
    }),
  ];
}
