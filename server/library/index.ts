/** What `import … from 'gongni'` gives. Every name here is a promise to other programs (docs/develop/library.md). */
import { checkNode } from './checkNode.ts'

export { Plan } from '#shared/plan/plan.ts'
export { applyOperations, type OperationInput as Operation } from './applyOperations.ts'
export { checkPlan } from './checkPlan.ts'
export { GongniError } from './error.ts'
export { exportDocument as exportPlan } from './exportDocument.ts'
export type { PlanDocument } from './planDocument.ts'
export { readDocument, readPlanOfContent as readPlan } from './readDocument.ts'

checkNode(process.versions.node)
