// Reads values that earlier versions stored as text only. The patterns are frozen copies of what those versions
// wrote. Never update them when a message is reworded, and never build them from today's messages.

/** Returns whether a restore point's damage, as Deck 0.11 and earlier stored it, means that its manifest was not there. */
export const saidNotFound = (seen: string): boolean => seen.endsWith('manifest.json: not found');
