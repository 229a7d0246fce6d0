/** The unmodified official npm client with deadlines and without its automatic login. */
export { Client, once } from '../simulator/testing/client.ts';
