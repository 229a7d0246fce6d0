export { DryRun, Review, reviewBody } from '../requests/operation-schemas';
