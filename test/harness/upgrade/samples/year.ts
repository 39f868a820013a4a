import type { StoredYear } from '#shared/upgrade/year/steps.ts'
import { yearsIn } from '../years.ts'

export const samples = async (): Promise<StoredYear[]> => [
  ...(await yearsIn('14b10f7', 'closed.sqlite')),
  ...(await yearsIn('087eeb9', 'kept.sqlite')),
  ...(await yearsIn('c2f5698', 'chosen.sqlite')),
]
