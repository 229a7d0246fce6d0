import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { show } from '@/lib/core/show';
import { counted } from '@/lib/core/text';
import { licenceDaysLeft, SOON_DAYS } from '@/lib/core/time/licence-days';
import { collect } from './collect';
import type { LicenceFacts } from './facts';
import { locationIn } from './finding-parts';
import { type Model, numberOf, type Process } from './model';
import { above } from './version';

/** Checks the licence by itself and against the cluster: V-LIC-01, 02, 04, V-RES-01, 05 and 06. */
export function* licenceRules(model: Model): Iterable<Finding> {
  const { licence, now, version } = model.input;
  yield* collect(model.processes, (node) => threads(model, node, licence));
  if (!licence) return;
  if (licence.version && version && above(version, licence.version)) {
    yield finding.error('V-LIC-04', {
      en: `The licence covers versions up to ${show(licence.version)}, not ${show(version)}`,
      zh: `授权许可支持的最高版本为 ${show(licence.version)}，不支持 ${show(version)}`,
    });
  }
  yield* expiry(licence, now);
  yield* collect(model.processes, (node) => memory(model, node, licence));
  yield* nodeCount(model, licence);
}

function* expiry({ expiration: date }: LicenceFacts, now: Date): Iterable<Finding> {
  const days = licenceDaysLeft(date?.replaceAll('.', '-'), now);
  if (days === undefined) return;
  if (days < 0) {
    yield finding.error('V-LIC-01', {
      en: `The licence expired on ${date}. Nodes will not start`,
      zh: `授权许可已于 ${date} 过期，节点将无法启动`,
    });
    return;
  }
  if (days > SOON_DAYS) return;
  yield finding.warning('V-LIC-02', {
    en: `The licence expires on ${date}, in ${counted(days, 'day')}`,
    zh: `授权许可将于 ${date} 到期，还剩 ${days} 天`,
  });
}

function* memory(model: Model, node: Process, { maxMemoryPerNodeGb: max }: LicenceFacts): Iterable<Finding> {
  if (max === undefined || max <= 0) return;
  const given = model.given(node, 'maxMemSize');
  const gb = numberOf(given);
  if (!given || gb === undefined || gb <= max) return;
  yield finding.error('V-RES-01', {
    ...locationIn(given),
    en: `maxMemSize is ${gb} GB, but the licence allows only ${max} GB per node`,
    zh: `maxMemSize=${gb} 超过授权许可允许的每节点 ${max} GB`,
  });
}

function* threads(model: Model, node: Process, licence: LicenceFacts | undefined): Iterable<Finding> {
  const given = model.given(node, 'workerNum');
  const workers = numberOf(given);
  const cores = model.facts.get(node.host)?.cores;
  const allowed = licence?.maxCoresPerNode || undefined;
  const max = Math.min(cores ?? Number.POSITIVE_INFINITY, allowed ?? Number.POSITIVE_INFINITY);
  if (!given || workers === undefined || workers <= max) return;
  const by =
    max === cores
      ? { en: `the host's ${cores} cores`, zh: `主机的 ${cores} 核` }
      : { en: `the licence's ${allowed} cores`, zh: `授权许可的 ${allowed} 核` };
  yield finding.warning('V-RES-05', {
    ...locationIn(given),
    en: `workerNum is ${workers}, which is more than ${by.en}`,
    zh: `workerNum=${workers} 超过${by.zh}`,
  });
}

/** All nodes but agents count (START-01). A cluster that already runs must stay manageable, so there controllers only warn. */
function nodeCount({ processes, workers, input }: Model, { maxNodes: max }: LicenceFacts): Finding[] {
  const total = processes.filter(({ role }) => role !== 'agent').length;
  if (max === undefined || max <= 0 || total <= max) return [];
  const location = workers[0] ? { file: workers[0].file ?? '' } : undefined;
  const blocks = input.isDraft || workers.length > max;
  const en = `The licence allows ${max} nodes. The cluster has ${workers.length} data and compute nodes, and ${total} nodes including controllers`;
  const zh = `授权许可允许 ${max} 个节点，集群有数据节点和计算节点 ${workers.length} 个，计入控制节点则为 ${total} 个`;
  return [finding[blocks ? 'error' : 'warning']('V-RES-06', { ...locationIn(location), en, zh })];
}
