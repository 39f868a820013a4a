import { storedFront } from '#shared/text/merge/tree.ts'
import type { FrontValues } from '#shared/text/frontValues.ts'
import { releasedDrafts } from '../stored.ts'

export const samples = (): FrontValues[] => releasedDrafts().map(storedFront)
