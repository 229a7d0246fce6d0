/** Returns how many members of a Raft group must be in contact to elect a leader. */
export const majorityOf = (total: number): number => Math.floor(total / 2) + 1;

export const hasMajority = (inContact: number, total: number): boolean => inContact >= majorityOf(total);
