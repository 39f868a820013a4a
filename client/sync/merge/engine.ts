/** Everything that needs the merge algorithm, as one chunk that is loaded after the first text is shown. */
export { applySuggestion } from '#shared/text/merge/applying/accept.ts'
export { mergeTrees } from '#shared/text/merge/merging/merge.ts'
export { applyChoice } from '#shared/text/merge/applying/resolve.ts'
export { setAside, setAsideInMemory } from '../storage/setAside.ts'
export { isSettled } from './conflicts.ts'
export { mergeInTurn } from './merger.ts'
export { arrivedPlaces, mergeUnsynced, setAsideEdits } from './setAsideEdits.ts'
export { sendConflicts } from './sendConflicts.ts'
