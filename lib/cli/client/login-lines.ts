import type { Cluster } from '@/lib/api/requests/clusters';
import type { Text } from '@/lib/core/text';
import type { Api } from './api';

/** No command enters a password, so these lines name the pages that do. */
export function loginLines(clusters: Pick<Cluster, 'id' | 'name' | 'health'>[], api: Api): Text[] {
  return clusters.flatMap(({ id, name, health }) => {
    if (!health?.reasons?.some(({ key }) => key === 'login-rejected')) return [];
    const own = api.page(`/clusters/${id}/health#login`);
    const hosts = api.page('/hosts#login');
    return {
      en: `\nTo enter a new password for ${name}, open:\n  DolphinDB: ${own}\n  SSH or sudo: ${hosts}`,
      zh: `\n如需为 ${name} 输入新密码，请打开：\n  DolphinDB：${own}\n  SSH 或 sudo：${hosts}`,
    };
  });
}
