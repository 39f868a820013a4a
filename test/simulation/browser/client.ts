/** All that the simulation uses of the client. */
export { acceptSuggestion } from '../../../client/editor/comments/acceptSuggestion.ts'
export { readKept } from '../../../client/sync/record/lostStore.ts'
export { openPlan } from '../../../client/sync/session/openPlan.ts'
export { openPlanDatabase } from '../../../client/sync/storage/rows.ts'
export { saveStatusOf } from '../../../client/sync/status/saveStatus.ts'
