import { BlockId } from '#shared/plan/ids.ts'

let made = 0
/** Sequential block ids. */
export const testId = (): BlockId => BlockId.parse(`t${(made += 1).toString(36)}`)
