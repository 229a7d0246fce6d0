// Components may not import the protocol's folder.
export { deeds, tableAccess } from '@/lib/protocols/dolphindb/table-access';
