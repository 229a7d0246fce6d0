export { type CannotTell as Undetermined, isCannotTell as isUndetermined } from './cannot-tell';
