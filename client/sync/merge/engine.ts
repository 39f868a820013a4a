/** Everything that needs the merge algorithm, as one chunk that is loaded after the first text is shown. */
export { applyPatch, removeIfEmpty } from '#shared/text/merge/applyPatch.ts'
export { applyChoice } from '#shared/text/merge/resolve.ts'
export { mergeBacklog } from './backlog.ts'
export { deletionsSince, findBase, isOnRelay } from './base.ts'
export { rejectedEdits } from './rejected.ts'
