import { useSyncExternalStore } from 'react'
import type { PlanState } from '#shared/record/subjects.ts'
import type { Journal } from './journal.ts'

/** One subject's state, including own unsent events. Renders again only when that subject changes. */
export function useRecord<Name extends keyof PlanState>(journal: Journal, subject: Name) {
  const state = useSyncExternalStore(journal.state.subscribe, () => journal.state.get()[subject])
  return { state, propose: journal.propose, submit: journal.submit }
}
