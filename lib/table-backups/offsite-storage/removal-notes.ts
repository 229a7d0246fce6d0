import type { Text } from '@/lib/core/text';

const PROTECTED: Text = {
  en: 'The storage did not let Deck delete files, because of the access key’s permissions or a retention policy on the bucket. Copying works. Expired copies stay until Deck may delete them.',
  zh: '受 Access Key 权限或存储桶合规保留策略的限制，Deck 无法删除文件。复制不受影响，过期副本会保留到允许删除为止。',
};
const VERSIONED: Text = {
  en: 'The bucket keeps deleted files as old versions, so deleting copies frees no space. Add a lifecycle rule that expires only noncurrent versions and their delete markers.',
  zh: '存储桶会将已删除的文件保留为历史版本，因此删除副本不会释放空间。请添加只清理历史版本及其删除标记的生命周期规则。',
};

/** Explains why deleting files frees no space. */
export const removalNotes = (seen: { isProtected?: boolean; isVersioned?: boolean }): Text[] => [
  ...(seen.isProtected ? [PROTECTED] : []),
  ...(seen.isVersioned ? [VERSIONED] : []),
];
