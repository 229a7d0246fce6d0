import { parentsOf } from '@/lib/core/config/data-directories';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { show } from '@/lib/core/show';
import { locationIn } from './finding-parts';
import type { Given, Model, Process } from './model';
import { mountOf } from './network-rules';
import { localColdPath, normalPath, pathsIn, uses } from './path-rules';

/** One entry of a node's coldVolumes. */
interface Store {
  node: Process;
  given: Given;
  entry: string;
  /** Absent if DolphinDB cannot read the entry. */
  scheme?: 'file' | 's3';
  /** A directory, or the endpoint, bucket and prefix. */
  path: string;
  /** Where the same path is certainly the same place: on its host, on network mounts or in S3. */
  scopes: string[];
}

const NAMED = 5;
const S3 = /^s3:\/\/[^/\s]/;
const NETWORK = /^(nfs|cifs|smb|ceph|glusterfs|lustre|gpfs|beegfs|fuse\.(gluster|ceph|juice|s3|ssh))/;

/**
 * Checks tiered storage: V-PTH-18 to 20. A message names only its own node, so that the fault does not count as new
 * when another node is removed.
 */
export function* coldRules(model: Model): Iterable<Finding> {
  const stores = model.workers.flatMap((node) => storesOf(model, node));
  if (stores.length === 0) return;
  const overlapping = overlapsIn(
    stores,
    model.workers.flatMap((node) => hotStores(model, node)),
  );
  for (const store of stores) yield* store.scheme ? sharing(store, overlapping) : [malformed(store)];
  const onS3 = stores.filter(({ scheme }) => scheme === 's3');
  for (const store of new Map(onS3.map((each) => [each.node, each])).values()) yield* s3Needs(model, store);
}

function localStore(model: Model, store: Pick<Store, 'node' | 'given' | 'entry'>, path: string): Store {
  const { host } = store.node;
  const isOnNetwork = NETWORK.test(mountOf(model, host, path)?.fsType ?? '');
  const scopes = [`host ${host.toLowerCase()}`, ...(isOnNetwork ? ['network'] : [])];
  return { ...store, scheme: 'file', path, scopes };
}

function storesOf(model: Model, node: Process): Store[] {
  const given = uses('coldVolumes', node) ? model.given(node, 'coldVolumes') : undefined;
  if (!given) return [];
  return pathsIn(given.value).map((entry): Store => {
    const store = { node, given, entry };
    const local = localColdPath(entry);
    if (local) return localStore(model, store, local);
    if (!S3.test(entry)) return { ...store, path: entry, scopes: [] };
    const [endpoint = ''] = pathsIn(model.given(node, 's3Endpoint')?.value.toLowerCase() ?? '');
    return {
      ...store,
      scheme: 's3',
      scopes: ['s3'],
      path: `${endpoint}${normalPath(entry.slice('s3:'.length))}`,
    };
  });
}

const about = ({ node, given }: Store) => ({ ...locationIn(given), alias: node.alias });

const malformed = (store: Store): Finding =>
  finding.error('V-PTH-19', {
    ...about(store),
    en: `The cold volume ${show(store.entry)} of ${show(store.node.alias)} is neither file://DIRECTORY nor s3://BUCKET/PREFIX, so DolphinDB rejects it`,
    zh: `${show(store.node.alias)} 的冷数据卷 ${show(store.entry)} 既不是 file://目录，也不是 s3://桶/前缀，DolphinDB 不接受这种格式`,
    remedy: {
      en: 'Start each entry of coldVolumes with file:// or s3://. For example, file://mnt/cold/<ALIAS> is a directory in /mnt/cold',
      zh: 'coldVolumes 的每一项须以 file:// 或 s3:// 开头。例如 file://mnt/cold/<ALIAS> 表示 /mnt/cold 下的目录',
    },
  });

/** A data volume that is also another node's cold volume gets that node's chunks too. */
function hotStores(model: Model, node: Process): Store[] {
  const given = uses('volumes', node) ? model.given(node, 'volumes') : undefined;
  if (!given) return [];
  return pathsIn(given.value).map((entry) => localStore(model, { node, given, entry }, normalPath(entry)));
}

/** Returns the first stores of other nodes that a store's path equals, contains or is inside, within these scopes. */
type Overlapping = (own: Store, scopes: string[]) => Store[];

