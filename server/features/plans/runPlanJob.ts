import { workerModule } from '../../lib/workers/jobs.ts'
import type * as PlanJobs from './planJobs.ts'

export const runPlanJob = workerModule<typeof PlanJobs>(new URL('./planJobs.ts', import.meta.url))
