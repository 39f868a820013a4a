/**
 * In the meta of a transaction that must not cross a colleague's live edit (docs/develop/merging.md). Yjs alone would
 * give a task two budgets, or leave a total that counts only one of two changed costs.
 */
export const EXCLUSIVE = Symbol('exclusive')