/** Files each store under its path and the directories above it, so that no two stores need to be compared. */
function overlapsIn(cold: Store[], hot: Store[]): Overlapping {
  const index = new Map<string, Store[]>();
  const order = new Map([...cold, ...hot].map((store, at) => [store, at]));
  const keyOf = (kind: string, scope: string, path: string) =>
    `${kind}\n${scope}\n${path === '/' ? '' : path}`;
  const add = (store: Store, kind: string, path: string): void => {
    for (const key of [anywhere(store), ...store.scopes].map((scope) => keyOf(kind, scope, path)))
      if (!index.get(key)?.push(store)) index.set(key, [store]);
  };
  for (const store of cold) {
    add(store, 'cold', store.path);
    for (const parent of parentsOf(store.path)) add(store, 'below', parent);
  }
  for (const store of hot) add(store, 'hot', store.path);
  return ({ node, path }, scopes) => {
    const found = new Set<Store>();
    const keys = scopes.flatMap((scope) => [
      ...['cold', 'below', 'hot'].map((kind) => keyOf(kind, scope, path)),
      ...parentsOf(path).map((parent) => keyOf('cold', scope, parent)),
    ]);
    for (const key of keys) {
      let left = NAMED;
      for (const other of index.get(key) ?? []) {
        if (other.node === node) continue;
        found.add(other);
        if (--left === 0) break;
      }
    }
    return [...found].sort((a, b) => (order.get(a) ?? 0) - (order.get(b) ?? 0)).slice(0, NAMED);
  };
}

const anywhere = ({ scheme }: Store): string => `any ${scheme}`;

function sharing(own: Store, overlapping: Overlapping): Finding[] {
  const others = overlapping(own, [anywhere(own)]);
  if (others.length === 0) return [];
  const certain = overlapping(own, own.scopes);
  const [alias, entry] = [own.node.alias, own.entry].map(show);
  const parts = {
    ...about(own),
    seen: (certain.length > 0 ? certain : others)
      .map((other) => `${show(other.node.alias)}: ${show(other.entry)}`)
      .join('\n'),
    remedy: {
      en: 'Give each data node its own path, such as file://mnt/cold/<ALIAS> or s3://bucket/<ALIAS>. DolphinDB replaces <ALIAS> with the node’s name. If data has already moved there, take a table backup first and leave those files in place, because the nodes remember their paths',
      zh: '请为每个数据节点指定单独的路径，例如 file://mnt/cold/<ALIAS> 或 s3://bucket/<ALIAS>，DolphinDB 会将 <ALIAS> 替换为节点别名。若已有数据迁入，请先做库表备份，并将这些文件留在原处，因为节点的元数据记录了其路径',
    },
  };
  return [
    certain.length > 0
      ? finding.error('V-PTH-18', {
          ...parts,
          en: `${alias} shares its cold volume ${entry}, or a part of it, with another data node. The nodes can overwrite each other’s data`,
          zh: `${alias} 的冷数据卷 ${entry} 与其他数据节点的路径相同或互相包含，节点之间可能互相覆盖数据`,
        })
      : finding.warning('V-PTH-18', {
          ...parts,
          en: `A data node on another host uses the path of ${alias}’s cold volume ${entry}. If that is a shared mount, such as NFS, the nodes can overwrite each other’s data`,
          zh: `其他主机上的数据节点也使用 ${alias} 的冷数据卷路径 ${entry}。若该路径是 NFS 等共享挂载，节点之间可能互相覆盖数据`,
        }),
  ];
}

/** One finding each, so that the missing settings can be added one at a time. */
function* s3Needs(model: Model, store: Store): Iterable<Finding> {
  const value = (name: string): string => model.given(store.node, name)?.value ?? '';
  const alias = show(store.node.alias);
  if (!pathsIn(value('preloadModules')).includes('plugins::awss3'))
    yield finding.error('V-PTH-20', {
      ...about(store),
      en: `${alias} has a cold volume in S3, but does not preload the awss3 plugin`,
      zh: `${alias} 的冷数据卷位于 S3，但未预加载 awss3 插件`,
      remedy: {
        en: 'Install the awss3 plugin on every data node, and add plugins::awss3 to preloadModules',
        zh: '请在每个数据节点上安装 awss3 插件，并将 plugins::awss3 加入 preloadModules',
      },
    });
  // The reference gives the region a default, which suits few buckets.
  for (const name of ['s3AccessKeyId', 's3SecretAccessKey', 's3Region'].filter((each) => !value(each)))
    yield finding[name === 's3Region' ? 'warning' : 'error']('V-PTH-20', {
      ...about(store),
      en: `${alias} has a cold volume in S3, but no ${name}`,
      zh: `${alias} 的冷数据卷位于 S3，但未设置 ${name}`,
      parameters: [name],
      remedy: { en: `Set ${name} for the data nodes`, zh: `请为数据节点设置 ${name}` },
    });
}
