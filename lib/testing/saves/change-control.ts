import type { SaveCases } from '../saves';

const frozen = (from: string) => [{ kind: 'frozen', from, to: from, note: 'Year end' }];

export default {
  updateChangeControl: ({ clusterId }) => ({
    first: { clusterId, exceptions: frozen('2020-12-30') },
    second: { clusterId, exceptions: frozen('2020-12-31') },
    readAt: `/clusters/${clusterId}/change-control`,
  }),
} satisfies SaveCases;
