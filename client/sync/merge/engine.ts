/** Everything that needs the merge algorithm, as one chunk that is loaded after the first text is shown. */
export { applySuggestion } from '#shared/writing/merge/accept.ts'
export { mergeSentence } from '#shared/text/merge/merging/merge.ts'
export { applyChoice } from '#shared/writing/merge/resolve.ts'
export { setAside, setAsideInMemory } from '../storage/setAside.ts'
export { isSettled } from './conflicts.ts'
export { mergeInTurn } from './merger.ts'
export { arrivedPlaces, mergeUnsynced, setAsideEdits } from './setAsideEdits.ts'
export { sendConflicts } from './sendConflicts.ts'
