/** The server adds a date and a counter to the id of each further run. Different jobs can share an id. */
export const jobName = ({ id, text }: { id: string; text: string }): string =>
  `${id.replace(/(?<=.)20\d\d[01]\d[0-3]\d(\d{3,6})?$/, '')} ${text.slice(0, 60)}`.trim();

/** Jobs that differ only in their number, such as one for each stock. */
export const jobFamily = ({ id }: { id: string }): string => id.replace(/\d+$/, '') || id;
