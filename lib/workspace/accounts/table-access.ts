// Components may not import the protocol's folder.
export { tableAccess, tableOperations } from '@/lib/protocols/dolphindb/table-access';
