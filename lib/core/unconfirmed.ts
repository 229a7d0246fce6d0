export * from './cannot-tell-findings';
