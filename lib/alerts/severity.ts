/** From most to least severe. */
export const severities = ['critical', 'warning', 'info'] as const;
export type Severity = (typeof severities)[number];
