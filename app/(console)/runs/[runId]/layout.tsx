// The undo of a restore opens the operation dialog, as a cluster's pages do.
export { default } from '../../clusters/layout';
